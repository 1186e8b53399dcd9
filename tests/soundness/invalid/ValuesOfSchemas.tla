---- MODULE ValuesOfSchemas ----
\* The values for a schema's symbols must not be read in another state.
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

\* x = 0, 1
THEOREM Schema01 == Same(x) BY All, Fixed
\* x = 0, 1 and y = 0, 0
THEOREM Schema02 == ASSUME y = x, Same(y) PROVE Same(x) BY Equal
\* x = 0, 1: the operator is passed on
THEOREM Schema03 == Ap(Same, x) BY Passed, Fixed
\* the set is x, which can change: the argument mentions the operator
THEOREM Schema04 == ~Can({m \in x : ~Can(m)})
<1>1. \A n : ~Can(n) BY ExpandENABLED DEF Can
<1> QED BY <1>1, Inner
\* x = 0, 1: through a LET
THEOREM Schema05 == Same(x) BY Local, Fixed
\* x = 0, 1: the schema has a prime
THEOREM Schema06 == x = 0 => x' = 0
<1> DEFINE P(a) == x = a
<1> HIDE DEF P
<1>1. P(0) => P(0)' BY Primed
<1> QED BY <1>1 DEF P
\* x = 0, 1: the schema is temporal
THEOREM Schema07 == x = 0 => [](x = 0) BY Always
\* x = 0, 1: a second operator gives the argument
THEOREM Schema08 == Same(x + 1)
<1> DEFINE P(m, n) == Same(n)  F(n) == x + n
<1>1. \A m, n : P(m, n) BY Fixed
<1> HIDE DEF P, F
<1>2. P(0, F(1)) BY <1>1, Two
<1> QED BY <1>2 DEF P, F
\* a variable can change
THEOREM Schema09 == ~Can(x)
<1>1. \A n : ~Can(n) BY ExpandENABLED DEF Can
<1> QED BY <1>1, All
\* x = 0, 1: the domain changes, too
THEOREM Schema10 == Same(x)
<1>1. \A n \in {x} : Same(n) BY Fixed
<1> QED BY <1>1, Domain
\* x = 0, 1: induction gives a statement about constants
THEOREM Schema11 == ASSUME x \in Nat PROVE Same(x)
<1>1. Same(0) /\ \A n \in Nat : Same(n) => Same(n + 1) BY Fixed
<1> QED BY <1>1, NatInduction
\* x = 0, 1, ...: a temporal operator as the value
THEOREM Schema12 == ASSUME x = 0 PROVE [](x = 0)
<1> DEFINE P(a) == [](a = 0)
<1>1. P(0) BY 0 = 0, PTL
<1> HIDE DEF P
<1>2. P(x) BY <1>1, Equal
<1> QED BY <1>2 DEF P
\* P is Same
THEOREM Schema13 == ASSUME NEW ACTION P(_), \A n : P(n) PROVE P(x) BY All
\* P is Can
THEOREM Schema14 == ASSUME NEW STATE P(_), x = 0, ~P(0) PROVE ~P(x) BY Equal
\* an assumed schema is about constant operators; x = 0, 1
THEOREM Schema15 == ASSUME ASSUME NEW P(_), P(0) PROVE P(0)', x = 0 PROVE x' = 0 OBVIOUS
\* a schema among the assumptions of a fact cannot be discharged by one instance
THEOREM Schema16 == FALSE
<1>1. ASSUME ASSUME NEW P(_) PROVE P(0) PROVE FALSE
  <2> DEFINE Q(a) == FALSE
  <2> HIDE DEF Q
  <2>1. Q(0) BY <1>1
  <2> QED BY <2>1 DEF Q
<1> QED BY <1>1
\* x = 0, 1: a recursive operator primes its argument
THEOREM Schema17 == ASSUME x = 0 PROVE x' = 0
<1> DEFINE P(a) == LET RECURSIVE R(_)  R(n) == IF n = 0 THEN a' = 0 ELSE R(0) IN R(0)
<1>1. ASSUME P(0) PROVE P(x) BY <1>1, Equal
<1> QED BY <1>1
====
