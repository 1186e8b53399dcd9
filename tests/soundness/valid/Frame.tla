---- MODULE Frame ----
\* A step preserves each formula whose variables it leaves unchanged.
EXTENDS Integers, TLAPS

CONSTANTS S, P(_), Q(_, _)
VARIABLES x, y
Hidden == y > 0
Both(a) == a > y
THEOREM Fr01 == Q(x, y) /\ UNCHANGED <<x, y>> => Q(x, y)' OBVIOUS
THEOREM Fr02 == P(x) /\ P(0) /\ (x' = x \/ x' = 0) => P(x)' OBVIOUS
THEOREM Fr03 == P(x) /\ x' = x /\ y' = 1 => (P(x) /\ Hidden)' BY DEF Hidden
THEOREM Fr04 == (\A e \in S : Q(e, x)) /\ x' = x => (\A e \in S : Q(e, x))' OBVIOUS
THEOREM Fr05 == Both(x) /\ x' = x /\ y' = y => Both(x)' BY DEF Both
====
