--------------------------- MODULE ImplicitPowers ---------------------------
(* The laws of powers, in the form of those in ImplicitSelections.  They     *)
(* have no proofs: they say what ^ means on integers.                        *)
EXTENDS Integers

LEMMA PowerStep ==
  ASSUME NEW a, NEW n
  PROVE  LET p == a ^ n
         IN  a \in Int /\ n \in Int /\ 1 < n => p = a * a ^ (n - 1)

LEMMA PowerOfOne ==
  ASSUME NEW a, NEW n
  PROVE  LET p == a ^ n
         IN  a \in Int /\ n \in Int /\ n = 1 => p = a

LEMMA PowerOfZero ==
  ASSUME NEW a, NEW n
  PROVE  LET p == a ^ n
         IN  a \in Int /\ n \in Int /\ a # 0 => a ^ 0 = 1

LEMMA PowerIsPositive ==
  ASSUME NEW a, NEW n
  PROVE  LET p == a ^ n
         IN  a \in Int /\ n \in Int /\ 0 < a /\ 0 <= n => p \in Nat /\ 0 < p
=============================================================================
