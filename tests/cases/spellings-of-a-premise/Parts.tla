---- MODULE Parts ----
EXTENDS Integers, TLAPS
CONSTANT N
VARIABLE x
Init == x = 0
BadInit == x = 0 /\ x = 1
Next == x' = x + 1
Spec == Init /\ [][Next]_x
Inv == x \in Nat
One == x = 1
LEMMA Safe == Spec => []Inv
<1>1. Init => Inv BY DEF Init, Inv
<1>2. Inv /\ [Next]_x => Inv' BY DEF Inv, Next
<1> QED BY <1>1, <1>2, PTL DEF Spec

IfOne == []One => []Inv
IfInit == []Init => []Inv
Both == IfInit /\ IfOne
THEOREM Named == Spec => IfOne BY Safe, PTL DEF IfOne
THEOREM Conjunct == Spec => Both BY Safe, PTL DEF Both, IfOne, IfInit
THEOREM GoodNamed == Spec => IfInit BY Safe, PTL DEF IfInit

THEOREM Halves == (BadInit => Inv) /\ (Inv /\ [Next]_x => Inv') BY DEF BadInit, Inv, Next
THEOREM GoodHalves == (Init => Inv) /\ (Inv /\ [Next]_x => Inv') BY DEF Init, Inv, Next

None == {n \in Nat : n < 0}
Seven == {n \in Nat : n > 6 /\ n < 8}
THEOREM Domain == \A n \in None : n = 7 BY DEF None
THEOREM GoodDomain == \A n \in Seven : n = 7 BY DEF Seven

Goal == N < 0 => N = 7
Other == N < 1 => N = 0
LEMMA Same == ASSUME N \in Nat PROVE Goal BY DEF Goal
THEOREM Hidden == ASSUME N \in Nat PROVE Goal BY Same
THEOREM GoodHidden == ASSUME N \in Nat PROVE Other BY DEF Other

Later == One => x > 0
THEOREM GoodIdle == Init => Later BY DEF Init, Later, One

Never == BadInit => x = 7
THEOREM Typed == ASSUME x \in Int PROVE Never BY DEF Never, BadInit
THEOREM Disjunct == ~BadInit \/ x = 7 BY DEF BadInit
THEOREM Arm == IF BadInit THEN x = 7 ELSE TRUE BY DEF BadInit
THEOREM GoodDisjunct == ~Init \/ x = 0 BY DEF Init

Leaves == []One => <>~One
NotAlways == []One => <>FALSE
THEOREM GoodLeaves == Spec => Leaves
<1>1. Init => ~One BY DEF Init, One
<1> QED BY <1>1, PTL DEF Spec, Leaves
THEOREM GoodNotAlways == Spec => NotAlways
<1>1. Init => ~One BY DEF Init, One
<1> QED BY <1>1, PTL DEF Spec, NotAlways

Absurd == FALSE
LEMMA GoodDenial == ASSUME N \in Nat, N < 0 PROVE ~TRUE OBVIOUS
LEMMA GoodName == BadInit => Absurd BY DEF BadInit
LEMMA GoodAssumedName == ASSUME N \in Nat PROVE N < 0 => Absurd OBVIOUS
====
