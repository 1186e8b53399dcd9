---- MODULE Stable ----
EXTENDS Integers, TLAPS
VARIABLES x
Init == x = 0
Go == x = 0 /\ x' = 1
Stay == x = 1 /\ x' = 1
Next == Go \/ Stay
Spec == Init /\ [][Next]_x
Done == x = 1
THEOREM Stable == Spec => [](Done => []Done)
<1>1. Done /\ [Next]_x => Done' BY DEF Done, Next, Go, Stay
<1> QED BY <1>1, PTL DEF Spec
====
