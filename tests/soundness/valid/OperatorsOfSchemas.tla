---- MODULE OperatorsOfSchemas ----
\* The true twins of what ``invalid`` has under this name.
EXTENDS Integers
CONSTANT k
VARIABLE x
Same(a) == a' = a
Near(a) == a = x
LEMMA Nested == ASSUME NEW P(_), NEW F(_) PROVE (\A n : P(n)) /\ (\A m : F(m) \in {F(m)}) => P(F(0))
  OBVIOUS
LEMMA Chosen == ASSUME NEW P(_), NEW Q(_) PROVE (\A n : P(n)) /\ (\E m : Q(m)) => P(CHOOSE m : Q(m))
  OBVIOUS

THEOREM Vo01 == (\A n : Same(n)) /\ (\A m : k \in {k}) => Same(k) BY Nested
THEOREM Vo02 == (\A n : Same(n)) /\ (\E m : m = k) => Same(CHOOSE m : m = k) BY Chosen
THEOREM Vo03 == (\A n : Near(n)) /\ (\A m : x \in {x}) => Near(x) BY Nested
====
