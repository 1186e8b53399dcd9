------------------------- MODULE ImplicitBags_proofs ------------------------
EXTENDS ImplicitBags, ImplicitSums, FiniteSetTheorems, TLAPS

Summable(B) == IsFiniteSet(DOMAIN B) /\ \A e \in DOMAIN B : B[e] \in Nat
Copies(B, e) == IF e \in DOMAIN B THEN B[e] ELSE 0

(* The recursion of Bags has no name that a proof could cite. *)
Partial(f) ==
  LET sum[S \in SUBSET DOMAIN f] ==
        LET x == CHOOSE e \in S : TRUE
        IN  IF S = {} THEN 0 ELSE f[x] + sum[S \ {x}]
  IN  sum

LEMMA Whole == ASSUME NEW B PROVE BagCardinality(B) = Partial(B)[DOMAIN B]
BY AutoUSE

LEMMA Countable == ASSUME NEW B PROVE IsCountable(B) <=> Summable(B)
BY DEF IsCountable, Summable, BagToSet, IsABag

LEMMA Bounds ==
  ASSUME NEW B, Summable(B)
  PROVE  /\ BagCardinality(B) \in Nat
         /\ \A e \in DOMAIN B : B[e] <= BagCardinality(B)
         /\ (\A e \in DOMAIN B : B[e] = 0) => BagCardinality(B) = 0
<1>1. /\ Partial(B)[DOMAIN B] \in Nat
      /\ \A e \in DOMAIN B : B[e] <= Partial(B)[DOMAIN B]
      /\ (\A e \in DOMAIN B : B[e] = 0) => Partial(B)[DOMAIN B] = 0
  BY DEF Partial, Summable
<1> QED BY <1>1, Whole

LEMMA Summed ==
  ASSUME NEW B, Summable(B)
  PROVE  IsSum(Partial(B)[DOMAIN B], 0, [i \in DOMAIN B |-> B[i]], DOMAIN B)
<1> DEFINE F(b, T) == Partial(B)[T]
           In(b, T) == T \in SUBSET DOMAIN B
           Pick(T) == CHOOSE e \in T : TRUE
           Eq(b, T) == In(b, T) => F(b, T) = IF T = {} THEN 0 ELSE B[Pick(T)] + F(b, T \ {Pick(T)})
           Base(b) == 0
           Next(b, T) == b
           t(i) == B[i]
<1>1. \A b : \A T : Eq(b, T) BY DEF Partial, Summable
<1>2. \A b, c, T : c = Next(b, T) /\ IsFiniteSet(T) /\ In(b, T) /\ Base(b) \in Int /\ Eq(b, T) =>
        /\ T = {} => F(b, T) = Base(b)
        /\ T # {} => Pick(T) \in T
        /\ T # {} /\ IsFiniteSet(T \ {Pick(T)}) /\ t(Pick(T)) \in Int =>
             /\ In(c, T \ {Pick(T)}) /\ Base(c) \in Int
             /\ F(c, T \ {Pick(T)}) \in Int => F(b, T) = F(c, T \ {Pick(T)}) + t(Pick(T)) + Base(b) - Base(c)
  OBVIOUS
<1>3. IsFiniteSet(DOMAIN B) /\ In(0, DOMAIN B) /\ Base(0) \in Int /\ \A i \in DOMAIN B : t(i) \in Int BY DEF Summable
<1>4. IsSum(F(0, DOMAIN B), Base(0), [i \in DOMAIN B |-> t(i)], DOMAIN B)
  <2> HIDE DEF F, In, Pick, Eq, Base, Next, t
  <2> QED BY <1>1, <1>2, <1>3, SumOfSet
<1> QED BY <1>4

LEMMA OnePlace ==
  ASSUME NEW P, NEW Q, NEW x, Summable(P), Summable(Q), DOMAIN P = DOMAIN Q, x \in DOMAIN P,
         \A e \in DOMAIN P : e # x => P[e] = Q[e]
  PROVE  Partial(P)[DOMAIN P] + Q[x] = Partial(Q)[DOMAIN Q] + P[x]
<1> DEFINE t(i) == P[i]
           u(i) == Q[i]
           S == DOMAIN P
           T == DOMAIN Q
           v == Partial(P)[S]
           w == Partial(Q)[T]
