------------------------ MODULE ImplicitSizes_proofs ------------------------
EXTENDS ImplicitSizes, FiniteSetTheorems, TLAPS

Summable(B) == IsFiniteSet(DOMAIN B) /\ \A e \in DOMAIN B : B[e] \in Nat

(* The recursion of Bags has no name that a proof could cite. *)
Partial(f) ==
  LET sum[S \in SUBSET DOMAIN f] ==
        LET x == CHOOSE e \in S : TRUE
        IN  IF S = {} THEN 0 ELSE f[x] + sum[S \ {x}]
  IN  sum

LEMMA Whole == ASSUME NEW B PROVE BagCardinality(B) = Partial(B)[DOMAIN B]
BY AutoUSE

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

LEMMA SizeOfSetIsSum_proof ==
  ASSUME NEW S
  PROVE  LET n == Cardinality(S)
         IN  IsFiniteSet(S) => IsSum(n, 0, [i \in S |-> 1], S)
<1> DEFINE t(i) == 1
           f == [i \in S |-> t(i)]
           v == 0 + SumOn(f, S)
<1>1. SUFFICES ASSUME IsFiniteSet(S) PROVE IsSum(Cardinality(S), 0, f, S) OBVIOUS
<1>2. IsSum(v, 0, [i \in S |-> t(i)], S) /\ 1 \in Int /\ \A i \in S : t(i) = 1 BY <1>1 DEF IsSum
<1> HIDE DEF t, v
<1>3. v = 0 + 1 * Cardinality(S) BY ONLY <1>2, SumOfEquals
<1>4. v = Cardinality(S) BY <1>1, <1>3, FS_CardinalityType
<1> QED BY <1>2, <1>4

LEMMA SizeOfBagIsSum_proof ==
  ASSUME NEW B
  PROVE  LET n == BagCardinality(B)
         IN  /\ IsFiniteSet(DOMAIN B) \/ IsFiniteSet(BagToSet(B))
             /\ (\A e \in DOMAIN B : B[e] \in Nat) \/ IsABag(B)
             => IsSum(n, 0, [i \in DOMAIN B |-> B[i]], DOMAIN B)
<1>1. SUFFICES ASSUME Summable(B) PROVE IsSum(BagCardinality(B), 0, [i \in DOMAIN B |-> B[i]], DOMAIN B)
  BY DEF Summable, BagToSet, IsABag
<1> QED BY <1>1, Summed, Whole
=============================================================================
