--------------------------- MODULE ImplicitPicks ----------------------------
(* A fold that picks the greatest or the least index picks one of them.      *)
(* These laws have the form of those in ImplicitSelections.                  *)
EXTENDS FiniteSets, Integers

HasExtremes(S) == S # {} /\ S \subseteq Int /\ \E T : IsFiniteSet(T) /\ S \subseteq T

LEMMA PickGreatest ==
  ASSUME NEW S
  PROVE  LET c == CHOOSE x \in S : \A y \in S : y <= x
         IN  HasExtremes(S) => c \in S

LEMMA PickLeast ==
  ASSUME NEW S
  PROVE  LET c == CHOOSE x \in S : \A y \in S : x <= y
         IN  HasExtremes(S) => c \in S
=============================================================================