<1>1. IsSum(v, 0, [i \in S |-> t(i)], S) /\ IsSum(w, 0, [i \in T |-> u(i)], T) BY Summed
<1>2. \A i \in S \cup T : i = x \/ i = x \/ (i \in S /\ i \in T /\ t(i) = u(i)) OBVIOUS
<1>3. /\ v \in Int /\ w \in Int
      /\ w + 0 + (IF x \in S THEN t(x) ELSE 0) + (IF x \in S /\ x # x THEN t(x) ELSE 0)
           = v + 0 + (IF x \in T THEN u(x) ELSE 0) + (IF x \in T /\ x # x THEN u(x) ELSE 0)
  <2> HIDE DEF t, u, S, T, v, w
  <2> QED BY ONLY <1>1, <1>2, SumChanged
<1> QED BY <1>3 DEF Summable

LEMMA Padding ==
  ASSUME NEW C, NEW P, Summable(C), Summable(P), DOMAIN C \in SUBSET DOMAIN P, \A e \in DOMAIN P : P[e] = Copies(C, e)
  PROVE  Partial(C)[DOMAIN C] = Partial(P)[DOMAIN P]
<1> DEFINE t(i) == C[i]
           u(i) == P[i]
           S == DOMAIN C
           T == DOMAIN P
           R == T \ S
           v == Partial(C)[S]
           z == Partial(P)[T]
           w == SumOn([i \in R |-> u(i)], R)
<1>1. IsSum(v, 0, [i \in S |-> t(i)], S) /\ IsSum(z, 0, [i \in T |-> u(i)], T) BY Summed
<1>2. IsFiniteSet(R) /\ \A i \in R : u(i) = 0 BY FS_Difference DEF Summable, Copies
<1>3. /\ \A i \in S : i \in T /\ i \notin R /\ t(i) = u(i)
      /\ \A i \in R : i \in T /\ u(i) = u(i)
      /\ \A i \in T : i \in S \/ i \in R
  BY DEF Copies
<1> SUFFICES v = z OBVIOUS
<1> HIDE DEF t, u, S, T, R, v, z, w
<1>4. IsSum(0 + w, 0, [i \in R |-> u(i)], R) BY ONLY <1>2 DEF IsSum, w
<1>5. 0 + w = 0 BY ONLY <1>2, <1>4, SumBounds
<1>6. v \in Int /\ 0 + w \in Int /\ z = v + (0 + w) + 0 - 0 - 0 BY ONLY <1>1, <1>3, <1>4, SumDivided
<1> QED BY ONLY <1>5, <1>6

LEMMA Changed ==
  ASSUME NEW A, NEW B, NEW x, Summable(B), \A e \in DOMAIN A : A[e] \in Nat,
         \A e : e # x => Copies(A, e) = Copies(B, e), DOMAIN A \in SUBSET (DOMAIN B \cup {x})
  PROVE  /\ IsCountable(A) /\ BagCardinality(A) \in Nat /\ BagCardinality(B) \in Nat
         /\ BagCardinality(A) + Copies(B, x) = BagCardinality(B) + Copies(A, x)
<1> DEFINE D == DOMAIN B \cup {x}
           Padded(C) == [e \in D |-> Copies(C, e)]
<1>1. IsFiniteSet(D) BY FS_AddElement DEF Summable
<1>2. DOMAIN A \in SUBSET D /\ DOMAIN B \in SUBSET D /\ x \in D OBVIOUS
<1> HIDE DEF D
<1>3. Summable(A) BY <1>1, <1>2, FS_Subset DEF Summable
<1>4. ASSUME NEW C, Summable(C), DOMAIN C \in SUBSET D
      PROVE  \E P : /\ Summable(P) /\ DOMAIN P = D /\ \A e \in D : P[e] = Copies(C, e)
                    /\ BagCardinality(C) = BagCardinality(P)
  <2>1. PICK P : DOMAIN P = D /\ \A e \in D : P[e] = Copies(C, e)
    <3> WITNESS Padded(C)
    <3> QED OBVIOUS
  <2>2. Summable(P) BY <1>1, <1>4, <2>1 DEF Summable, Copies
  <2>3. Partial(C)[DOMAIN C] = Partial(P)[DOMAIN P] BY ONLY <1>4, <2>1, <2>2, Padding
  <2> QED BY <2>1, <2>2, <2>3, Whole
<1>5. PICK P : /\ Summable(P) /\ DOMAIN P = D /\ \A e \in D : P[e] = Copies(A, e)
               /\ BagCardinality(A) = BagCardinality(P)
  BY <1>2, <1>3, <1>4
<1>6. PICK Q : /\ Summable(Q) /\ DOMAIN Q = D /\ \A e \in D : Q[e] = Copies(B, e)
               /\ BagCardinality(B) = BagCardinality(Q)
  BY <1>2, <1>4
<1>7. Partial(P)[DOMAIN P] + Q[x] = Partial(Q)[DOMAIN Q] + P[x]
  <2>1. Summable(P) /\ Summable(Q) /\ DOMAIN P = DOMAIN Q /\ x \in DOMAIN P BY <1>2, <1>5, <1>6
  <2>2. \A e \in DOMAIN P : e # x => P[e] = Q[e] BY <1>5, <1>6
  <2> QED BY ONLY <2>1, <2>2, OnePlace
<1>8. BagCardinality(A) \in Nat /\ BagCardinality(B) \in Nat BY <1>3, Bounds
<1> QED BY <1>2, <1>3, <1>5, <1>6, <1>7, <1>8, Whole, Countable

LEMMA SizeOfBag_proof ==
  ASSUME NEW B
  PROVE  LET n == BagCardinality(B)
         IN  IsCountable(B) =>
               /\ n \in Nat
               /\ \A e \in DOMAIN B : B[e] <= n
               /\ (\A e \in DOMAIN B : B[e] = 0) => n = 0
BY Countable, Bounds

LEMMA SizeOfEmptyBag_proof ==
  LET n == BagCardinality(EmptyBag)
  IN  n = 0 /\ IsCountable(EmptyBag)
<1>1. DOMAIN EmptyBag = {} BY DEF EmptyBag, SetToBag
<1>2. Summable(EmptyBag) BY <1>1, FS_EmptySet DEF Summable
<1> QED BY <1>1, <1>2, Countable, Bounds

LEMMA AddCopy_proof ==
  ASSUME NEW B, NEW x
  PROVE  LET n == BagCardinality(B (+) SetToBag({x}))
         IN  IsCountable(B) => IsCountable(B (+) SetToBag({x})) /\ n = BagCardinality(B) + 1
<1> SUFFICES IsCountable(B) => IsCountable(B (+) SetToBag({x})) /\ BagCardinality(B (+) SetToBag({x})) = BagCardinality(B) + 1
  OBVIOUS
<1> DEFINE A == B (+) SetToBag({x})
<1> HAVE IsCountable(B)
<1>1. Summable(B) BY Countable
<1>2. /\ \A e \in DOMAIN A : A[e] \in Nat
      /\ \A e : e # x => Copies(A, e) = Copies(B, e)
      /\ DOMAIN A \in SUBSET (DOMAIN B \cup {x})
      /\ Copies(A, x) = Copies(B, x) + 1
  BY <1>1 DEF Summable, Copies, (+), SetToBag
<1> HIDE DEF A
<1>3. /\ IsCountable(A) /\ BagCardinality(A) \in Nat /\ BagCardinality(B) \in Nat
      /\ BagCardinality(A) + Copies(B, x) = BagCardinality(B) + Copies(A, x)
  BY <1>1, <1>2, Changed
<1>4. Copies(A, x) = Copies(B, x) + 1 BY <1>2
<1>5. A = B (+) SetToBag({x}) BY DEF A
<1> QED BY <1>1, <1>3, <1>4, <1>5 DEF Summable, Copies

LEMMA RemoveCopy_proof ==
  ASSUME NEW B, NEW x
  PROVE  LET n == BagCardinality(B (-) SetToBag({x}))
         IN  IsCountable(B) =>
               /\ IsCountable(B (-) SetToBag({x}))
               /\ n = IF x \in DOMAIN B /\ B[x] > 0 THEN BagCardinality(B) - 1 ELSE BagCardinality(B)
               /\ IsABag(B) /\ BagIn(x, B) => n = BagCardinality(B) - 1
<1> SUFFICES IsCountable(B) =>
               /\ IsCountable(B (-) SetToBag({x}))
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
               IsCountable([B EXCEPT ![x] = k]) /\ n = (BagCardinality(B) + k) - B[x]
<1> SUFFICES IsCountable(B) /\ x \in DOMAIN B /\ k \in Nat =>
               IsCountable([B EXCEPT ![x] = k]) /\ BagCardinality([B EXCEPT ![x] = k]) = (BagCardinality(B) + k) - B[x]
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
               IsCountable(B @@ (x :> k)) /\ n = BagCardinality(B) + (IF x \in DOMAIN B THEN 0 ELSE k)
<1> SUFFICES IsCountable(B) /\ k \in Nat =>
               IsCountable(B @@ (x :> k)) /\ BagCardinality(B @@ (x :> k)) = BagCardinality(B) + (IF x \in DOMAIN B THEN 0 ELSE k)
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
               /\ IsCountable((x :> k) @@ B)
               /\ n = (BagCardinality(B) + k) - (IF x \in DOMAIN B THEN B[x] ELSE 0)
<1> SUFFICES IsCountable(B) /\ k \in Nat =>
               /\ IsCountable((x :> k) @@ B)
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
=============================================================================
