--------- MODULE SequenceTheorems_proofs ---------
EXTENDS SequenceTheorems, NaturalsInduction, TLAPS

THEOREM SeqMonotonic_proof ==
  ASSUME NEW S, NEW T, NEW seq \in Seq(S), S \subseteq T
  PROVE  seq \in Seq(T)
OBVIOUS

THEOREM ElementOfSeq_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW n \in 1 .. Len(seq)
  PROVE  seq[n] \in S
OBVIOUS

THEOREM EmptySeq_proof ==
  ASSUME NEW S
  PROVE  /\ << >> \in Seq(S)
         /\ Len(<< >>) = 0
         /\ \A seq \in Seq(S) : (seq # << >>) => (Len(seq) \in Nat \ {0})
OBVIOUS

THEOREM LenProperties_proof ==
  ASSUME NEW S, NEW seq \in Seq(S)
  PROVE  /\ Len(seq) \in Nat
         /\ seq \in [1 .. Len(seq) -> S]
         /\ DOMAIN seq = 1 .. Len(seq)
OBVIOUS

THEOREM IsASeq_proof ==
  ASSUME NEW n \in Nat, NEW e(_), NEW S, \A i \in 1 .. n : e(i) \in S
  PROVE  [i \in 1 .. n |-> e(i)] \in Seq(S)
OBVIOUS

THEOREM ExceptSeq_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW i \in 1 .. Len(seq), NEW e \in S
  PROVE  /\ [seq EXCEPT ![i] = e] \in Seq(S)
         /\ Len([seq EXCEPT ![i] = e]) = Len(seq)
         /\ \A j \in 1 .. Len(seq) : [seq EXCEPT ![i] = e][j] = IF j = i THEN e ELSE seq[j]
OBVIOUS

THEOREM SeqEqual_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S),
         Len(s) = Len(t), \A i \in 1 .. Len(s) : s[i] = t[i]
  PROVE  s = t
OBVIOUS

THEOREM ConcatProperties_proof ==
  ASSUME NEW S, NEW s1 \in Seq(S), NEW s2 \in Seq(S)
  PROVE  /\ s1 \o s2 \in Seq(S)
         /\ Len(s1 \o s2) = Len(s1) + Len(s2)
         /\ \A i \in 1 .. Len(s1) + Len(s2) :
              (s1 \o s2)[i] = IF i <= Len(s1) THEN s1[i] ELSE s2[i - Len(s1)]
OBVIOUS

THEOREM ConcatEmptySeq_proof ==
  ASSUME NEW S, NEW seq \in Seq(S)
  PROVE  /\ seq \o << >> = seq
         /\ << >> \o seq = seq
OBVIOUS

THEOREM ConcatEqualIffEmpty_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S)
  PROVE  /\ s \o t = s <=> t = << >>
         /\ s \o t = t <=> s = << >>
         /\ s \o t = << >> <=> s = << >> /\ t = << >>
<1>1. Len(s \o t) = Len(s) + Len(t) OBVIOUS
<1>2. ASSUME t = << >> PROVE s \o t = s BY <1>2, ConcatEmptySeq
<1>3. ASSUME s = << >> PROVE s \o t = t BY <1>3, ConcatEmptySeq
<1>4. (Len(s) = 0 <=> s = << >>) /\ (Len(t) = 0 <=> t = << >>) /\ Len(s) \in Nat /\ Len(t) \in Nat
  OBVIOUS
<1> QED BY <1>1, <1>2, <1>3, <1>4

THEOREM ConcatAssociative_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S), NEW u \in Seq(S)
  PROVE  (s \o t) \o u = s \o (t \o u)
<1>1. Len((s \o t) \o u) = Len(s \o (t \o u)) OBVIOUS
<1>2. ASSUME NEW i \in 1 .. Len(s) + Len(t) + Len(u) PROVE ((s \o t) \o u)[i] = (s \o (t \o u))[i] OBVIOUS
<1> QED BY <1>1, <1>2, SeqEqual

