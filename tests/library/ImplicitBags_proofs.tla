------------------------- MODULE ImplicitBags_proofs ------------------------
EXTENDS ImplicitBags, ImplicitSizes, FiniteSetTheorems

Summable(B) == IsFiniteSet(DOMAIN B) /\ \A e \in DOMAIN B : B[e] \in Nat
Copies(B, e) == IF e \in DOMAIN B THEN B[e] ELSE 0

LEMMA Countable == ASSUME NEW B PROVE IsCountable(B) <=> Summable(B)
BY DEF IsCountable, Summable, BagToSet, IsABag

LEMMA Summed == ASSUME NEW B, Summable(B) PROVE IsSum(BagCardinality(B), 0, [i \in DOMAIN B |-> B[i]], DOMAIN B)
BY SizeOfBagIsSum DEF Summable

LEMMA Natural == ASSUME NEW B, Summable(B) PROVE BagCardinality(B) \in Nat
<1> DEFINE t(i) == B[i]
           v == BagCardinality(B)
<1>1. IsSum(v, 0, [i \in DOMAIN B |-> t(i)], DOMAIN B) BY Summed
<1>2. \A i \in DOMAIN B : t(i) >= 0 BY DEF Summable
<1> SUFFICES v \in Int /\ v >= 0 OBVIOUS
<1> HIDE DEF t, v
<1> QED BY ONLY <1>1, <1>2, SumBounds

LEMMA Ones ==
  ASSUME NEW B, IsFiniteSet(DOMAIN B), \A e \in DOMAIN B : B[e] = 1
  PROVE  Summable(B) /\ BagCardinality(B) = Cardinality(DOMAIN B)
<1> DEFINE t(i) == B[i]
           v == BagCardinality(B)
<1>1. Summable(B) BY DEF Summable
<1>2. IsSum(v, 0, [i \in DOMAIN B |-> t(i)], DOMAIN B) /\ 1 \in Int /\ \A i \in DOMAIN B : t(i) = 1 BY <1>1, Summed
<1>3. v = 0 + 1 * Cardinality(DOMAIN B)
  <2> HIDE DEF t, v
  <2> QED BY ONLY <1>2, SumOfEquals
<1> QED BY <1>1, <1>3, FS_CardinalityType

(* The size of a bag is the sum of its copies over any larger finite set. *)
LEMMA Padding ==
  ASSUME NEW B, NEW D, Summable(B), IsFiniteSet(D), DOMAIN B \in SUBSET D
  PROVE  IsSum(BagCardinality(B), 0, [i \in D |-> Copies(B, i)], D)
<1> DEFINE t(i) == B[i]
           u(i) == Copies(B, i)
           S == DOMAIN B
           v == BagCardinality(B)
           w == 0 + SumOn([i \in D |-> u(i)], D)
           R == D \ S
           r == 0 + SumOn([i \in R |-> u(i)], R)
<1>1. IsSum(v, 0, [i \in S |-> t(i)], S) BY Summed
<1>2. IsFiniteSet(R) /\ (\A i \in R : u(i) = 0) /\ \A i \in D : u(i) \in Int BY FS_Difference DEF Summable, Copies
<1>3. /\ \A i \in S : i \in D /\ i \notin R /\ t(i) = u(i)
      /\ \A i \in R : i \in D /\ u(i) = u(i)
      /\ \A i \in D : i \in S \/ i \in R
  BY DEF Copies
<1> SUFFICES IsSum(v, 0, [i \in D |-> u(i)], D) OBVIOUS
<1> HIDE DEF t, u, S, R, v, w, r
<1>4. IsSum(r, 0, [i \in R |-> u(i)], R) BY ONLY <1>2 DEF IsSum, r
<1>5. IsSum(w, 0, [i \in D |-> u(i)], D) BY <1>2 DEF IsSum, w
<1>6. r = 0 BY ONLY <1>2, <1>4, SumBounds
<1>7. v \in Int /\ r \in Int /\ w = v + r + 0 - 0 - 0 BY ONLY <1>1, <1>3, <1>4, <1>5, SumDivided
<1> QED BY ONLY <1>5, <1>6, <1>7

LEMMA Changed ==
  ASSUME NEW A, NEW B, NEW x, Summable(B), \A e \in DOMAIN A : A[e] \in Nat,
         \A e : e # x => Copies(A, e) = Copies(B, e), DOMAIN A \in SUBSET (DOMAIN B \cup {x})
  PROVE  /\ IsCountable(A) /\ BagCardinality(A) \in Nat /\ BagCardinality(B) \in Nat
         /\ BagCardinality(A) + Copies(B, x) = BagCardinality(B) + Copies(A, x)
