------------------------ MODULE ImplicitCounts_proofs -----------------------
EXTENDS ImplicitCounts, FiniteSetTheorems, SequenceTheorems

LEMMA Finite ==
  ASSUME NEW Test(_), NEW S, NEW s \in Seq(S)
  PROVE  IsFiniteSet({i \in 1 .. Len(s) : Test(s[i])}) /\ Count(s, Test) \in 0 .. Len(s)
<1> DEFINE A == {i \in 1 .. Len(s) : Test(s[i])}
<1>1. IsFiniteSet(1 .. Len(s)) /\ Cardinality(1 .. Len(s)) = Len(s) BY FS_Interval
<1>2. A \in SUBSET (1 .. Len(s)) /\ Count(s, Test) = Cardinality(A) BY DEF Count
<1> SUFFICES IsFiniteSet(A) /\ Count(s, Test) \in 0 .. Len(s) OBVIOUS
<1> HIDE DEF A
<1>3. IsFiniteSet(A) /\ Cardinality(A) <= Cardinality(1 .. Len(s)) BY <1>1, <1>2, FS_Subset
<1> QED BY <1>1, <1>2, <1>3, FS_CardinalityType

LEMMA Zero ==
  ASSUME NEW Test(_), NEW S, NEW s \in Seq(S)
  PROVE  Count(s, Test) = 0 <=> \A i \in 1 .. Len(s) : ~Test(s[i])
<1> DEFINE A == {i \in 1 .. Len(s) : Test(s[i])}
<1>1. IsFiniteSet(A) /\ Count(s, Test) = Cardinality(A) BY Finite DEF Count
<1>2. A = {} <=> \A i \in 1 .. Len(s) : ~Test(s[i]) OBVIOUS
<1> HIDE DEF A
<1> QED BY <1>1, <1>2, FS_EmptySet

LEMMA Step ==
  ASSUME NEW Test(_), NEW S, NEW s \in Seq(S), NEW e
  PROVE  Count(Append(s, e), Test) = Count(s, Test) + (IF Test(e) THEN 1 ELSE 0)
<1> DEFINE A == {i \in 1 .. Len(s) : Test(s[i])}
           B == {i \in 1 .. Len(Append(s, e)) : Test(Append(s, e)[i])}
<1>1. IsFiniteSet(A) /\ Count(s, Test) \in 0 .. Len(s) BY Finite
<1>2. Count(s, Test) = Cardinality(A) /\ Count(Append(s, e), Test) = Cardinality(B) BY DEF Count
<1>3. Len(s) + 1 \notin A /\ B = IF Test(e) THEN A \cup {Len(s) + 1} ELSE A OBVIOUS
<1> HIDE DEF A, B
<1>4. Cardinality(A \cup {Len(s) + 1}) = Cardinality(A) + 1 BY <1>1, <1>3, FS_AddElement
<1> QED BY <1>1, <1>2, <1>3, <1>4

LEMMA Joined ==
  ASSUME NEW Test(_), NEW S, NEW r \in Seq(S), NEW s \in Seq(S)
  PROVE  Count(r \o s, Test) = Count(r, Test) + Count(s, Test)
<1> DEFINE F(q) == Count(q, Test)
           P(q) == F(r \o q) = F(r) + F(q)
<1>1. F(<<>>) = 0 BY <<>> \in Seq(S), Zero
<1>2. \A q \in Seq(S) : F(q) \in 0 .. Len(q) BY Finite
<1>3. ASSUME NEW q \in Seq(S), NEW e PROVE F(Append(q, e)) = F(q) + (IF Test(e) THEN 1 ELSE 0) BY Step
<1> HIDE DEF F
<1>4. P(<<>>) BY r \o <<>> = r, <1>1, <1>2
<1>5. ASSUME NEW q \in Seq(S), NEW e \in S, P(q) PROVE P(Append(q, e))
  <2>1. r \o q \in Seq(S) /\ r \o Append(q, e) = Append(r \o q, e) OBVIOUS
  <2>2. F(Append(q, e)) = F(q) + (IF Test(e) THEN 1 ELSE 0) BY <1>3
  <2>3. F(Append(r \o q, e)) = F(r \o q) + (IF Test(e) THEN 1 ELSE 0) BY <1>3, r \o q \in Seq(S)
  <2>4. F(r) \in Nat /\ F(q) \in Nat BY <1>2
  <2> QED BY <1>5, <2>1, <2>2, <2>3, <2>4
<1>6. \A q \in Seq(S) : P(q)
  <2> HIDE DEF P
  <2> QED BY <1>4, <1>5, SequencesInductionAppend
<1> QED BY <1>6 DEF F

LEMMA CountIsNatural_proof ==
  ASSUME NEW Test(_), NEW s
  PROVE  LET n == Count(s, Test)
         IN  IsSequence(s) => n \in 0 .. Len(s) /\ (n = 0 <=> \A i \in 1 .. Len(s) : ~Test(s[i]))
<1> SUFFICES IsSequence(s) => Count(s, Test) \in 0 .. Len(s) /\ (Count(s, Test) = 0 <=> \A i \in 1 .. Len(s) : ~Test(s[i]))
  OBVIOUS
