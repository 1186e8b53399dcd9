---------------------------- MODULE ImplicitBags ----------------------------
(* The laws of BagCardinality, in the form of those in ImplicitSelections.   *)
(* They hold also where the definitions of the operators are hidden.         *)
EXTENDS Bags, FiniteSets, Integers

(* A count may be 0.  The disjuncts repeat each other, so that a proof need  *)
(* not expand BagToSet or IsABag.                                            *)
IsCountable(B) ==
  /\ IsFiniteSet(DOMAIN B) \/ IsFiniteSet(BagToSet(B))
  /\ (\A e \in DOMAIN B : B[e] \in Nat) \/ IsABag(B)

LEMMA SizeOfEmptyBag ==
  LET n == BagCardinality(EmptyBag)
  IN  n = 0 /\ IsCountable(EmptyBag)

LEMMA SizeOfSetToBag ==
  ASSUME NEW S
  PROVE  LET n == BagCardinality(SetToBag(S))
         IN  IsFiniteSet(S) => IsCountable(SetToBag(S)) /\ n = Cardinality(S)

LEMMA AddBag ==
  ASSUME NEW B, NEW C
  PROVE  LET n == BagCardinality(B (+) C)
         IN  IsCountable(B) /\ IsCountable(C) =>
               /\ IsCountable(B (+) C) /\ BagCardinality(B) \in Nat /\ BagCardinality(C) \in Nat
               /\ n = BagCardinality(B) + BagCardinality(C)

LEMMA RemoveCopy ==
  ASSUME NEW B, NEW x
  PROVE  LET n == BagCardinality(B (-) SetToBag({x}))
         IN  IsCountable(B) =>
               /\ IsCountable(B (-) SetToBag({x})) /\ BagCardinality(B) \in Nat
               /\ n = IF x \in DOMAIN B /\ B[x] > 0 THEN BagCardinality(B) - 1 ELSE BagCardinality(B)
               /\ IsABag(B) /\ BagIn(x, B) => n = BagCardinality(B) - 1

LEMMA ChangeCount ==
  ASSUME NEW B, NEW x, NEW k
  PROVE  LET n == BagCardinality([B EXCEPT ![x] = k])
         IN  IsCountable(B) /\ x \in DOMAIN B /\ k \in Nat =>
               /\ IsCountable([B EXCEPT ![x] = k]) /\ BagCardinality(B) \in Nat
               /\ n = (BagCardinality(B) + k) - B[x]

LEMMA ExtendDomain ==
  ASSUME NEW B, NEW x, NEW k
  PROVE  LET n == BagCardinality(B @@ (x :> k))
         IN  IsCountable(B) /\ k \in Nat =>
               /\ IsCountable(B @@ (x :> k)) /\ BagCardinality(B) \in Nat
               /\ n = BagCardinality(B) + (IF x \in DOMAIN B THEN 0 ELSE k)

LEMMA OverrideCount ==
  ASSUME NEW B, NEW x, NEW k
  PROVE  LET n == BagCardinality((x :> k) @@ B)
         IN  IsCountable(B) /\ k \in Nat =>
               /\ IsCountable((x :> k) @@ B) /\ BagCardinality(B) \in Nat
               /\ n = (BagCardinality(B) + k) - (IF x \in DOMAIN B THEN B[x] ELSE 0)
=============================================================================
