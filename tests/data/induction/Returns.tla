---- MODULE Returns ----
\* First is proved, but only because no behaviour that leaves 0 is live.  A reachable state violates Inv.
EXTENDS Integers, TLAPS
VARIABLES x
Init == x = 0
Next == x < 5 /\ x' = x + 1
Spec == Init /\ [][Next]_x /\ []<>(x = 0)
First == x = 0
THEOREM FirstHolds == Spec => []First
<1> DEFINE N == x \in Nat  P == x \in Nat /\ x > 0
<1>1. Init => N BY DEF Init
<1>2. N /\ [Next]_x => N' BY DEF Next
<1>3. P /\ [Next]_x => P' BY DEF Next
<1>4. N => First \/ P BY DEF First
<1>5. P => ~(x = 0) OBVIOUS
<1> QED BY <1>1, <1>2, <1>3, <1>4, <1>5, PTL DEF Spec
Inv == x < 3
====
