------------------------ MODULE ImplicitLemmas_proofs ------------------------
EXTENDS FiniteSetTheorems, NaturalsInduction, Sequences

LEMMA SizeIsNatural_proof ==
  ASSUME NEW S
  PROVE  IsFiniteSet(S) => Cardinality(S) \in Nat /\ (Cardinality(S) = 0 <=> S = {})
BY FS_CardinalityType, FS_EmptySet

LEMMA SizeOfEmpty_proof ==
  IsFiniteSet({}) /\ Cardinality({}) = 0
BY FS_EmptySet

LEMMA SizeOfSingleton_proof ==
  ASSUME NEW e
  PROVE  IsFiniteSet({e}) /\ Cardinality({e}) = 1
BY FS_Singleton

LEMMA AtMostOne_proof ==
  ASSUME NEW S
  PROVE  IsFiniteSet(S) => (Cardinality(S) <= 1 <=> \A x, y \in S : x = y)
<1> HAVE IsFiniteSet(S)
<1>1. Cardinality(S) \in Nat BY FS_CardinalityType
<1>2. Cardinality(S) = 0 <=> S = {} BY FS_EmptySet
<1>3. Cardinality(S) = 1 <=> \E x : S = {x} BY FS_Singleton
<1>4. CASE S = {} BY <1>2, <1>4
<1>5. ASSUME NEW e \in S PROVE (\A x, y \in S : x = y) <=> S = {e} OBVIOUS
<1> QED BY <1>1, <1>2, <1>3, <1>4, <1>5

LEMMA AllEqual_proof ==
  ASSUME NEW S
  PROVE  (\A x, y \in S : x = y) => IsFiniteSet(S)
<1> HAVE \A x, y \in S : x = y
<1>1. CASE S = {} BY <1>1, FS_EmptySet
<1>2. ASSUME NEW e \in S PROVE IsFiniteSet(S)
  <2>1. S = {e} OBVIOUS
  <2> QED BY <2>1, FS_Singleton
<1> QED BY <1>1, <1>2

LEMMA SizeTwo_proof ==
  ASSUME NEW S
  PROVE  IsFiniteSet(S) /\ Cardinality(S) = 2 => \E x, y \in S : x # y /\ S = {x, y}
<1> HAVE IsFiniteSet(S) /\ Cardinality(S) = 2
<1>1. PICK a \in S : TRUE BY FS_EmptySet
<1>2. IsFiniteSet(S \ {a}) /\ Cardinality(S \ {a}) = 1 BY FS_RemoveElement
<1>3. PICK b : S \ {a} = {b} BY <1>2, FS_Singleton
<1>4. b \in S /\ a # b /\ S = {a, b} BY <1>3
<1> QED BY <1>4

LEMMA SizeOfSubset_proof ==
  ASSUME NEW A, NEW B
  PROVE  IsFiniteSet(B) /\ A \subseteq B =>
           IsFiniteSet(A) /\ Cardinality(A) <= Cardinality(B) /\ (Cardinality(A) = Cardinality(B) => B \subseteq A)
<1> HAVE IsFiniteSet(B) /\ A \subseteq B
<1>1. A \in SUBSET B OBVIOUS
<1> QED BY <1>1, FS_Subset

LEMMA DisjointSubsets_proof ==
  ASSUME NEW A, NEW B, NEW S
  PROVE  IsFiniteSet(S) /\ A \subseteq S /\ B \subseteq S /\ A \cap B = {} =>
           /\ Cardinality(A) + Cardinality(B) <= Cardinality(S)
           /\ S \subseteq A \cup B => Cardinality(A) + Cardinality(B) = Cardinality(S)
<1> HAVE IsFiniteSet(S) /\ A \subseteq S /\ B \subseteq S /\ A \cap B = {}
<1>1. IsFiniteSet(A) /\ IsFiniteSet(B) BY FS_Subset
<1>2. Cardinality(A) \in Nat /\ Cardinality(B) \in Nat BY <1>1, FS_CardinalityType
<1>3. Cardinality(A \cap B) = 0 BY FS_EmptySet
<1>4. Cardinality(A \cup B) = Cardinality(A) + Cardinality(B) BY <1>1, <1>2, <1>3, FS_Union
<1>5. Cardinality(A \cup B) <= Cardinality(S) BY FS_Subset
<1>6. S \subseteq A \cup B => A \cup B = S OBVIOUS
<1> QED BY <1>4, <1>5, <1>6

