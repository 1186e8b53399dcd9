---- MODULE ValuesOfSchemas ----
\* The true twins of invalid/ValuesOfSchemas.tla.
EXTENDS Integers, Sequences, NaturalsInduction, TLAPS
VARIABLES x, y
Same(a) == a' = a
Ap(F(_), a) == F(a)
Can(a) == ENABLED (a' # a)
LEMMA All == ASSUME NEW P(_), NEW c, \A n : P(n) PROVE P(c) OBVIOUS
LEMMA Equal == ASSUME NEW P(_), NEW a, NEW b, a = b, P(a) PROVE P(b) OBVIOUS
LEMMA Passed == ASSUME NEW P(_), NEW c, \A n : P(n) PROVE Ap(P, c) BY DEF Ap
LEMMA Inner == ASSUME NEW P(_), NEW S, \A n : P(n) PROVE P({m \in S : P(m)}) OBVIOUS
LEMMA Local == ASSUME NEW P(_), NEW c, \A n : P(n) PROVE LET d == c IN P(d) OBVIOUS
LEMMA Primed == ASSUME NEW P(_), NEW c, P(c) PROVE P(c)' OBVIOUS
LEMMA Always == ASSUME NEW P(_), P(0) PROVE []P(0) BY PTL
LEMMA Two == ASSUME NEW P(_, _), NEW F(_), \A m, n : P(m, n) PROVE P(0, F(1)) OBVIOUS
LEMMA Domain == ASSUME NEW P(_), NEW S, NEW c \in S, \A n \in S : P(n) PROVE P(c) OBVIOUS
LEMMA Fixed == \A n : Same(n) BY DEF Same

THEOREM Schema01 == Same(1) BY All, Fixed
THEOREM Schema03 == Ap(LAMBDA a : a = x \/ a # x, x) BY Passed DEF Ap
THEOREM Schema11 == ASSUME NEW k \in Nat, Same(0), \A n \in Nat : Same(n) => Same(n + 1) PROVE \A n \in Nat : Same(n)
BY NatInduction
THEOREM Schema13 == ASSUME NEW ACTION P(_), \A n : P(n) PROVE P(1) BY All
====
