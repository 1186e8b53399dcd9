---- MODULE Never ----
EXTENDS Integers, TLAPS
VARIABLE x
Zero == x = 0
One == x = 1
Next == x' = x
Spec == Zero /\ [][Next]_x
Inv == x = 7
LEMMA Apart == Zero => ~One BY DEF Zero, One
LEMMA Stays == Spec => []Zero
<1>1. Zero /\ [Next]_x => Zero' BY DEF Zero, Next
<1> QED BY <1>1, PTL DEF Spec
THEOREM AnyProperty == ASSUME NEW STATE P PROVE Spec /\ One => []P BY Stays, Apart, PTL
THEOREM NoSteps == []Zero /\ []One => []Inv BY Apart, PTL
THEOREM FirstState == Zero /\ []One => []Inv BY Apart, PTL
THEOREM BothWays == (Spec /\ One) <=> (Spec /\ One /\ []Inv) BY Stays, Apart, PTL
THEOREM Possible == []Zero => []~One BY Apart, PTL
====
