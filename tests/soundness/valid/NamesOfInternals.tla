---- MODULE NamesOfInternals ----
\* The true twins of invalid/NamesOfInternals.tla.
EXTENDS Integers, TLAPS
CONSTANTS APPLY(_, _), UNSPECIFIED(_, _), unspecified(_, _), Len(_), Cardinality(_), IsFiniteSet(_), S, x_next, p1
VARIABLES x, next
a \o b == a
always(a) == ~a

THEOREM Name06 == <<1>> \o <<2>> = <<1>> BY DEF \o
THEOREM Name08 == p1 /\ next => []p1 BY PTL
THEOREM Pattern01 == [<<i, j>> \in S |-> i] = [<<k, l>> \in S |-> k] OBVIOUS
THEOREM Pattern02 == [<<i, j>> \in {<<1, 2>>} |-> i][<<1, 2>>] = 1 OBVIOUS
THEOREM String01 == 	"a	" = "a\t" OBVIOUS
====
