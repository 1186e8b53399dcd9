---- MODULE RereadDeclarations ----
\* A reference to an ASSUME/PROVE has NEW symbols of its own, whatever else has their names.
LEMMA Guess == ASSUME NEW c PROVE c = 0
LEMMA Both == ASSUME ASSUME NEW c PROVE c = 0, NEW d PROVE TRUE OBVIOUS
CONSTANT c
ASSUME Zero == c = 0

THEOREM Reread == FALSE BY Zero, Guess!:
THEOREM Part == FALSE BY Zero, Both!1
====
