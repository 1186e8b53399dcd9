---- MODULE Rewired ----
EXTENDS Integers, TLAPS
VARIABLES x
Init == x = 0
Add(n) == x < 1000 /\ x' = x + n
Reset == x = 1000 /\ x' = 0
Work == Add(1) \/ Reset
Idle == ~ENABLED Work /\ UNCHANGED x
Next == Work \/ Idle
Spec == Init /\ [][Next]_x
Inv == x \in 0..1000
THEOREM Safe == Spec => []Inv
<1>1. Init => Inv BY DEF Init, Inv
<1>2. Inv /\ [Next]_x => Inv' BY DEF Inv, Next, Work, Idle, Add, Reset
<1> QED BY <1>1, <1>2, PTL DEF Spec
====
