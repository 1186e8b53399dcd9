---- MODULE RareForms ----
\* Fairness of an instance under \A, unusual recursions, DEF of a whole module, and rare steps.
EXTENDS FiniteSets, Integers, TLAPS
CONSTANT S
VARIABLE x
---- MODULE Dial ----
CONSTANT Positions
VARIABLES at, chosen
Turn(p) == at = 0 /\ at' = p
Fair == \A p \in Positions : WF_at(Turn(p))
FairToChosen == \A p \in chosen : WF_at(Turn(p))
====
Merged == IF x = 2 THEN 1 ELSE x
AtFive == IF x = 5 THEN {2} ELSE {}
Odd == INSTANCE Dial WITH Positions <- {1, 3}, at <- Merged, chosen <- AtFive
Two == INSTANCE Dial WITH Positions <- {2}, at <- Merged, chosen <- AtFive
One == 1
RECURSIVE Twice(_), Loop(_), Size(_), Stays(_)
Twice(n) == 2 * n
Pass(F(_), n) == F(n)
Loop(n) == Pass(LAMBDA m : IF Loop(m) = 0 THEN 1 ELSE 0, n)
Size(T) == IF T = {} THEN 0 ELSE LET e == CHOOSE e \in T : TRUE IN 1 + Size({d \in T : d # e})
Stays(T) == IF T = {} THEN 0 ELSE LET e == CHOOSE e \in T : TRUE IN 1 + Stays({d \in T : d = e})
Positive == x > 0 => x >= 0

THEOREM Each == (\A p \in {1, 3} : WF_Merged(Odd!Turn(p))) => Odd!Fair BY DEF Odd!Fair
THEOREM NoCall == Twice(3) = 6 BY DEF Twice
THEOREM Empty == Size({}) = 0 BY DEF Size
THEOREM Filtered == Size({1}) = 1 BY Empty DEF Size
THEOREM WholeModule == One = 1 BY DEF MODULE RareForms
THEOREM InStep == Odd!Turn(1) => Merged' = 1
<1> Own == INSTANCE Dial WITH Positions <- {}, at <- Merged, chosen <- {}
<1>1. Own!Turn(1) => Merged' = 1 BY DEF Own!Turn
<1> QED BY <1>1 DEF Odd!Turn, Own!Turn
THEOREM Primed == ASSUME x' \in Int PROVE Positive'
<1> USE DEF Positive
<1> HAVE x' > 0
<1> QED OBVIOUS
====