THEOREM ConcatSimplifications_proof ==
  /\ idRight :: \A S : \A s, t \in Seq(S) : s \o t = s => t = << >>
  /\ idLeft :: \A S : \A s, t \in Seq(S) : s \o t = t => s = << >>
  /\ concIsEmpty :: \A S : \A s, t \in Seq(S) : s \o t = << >> => s = << >> /\ t = << >>
  /\ cancelLeft :: \A S : \A s, t, v \in Seq(S) : s \o t = s \o v => t = v
  /\ cancelRight :: \A S : \A s, t, v \in Seq(S) : s \o v = t \o v => s = t
<1>1. ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S), NEW v \in Seq(S), s \o t = s \o v PROVE t = v
  <2>1. Len(s \o t) = Len(s) + Len(t) /\ Len(s \o v) = Len(s) + Len(v) OBVIOUS
  <2>2. Len(t) = Len(v) BY <1>1, <2>1
  <2>3. ASSUME NEW i \in 1 .. Len(t) PROVE t[i] = v[i]
    <3> (s \o t)[Len(s) + i] = t[i] /\ (s \o v)[Len(s) + i] = v[i] BY <2>2
    <3> QED BY <1>1
  <2> QED BY <2>2, <2>3, SeqEqual
<1>2. ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S), NEW v \in Seq(S), s \o v = t \o v PROVE s = t
  <2>1. Len(s \o v) = Len(s) + Len(v) /\ Len(t \o v) = Len(t) + Len(v) OBVIOUS
  <2>2. Len(s) = Len(t) BY <1>2, <2>1
  <2>3. ASSUME NEW i \in 1 .. Len(s) PROVE s[i] = t[i]
    <3> (s \o v)[i] = s[i] /\ (t \o v)[i] = t[i] BY <2>2
    <3> QED BY <1>2
  <2> QED BY <2>2, <2>3, SeqEqual
<1> QED BY <1>1, <1>2, ConcatEqualIffEmpty

THEOREM SubSeqProperties_proof ==
  ASSUME NEW S, NEW s, NEW m \in Int, NEW n \in Int, \A i \in m .. n : s[i] \in S
  PROVE  /\ SubSeq(s, m, n) \in Seq(S)
         /\ Len(SubSeq(s, m, n)) = IF m <= n THEN n - m + 1 ELSE 0
         /\ \A i \in 1 .. n - m + 1 : SubSeq(s, m, n)[i] = s[m + i - 1]
OBVIOUS

THEOREM SubSeqEmpty_proof ==
  ASSUME NEW s, NEW m \in Int, NEW n \in Int, n < m
  PROVE  SubSeq(s, m, n) = << >>
OBVIOUS

THEOREM SubSeqRange_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW m \in 1 .. Len(s), NEW n \in 1 .. Len(s)
  PROVE  Range(SubSeq(s, m, n)) \subseteq Range(s)
BY DEF Range

THEOREM HeadTailProperties_proof ==
  ASSUME NEW S, NEW s \in Seq(S), s # << >>
  PROVE  /\ Head(s) \in S
         /\ Head(s) \in Range(s)
         /\ Tail(s) \in Seq(S)
         /\ Len(Tail(s)) = Len(s) - 1
         /\ \A i \in 1 .. Len(Tail(s)) : Tail(s)[i] = s[i + 1]
         /\ Range(Tail(s)) \subseteq Range(s)
BY DEF Range

THEOREM TailIsSubSeq_proof ==
  ASSUME NEW S, NEW s \in Seq(S), s # << >>
  PROVE  Tail(s) = SubSeq(s, 2, Len(s))
OBVIOUS

THEOREM SubSeqRestrict_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW n \in 0 .. Len(seq)
  PROVE  SubSeq(seq, 1, n) = Restrict(seq, 1 .. n)
BY DEF Restrict

THEOREM HeadTailOfSubSeq_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW m \in 1 .. Len(seq), NEW n \in m .. Len(seq)
  PROVE  /\ Head(SubSeq(seq, m, n)) = seq[m]
         /\ Tail(SubSeq(seq, m, n)) = SubSeq(seq, m + 1, n)
OBVIOUS

THEOREM SubSeqRecursive_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW m \in 1 .. Len(seq), NEW n \in m .. Len(seq)
  PROVE  /\ SubSeq(seq, m, n) = <<seq[m]>> \o SubSeq(seq, m + 1, n)
         /\ SubSeq(seq, m, n) = SubSeq(seq, m, n - 1) \o <<seq[n]>>
