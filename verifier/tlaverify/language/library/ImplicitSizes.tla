--------------------------- MODULE ImplicitSizes ----------------------------
(* The sizes of sets and bags are sums, so they have the laws of             *)
(* ImplicitSums.  These laws have the form of those in ImplicitSelections.   *)
EXTENDS Bags, ImplicitSums

LEMMA SizeOfSetIsSum ==
  ASSUME NEW S
  PROVE  LET n == Cardinality(S)
         IN  IsFiniteSet(S) => IsSum(n, 0, [i \in S |-> 1], S)

(* The disjuncts repeat each other, so that a proof need not expand BagToSet *)
(* or IsABag.                                                                *)
LEMMA SizeOfBagIsSum ==
  ASSUME NEW B
  PROVE  LET n == BagCardinality(B)
         IN  /\ IsFiniteSet(DOMAIN B) \/ IsFiniteSet(BagToSet(B))
             /\ (\A e \in DOMAIN B : B[e] \in Nat) \/ IsABag(B)
             => IsSum(n, 0, [i \in DOMAIN B |-> B[i]], DOMAIN B)
=============================================================================
