---- MODULE Frame ----
\* A step preserves a formula only if it held before, and if all its variables are unchanged in each case.
EXTENDS Integers, TLAPS

CONSTANTS S, P(_), Q(_, _)
VARIABLES x, y
Hidden == y > 0
Both(a) == a > y
THEOREM Fr01 == Q(x, y) /\ x' = x => Q(x, y)' OBVIOUS
THEOREM Fr02 == x' = x => P(x)' OBVIOUS
THEOREM Fr03 == P(x) /\ (x' = x \/ y' = y) => P(x)' OBVIOUS
THEOREM Fr04 == P(x) /\ P(y) /\ x' = x => (P(x) /\ P(y))' OBVIOUS
THEOREM Fr05 == Q(x, y) /\ <<x, y>>' = <<y, x>> => Q(x, y)' OBVIOUS
\* definitions that are not expanded may mention other variables
THEOREM Fr06 == Both(x) /\ x' = x => Both(x)' OBVIOUS
THEOREM Fr07 == (P(x) \/ Hidden) /\ x' = x => (P(x) \/ Hidden)' OBVIOUS
\* the domain of a quantifier changes
THEOREM Fr08 == (\A e \in y : Q(e, x)) /\ x' = x => (\A e \in y : Q(e, x))' OBVIOUS
\* the formula, or the equation, only holds in one case
THEOREM Fr09 == (P(x) /\ x' = x) \/ (y' = y /\ x' = x) => P(x)' OBVIOUS
THEOREM Fr10 == P(x) /\ (\A e \in S : x' = x) => P(x)' OBVIOUS
THEOREM Fr11 == P(x) => (x' = x \/ P(x)') OBVIOUS
THEOREM Fr12 == P(x) /\ x' = x => ~P(x)' OBVIOUS
\* under ENABLED, x' is not the next value of x
THEOREM Fr13 == (ENABLED (x = 0)) /\ x' = x => ~ENABLED (x' # x) OBVIOUS
THEOREM Fr14 == (~ENABLED (x = 0)) /\ x' = x => ~ENABLED (x' = 0) OBVIOUS
====
