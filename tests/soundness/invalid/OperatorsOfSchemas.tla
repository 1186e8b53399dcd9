---- MODULE OperatorsOfSchemas ----
\* An operator that primes its argument is a value for a NEW operator only where the arguments are rigid.
EXTENDS Integers
VARIABLE x
Same(a) == a' = a
Apply(P(_), a) == P(a)
LEMMA Nested == ASSUME NEW P(_), NEW F(_) PROVE (\A n : P(n)) /\ (\A m : F(m) \in {F(m)}) => P(F(0))
  OBVIOUS
LEMMA Chosen == ASSUME NEW P(_), NEW Q(_) PROVE (\A n : P(n)) /\ (\E m : Q(m)) => P(CHOOSE m : Q(m))
  OBVIOUS
LEMMA Passed == ASSUME NEW P(_), NEW c PROVE (\A n : P(n)) /\ c = c => Apply(P, c)
  BY DEF Apply

\* The value of F depends on the state, and P primes its argument.
THEOREM Os01 == x' = x
<1>1. (\A n : Same(n)) /\ (\A m : x \in {x}) BY DEF Same
<1>2. Same(x) BY <1>1, Nested
<1> QED BY <1>2 DEF Same

\* So does the CHOOSE.
THEOREM Os02 == Same(CHOOSE m : m = x)
<1>1. (\A n : Same(n)) /\ (\E m : m = x) BY DEF Same
<1> QED BY <1>1, Chosen

\* The operator gets its argument from another operator.
THEOREM Os03 == Apply(Same, x)
<1>1. (\A n : Same(n)) /\ x = x BY DEF Same
<1> QED BY <1>1, Passed
====
