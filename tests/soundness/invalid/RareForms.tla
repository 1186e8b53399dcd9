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

\* Merged is never 2, so the premise is true, but the instance's Turn(2) can stay enabled.
THEOREM NotEach == (\A p \in {2} : WF_Merged(Two!Turn(p))) => Two!Fair BY DEF Two!Fair
\* The same. Turn(2) is disabled while 2 is chosen, but only the first state decides what is chosen.
THEOREM ChosenAtFirst == (\A p \in AtFive : WF_Merged(Two!Turn(p))) => Two!FairToChosen BY DEF Two!FairToChosen
\* The value is 6.
THEOREM OtherValue == Twice(3) = 3 BY DEF Twice
\* The call inside the LAMBDA never ends, and its equation is contradictory.
THEOREM ThroughLambda == Loop(0) = 5 BY DEF Loop, Pass
\* S may be infinite.
THEOREM Endless == Size(S) \in Nat BY DEF Size
\* The filter keeps the element, so the recursion never ends.
THEOREM Kept == Stays({1}) = 1 BY DEF Stays
\* One is defined in another module.
THEOREM OtherModule == One = 1 BY DEF MODULE FiniteSets
\* The instance in the step has another substitution.
THEOREM InStep == Odd!Turn(1) => x' = 1
<1> Own == INSTANCE Dial WITH Positions <- {}, at <- x, chosen <- {}
<1>1. Own!Turn(1) => x' = 1 BY DEF Own!Turn
<1> QED BY <1>1 DEF Odd!Turn, Own!Turn
\* The premise is about the next state.
THEOREM Unprimed == ASSUME x \in Int, x' \in Int PROVE Positive'
<1> USE DEF Positive
<1> HAVE x > 0
<1> QED OBVIOUS
====
