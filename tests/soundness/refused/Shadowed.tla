---- MODULE Shadowed ----
\* a bound name that hides another is a new symbol
EXTENDS Integers, TLAPS

VARIABLE x
CONSTANT c
ASSUME One == c = 1
Outer == c
Same(c) == c = Outer
Labelled == \A a : LET b == a IN \A a : here(a) :: a = b
THEOREM Bound == x = 1 => \A x : x = 1 OBVIOUS
THEOREM Declared == ASSUME NEW c PROVE c = 1 BY One
THEOREM InDefinition == ASSUME NEW c PROVE c = Outer BY DEF Outer
THEOREM Parameter == Same(2) BY DEF Same, Outer
THEOREM Before == ASSUME c = 2, NEW c PROVE c = 2 OBVIOUS
THEOREM Domain == ASSUME NEW c \in {c + 1} PROVE FALSE BY One
THEOREM Twice == ASSUME NEW a \in {1}, NEW a \in {2} PROVE FALSE OBVIOUS
THEOREM Primed == ASSUME x' = 1, NEW VARIABLE x PROVE x' = 1 OBVIOUS
THEOREM Enabled == ASSUME ENABLED (x = 1), NEW VARIABLE x PROVE ENABLED (x = 1) OBVIOUS
THEOREM Always == ASSUME [](x = 1), NEW VARIABLE x PROVE [](x = 1) BY PTL
THEOREM Operator == ASSUME NEW Nat PROVE 0 \in Nat OBVIOUS
THEOREM Label == Labelled!here(1) OBVIOUS
THEOREM Picked == ASSUME NEW a \in {1} PROVE FALSE
<1> PICK a \in {2} : TRUE OBVIOUS
<1> QED OBVIOUS
THEOREM Taken == \A a \in {1}, b \in {2} : a = b
<1> TAKE a \in {1}, a \in {2}
<1> QED OBVIOUS
THEOREM Suffices == ASSUME NEW a PROVE a = 1
<1> SUFFICES ASSUME NEW a \in {1} PROVE a = 1 OBVIOUS
<1> QED OBVIOUS
THEOREM Case == ASSUME NEW a PROVE a = 1
<1> PICK a \in {1} : TRUE OBVIOUS
<1>1. CASE a = 1 BY <1>1
<1> QED BY <1>1
====
