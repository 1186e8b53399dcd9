---------------------- MODULE ImplicitSequences_proofs ----------------------
EXTENDS ImplicitSequences, TLAPS

LEMMA FunctionOnIndices_proof ==
  ASSUME NEW F(_), NEW n
  PROVE  LET f == [i \in 1 .. n |-> F(i)]
         IN  ((\E S : f \in Seq(S)) /\ Len(f) = IF n < 0 THEN 0 ELSE n) \/ n \notin Int
<1> DEFINE f == [i \in 1 .. n |-> F(i)]
<1>1. CASE n \in Nat BY <1>1
<1>2. CASE n \in Int /\ n < 0
  <2>1. f = <<>> BY <1>2
  <2> SUFFICES (\E S : f \in Seq(S)) /\ Len(f) = 0 BY <1>2
  <2> HIDE DEF f
  <2> QED BY <2>1
<1> QED BY <1>1, <1>2

LEMMA SequencesOfLength_proof ==
  ASSUME NEW n, NEW S
  PROVE  LET F == [1 .. n -> S]
         IN  n \in Nat => \A s : s \in F <=> s \in Seq(S) /\ Len(s) = n
<1> SUFFICES n \in Nat => \A s : s \in [1 .. n -> S] <=> s \in Seq(S) /\ Len(s) = n
  OBVIOUS
<1> HAVE n \in Nat
<1> TAKE s
<1>1. ASSUME s \in [1 .. n -> S] PROVE s \in Seq(S) /\ Len(s) = n
  <2>1. s = [i \in 1 .. n |-> s[i]] BY <1>1
  <2> QED BY <1>1, <2>1
<1>2. ASSUME s \in Seq(S), Len(s) = n PROVE s \in [1 .. n -> S] BY <1>2
<1> QED BY <1>1, <1>2

LEMMA SequencesOfLengths_proof ==
  ASSUME NEW K, NEW S
  PROVE  LET F == UNION {[1 .. n -> S] : n \in K}
         IN  K \subseteq Nat => \A s : s \in F <=> s \in Seq(S) /\ Len(s) \in K
<1> SUFFICES K \subseteq Nat => \A s : s \in UNION {[1 .. n -> S] : n \in K} <=> s \in Seq(S) /\ Len(s) \in K
  OBVIOUS
<1> HAVE K \subseteq Nat
<1> TAKE s
<1> DEFINE F(n) == [1 .. n -> S]
<1>1. ASSUME NEW n \in Nat PROVE s \in F(n) <=> s \in Seq(S) /\ Len(s) = n BY SequencesOfLength_proof
<1> SUFFICES s \in UNION {F(n) : n \in K} <=> s \in Seq(S) /\ Len(s) \in K OBVIOUS
<1> HIDE DEF F
<1> QED BY <1>1
=============================================================================
