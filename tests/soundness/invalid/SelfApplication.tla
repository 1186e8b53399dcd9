---- MODULE SelfApplication ----
\* A set that is asked about itself, and a function that is applied to itself, prove no paradox.
EXTENDS TLAPS
CONSTANT S
R == {x \in S : x \notin x}
Q == {x \in S : {x} \notin x}
F == [x \in S |-> ~x[x]]

THEOREM Sa01 == R \in R BY DEF R
THEOREM Sa02 == R \in S BY DEF R
THEOREM Sa03 == R \in R <=> R \notin R BY DEF R
THEOREM Sa04 == Q \in Q BY DEF Q
\* F need not be in its own domain
THEOREM Sa05 == F[F] = ~F[F] BY DEF F
====