LEMMA OverlappingSubsets_proof ==
  ASSUME NEW A, NEW B, NEW S
  PROVE  IsFiniteSet(S) /\ A \subseteq S /\ B \subseteq S =>
           Cardinality(A) + Cardinality(B) <= Cardinality(S) + Cardinality(A \cap B)
<1> HAVE IsFiniteSet(S) /\ A \subseteq S /\ B \subseteq S
<1>1. IsFiniteSet(A) /\ IsFiniteSet(B) /\ IsFiniteSet(A \cap B) BY FS_Subset
<1>2. \A T \in {A, B, A \cap B, S} : Cardinality(T) \in Nat BY <1>1, FS_CardinalityType
<1>3. Cardinality(A \cup B) = Cardinality(A) + Cardinality(B) - Cardinality(A \cap B) BY <1>1, FS_Union
<1>4. Cardinality(A \cup B) <= Cardinality(S) BY FS_Subset
<1> QED BY <1>2, <1>3, <1>4

LEMMA AddElement_proof ==
  ASSUME NEW S, NEW e
  PROVE  IsFiniteSet(S) =>
           /\ IsFiniteSet(S \cup {e})
           /\ Cardinality(S \cup {e}) = IF e \in S THEN Cardinality(S) ELSE Cardinality(S) + 1
BY FS_AddElement

LEMMA RemoveElement_proof ==
  ASSUME NEW S, NEW e
  PROVE  IsFiniteSet(S) =>
           /\ IsFiniteSet(S \ {e})
           /\ Cardinality(S \ {e}) = IF e \in S THEN Cardinality(S) - 1 ELSE Cardinality(S)
BY FS_RemoveElement

LEMMA OneMore_proof ==
  ASSUME NEW S, NEW e, NEW n
  PROVE  IsFiniteSet(S) /\ Cardinality(S) = n =>
           IsFiniteSet(S \cup {e}) /\ Cardinality(S \cup {e}) = n + (IF e \in S THEN 0 ELSE 1)
BY FS_AddElement, FS_CardinalityType