<1> DEFINE D == DOMAIN B \cup {x}
           t(i) == Copies(B, i)
           u(i) == Copies(A, i)
           v == BagCardinality(B)
           w == BagCardinality(A)
<1>1. IsFiniteSet(D) BY FS_AddElement DEF Summable
<1>2. DOMAIN A \in SUBSET D /\ DOMAIN B \in SUBSET D /\ x \in D OBVIOUS
<1> HIDE DEF D
<1>3. Summable(A) BY <1>1, <1>2, FS_Subset DEF Summable
<1>4. IsSum(v, 0, [i \in D |-> t(i)], D) /\ IsSum(w, 0, [i \in D |-> u(i)], D) BY <1>1, <1>2, <1>3, Padding
<1>5. /\ \A i \in D : i = x \/ i = x \/ i = x \/ (i \in D /\ t(i) = u(i))
      /\ \A i \in D : i = x \/ i = x \/ i = x \/ i \in D
  OBVIOUS
<1>6. w + t(x) = v + u(x)
  <2> HIDE DEF t, u, v, w
  <2>1. /\ v \in Int /\ w \in Int
        /\ \E tx, ty, tz, ux, uy, uz \in Int :
             /\ w + 0 + tx + ty + tz = v + 0 + ux + uy + uz
             /\ IF x \in D THEN tx = t(x) ELSE tx = 0
             /\ IF x \in D THEN ux = u(x) ELSE ux = 0
             /\ (ty = t(x) \/ x = x \/ x \notin D) /\ (ty = 0 \/ (x # x /\ x \in D))
             /\ (uy = u(x) \/ x = x \/ x \notin D) /\ (uy = 0 \/ (x # x /\ x \in D))
             /\ (tz = t(x) \/ x = x \/ x = x \/ x \notin D) /\ (tz = 0 \/ (x # x /\ x # x /\ x \in D))
             /\ (uz = u(x) \/ x = x \/ x = x \/ x \notin D) /\ (uz = 0 \/ (x # x /\ x # x /\ x \in D))
    BY ONLY <1>4, <1>5, SumChanged
  <2> QED BY ONLY <1>2, <2>1
<1> QED BY <1>3, <1>6, Natural, Countable

LEMMA SizeOfEmptyBag_proof ==
  LET n == BagCardinality(EmptyBag)
  IN  n = 0 /\ IsCountable(EmptyBag)
<1>1. DOMAIN EmptyBag = {} BY DEF EmptyBag, SetToBag
<1>2. IsFiniteSet(DOMAIN EmptyBag) /\ Cardinality(DOMAIN EmptyBag) = 0 BY <1>1, FS_EmptySet
<1> QED BY <1>1, <1>2, Countable, Ones

LEMMA RemoveCopy_proof ==
  ASSUME NEW B, NEW x
  PROVE  LET n == BagCardinality(B (-) SetToBag({x}))
         IN  IsCountable(B) =>
               /\ IsCountable(B (-) SetToBag({x})) /\ BagCardinality(B) \in Nat
               /\ n = IF x \in DOMAIN B /\ B[x] > 0 THEN BagCardinality(B) - 1 ELSE BagCardinality(B)
               /\ IsABag(B) /\ BagIn(x, B) => n = BagCardinality(B) - 1
<1> SUFFICES IsCountable(B) =>
               /\ IsCountable(B (-) SetToBag({x})) /\ BagCardinality(B) \in Nat
               /\ BagCardinality(B (-) SetToBag({x})) = IF x \in DOMAIN B /\ B[x] > 0 THEN BagCardinality(B) - 1 ELSE BagCardinality(B)
               /\ IsABag(B) /\ BagIn(x, B) => BagCardinality(B (-) SetToBag({x})) = BagCardinality(B) - 1
  OBVIOUS
<1> DEFINE A == B (-) SetToBag({x})
<1> HAVE IsCountable(B)
<1>1. Summable(B) BY Countable
<1>2. /\ \A e \in DOMAIN A : A[e] \in Nat
      /\ \A e : e # x => Copies(A, e) = Copies(B, e)
      /\ DOMAIN A \in SUBSET (DOMAIN B \cup {x})
      /\ Copies(A, x) = IF Copies(B, x) > 0 THEN Copies(B, x) - 1 ELSE 0
  BY <1>1 DEF Summable, Copies, (-), SetToBag
<1> HIDE DEF A
<1>3. /\ IsCountable(A) /\ BagCardinality(A) \in Nat /\ BagCardinality(B) \in Nat
      /\ BagCardinality(A) + Copies(B, x) = BagCardinality(B) + Copies(A, x)
  BY <1>1, <1>2, Changed
<1>4. Copies(A, x) = IF Copies(B, x) > 0 THEN Copies(B, x) - 1 ELSE 0 BY <1>2
<1>5. A = B (-) SetToBag({x}) BY DEF A
<1> QED BY <1>1, <1>3, <1>4, <1>5 DEF Summable, Copies, IsABag, BagIn, BagToSet

LEMMA ChangeCount_proof ==
  ASSUME NEW B, NEW x, NEW k
  PROVE  LET n == BagCardinality([B EXCEPT ![x] = k])
         IN  IsCountable(B) /\ x \in DOMAIN B /\ k \in Nat =>
               /\ IsCountable([B EXCEPT ![x] = k]) /\ BagCardinality(B) \in Nat
               /\ n = (BagCardinality(B) + k) - B[x]
<1> SUFFICES IsCountable(B) /\ x \in DOMAIN B /\ k \in Nat =>
               /\ IsCountable([B EXCEPT ![x] = k]) /\ BagCardinality(B) \in Nat
               /\ BagCardinality([B EXCEPT ![x] = k]) = (BagCardinality(B) + k) - B[x]
  OBVIOUS
<1> DEFINE A == [B EXCEPT ![x] = k]
<1> HAVE IsCountable(B) /\ x \in DOMAIN B /\ k \in Nat
<1>1. Summable(B) BY Countable
<1>2. /\ \A e \in DOMAIN A : A[e] \in Nat
      /\ \A e : e # x => Copies(A, e) = Copies(B, e)
      /\ DOMAIN A \in SUBSET (DOMAIN B \cup {x})
      /\ Copies(A, x) = k
  BY <1>1 DEF Summable, Copies
<1> HIDE DEF A
<1>3. /\ IsCountable(A) /\ BagCardinality(A) \in Nat /\ BagCardinality(B) \in Nat
      /\ BagCardinality(A) + Copies(B, x) = BagCardinality(B) + Copies(A, x)
  BY <1>1, <1>2, Changed
<1>4. Copies(A, x) = k BY <1>2
<1>5. A = [B EXCEPT ![x] = k] BY DEF A
<1> QED BY <1>1, <1>3, <1>4, <1>5 DEF Summable, Copies

LEMMA ExtendDomain_proof ==
  ASSUME NEW B, NEW x, NEW k
  PROVE  LET n == BagCardinality(B @@ (x :> k))
         IN  IsCountable(B) /\ k \in Nat =>
               /\ IsCountable(B @@ (x :> k)) /\ BagCardinality(B) \in Nat
               /\ n = BagCardinality(B) + (IF x \in DOMAIN B THEN 0 ELSE k)
<1> SUFFICES IsCountable(B) /\ k \in Nat =>
               /\ IsCountable(B @@ (x :> k)) /\ BagCardinality(B) \in Nat
               /\ BagCardinality(B @@ (x :> k)) = BagCardinality(B) + (IF x \in DOMAIN B THEN 0 ELSE k)
  OBVIOUS
<1> DEFINE A == B @@ (x :> k)
<1> HAVE IsCountable(B) /\ k \in Nat
<1>1. Summable(B) BY Countable
<1>2. /\ \A e \in DOMAIN A : A[e] \in Nat
      /\ \A e : e # x => Copies(A, e) = Copies(B, e)
      /\ DOMAIN A \in SUBSET (DOMAIN B \cup {x})
      /\ Copies(A, x) = IF x \in DOMAIN B THEN B[x] ELSE k
  BY <1>1 DEF Summable, Copies, @@, :>
<1> HIDE DEF A
<1>3. /\ IsCountable(A) /\ BagCardinality(A) \in Nat /\ BagCardinality(B) \in Nat
      /\ BagCardinality(A) + Copies(B, x) = BagCardinality(B) + Copies(A, x)
  BY <1>1, <1>2, Changed
<1>4. Copies(A, x) = IF x \in DOMAIN B THEN B[x] ELSE k BY <1>2
<1>5. A = B @@ (x :> k) BY DEF A
<1> QED BY <1>1, <1>3, <1>4, <1>5 DEF Summable, Copies

LEMMA OverrideCount_proof ==
  ASSUME NEW B, NEW x, NEW k
  PROVE  LET n == BagCardinality((x :> k) @@ B)
         IN  IsCountable(B) /\ k \in Nat =>
               /\ IsCountable((x :> k) @@ B) /\ BagCardinality(B) \in Nat
               /\ n = (BagCardinality(B) + k) - (IF x \in DOMAIN B THEN B[x] ELSE 0)
<1> SUFFICES IsCountable(B) /\ k \in Nat =>
               /\ IsCountable((x :> k) @@ B) /\ BagCardinality(B) \in Nat
               /\ BagCardinality((x :> k) @@ B) = (BagCardinality(B) + k) - (IF x \in DOMAIN B THEN B[x] ELSE 0)
  OBVIOUS
<1> DEFINE A == (x :> k) @@ B
<1> HAVE IsCountable(B) /\ k \in Nat
<1>1. Summable(B) BY Countable
<1>2. /\ \A e \in DOMAIN A : A[e] \in Nat
      /\ \A e : e # x => Copies(A, e) = Copies(B, e)
      /\ DOMAIN A \in SUBSET (DOMAIN B \cup {x})
      /\ Copies(A, x) = k
  BY <1>1 DEF Summable, Copies, @@, :>
<1> HIDE DEF A
<1>3. /\ IsCountable(A) /\ BagCardinality(A) \in Nat /\ BagCardinality(B) \in Nat
      /\ BagCardinality(A) + Copies(B, x) = BagCardinality(B) + Copies(A, x)
  BY <1>1, <1>2, Changed
<1>4. Copies(A, x) = k BY <1>2
<1>5. A = (x :> k) @@ B BY DEF A
<1> QED BY <1>1, <1>3, <1>4, <1>5 DEF Summable, Copies

LEMMA SizeOfSetToBag_proof ==
  ASSUME NEW S
  PROVE  LET n == BagCardinality(SetToBag(S))
         IN  IsFiniteSet(S) => IsCountable(SetToBag(S)) /\ n = Cardinality(S)
<1>1. DOMAIN SetToBag(S) = S /\ \A e \in DOMAIN SetToBag(S) : SetToBag(S)[e] = 1 BY DEF SetToBag
<1> QED BY <1>1, Countable, Ones

LEMMA AddBag_proof ==
  ASSUME NEW B, NEW C
  PROVE  LET n == BagCardinality(B (+) C)
         IN  IsCountable(B) /\ IsCountable(C) =>
               /\ IsCountable(B (+) C) /\ BagCardinality(B) \in Nat /\ BagCardinality(C) \in Nat
               /\ n = BagCardinality(B) + BagCardinality(C)
<1> DEFINE A == B (+) C
           D == DOMAIN B \cup DOMAIN C
           t(i) == Copies(B, i)
           u(i) == Copies(C, i)
           s(i) == Copies(A, i)
           v == BagCardinality(B)
           w == BagCardinality(C)
           z == BagCardinality(A)
<1>1. SUFFICES ASSUME Summable(B), Summable(C) PROVE Summable(A) /\ z = v + w BY Countable, Natural
<1>2. IsFiniteSet(D) BY <1>1, FS_Union DEF Summable
<1>3. DOMAIN A = D /\ (\A e \in D : A[e] \in Nat) /\ \A i \in D : s(i) = t(i) + u(i) BY <1>1 DEF Summable, Copies, (+)
<1>4. DOMAIN B \in SUBSET D /\ DOMAIN C \in SUBSET D OBVIOUS
<1> HIDE DEF A, D
<1>5. Summable(A) /\ DOMAIN A \in SUBSET D BY <1>2, <1>3 DEF Summable
<1>6. /\ IsSum(v, 0, [i \in D |-> t(i)], D) /\ IsSum(w, 0, [i \in D |-> u(i)], D)
      /\ IsSum(z, 0, [i \in D |-> s(i)], D)
  BY <1>1, <1>2, <1>4, <1>5, Padding
<1> HIDE DEF t, u, s, v, w, z
<1>7. \A i \in D : s(i) = t(i) + u(i) BY ONLY <1>3
<1>8. z = v + w BY ONLY <1>6, <1>7, SumAdded
<1> QED BY ONLY <1>5, <1>8
=============================================================================