<1>1. SubSeq(seq, m, n) \in Seq(S) /\ SubSeq(seq, m + 1, n) \in Seq(S) /\ SubSeq(seq, m, n - 1) \in Seq(S)
  OBVIOUS
<1>2. SubSeq(seq, m, n) = <<seq[m]>> \o SubSeq(seq, m + 1, n)
  BY <1>1, SeqEqual
<1>3. SubSeq(seq, m, n) = SubSeq(seq, m, n - 1) \o <<seq[n]>>
  BY <1>1, SeqEqual
<1> QED BY <1>2, <1>3

THEOREM SubSeqOfSubSeq_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S),
         NEW i \in 1 .. Len(s), NEW j \in 1 .. Len(s),
         NEW m \in 1 .. j - i + 1, NEW n \in 1 .. j - i + 1
  PROVE  SubSeq(SubSeq(s, i, j), m, n) = SubSeq(s, i + m - 1, i + n - 1)
OBVIOUS

THEOREM ConcatAdjacentSubSeq_proof ==
  ASSUME NEW S, NEW seq \in Seq(S),
         NEW m \in 1 .. Len(seq) + 1, NEW k \in m - 1 .. Len(seq), NEW n \in k .. Len(seq)
  PROVE  SubSeq(seq, m, k) \o SubSeq(seq, k + 1, n) = SubSeq(seq, m, n)
<1>1. SubSeq(seq, m, k) \in Seq(S) /\ SubSeq(seq, k + 1, n) \in Seq(S) /\ SubSeq(seq, m, n) \in Seq(S)
  OBVIOUS
<1> QED BY <1>1, SeqEqual

THEOREM SubSeqOfConcat1_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S),
         NEW m \in 1 .. Len(s), NEW n \in 1 .. Len(s)
  PROVE  SubSeq(s \o t, m, n) = SubSeq(s, m, n)
<1> s \o t \in Seq(S) OBVIOUS
<1> QED BY SeqEqual

THEOREM SubSeqOfConcat2_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S),
         NEW m \in Len(s) + 1 .. Len(s) + Len(t), NEW n \in Len(s) + 1 .. Len(s) + Len(t)
  PROVE  SubSeq(s \o t, m, n) = SubSeq(t, m - Len(s), n - Len(s))
<1> s \o t \in Seq(S) OBVIOUS
<1> QED BY SeqEqual

THEOREM AppendProperties_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW elt \in S
  PROVE  /\ Append(seq, elt) \in Seq(S)
         /\ Append(seq, elt) # << >>
         /\ Len(Append(seq, elt)) = Len(seq) + 1
         /\ \A i \in 1 .. Len(seq) : Append(seq, elt)[i] = seq[i]
         /\ Append(seq, elt)[Len(seq) + 1] = elt
         /\ Range(Append(seq, elt)) = Range(seq) \cup {elt}
BY DEF Range

THEOREM AppendIsConcat_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW elt \in S
  PROVE  Append(seq, elt) = seq \o <<elt>>
OBVIOUS

THEOREM HeadTailAppend_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW elt
  PROVE  /\ Head(Append(seq, elt)) = IF seq = << >> THEN elt ELSE Head(seq)
         /\ Tail(Append(seq, elt)) = IF seq = << >> THEN << >> ELSE Append(Tail(seq), elt)
OBVIOUS

THEOREM AppendInjective_proof ==
  ASSUME NEW S, NEW e \in S, NEW s \in Seq(S), NEW f \in S, NEW t \in Seq(S)
  PROVE  Append(s, e) = Append(t, f) <=> s = t /\ e = f
<1>1. ASSUME Append(s, e) = Append(t, f) PROVE s = t /\ e = f
  <2>1. Len(s) = Len(t) BY <1>1, AppendProperties
  <2>2. \A i \in 1 .. Len(s) : s[i] = t[i] BY <1>1, <2>1, AppendProperties
  <2>3. e = f BY <1>1, <2>1, AppendProperties
  <2> QED BY <2>1, <2>2, <2>3, SeqEqual
<1> QED BY <1>1

THEOREM SequenceEmptyOrAppend_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), seq # << >>
  PROVE  \E s \in Seq(S), elt \in S : seq = Append(s, elt)
