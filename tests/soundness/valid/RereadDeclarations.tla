---- MODULE RereadDeclarations ----
\* The true twins of what ``invalid`` has under this name.
LEMMA Same == ASSUME NEW c PROVE c \in {c} OBVIOUS
CONSTANT c
THEOREM Reread == c \in {c} BY Same!:
THEOREM Label == TRUE
<1>1. ASSUME NEW d, lab :: d = 0 PROVE d \in {0}
  <2>1. <1>1!lab BY <1>1
  <2> QED BY <2>1
<1> QED OBVIOUS
====
