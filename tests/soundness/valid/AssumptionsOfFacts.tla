---- MODULE AssumptionsOfFacts ----
\* The true twins of invalid/AssumptionsOfFacts.tla.
EXTENDS Integers, TLAPS
VARIABLES x, y
Up == x' = x + 1
Zero == x = 0
Some(F) == <>F
Both(F, G) == []F /\ G

THEOREM Pick01 == ASSUME \E c : [](x = c) PROVE \E d : <>[](x = d)
<1>1. PICK c : [](x = c) OBVIOUS
<1>2. <>[](x = c) BY <1>1, PTL
<1> QED BY <1>2
THEOREM New01 == ASSUME NEW S, NEW c \in S PROVE [](c \in S)
BY PTL
THEOREM New03 == ASSUME NEW TEMPORAL F, []F PROVE [][]F
BY PTL
THEOREM Suffices01 == [](x = 1) => [](x # 0)
<1> SUFFICES ASSUME [](x = 1) PROVE [](x # 0) OBVIOUS
<1>0. x = 1 BY PTL
<1>1. x # 0 BY <1>0
<1> QED BY ONLY <1>1, PTL
THEOREM Suffices02 == [](x = 1 => x # 0)
<1>1. SUFFICES x = 1 => x # 0 BY ONLY <1>1, PTL
<1> QED OBVIOUS
THEOREM Suffices03 == ASSUME x = 0 PROVE ~ENABLED (x' = 1 /\ x' = x)
<1>1. SUFFICES ~(x' = 1 /\ x' = x) BY ONLY <1>1, PTL
<1> QED OBVIOUS
THEOREM Use02 == [](y = x => x = y + 0 \/ y \notin Int)
<1>1. ASSUME y = x PROVE x = y + 0 \/ y \notin Int BY <1>1
<1> USE <1>1!:
<1> QED BY PTL
THEOREM Witness01 == ASSUME x' # x PROVE \E c : x' # c'
<1> WITNESS x
<1> QED OBVIOUS
THEOREM Nested01 == ASSUME ASSUME y = 0 PROVE x = 0 PROVE <>(y = 0 => x = 0)
BY PTL
THEOREM Stable01 == ASSUME Some([]Zero) PROVE []Some([]Zero)
BY PTL
THEOREM Stable03 == ASSUME <>Zero => [](y = 0) PROVE [](<>Zero => [](y = 0))
BY PTL
====
