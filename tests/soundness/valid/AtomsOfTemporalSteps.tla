---- MODULE AtomsOfTemporalSteps ----
\* The true twins of invalid/AtomsOfTemporalSteps.tla.
EXTENDS Integers, TLAPS
CONSTANT S
VARIABLES x, y
Same(a) == a' = a
Ap(F(_), a) == F(a)
Is(a) == x = a
A == x' = x + 1
B == y' = 1

THEOREM Rigid01 == Ap(LAMBDA a : S = a, 0) => []Ap(LAMBDA a : S = a, 0) BY PTL
THEOREM Rigid03 == (\A i \in S : WF_x(x' = i)) => [](\A i \in S : WF_x(x' = i)) BY PTL
THEOREM Quantified01 == (\E i \in S : [](x = i)) => [](\E i \in S : x = i) BY PTL
THEOREM Quantified05 == (\A i \in S : <>[]Is(i)) => \A i \in S : <>Is(i) BY PTL
THEOREM Next01 == ASSUME [](x = y) PROVE x' = y' BY PTL
THEOREM Next02 == ASSUME []Is(y) PROVE Is(y)' BY PTL
THEOREM Fair01 == SF_x(A /\ y = 0) => WF_x(A /\ y = 0) BY PTL
THEOREM Fair03 == WF_y(B) /\ []ENABLED <<B>>_y => []<><<B>>_y BY PTL
THEOREM Enabled01 == ENABLED (x' = 0 /\ y' = 1) => ENABLED (x' = 0) BY PTL
====
