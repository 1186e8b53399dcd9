---- MODULE LateRules ----
\* Instances in temporal steps, the fairness of instances, operator arguments, and sets of functions.
EXTENDS FiniteSets, Integers, Sequences, TLAPS
CONSTANTS S, T, P(_)
VARIABLES x, y
---- MODULE Lamp ----
VARIABLE on
Light == on = 0 /\ on' = 1
Weak == WF_on(Light)
Strong == SF_on(Light)
====
Merged == IF x = 2 THEN 1 ELSE x
Stuck == IF x = 1 THEN 0 ELSE x
M == INSTANCE Lamp WITH on <- Merged
N == INSTANCE Lamp WITH on <- Stuck
Both(F(_)) == <<F(1), F(2)>>
At(F(_), a) == F(a)
Later(F(_)) == F(1)'

THEOREM Member == ASSUME NEW c \in S, \A v \in S : <>(x = v) PROVE ~[](x # c) BY PTL
THEOREM Weak == WF_Merged(M!Light) => M!Weak BY DEF M!Weak
THEOREM Strong == []SF_Merged(M!Light) => M!Strong BY PTL DEF M!Strong
THEOREM Witness == Merged = 0 => ENABLED M!Light BY ExpandENABLED DEF M!Light, Merged
THEOREM Guarded == ENABLED <<x = 0 /\ x' = 1>>_x <=> ENABLED (x = 0 /\ x' = 1)
<1>1. <<x = 0 /\ x' = 1>>_x <=> x = 0 /\ x' = 1 OBVIOUS
<1> QED BY <1>1, ENABLEDaxioms
THEOREM Agree == Both(LAMBDA d : IF P(d) THEN x ELSE d) = Both(LAMBDA d : IF ~P(d) THEN d ELSE x) OBVIOUS
THEOREM Some == T # {} => \E f \in [S -> T] : TRUE OBVIOUS
THEOREM Length == \A n \in Nat : [1..n -> S] \subseteq Seq(S) OBVIOUS
THEOREM Pair == (\A e : P({e})) /\ ~P({S, T}) => S # T OBVIOUS
THEOREM Covered == IsFiniteSet(S) /\ IsFiniteSet(T) /\ x \ S \subseteq T => IsFiniteSet(x) OBVIOUS
THEOREM Only == x \in {1..5} => IsFiniteSet(x) OBVIOUS
THEOREM Joined == Len(S) \in Nat /\ Len(T) \in Nat => Len(S \o T) >= Len(S) OBVIOUS
====
