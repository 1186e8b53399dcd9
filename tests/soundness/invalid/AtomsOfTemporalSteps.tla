---- MODULE AtomsOfTemporalSteps ----
\* PTL: which atoms are rigid, which are the next value of another, and which are the same.
EXTENDS Integers, TLAPS
CONSTANT S
VARIABLES x, y
Same(a) == a' = a
Ap(F(_), a) == F(a)
Is(a) == x = a
A == x' = x + 1
B == y' = 1

\* x = 0, 1, ...: a constant operator with a changing LAMBDA
THEOREM Rigid01 == Ap(LAMBDA a : x = a, 0) => []Ap(LAMBDA a : x = a, 0) BY PTL
\* x = 0, 1, ...: ENABLED is not rigid
THEOREM Rigid02 == ENABLED (x' = x /\ x' = 0) => []ENABLED (x' = x /\ x' = 0) BY PTL
\* y = {}, {0}, ...: quantified fairness over a changing set
THEOREM Rigid03 == (\A i \in y : WF_x(x' = i)) => [](\A i \in y : WF_x(x' = i)) BY PTL
\* x = 1, 0, 0, ...: an atom that stays true need not have been true
THEOREM Rigid04 == <>(\E i \in S : [](x = i)) => (\E i \in S : [](x = i)) BY PTL
\* x = 0, 1, 1, ...: an atom that stays false need not stay true
THEOREM Rigid05 == (\A i \in S : <>(x = i)) => [](\A i \in S : <>(x = i)) BY PTL
\* x = 0, 1, 0, 1, ...
THEOREM Quantified01 == [](\E i \in S : x = i) => \E i \in S : [](x = i) BY PTL
\* x = 0, 1, ... and S = {0, 1}
THEOREM Quantified02 == (\A i \in S : <>(x = i)) => <>(\A i \in S : x = i) BY PTL
\* y = {}, {0}, ... and x = 1
THEOREM Quantified03 == (\A i \in y : [](x = i)) => [](\A i \in y : x = i) BY PTL
\* y = {0}, {}, ... and x = 0, 1, ...
THEOREM Quantified04 == [](\A i \in y : x = i) => \A i \in y : [](x = i) BY PTL
\* a fact for the elements of S is no fact for every constant
THEOREM Quantified05 == (\A i \in S : <>[]Is(i)) => \A i : <>Is(i) BY PTL
\* x = 0, 1, 1, ... and y = x: only one side is primed
THEOREM Next01 == ASSUME [](x = y) PROVE x' = y BY PTL
\* x = 0, 1 and y = 0, 1: Is(y') reads x now
THEOREM Next02 == ASSUME []Is(y) PROVE Is(y') BY PTL
\* x = {0}, {0, 1} and y = {0}, {0, 1}: the domain is not primed
THEOREM Next03 == ASSUME [](\A i \in x : i \in y) PROVE \A i \in x' : i \in y BY PTL
\* x = 0, 1 and y = 0, 1: the LAMBDA is not primed
THEOREM Next04 == ASSUME []Ap(LAMBDA a : a = x, y) PROVE Ap(LAMBDA a : a = x, y') BY PTL
\* x = 0, 1, ...: a step may stutter, but need not
THEOREM Next05 == ASSUME x = 0, [][A]_x PROVE (x = 0)' BY PTL
\* x = 0, 1, 1, ... and y = 0 always: the subscripts differ
THEOREM Next06 == [][FALSE]_y => [][FALSE]_x BY PTL
\* A is enabled at every other step
THEOREM Fair01 == WF_x(A /\ y = 0) => SF_x(A /\ y = 0) BY PTL
\* only B steps are taken
THEOREM Fair02 == WF_<<x, y>>(A \/ B) => WF_<<x, y>>(A) BY PTL
\* y = 1 always: B is enabled, but <<B>>_y is not
THEOREM Fair03 == WF_y(B) /\ []ENABLED B => []<><<B>>_y BY PTL
\* each action is enabled, both together are not
THEOREM Enabled01 == ENABLED (x' = 0) /\ ENABLED (x' = 1) => ENABLED (x' = 0 /\ x' = 1) BY PTL
\* x = 0 always
THEOREM Enabled02 == ASSUME [](x = 0) PROVE ~ENABLED ~(x = 0)' BY PTL
\* x = 0 always: an enabled step need not be taken
THEOREM Enabled03 == ENABLED (x' = 1) => x' = 1 BY PTL
\* x = 1 and y = 2 may have one truth value
THEOREM Values01 == [](x <=> y) => [](x = y) BY PTL
\* x = 2 always: a double negation is a Boolean
THEOREM Values02 == [](y = ~~x) => [](y = x) BY PTL
\* x = 0, 1, ...: a temporal quantifier is not a rigid one
THEOREM Hiding01 == (\EE h : [](h = x)) => \E h : [](h = x) BY PTL
\* x = 1 always and y = 1 always: the guarantee must hold in the first state
THEOREM Guarantees01 == ([](x = 0) => [](y = 0)) => ([](x = 0) -+-> [](y = 0)) BY PTL
====
