---- MODULE Dependencies ----
\* The true twins of what ``invalid`` has under this name.
EXTENDS Integers, TLAPS
CONSTANT k
VARIABLE x

THEOREM Always == ASSUME [](x = 0) PROVE TRUE
<1>1. x = 0 BY PTL
<1>2. ASSUME x = 0 PROVE (x = 0)' /\ ENABLED (x = 0) BY <1>2, <1>1, PTL
<1> QED OBVIOUS

\* Under []ASSUME, a fact that stays true can be cited, whatever it was proved from.
THEOREM Boxed == ASSUME x = k, x = 0, [](x < 5) PROVE TRUE
<1>1. k = 0 OBVIOUS
<1>2. []ASSUME x >= 0 []PROVE [](k = 0 /\ x >= 0 /\ x < 5) BY <1>1, <1>2, PTL
<1> QED OBVIOUS
====