<1> DEFINE s == SubSeq(seq, 1, Len(seq) - 1)
<1>1. s \in Seq(S) /\ seq[Len(seq)] \in S OBVIOUS
<1>2. seq = Append(s, seq[Len(seq)]) OBVIOUS
<1> QED BY <1>1, <1>2

THEOREM SequencesInductionAppend_proof ==
  ASSUME NEW P(_), NEW S,
         P(<< >>),
         \A s \in Seq(S), e \in S : P(s) => P(Append(s, e))
  PROVE  \A seq \in Seq(S) : P(seq)
<1> DEFINE Q(n) == \A s \in Seq(S) : Len(s) = n => P(s)
<1>1. Q(0)
  <2> \A s \in Seq(S) : Len(s) = 0 => s = << >> OBVIOUS
  <2> QED OBVIOUS
<1>2. ASSUME NEW n \in Nat, Q(n) PROVE Q(n + 1)
  <2> SUFFICES ASSUME NEW s \in Seq(S), Len(s) = n + 1 PROVE P(s) OBVIOUS
  <2> s # << >> OBVIOUS
  <2> PICK r \in Seq(S), e \in S : s = Append(r, e) BY SequenceEmptyOrAppend
  <2> Len(r) = n OBVIOUS
  <2> P(r) BY <1>2
  <2> QED OBVIOUS
<1> HIDE DEF Q
<1>3. \A n \in Nat : Q(n) BY <1>1, <1>2, NatInduction
<1> QED BY <1>3 DEF Q

THEOREM SequencesInductionTail_proof ==
  ASSUME NEW S, NEW P(_),
         P(<< >>),
         \A s \in Seq(S) : (s # << >>) /\ P(Tail(s)) => P(s)
  PROVE  \A s \in Seq(S) : P(s)
<1> DEFINE Q(n) == \A s \in Seq(S) : Len(s) = n => P(s)
<1>1. Q(0)
  <2> \A s \in Seq(S) : Len(s) = 0 => s = << >> OBVIOUS
  <2> QED OBVIOUS
<1>2. ASSUME NEW n \in Nat, Q(n) PROVE Q(n + 1)
  <2> SUFFICES ASSUME NEW s \in Seq(S), Len(s) = n + 1 PROVE P(s) OBVIOUS
  <2> s # << >> /\ Tail(s) \in Seq(S) /\ Len(Tail(s)) = n OBVIOUS
  <2> P(Tail(s)) BY <1>2
  <2> QED OBVIOUS
<1> HIDE DEF Q
<1>3. \A n \in Nat : Q(n) BY <1>1, <1>2, NatInduction
<1> QED BY <1>3 DEF Q

THEOREM RangeOfSeq_proof ==
  ASSUME NEW S, NEW seq \in Seq(S)
  PROVE  Range(seq) \in SUBSET S
BY DEF Range

THEOREM RangeEquality_proof ==
  ASSUME NEW S, NEW seq \in Seq(S)
  PROVE  Range(seq) = {seq[i] : i \in 1 .. Len(seq)}
BY DEF Range

THEOREM SeqOfRange_proof ==
  ASSUME NEW S, NEW seq \in Seq(S)
  PROVE  seq \in Seq(Range(seq))
BY DEF Range

THEOREM RangeConcatenation_proof ==
  ASSUME NEW S, NEW s1 \in Seq(S), NEW s2 \in Seq(S)
  PROVE  Range(s1 \o s2) = Range(s1) \cup Range(s2)
<1>1. ASSUME NEW x \in Range(s1) PROVE x \in Range(s1 \o s2)
  <2> PICK i \in 1 .. Len(s1) : x = s1[i] BY DEF Range
  <2> i \in DOMAIN (s1 \o s2) /\ (s1 \o s2)[i] = x OBVIOUS
  <2> QED BY DEF Range
<1>2. ASSUME NEW x \in Range(s2) PROVE x \in Range(s1 \o s2)
  <2> PICK i \in 1 .. Len(s2) : x = s2[i] BY DEF Range
  <2> Len(s1) + i \in DOMAIN (s1 \o s2) /\ (s1 \o s2)[Len(s1) + i] = x OBVIOUS
  <2> QED BY DEF Range
<1>3. Range(s1 \o s2) \subseteq Range(s1) \cup Range(s2)
  BY DEF Range
<1> QED BY <1>1, <1>2, <1>3

LEMMA EmptySingletonIsInjective_proof ==
  /\ IsInjective(<< >>)
  /\ \A e : IsInjective(<<e>>)
BY DEF IsInjective

LEMMA ConcatInjectiveSeq_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S)
  PROVE  IsInjective(s \o t) <=>
           IsInjective(s) /\ IsInjective(t) /\ Range(s) \cap Range(t) = {}
