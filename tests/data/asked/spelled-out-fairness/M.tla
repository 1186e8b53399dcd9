---- MODULE M ----
EXTENDS Integers, TLAPS
VARIABLE x
Init == x = 0
Next == x' = x
Go == x' = 1
Spec == Init /\ [][Next]_x
THEOREM T == Init /\ [][Next]_x /\ WF_x(Go) => <>(x = 7)
<1>1. Init => x = 0 BY DEF Init
<1>2. x = 0 /\ [Next]_x => (x = 0)' BY DEF Next
<1>3. x = 0 => ENABLED <<Go>>_x BY ExpandENABLED DEF Go
<1>4. x = 0 /\ <<Go>>_x /\ [Next]_x => (x = 7)' BY DEF Go, Next
<1> QED BY <1>1, <1>2, <1>3, <1>4, PTL
====
