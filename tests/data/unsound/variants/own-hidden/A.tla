---- MODULE A ----
EXTENDS Naturals
CONSTANT N
ASSUME Many == N \in Nat /\ N > 3
Small == N < 2
Goal == N = N + 1
LEMMA L == Small => Goal BY Many DEF Small
THEOREM T == ASSUME Small PROVE Goal BY L
====