<1>1. ASSUME IsInjective(s \o t) PROVE IsInjective(s) /\ IsInjective(t) /\ Range(s) \cap Range(t) = {}
  <2>1. \A i \in 1 .. Len(s) : i \in DOMAIN (s \o t) /\ (s \o t)[i] = s[i] OBVIOUS
  <2>2. \A i \in 1 .. Len(t) : Len(s) + i \in DOMAIN (s \o t) /\ (s \o t)[Len(s) + i] = t[i] OBVIOUS
  <2>3. IsInjective(s) BY <1>1, <2>1 DEF IsInjective
  <2>4. IsInjective(t) BY <1>1, <2>2 DEF IsInjective
  <2>5. ASSUME NEW i \in 1 .. Len(s), NEW j \in 1 .. Len(t), s[i] = t[j] PROVE FALSE
    BY <1>1, <2>1, <2>2, <2>5 DEF IsInjective
  <2> QED BY <2>3, <2>4, <2>5 DEF Range
<1>2. ASSUME IsInjective(s), IsInjective(t), Range(s) \cap Range(t) = {} PROVE IsInjective(s \o t)
  BY <1>2 DEF IsInjective, Range
<1> QED BY <1>1, <1>2

LEMMA AppendInjectiveSeq_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW e \in S
  PROVE  IsInjective(Append(seq, e)) <=> IsInjective(seq) /\ e \notin Range(seq)
BY AppendProperties DEF IsInjective, Range

LEMMA TailInjectiveSeq_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), IsInjective(seq), seq # << >>
  PROVE  /\ IsInjective(Tail(seq))
         /\ Range(Tail(seq)) = Range(seq) \ {Head(seq)}
<1>1. IsInjective(Tail(seq)) BY DEF IsInjective
<1>2. Range(Tail(seq)) \subseteq Range(seq) \ {Head(seq)} BY DEF IsInjective, Range
<1>3. ASSUME NEW x \in Range(seq), x # Head(seq) PROVE x \in Range(Tail(seq))
  <2> PICK i \in 1 .. Len(seq) : x = seq[i] BY DEF Range
  <2> i - 1 \in 1 .. Len(Tail(seq)) /\ Tail(seq)[i - 1] = x BY <1>3
  <2> QED BY DEF Range
<1> QED BY <1>1, <1>2, <1>3

LEMMA SeqDef_proof == \A S : Seq(S) = UNION {[1 .. n -> S] : n \in Nat}
<1> SUFFICES ASSUME NEW S PROVE Seq(S) = UNION {[1 .. n -> S] : n \in Nat} OBVIOUS
<1>1. ASSUME NEW s \in Seq(S) PROVE s \in UNION {[1 .. n -> S] : n \in Nat}
  <2> Len(s) \in Nat /\ s \in [1 .. Len(s) -> S] OBVIOUS
  <2> QED OBVIOUS
<1>2. ASSUME NEW n \in Nat, NEW s \in [1 .. n -> S] PROVE s \in Seq(S) OBVIOUS
<1> QED BY <1>1, <1>2


THEOREM SubSeqFull_proof ==
  ASSUME NEW S, NEW seq \in Seq(S)
  PROVE  SubSeq(seq, 1, Len(seq)) = seq
  OBVIOUS

THEOREM SubSeqRecursiveFirst_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW m \in 1 .. Len(seq), NEW n \in m .. Len(seq)
  PROVE  SubSeq(seq, m, n) = <<seq[m]>> \o SubSeq(seq, m + 1, n)
  OBVIOUS

THEOREM SubSeqRecursiveSecond_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW m \in 1 .. Len(seq), NEW n \in m .. Len(seq)
  PROVE  SubSeq(seq, m, n) = SubSeq(seq, m, n - 1) \o <<seq[n]>>
  OBVIOUS
========================================
