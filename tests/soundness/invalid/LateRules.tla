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

\* c need not be in S.
THEOREM NoMember == ASSUME NEW c \in T, \A v \in S : <>(x = v) PROVE ~[](x # c) BY PTL
\* y can change.
THEOREM NotRigid == ASSUME y \in S, \A v \in S : <>(x = v) PROVE <>(x = y) BY PTL
\* The fact is about the first state.
THEOREM OnlyNow == ASSUME NEW c \in S, \A v \in S : x # v PROVE [](x # c) BY PTL
\* Stuck is never 1, so the premise is true, but the instance's action can stay enabled.
THEOREM NeverEnabled == WF_Stuck(N!Light) => N!Weak BY DEF N!Weak
\* The side condition holds only in the first state.
THEOREM DisabledAtFirst == ASSUME x = 5 PROVE WF_Stuck(N!Light) => N!Weak BY DEF N!Weak
\* Weak fairness is not strong fairness.
THEOREM TooWeak == WF_Merged(M!Light) => M!Strong BY PTL DEF M!Strong
\* Stuck is never 1.
THEOREM NoWitness == Stuck = 0 => ENABLED N!Light BY ExpandENABLED DEF N!Light, Stuck
\* The guard may be false.
THEOREM Unguarded == ENABLED (x' = 1) => ENABLED (x = 0 /\ x' = 1) BY ENABLEDaxioms
\* They differ at 2.
THEOREM Differ == Both(LAMBDA d : IF d = 2 THEN 0 ELSE d) = Both(LAMBDA d : d) OBVIOUS
\* They agree only in the present state.
THEOREM AgreeNow == x = y => Later(LAMBDA d : x) = Later(LAMBDA d : y) OBVIOUS
\* They agree only on constants.
THEOREM AgreeOnConstants == At(LAMBDA d : ENABLED (d' # d), x) = At(LAMBDA d : FALSE, x) BY ExpandENABLED
\* The other arguments differ.
THEOREM OtherArgument == At(LAMBDA d : d, 1) = At(LAMBDA d : d, 2) OBVIOUS
\* T may be empty.
THEOREM NoFunction == [S -> T] # {} OBVIOUS
\* The empty sequence is in [1..-1 -> S].
THEOREM Negative == \A s \in UNION {[1..n -> S] : n \in {-1}} : Len(s) = -1 OBVIOUS
\* S and T may differ.
THEOREM NoSingleton == (\A e : P({e})) => P({S, T}) OBVIOUS
\* The rest of x may be infinite.
THEOREM NotCovered == IsFiniteSet(S) /\ IsFiniteSet(T) /\ x \cap S \subseteq T => IsFiniteSet(x) OBVIOUS
\* x may be Nat.
THEOREM NotOnly == x \in {1..5, Nat} => IsFiniteSet(x) OBVIOUS
\* Len(T) need not be a number.
THEOREM NoLength == Len(S) \in Nat /\ Len(T) = y => Len(S \o T) >= Len(S) OBVIOUS
====