<1> HAVE IsSequence(s)
<1>1. PICK S : s \in Seq(S) BY DEF IsSequence
<1> QED BY <1>1, Finite, Zero

LEMMA CountOfAppend_proof ==
  ASSUME NEW Test(_), NEW s, NEW e
  PROVE  LET n == Count(Append(s, e), Test)
         IN  IsSequence(s) => n = Count(s, Test) + (IF Test(e) THEN 1 ELSE 0)
<1> SUFFICES IsSequence(s) => Count(Append(s, e), Test) = Count(s, Test) + (IF Test(e) THEN 1 ELSE 0)
  OBVIOUS
<1> HAVE IsSequence(s)
<1>1. PICK S : s \in Seq(S) BY DEF IsSequence
<1> QED BY <1>1, Step

LEMMA CountOfTail_proof ==
  ASSUME NEW Test(_), NEW s
  PROVE  LET n == Count(Tail(s), Test)
         IN  IsSequence(s) /\ Len(s) > 0 => n = Count(s, Test) - (IF Test(s[1]) THEN 1 ELSE 0)
<1> SUFFICES IsSequence(s) /\ Len(s) > 0 => Count(Tail(s), Test) = Count(s, Test) - (IF Test(s[1]) THEN 1 ELSE 0)
  OBVIOUS
<1> HAVE IsSequence(s) /\ Len(s) > 0
<1>1. PICK S : s \in Seq(S) BY DEF IsSequence
<1> DEFINE first == Append(<<>>, s[1])
<1>2. first \in Seq(S) /\ Tail(s) \in Seq(S) /\ first \o Tail(s) = s BY <1>1
<1>3. Count(first, Test) = Count(<<>>, Test) + (IF Test(s[1]) THEN 1 ELSE 0) BY <<>> \in Seq(S), Step
<1>4. Count(<<>>, Test) = 0 BY <<>> \in Seq(S), Zero
<1> HIDE DEF first
<1>5. Count(first \o Tail(s), Test) = Count(first, Test) + Count(Tail(s), Test) BY <1>2, Joined
<1>6. Count(Tail(s), Test) \in 0 .. Len(Tail(s)) BY <1>2, Finite
<1> QED BY <1>2, <1>3, <1>4, <1>5, <1>6

LEMMA CountOfConcatenation_proof ==
  ASSUME NEW Test(_), NEW r, NEW s
  PROVE  LET n == Count(r \o s, Test)
         IN  IsSequence(r) /\ IsSequence(s) => n = Count(r, Test) + Count(s, Test)
<1> SUFFICES ASSUME NEW R, r \in Seq(R), NEW S, s \in Seq(S)
             PROVE  Count(r \o s, Test) = Count(r, Test) + Count(s, Test)
  BY DEF IsSequence
<1>1. PICK T : r \in Seq(T) /\ s \in Seq(T)
  <2> WITNESS R \cup S
  <2> QED OBVIOUS
<1> QED BY <1>1, Joined

LEMMA CountOfSingleton_proof ==
  ASSUME NEW Test(_), NEW e
  PROVE  LET n == Count(<<e>>, Test)
         IN  n = IF Test(e) THEN 1 ELSE 0
<1>1. Count(Append(<<>>, e), Test) = Count(<<>>, Test) + (IF Test(e) THEN 1 ELSE 0) BY <<>> \in Seq({e}), Step
<1>2. Count(<<>>, Test) = 0 BY <<>> \in Seq({e}), Zero
<1> QED BY <1>1, <1>2, Append(<<>>, e) = <<e>>

LEMMA CountOfSelection_proof ==
  ASSUME NEW Test(_), NEW s
  PROVE  LET t == SelectSeq(s, Test)
         IN  IsSequence(s) => Len(t) = Count(s, Test)
<1> DEFINE F(q) == SelectSeq(q, Test)
           C(q) == Count(q, Test)
           P(q) == Len(F(q)) = C(q)
<1>1. ASSUME NEW S, s \in Seq(S) PROVE P(s)
  <2>1. F(<<>>) = <<>> OBVIOUS
  <2>2. C(<<>>) = 0 BY <<>> \in Seq(S), Zero
  <2>3. ASSUME NEW q \in Seq(S), NEW e \in S, P(q) PROVE P(Append(q, e))
    <3>1. Len(F(Append(q, e))) = Len(F(q)) + (IF Test(e) THEN 1 ELSE 0) OBVIOUS
    <3>2. C(Append(q, e)) = C(q) + (IF Test(e) THEN 1 ELSE 0) BY Step
    <3> HIDE DEF F, C
    <3> QED BY <2>3, <3>1, <3>2
  <2>4. P(<<>>) BY <2>1, <2>2
  <2> HIDE DEF P
  <2>5. \A q \in Seq(S) : P(q) BY <2>3, <2>4, SequencesInductionAppend
  <2> QED BY <1>1, <2>5
<1> QED BY <1>1 DEF IsSequence
=============================================================================
