-------------------------- MODULE ImplicitBagSums ---------------------------
(* The size of a bag is a sum, so it has the laws of ImplicitSums.           *)
EXTENDS Bags, ImplicitSums

LEMMA BagSizeIsSum ==
  ASSUME NEW B
  PROVE  /\ IsFiniteSet(DOMAIN B) \/ IsFiniteSet(BagToSet(B))
         /\ (\A e \in DOMAIN B : B[e] \in Nat) \/ IsABag(B)
         => IsSum(BagCardinality(B), 0, [i \in DOMAIN B |-> B[i]], DOMAIN B)
=============================================================================