LEMMA DifferByOne_proof ==
  ASSUME NEW A, NEW B, NEW e
  PROVE  (\A x : x # e => (x \in A <=> x \in B)) =>
           /\ IsFiniteSet(A) <=> IsFiniteSet(B)
           /\ IsFiniteSet(A) => Cardinality(A) + (IF e \in B THEN 1 ELSE 0)
                                = Cardinality(B) + (IF e \in A THEN 1 ELSE 0)
<1> HAVE \A x : x # e => (x \in A <=> x \in B)
<1>1. CASE e \in A <=> e \in B
  <2>1. A = B BY <1>1
  <2> QED BY <2>1
<1>2. ASSUME NEW S, NEW T, e \notin S, T = S \cup {e}
      PROVE  /\ IsFiniteSet(S) <=> IsFiniteSet(T)
             /\ IsFiniteSet(S) => Cardinality(S) \in Nat /\ Cardinality(T) = Cardinality(S) + 1
  <2>1. IsFiniteSet(T) => IsFiniteSet(S) BY <1>2, FS_Subset
  <2> QED BY <1>2, <2>1, FS_AddElement, FS_CardinalityType
<1>3. CASE e \in A /\ e \notin B
  <2>1. A = B \cup {e} BY <1>3
  <2> QED BY <1>2, <1>3, <2>1
<1>4. CASE e \in B /\ e \notin A
  <2>1. B = A \cup {e} BY <1>4
  <2> QED BY <1>2, <1>4, <2>1
<1> QED BY <1>1, <1>3, <1>4

LEMMA SizeOfInterval_proof ==
  ASSUME NEW a, NEW b
  PROVE  a \in Int /\ b \in Int =>
           IsFiniteSet(a .. b) /\ Cardinality(a .. b) = IF a <= b THEN (b - a) + 1 ELSE 0
BY FS_Interval

LEMMA SizeOfIndices_proof ==
  ASSUME NEW s
  PROVE  Len(s) \in Nat /\ DOMAIN s = 1 .. Len(s) =>
           IsFiniteSet(DOMAIN s) /\ Cardinality(DOMAIN s) = Len(s)
<1> HAVE Len(s) \in Nat /\ DOMAIN s = 1 .. Len(s)
<1>1. IsFiniteSet(1 .. Len(s)) /\ Cardinality(1 .. Len(s)) = Len(s) BY FS_Interval
<1> QED BY <1>1

LEMMA IntersectionLeft_proof ==
  ASSUME NEW A, NEW B
  PROVE  IsFiniteSet(A) => IsFiniteSet(A \cap B) /\ Cardinality(A \cap B) <= Cardinality(A)
BY FS_Intersection

LEMMA IntersectionRight_proof ==
  ASSUME NEW A, NEW B
  PROVE  IsFiniteSet(B) => IsFiniteSet(A \cap B) /\ Cardinality(A \cap B) <= Cardinality(B)
BY FS_Intersection

LEMMA EmptyIntersection_proof ==
  ASSUME NEW A, NEW B
  PROVE  IsFiniteSet(A) /\ IsFiniteSet(B) => (A \cap B = {} => Cardinality(A \cap B) = 0)
BY FS_EmptySet

LEMMA SizeOfDifference_proof ==
  ASSUME NEW A, NEW B
  PROVE  IsFiniteSet(A) =>
           /\ IsFiniteSet(A \cap B) /\ Cardinality(A \cap B) \in Nat
           /\ IsFiniteSet(A \ B)
           /\ Cardinality(A \ B) = Cardinality(A) - Cardinality(A \cap B)
BY FS_Difference, FS_Intersection, FS_CardinalityType

LEMMA SizeOfUnion_proof ==
  ASSUME NEW A, NEW B
  PROVE  IsFiniteSet(A) /\ IsFiniteSet(B) =>
           /\ IsFiniteSet(A \cap B) /\ Cardinality(A \cap B) \in Nat
           /\ IsFiniteSet(A \cup B)
           /\ Cardinality(A \cup B) = (Cardinality(A) + Cardinality(B)) - Cardinality(A \cap B)
<1> HAVE IsFiniteSet(A) /\ IsFiniteSet(B)
<1>1. IsFiniteSet(A \cap B) BY FS_Intersection
<1>2. \A T \in {A, B, A \cap B} : Cardinality(T) \in Nat BY <1>1, FS_CardinalityType
<1> QED BY <1>1, <1>2, FS_Union

LEMMA SizeOfPowerset_proof ==
  ASSUME NEW S
  PROVE  IsFiniteSet(S) => IsFiniteSet(SUBSET S) /\ Cardinality(SUBSET S) = 2 ^ Cardinality(S)
BY FS_SUBSET

LEMMA SizeOfPairs_proof ==
  ASSUME NEW A, NEW B
  PROVE  IsFiniteSet(A) /\ IsFiniteSet(B) =>
           IsFiniteSet(A \X B) /\ Cardinality(A \X B) = Cardinality(A) * Cardinality(B)
BY FS_Product

LEMMA SizeOfTriples_proof ==
  ASSUME NEW A, NEW B, NEW D
  PROVE  IsFiniteSet(A) /\ IsFiniteSet(B) /\ IsFiniteSet(D) =>
           /\ IsFiniteSet(A \X B \X D)
           /\ Cardinality(A \X B \X D) = Cardinality(A) * Cardinality(B) * Cardinality(D)
<1> HAVE IsFiniteSet(A) /\ IsFiniteSet(B) /\ IsFiniteSet(D)
<1> DEFINE Pairs == (A \X B) \X D
           f == [p \in Pairs |-> <<p[1][1], p[1][2], p[2]>>]
<1>1. IsFiniteSet(A \X B) /\ Cardinality(A \X B) = Cardinality(A) * Cardinality(B) BY SizeOfPairs_proof
<1>2. IsFiniteSet(Pairs) /\ Cardinality(Pairs) = Cardinality(A \X B) * Cardinality(D) BY <1>1, FS_Product
<1>3. f \in Injection(Pairs, A \X B \X D) BY DEF Injection, IsInjective
<1>4. \A t \in A \X B \X D : <<<<t[1], t[2]>>, t[3]>> \in Pairs /\ f[<<<<t[1], t[2]>>, t[3]>>] = t OBVIOUS
<1> HIDE DEF f, Pairs
<1>5. ExistsBijection(Pairs, A \X B \X D) BY <1>3, <1>4 DEF ExistsBijection, Bijection, Surjection, Injection
<1> QED BY <1>1, <1>2, <1>5, FS_Bijection

LEMMA SizeOfQuadruples_proof ==
  ASSUME NEW A, NEW B, NEW D, NEW E
  PROVE  IsFiniteSet(A) /\ IsFiniteSet(B) /\ IsFiniteSet(D) /\ IsFiniteSet(E) =>
           /\ IsFiniteSet(A \X B \X D \X E)
           /\ Cardinality(A \X B \X D \X E) = Cardinality(A) * Cardinality(B) * Cardinality(D) * Cardinality(E)
<1> HAVE IsFiniteSet(A) /\ IsFiniteSet(B) /\ IsFiniteSet(D) /\ IsFiniteSet(E)
<1> DEFINE Pairs == (A \X B \X D) \X E
           f == [p \in Pairs |-> <<p[1][1], p[1][2], p[1][3], p[2]>>]
<1>1. IsFiniteSet(A \X B \X D) /\ Cardinality(A \X B \X D) = Cardinality(A) * Cardinality(B) * Cardinality(D) BY SizeOfTriples_proof
<1>2. IsFiniteSet(Pairs) /\ Cardinality(Pairs) = Cardinality(A \X B \X D) * Cardinality(E) BY <1>1, FS_Product
<1>3. f \in Injection(Pairs, A \X B \X D \X E) BY DEF Injection, IsInjective
<1>4. \A t \in A \X B \X D \X E : <<<<t[1], t[2], t[3]>>, t[4]>> \in Pairs /\ f[<<<<t[1], t[2], t[3]>>, t[4]>>] = t OBVIOUS
<1> HIDE DEF f, Pairs
<1>5. ExistsBijection(Pairs, A \X B \X D \X E) BY <1>3, <1>4 DEF ExistsBijection, Bijection, Surjection, Injection
<1> QED BY <1>1, <1>2, <1>5, FS_Bijection

LEMMA SizeOfFilter_proof ==
  ASSUME NEW P(_), NEW S
  PROVE  IsFiniteSet(S) =>
           IsFiniteSet({x \in S : P(x)}) /\ Cardinality({x \in S : P(x)}) <= Cardinality(S)
<1>1. {x \in S : P(x)} \in SUBSET S OBVIOUS
<1> QED BY <1>1, FS_Subset

LEMMA FilterOfMore_proof ==
  ASSUME NEW P(_), NEW D, NEW S, NEW e
  PROVE  D = S \cup {e} => (IsFiniteSet({x \in S : P(x)}) =>
           /\ IsFiniteSet({x \in D : P(x)})
           /\ Cardinality({x \in D : P(x)})
                = Cardinality({x \in S : P(x)}) + (IF e \notin S /\ P(e) THEN 1 ELSE 0))
<1> DEFINE Old == {x \in S : P(x)}
           New == {x \in D : P(x)}
<1> SUFFICES ASSUME D = S \cup {e}, IsFiniteSet(Old)
             PROVE  /\ IsFiniteSet(New)
                    /\ Cardinality(New) = Cardinality(Old) + (IF e \notin S /\ P(e) THEN 1 ELSE 0)
  OBVIOUS
<1>1. New = IF P(e) THEN Old \cup {e} ELSE Old OBVIOUS
<1>2. e \in Old <=> e \in S /\ P(e) OBVIOUS
<1> HIDE DEF Old, New
<1>3. Cardinality(Old) \in Nat BY FS_CardinalityType
<1>4. CASE P(e)
  <2>1. New = Old \cup {e} BY <1>1, <1>4
  <2> QED BY <1>2, <1>3, <1>4, <2>1, FS_AddElement
<1>5. CASE ~P(e)
  <2>1. New = Old BY <1>1, <1>5
  <2> QED BY <1>3, <1>5, <2>1
<1> QED BY <1>4, <1>5

LEMMA FilterOfLess_proof ==
  ASSUME NEW P(_), NEW D, NEW S, NEW e
  PROVE  D = S \ {e} => (IsFiniteSet({x \in S : P(x)}) =>
           /\ IsFiniteSet({x \in D : P(x)})
           /\ Cardinality({x \in D : P(x)})
                = Cardinality({x \in S : P(x)}) - (IF e \in S /\ P(e) THEN 1 ELSE 0))
<1> DEFINE Old == {x \in S : P(x)}
           New == {x \in D : P(x)}
<1> SUFFICES ASSUME D = S \ {e}, IsFiniteSet(Old)
             PROVE  /\ IsFiniteSet(New)
                    /\ Cardinality(New) = Cardinality(Old) - (IF e \in S /\ P(e) THEN 1 ELSE 0)
  OBVIOUS
<1>1. New = IF P(e) THEN Old \ {e} ELSE Old OBVIOUS
<1>2. e \in Old <=> e \in S /\ P(e) OBVIOUS
<1> HIDE DEF Old, New
<1>3. Cardinality(Old) \in Nat BY FS_CardinalityType
<1>4. CASE P(e)
  <2>1. New = Old \ {e} BY <1>1, <1>4
  <2> QED BY <1>2, <1>3, <1>4, <2>1, FS_RemoveElement
<1>5. CASE ~P(e)
  <2>1. New = Old BY <1>1, <1>5
  <2> QED BY <1>3, <1>5, <2>1
<1> QED BY <1>4, <1>5

LEMMA SizeOfImage_proof ==
  ASSUME NEW Op(_), NEW S
  PROVE  IsFiniteSet(S) =>
           IsFiniteSet({Op(x) : x \in S}) /\ Cardinality({Op(x) : x \in S}) <= Cardinality(S)
BY FS_Image

LEMMA SizeOfInjection_proof ==
  ASSUME NEW Op(_), NEW S
  PROVE  IsFiniteSet(S) /\ (\A x, y \in S : Op(x) = Op(y) => x = y) =>
           Cardinality({Op(x) : x \in S}) = Cardinality(S)
<1> HAVE IsFiniteSet(S) /\ (\A x, y \in S : Op(x) = Op(y) => x = y)
<1> DEFINE f == [x \in S |-> Op(x)]
           Image == {Op(x) : x \in S}
<1>1. f \in Bijection(S, Image) BY DEF Bijection, Injection, IsInjective, Surjection
<1> QED BY <1>1, FS_Bijection DEF ExistsBijection

LEMMA EndsOfAppend_proof ==
  ASSUME NEW F(_), NEW s, NEW x
  PROVE  s \in Seq({s[i] : i \in DOMAIN s}) =>
           /\ s = <<>> => F(Tail(Append(s, x))) = F(<<>>)
           /\ s # <<>> => F(Tail(Append(s, x))) = F(Append(Tail(s), x))
           /\ F(SubSeq(Append(s, x), 1, Len(Append(s, x)) - 1)) = F(s)
<1> HAVE s \in Seq({s[i] : i \in DOMAIN s})
<1>1. Tail(Append(s, x)) = IF s = <<>> THEN <<>> ELSE Append(Tail(s), x) OBVIOUS
<1>2. SubSeq(Append(s, x), 1, Len(Append(s, x)) - 1) = s OBVIOUS
<1> QED BY <1>1, <1>2

LEMMA EndsOfConcatenation_proof ==
  ASSUME NEW F(_), NEW s, NEW t
  PROVE  s \in Seq({s[i] : i \in DOMAIN s}) /\ t \in Seq({t[i] : i \in DOMAIN t}) =>
           /\ s = <<>> => F(s \o t) = F(t)
           /\ s # <<>> => F(Tail(s \o t)) = F(Tail(s) \o t)
<1> HAVE s \in Seq({s[i] : i \in DOMAIN s}) /\ t \in Seq({t[i] : i \in DOMAIN t})
<1>1. s = <<>> => s \o t = t OBVIOUS
<1>2. s # <<>> => Tail(s \o t) = Tail(s) \o t OBVIOUS
<1> QED BY <1>1, <1>2

LEMMA DifferSomewhere_proof ==
  ASSUME NEW f, NEW g
  PROVE  f # g => \E x : ~ /\ f = [i \in DOMAIN f |-> f[i]] /\ g = [i \in DOMAIN g |-> g[i]]
                           /\ x \in DOMAIN f <=> x \in DOMAIN g
                           /\ x \in DOMAIN f /\ x \in DOMAIN g => f[x] = g[x]
<1> SUFFICES ASSUME f = [i \in DOMAIN f |-> f[i]], g = [i \in DOMAIN g |-> g[i]],
                    \A x : (x \in DOMAIN f <=> x \in DOMAIN g) /\ (x \in DOMAIN f /\ x \in DOMAIN g => f[x] = g[x])
             PROVE  f = g
  OBVIOUS
<1> QED BY DOMAIN f = DOMAIN g

LEMMA AgreeEverywhere_proof ==
  ASSUME NEW f, NEW g, NEW x
  PROVE  f = g => /\ x \in DOMAIN f <=> x \in DOMAIN g
                  /\ x \in DOMAIN f /\ x \in DOMAIN g => f[x] = g[x]
OBVIOUS
=============================================================================
