--------- MODULE SequenceOpTheorems_proofs ---------
EXTENDS SequenceOpTheorems, SequenceTheorems, TLAPS

LEMMA PrefixByConcat ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S)
  PROVE  IsPrefix(s, t) <=> \E u \in Seq(S) : t = s \o u
<1>1. ASSUME NEW u \in Seq(Range(t)) PROVE u \in Seq(S) BY DEF Range
<1>2. ASSUME NEW u \in Seq(S), t = s \o u PROVE u \in Seq(Range(t))
  <2>1. ASSUME NEW i \in 1 .. Len(u) PROVE u[i] \in Range(t)
    <3>1. Len(s) + i \in DOMAIN t /\ u[i] = t[Len(s) + i] BY <1>2
    <3> QED BY ONLY <3>1 DEF Range
  <2> QED BY <2>1
<1> QED BY <1>1, <1>2 DEF IsPrefix

LEMMA SuffixByConcat ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S)
  PROVE  IsSuffix(s, t) <=> \E u \in Seq(S) : t = u \o s
<1>1. ASSUME NEW u \in Seq(Range(t)) PROVE u \in Seq(S) BY DEF Range
<1>2. ASSUME NEW u \in Seq(S), t = u \o s PROVE u \in Seq(Range(t))
  <2>1. ASSUME NEW i \in 1 .. Len(u) PROVE u[i] \in Range(t)
    <3>1. i \in DOMAIN t /\ u[i] = t[i] BY <1>2
    <3> QED BY ONLY <3>1 DEF Range
  <2> QED BY <2>1
<1> QED BY <1>1, <1>2 DEF IsSuffix

LEMMA PrefixByElements ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S)
  PROVE  IsPrefix(s, t) <=> Len(s) <= Len(t) /\ \A i \in 1 .. Len(s) : s[i] = t[i]
<1> DEFINE Fits == Len(s) <= Len(t) /\ \A i \in 1 .. Len(s) : s[i] = t[i]
<1>1. ASSUME NEW u \in Seq(S), t = s \o u PROVE Fits BY <1>1
<1>2. ASSUME Fits PROVE \E v \in Seq(S) : t = s \o v
  <2> DEFINE u == SubSeq(t, Len(s) + 1, Len(t))
  <2>1. u \in Seq(S) /\ t = s \o u BY <1>2
  <2> HIDE DEF u
  <2> QED BY <2>1
<1>3. IsPrefix(s, t) <=> \E u \in Seq(S) : t = s \o u BY PrefixByConcat
<1> QED BY <1>1, <1>2, <1>3

LEMMA SuffixBySubSeq ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S)
  PROVE  IsSuffix(s, t) <=> Len(s) <= Len(t) /\ s = SubSeq(t, Len(t) - Len(s) + 1, Len(t))
<1> DEFINE Fits == Len(s) <= Len(t) /\ s = SubSeq(t, Len(t) - Len(s) + 1, Len(t))
<1>1. ASSUME NEW u \in Seq(S), t = u \o s PROVE Fits BY <1>1
<1>2. ASSUME Fits PROVE \E v \in Seq(S) : t = v \o s
  <2> DEFINE u == SubSeq(t, 1, Len(t) - Len(s))
  <2>1. u \in Seq(S) /\ t = u \o s BY <1>2
  <2> HIDE DEF u
  <2> QED BY <2>1
<1>3. IsSuffix(s, t) <=> \E u \in Seq(S) : t = u \o s BY SuffixByConcat
<1> QED BY <1>1, <1>2, <1>3

LEMMA SuffixByReversal ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S)
  PROVE  IsSuffix(s, t) <=> IsPrefix(Reverse(s), Reverse(t))
<1>1. Reverse(s) \in Seq(S) /\ Reverse(t) \in Seq(S) BY ReverseProperties
<1>2. ASSUME IsSuffix(s, t) PROVE IsPrefix(Reverse(s), Reverse(t))
  <2>1. PICK u \in Seq(S) : t = u \o s BY <1>2, SuffixByConcat
  <2>2. Reverse(t) = Reverse(s) \o Reverse(u) /\ Reverse(u) \in Seq(S) BY <2>1, ReverseConcat, ReverseProperties
  <2> QED BY <1>1, <2>2, PrefixByConcat
<1>3. ASSUME IsPrefix(Reverse(s), Reverse(t)) PROVE IsSuffix(s, t)
  <2>1. PICK u \in Seq(S) : Reverse(t) = Reverse(s) \o u BY <1>1, <1>3, PrefixByConcat
  <2>2. Reverse(Reverse(s) \o u) = Reverse(u) \o Reverse(Reverse(s)) BY <1>1, ReverseConcat
  <2>3. t = Reverse(u) \o s /\ Reverse(u) \in Seq(S) BY <2>1, <2>2, ReverseProperties
  <2> QED BY <2>3, SuffixByConcat
<1> QED BY <1>2, <1>3

THEOREM ConsProperties_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW elt \in S
  PROVE  /\ Cons(elt, seq) \in Seq(S)
         /\ Cons(elt, seq) # << >>
         /\ Len(Cons(elt, seq)) = Len(seq) + 1
         /\ Head(Cons(elt, seq)) = elt
         /\ Tail(Cons(elt, seq)) = seq
         /\ Cons(elt, seq)[1] = elt
         /\ \A i \in 1 .. Len(seq) : Cons(elt, seq)[i + 1] = seq[i]
         /\ \A i \in 2 .. Len(seq) + 1 : Cons(elt, seq)[i] = seq[i - 1]
BY DEF Cons

THEOREM ConsEmpty_proof == \A x : Cons(x, << >>) = <<x>>
BY DEF Cons

THEOREM ConsHeadTail_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), seq # << >>
  PROVE  Cons(Head(seq), Tail(seq)) = seq
BY DEF Cons

THEOREM ConsAppend_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW x \in S, NEW y \in S
  PROVE  Cons(x, Append(seq, y)) = Append(Cons(x, seq), y)
BY DEF Cons

THEOREM ConsInjective_proof ==
  ASSUME NEW S, NEW e \in S, NEW s \in Seq(S), NEW f \in S, NEW t \in Seq(S)
  PROVE  Cons(e, s) = Cons(f, t) <=> e = f /\ s = t
BY ConsProperties

THEOREM SequencesInductionCons_proof ==
  ASSUME NEW P(_), NEW S,
         P(<< >>),
         \A s \in Seq(S), e \in S : P(s) => P(Cons(e, s))
  PROVE  \A seq \in Seq(S) : P(seq)
<1> \A s \in Seq(S) : s # << >> /\ P(Tail(s)) => P(s) BY ConsHeadTail, HeadTailProperties
<1> QED BY SequencesInductionTail

THEOREM FrontProperties_proof ==
  ASSUME NEW S, NEW seq \in Seq(S)
  PROVE  /\ Front(seq) \in Seq(S)
         /\ Len(Front(seq)) = IF seq = << >> THEN 0 ELSE Len(seq) - 1
         /\ \A i \in 1 .. Len(seq) - 1 : Front(seq)[i] = seq[i]
BY DEF Front

THEOREM FrontOfEmpty_proof == Front(<< >>) = << >>
BY DEF Front

THEOREM LastProperties_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), seq # << >>
  PROVE  /\ Last(seq) \in S
         /\ Append(Front(seq), Last(seq)) = seq
BY DEF Front, Last

THEOREM FrontLastOfSubSeq_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW m \in 1 .. Len(seq), NEW n \in m .. Len(seq)
  PROVE  /\ Front(SubSeq(seq, m, n)) = SubSeq(seq, m, n - 1)
         /\ Last(SubSeq(seq, m, n)) = seq[n]
BY DEF Front, Last

THEOREM FrontLastAppend_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW e \in S
  PROVE  /\ Front(Append(seq, e)) = seq
         /\ Last(Append(seq, e)) = e
BY DEF Front, Last

THEOREM SequencesInductionFront_proof ==
  ASSUME NEW S, NEW P(_),
         P(<< >>),
         \A s \in Seq(S) : (s # << >>) /\ P(Front(s)) => P(s)
  PROVE  \A s \in Seq(S) : P(s)
<1> \A s \in Seq(S), e \in S : P(s) => P(Append(s, e)) BY FrontLastAppend, AppendProperties
<1> QED BY SequencesInductionAppend

THEOREM ReverseProperties_proof ==
  ASSUME NEW S, NEW seq \in Seq(S)
  PROVE  /\ Reverse(seq) \in Seq(S)
         /\ Len(Reverse(seq)) = Len(seq)
         /\ Reverse(Reverse(seq)) = seq
BY DEF Reverse

THEOREM ReverseEmpty_proof == Reverse(<< >>) = << >>
BY DEF Reverse

THEOREM ReverseEqual_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S), Reverse(s) = Reverse(t)
  PROVE  s = t
BY ReverseProperties

THEOREM ReverseConcat_proof ==
  ASSUME NEW S, NEW s1 \in Seq(S), NEW s2 \in Seq(S)
  PROVE  Reverse(s1 \o s2) = Reverse(s2) \o Reverse(s1)
<1>1. Reverse(s1 \o s2) \in Seq(S) /\ Reverse(s2) \o Reverse(s1) \in Seq(S) BY ReverseProperties
<1>2. Len(Reverse(s1 \o s2)) = Len(s1) + Len(s2) /\ Len(Reverse(s2) \o Reverse(s1)) = Len(s1) + Len(s2)
  BY ReverseProperties
<1>3. ASSUME NEW i \in 1 .. Len(s1) + Len(s2) PROVE Reverse(s1 \o s2)[i] = (Reverse(s2) \o Reverse(s1))[i]
  BY DEF Reverse
<1> QED BY <1>1, <1>2, <1>3, SeqEqual

THEOREM ReverseAppend_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW e \in S
  PROVE  Reverse(Append(seq, e)) = Cons(e, Reverse(seq))
BY DEF Reverse, Cons

THEOREM ReverseCons_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW e \in S
  PROVE  Reverse(Cons(e, seq)) = Append(Reverse(seq), e)
BY DEF Reverse, Cons

THEOREM RangeReverse_proof ==
  ASSUME NEW S, NEW seq \in Seq(S)
  PROVE  /\ DOMAIN Reverse(seq) = DOMAIN seq
         /\ Range(Reverse(seq)) = Range(seq)
<1>1. DOMAIN Reverse(seq) = DOMAIN seq BY DEF Reverse
<1>2. \A s \in Seq(S) : Range(Reverse(s)) \subseteq Range(s) BY DEF Reverse, Range
<1> QED BY <1>1, <1>2, ReverseProperties

THEOREM IsPrefixProperties_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S)
  PROVE  /\ IsPrefix(s, t) <=> \E u \in Seq(S) : t = s \o u
         /\ IsPrefix(s, t) <=> Len(s) <= Len(t) /\ s = SubSeq(t, 1, Len(s))
         /\ IsPrefix(s, t) <=> Len(s) <= Len(t) /\ s = Restrict(t, DOMAIN s)
<1>1. IsPrefix(s, t) <=> Len(s) <= Len(t) /\ s = SubSeq(t, 1, Len(s)) BY PrefixByElements
<1>2. IsPrefix(s, t) <=> Len(s) <= Len(t) /\ s = Restrict(t, DOMAIN s) BY <1>1, SubSeqRestrict
<1>3. ASSUME IsPrefix(s, t) PROVE \E u \in Seq(S) : t = s \o u
  <2> SubSeq(t, Len(s) + 1, Len(t)) \in Seq(S) BY <1>1, <1>3
  <2> t = s \o SubSeq(t, Len(s) + 1, Len(t)) BY <1>1, <1>3
  <2> QED OBVIOUS
<1>4. ASSUME NEW u \in Seq(S), t = s \o u PROVE IsPrefix(s, t) BY <1>1, <1>4
<1> QED BY <1>1, <1>2, <1>3, <1>4

THEOREM IsStrictPrefixProperties_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S)
  PROVE  /\ IsStrictPrefix(s, t) <=> \E u \in Seq(S) : u # << >> /\ t = s \o u
         /\ IsStrictPrefix(s, t) <=> Len(s) < Len(t) /\ s = SubSeq(t, 1, Len(s))
         /\ IsStrictPrefix(s, t) <=> Len(s) < Len(t) /\ s = Restrict(t, DOMAIN s)
         /\ IsStrictPrefix(s, t) <=> IsPrefix(s, t) /\ Len(s) < Len(t)
<1>1. IsPrefix(s, t) <=> Len(s) <= Len(t) /\ s = SubSeq(t, 1, Len(s)) BY PrefixByElements
<1>2. IsStrictPrefix(s, t) <=> IsPrefix(s, t) /\ Len(s) < Len(t)
  <2> IsPrefix(s, t) /\ Len(s) = Len(t) => s = t BY <1>1
  <2> QED BY <1>1 DEF IsStrictPrefix
<1>3. ASSUME IsStrictPrefix(s, t) PROVE \E u \in Seq(S) : u # << >> /\ t = s \o u
  <2> PICK u \in Seq(S) : t = s \o u BY <1>3, IsPrefixProperties DEF IsStrictPrefix
  <2> u # << >> BY <1>2, <1>3
  <2> QED OBVIOUS
<1>4. ASSUME NEW u \in Seq(S), u # << >>, t = s \o u PROVE IsStrictPrefix(s, t)
  BY <1>2, <1>4, IsPrefixProperties
<1> QED BY <1>1, <1>2, <1>3, <1>4, IsPrefixProperties

THEOREM IsPrefixElts_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S), NEW i \in 1 .. Len(s), IsPrefix(s, t)
  PROVE  s[i] = t[i]
BY PrefixByElements

THEOREM EmptyIsPrefix_proof ==
  ASSUME NEW S, NEW s \in Seq(S)
  PROVE  /\ IsPrefix(<< >>, s)
         /\ IsPrefix(s, << >>) <=> s = << >>
         /\ IsStrictPrefix(<< >>, s) <=> s # << >>
         /\ ~ IsStrictPrefix(s, << >>)
BY PrefixByElements DEF IsStrictPrefix

THEOREM IsPrefixConcat_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S)
  PROVE  IsPrefix(s, s \o t)
BY PrefixByElements

THEOREM FrontIsPrefix_proof ==
  ASSUME NEW S, NEW s \in Seq(S)
  PROVE  /\ IsPrefix(Front(s), s)
         /\ s # << >> => IsStrictPrefix(Front(s), s)
BY FrontProperties, PrefixByElements DEF IsStrictPrefix, Front

THEOREM IsPrefixPartialOrder_proof ==
  ASSUME NEW S
  PROVE  /\ \A s \in Seq(S) : IsPrefix(s, s)
         /\ \A s, t \in Seq(S) : IsPrefix(s, t) /\ IsPrefix(t, s) => s = t
         /\ \A s, t, u \in Seq(S) : IsPrefix(s, t) /\ IsPrefix(t, u) => IsPrefix(s, u)
<1>1. \A s, t \in Seq(S) : IsPrefix(s, t) <=> Len(s) <= Len(t) /\ \A i \in 1 .. Len(s) : s[i] = t[i]
  BY PrefixByElements
<1> QED BY <1>1, SeqEqual

THEOREM ConsIsPrefixCancel_proof ==
  ASSUME NEW S, NEW e \in S, NEW s \in Seq(S), NEW t \in Seq(S)
  PROVE  IsPrefix(Cons(e, s), Cons(e, t)) <=> IsPrefix(s, t)
BY ConcatIsPrefixCancel DEF Cons

THEOREM IsStrictPrefixStrictPartialOrder_proof ==
  ASSUME NEW S
  PROVE  /\ \A s \in Seq(S) : ~ IsStrictPrefix(s, s)
         /\ \A s, t \in Seq(S) : IsStrictPrefix(s, t) => ~ IsStrictPrefix(t, s)
         /\ \A s, t, u \in Seq(S) :
              IsStrictPrefix(s, t) /\ IsStrictPrefix(t, u) => IsStrictPrefix(s, u)
<1>1. ASSUME NEW s \in Seq(S), NEW t \in Seq(S)
      PROVE  IsStrictPrefix(s, t) <=> Len(s) < Len(t) /\ \A i \in 1 .. Len(s) : s[i] = t[i]
  <2> IsStrictPrefix(s, t) <=> Len(s) < Len(t) /\ s = SubSeq(t, 1, Len(s)) BY IsStrictPrefixProperties
  <2> QED OBVIOUS
<1> QED BY <1>1

THEOREM SeqStrictPrefixInduction_proof ==
  ASSUME NEW P(_), NEW S,
         \A t \in Seq(S) : (\A s \in Seq(S) : IsStrictPrefix(s, t) => P(s)) => P(t)
  PROVE  \A s \in Seq(S) : P(s)
<1>1. ASSUME NEW t \in Seq(S), \A s \in SetLessThan(t, OpToRel(IsStrictPrefix, Seq(S)), Seq(S)) : P(s) PROVE P(t)
  <2> \A s \in Seq(S) : IsStrictPrefix(s, t) => P(s) BY <1>1 DEF SetLessThan, OpToRel
  <2> QED OBVIOUS
<1> QED BY <1>1, IsStrictPrefixWellFounded, WFInduction

THEOREM FrontInductiveDefType_proof ==
  ASSUME NEW S, NEW Def(_, _), NEW f, NEW f0, NEW T,
         FrontInductiveDefConclusion(f, S, f0, Def),
         f0 \in T,
         \A v \in T, s \in Seq(S) : s # << >> => Def(v, s) \in T
  PROVE  f \in [Seq(S) -> T]
<1> DEFINE P(s) == f[s] \in T
<1>1. P(<< >>) BY DEF FrontInductiveDefConclusion
<1>2. ASSUME NEW s \in Seq(S), s # << >>, P(Front(s)) PROVE P(s)
  <2> f[s] = Def(f[Front(s)], s) BY <1>2 DEF FrontInductiveDefConclusion
  <2> QED BY <1>2
<1> HIDE DEF P
<1>3. \A s \in Seq(S) : P(s) BY <1>1, <1>2, SequencesInductionFront
<1> QED BY <1>3 DEF P, FrontInductiveDefConclusion

THEOREM TailInductiveDefType_proof ==
  ASSUME NEW S, NEW Def(_, _), NEW f, NEW f0, NEW T,
         TailInductiveDefConclusion(f, S, f0, Def),
         f0 \in T,
         \A v \in T, s \in Seq(S) : s # << >> => Def(v, s) \in T
  PROVE  f \in [Seq(S) -> T]
<1> DEFINE P(s) == f[s] \in T
<1>1. P(<< >>) BY DEF TailInductiveDefConclusion
<1>2. ASSUME NEW s \in Seq(S), s # << >>, P(Tail(s)) PROVE P(s)
  <2> f[s] = Def(f[Tail(s)], s) BY <1>2 DEF TailInductiveDefConclusion
  <2> QED BY <1>2
<1> HIDE DEF P
<1>3. \A s \in Seq(S) : P(s) BY <1>1, <1>2, SequencesInductionTail
<1> QED BY <1>3 DEF P, TailInductiveDefConclusion

THEOREM InsertAtProperties_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), NEW i \in 1 .. Len(seq) + 1, NEW elt \in S
  PROVE  /\ InsertAt(seq, i, elt) \in Seq(S)
         /\ Len(InsertAt(seq, i, elt)) = Len(seq) + 1
         /\ \A j \in 1 .. Len(seq) + 1 : InsertAt(seq, i, elt)[j] =
                     IF j < i THEN seq[j]
                     ELSE IF j = i THEN elt
                     ELSE seq[j - 1]
BY DEF InsertAt

THEOREM RemoveAtProperties_proof ==
  ASSUME NEW S, NEW seq \in Seq(S),
         NEW i \in 1 .. Len(seq)
  PROVE  /\ RemoveAt(seq, i) \in Seq(S)
         /\ Len(RemoveAt(seq, i)) = Len(seq) - 1
         /\ \A j \in 1 .. Len(seq) - 1 : RemoveAt(seq, i)[j] = IF j < i THEN seq[j] ELSE seq[j + 1]
BY DEF RemoveAt

THEOREM ReverseEmptyIffEmpty_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), Reverse(seq) = <<>>
  PROVE  seq = <<>>
BY ReverseProperties

THEOREM ReverseSingleton_proof == \A x : Reverse(<< x >>) = << x >>
BY DEF Reverse

THEOREM ReverseSubSeq_proof ==
  ASSUME NEW S, NEW seq \in Seq(S),
         NEW m \in 1 .. Len(seq), NEW n \in 0 .. Len(seq)
  PROVE  Reverse(SubSeq(seq, m, n)) = SubSeq(Reverse(seq), Len(seq) - n + 1, Len(seq) - m + 1)
BY DEF Reverse

THEOREM ReversePalindrome_proof ==
  ASSUME NEW S, NEW seq \in Seq(S),
         Reverse(seq) = seq
  PROVE  Reverse(seq \o seq) = seq \o seq
BY ReverseConcat

THEOREM LastEqualsHeadReverse_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), seq # << >>
  PROVE  Last(seq) = Head(Reverse(seq))
BY DEF Reverse, Last

THEOREM ReverseFrontEqualsTailReverse_proof ==
  ASSUME NEW S, NEW seq \in Seq(S), seq # << >>
  PROVE  Reverse(Front(seq)) = Tail(Reverse(seq))
BY DEF Reverse, Front

THEOREM IsSuffixProperties_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S)
  PROVE  /\ IsSuffix(s, t) <=> \E u \in Seq(S) : t = u \o s
         /\ IsSuffix(s, t) <=> Len(s) <= Len(t) /\ s = SubSeq(t, Len(t) - Len(s) + 1, Len(t))
BY SuffixByConcat, SuffixBySubSeq, SuffixByReversal

THEOREM IsStrictSuffixProperties_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S)
  PROVE  /\ IsStrictSuffix(s, t) <=> \E u \in Seq(S) : u # << >> /\ t = u \o s
         /\ IsStrictSuffix(s, t) <=> Len(s) < Len(t) /\ IsSuffix(s, t)
         /\ IsStrictSuffix(s, t) <=> Len(s) < Len(t) /\ s = SubSeq(t, Len(t) - Len(s) + 1, Len(t))
         /\ IsStrictSuffix(s, t) <=> IsStrictPrefix(Reverse(s), Reverse(t))
<1>1. IsSuffix(s, t) <=> Len(s) <= Len(t) /\ s = SubSeq(t, Len(t) - Len(s) + 1, Len(t)) BY SuffixBySubSeq
<1>2. IsStrictSuffix(s, t) <=> Len(s) < Len(t) /\ IsSuffix(s, t)
  <2> IsSuffix(s, t) /\ Len(s) = Len(t) => s = t BY <1>1
  <2> QED BY <1>1 DEF IsStrictSuffix
<1>3. ASSUME IsStrictSuffix(s, t) PROVE \E u \in Seq(S) : u # << >> /\ t = u \o s
  <2> PICK u \in Seq(S) : t = u \o s BY <1>3, IsSuffixProperties DEF IsStrictSuffix
  <2> u # << >> BY <1>2, <1>3
  <2> QED OBVIOUS
<1>4. ASSUME NEW u \in Seq(S), u # << >>, t = u \o s PROVE IsStrictSuffix(s, t)
  BY <1>2, <1>4, IsSuffixProperties
<1>5. IsStrictSuffix(s, t) <=> IsStrictPrefix(Reverse(s), Reverse(t))
  BY ReverseEqual, SuffixByReversal DEF IsStrictSuffix, IsStrictPrefix
<1> QED BY <1>1, <1>2, <1>3, <1>4, <1>5

THEOREM IsSuffixElts_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S), NEW i \in 1 .. Len(s),
         IsSuffix(s, t)
  PROVE  s[i] = t[Len(t) - Len(s) + i]
BY SuffixBySubSeq

THEOREM EmptyIsSuffix_proof ==
  ASSUME NEW S, NEW s \in Seq(S)
  PROVE  /\ IsSuffix(<<>>, s)
         /\ IsSuffix(s, <<>>) <=> s = <<>>
         /\ IsStrictSuffix(<<>>, s) <=> s # <<>>
         /\ ~ IsStrictSuffix(s, <<>>)
BY EmptyIsPrefix, ReverseProperties, ReverseEmpty, ReverseEmptyIffEmpty, SuffixByReversal DEF IsStrictSuffix, IsStrictPrefix

THEOREM IsSuffixConcat_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S)
  PROVE  IsSuffix(s, t \o s)
BY ReverseConcat, ReverseProperties, IsPrefixConcat, SuffixByReversal

THEOREM TailIsSuffix_proof ==
  ASSUME NEW S, NEW s \in Seq(S), s # << >>
  PROVE  IsSuffix(Tail(s), s) /\ IsStrictSuffix(Tail(s), s)
<1> Tail(s) \in Seq(S) /\ Head(s) \in S /\ s = Cons(Head(s), Tail(s)) BY ConsHeadTail
<1> QED BY IsStrictSuffixCons DEF IsStrictSuffix

THEOREM IsSuffixPartialOrder_proof ==
  ASSUME NEW S
  PROVE  /\ \A s \in Seq(S) : IsSuffix(s, s)
         /\ \A s, t \in Seq(S) : IsSuffix(s, t) /\ IsSuffix(t, s) => s = t
         /\ \A s, t, u \in Seq(S) : IsSuffix(s, t) /\ IsSuffix(t, u) => IsSuffix(s, u)
BY IsPrefixPartialOrder, ReverseProperties, ReverseEqual, SuffixByReversal

THEOREM IsStrictSuffixStrictPartialOrder_proof ==
  ASSUME NEW S
  PROVE  /\ \A s \in Seq(S) : ~ IsStrictSuffix(s, s)
         /\ \A s, t \in Seq(S) : IsStrictSuffix(s, t) => ~ IsStrictSuffix(t, s)
         /\ \A s, t, u \in Seq(S) : IsStrictSuffix(s, t) /\ IsStrictSuffix(t, u) => IsStrictSuffix(s, u)
<1>1. \A s, t \in Seq(S) : IsStrictSuffix(s, t) <=> IsStrictPrefix(Reverse(s), Reverse(t))
  BY IsStrictSuffixProperties
<1> QED BY <1>1, IsStrictPrefixStrictPartialOrder, ReverseProperties

THEOREM SeqStrictSuffixInduction_proof ==
  ASSUME NEW P(_), NEW S,
         \A t \in Seq(S) : (\A s \in Seq(S) : IsStrictSuffix(s, t) => P(s)) => P(t)
  PROVE  \A s \in Seq(S) : P(s)
<1>1. ASSUME NEW t \in Seq(S), \A s \in SetLessThan(t, OpToRel(IsStrictSuffix, Seq(S)), Seq(S)) : P(s) PROVE P(t)
  <2> \A s \in Seq(S) : IsStrictSuffix(s, t) => P(s) BY <1>1 DEF SetLessThan, OpToRel
  <2> QED OBVIOUS
<1> QED BY <1>1, IsStrictSuffixWellFounded, WFInduction

LEMMA StrictPrefixesDetermineDef_WFDefOn_proof ==
  ASSUME NEW S, NEW Def(_, _), StrictPrefixesDetermineDef(S, Def)
  PROVE  WFDefOn(OpToRel(IsStrictPrefix, Seq(S)), Seq(S), Def)
BY DEF StrictPrefixesDetermineDef, WFDefOn, SetLessThan, OpToRel

LEMMA StrictSuffixesDetermineDef_WFDefOn_proof ==
  ASSUME NEW S, NEW Def(_, _), StrictSuffixesDetermineDef(S, Def)
  PROVE  WFDefOn(OpToRel(IsStrictSuffix, Seq(S)), Seq(S), Def)
BY DEF StrictSuffixesDetermineDef, WFDefOn, SetLessThan, OpToRel

THEOREM IsStrictPrefixWellFounded_proof ==
  ASSUME NEW S
  PROVE  IsWellFoundedOn(OpToRel(IsStrictPrefix, Seq(S)), Seq(S))
<1> SUFFICES ASSUME NEW T \in SUBSET Seq(S), T # {}
             PROVE \E x \in T : \A y \in T : ~(<<y, x>> \in OpToRel(IsStrictPrefix, Seq(S)))
  BY MinWF
<1> DEFINE P(n) == \E s \in T : Len(s) = n
<1>1. PICK t \in T : TRUE OBVIOUS
<1>2. Len(t) \in Nat /\ P(Len(t)) OBVIOUS
<1> HIDE DEF P
<1>3. PICK m \in Nat : P(m) /\ \A k \in 0 .. m - 1 : ~P(k) BY <1>2, SmallestNatural
<1>4. PICK x \in T : Len(x) = m BY <1>3 DEF P
<1>5. ASSUME NEW y \in T, <<y, x>> \in OpToRel(IsStrictPrefix, Seq(S)) PROVE FALSE
  <2> IsStrictPrefix(y, x) BY <1>5 DEF OpToRel
  <2> Len(y) < Len(x) /\ Len(y) \in Nat BY IsStrictPrefixProperties
  <2> P(Len(y)) BY DEF P
  <2> QED BY <1>3, <1>4
<1> QED BY <1>5

THEOREM IsStrictSuffixWellFounded_proof ==
  ASSUME NEW S
  PROVE  IsWellFoundedOn(OpToRel(IsStrictSuffix, Seq(S)), Seq(S))
<1> SUFFICES ASSUME NEW T \in SUBSET Seq(S), T # {}
             PROVE \E x \in T : \A y \in T : ~(<<y, x>> \in OpToRel(IsStrictSuffix, Seq(S)))
  BY MinWF
<1> DEFINE P(n) == \E s \in T : Len(s) = n
<1>1. PICK t \in T : TRUE OBVIOUS
<1>2. Len(t) \in Nat /\ P(Len(t)) OBVIOUS
<1> HIDE DEF P
<1>3. PICK m \in Nat : P(m) /\ \A k \in 0 .. m - 1 : ~P(k) BY <1>2, SmallestNatural
<1>4. PICK x \in T : Len(x) = m BY <1>3 DEF P
<1>5. ASSUME NEW y \in T, <<y, x>> \in OpToRel(IsStrictSuffix, Seq(S)) PROVE FALSE
  <2> IsStrictSuffix(y, x) BY <1>5 DEF OpToRel
  <2> Len(y) < Len(x) /\ Len(y) \in Nat BY IsStrictSuffixProperties
  <2> P(Len(y)) BY DEF P
  <2> QED BY <1>3, <1>4
<1> QED BY <1>5

THEOREM PrefixRecursiveSequenceFunctionUnique_proof ==
  ASSUME NEW S, NEW Def(_, _), StrictPrefixesDetermineDef(S, Def)
  PROVE  WFInductiveUnique(Seq(S), Def)
<1> DEFINE R == OpToRel(IsStrictPrefix, Seq(S))
<1>1. WFDefOn(R, Seq(S), Def) BY StrictPrefixesDetermineDef_WFDefOn
<1>2. IsWellFoundedOn(R, Seq(S)) BY IsStrictPrefixWellFounded
<1> HIDE DEF R
<1> QED BY <1>1, <1>2, WFDefOnUnique

THEOREM PrefixRecursiveSequenceFunctionDef_proof ==
  ASSUME NEW S, NEW Def(_, _), NEW f,
         StrictPrefixesDetermineDef(S, Def),
         OpDefinesFcn(f, Seq(S), Def)
  PROVE  WFInductiveDefines(f, Seq(S), Def)
<1> DEFINE R == OpToRel(IsStrictPrefix, Seq(S))
<1>1. WFDefOn(R, Seq(S), Def) BY StrictPrefixesDetermineDef_WFDefOn
<1>2. IsWellFoundedOn(R, Seq(S)) BY IsStrictPrefixWellFounded
<1> HIDE DEF R
<1> QED BY <1>1, <1>2, WFInductiveDef

THEOREM PrefixRecursiveSequenceFunctionType_proof ==
  ASSUME NEW S, NEW T, NEW Def(_, _), NEW f,
         T # {},
         StrictPrefixesDetermineDef(S, Def),
         WFInductiveDefines(f, Seq(S), Def),
         \A g \in [Seq(S) -> T], s \in Seq(S) : Def(g, s) \in T
  PROVE  f \in [Seq(S) -> T]
<1> DEFINE R == OpToRel(IsStrictPrefix, Seq(S))
<1>1. WFDefOn(R, Seq(S), Def) BY StrictPrefixesDetermineDef_WFDefOn
<1>2. IsWellFoundedOn(R, Seq(S)) BY IsStrictPrefixWellFounded
<1> HIDE DEF R
<1> QED BY <1>1, <1>2, WFInductiveDefType

THEOREM SuffixRecursiveSequenceFunctionUnique_proof ==
  ASSUME NEW S, NEW Def(_, _), StrictSuffixesDetermineDef(S, Def)
  PROVE  WFInductiveUnique(Seq(S), Def)
<1> DEFINE R == OpToRel(IsStrictSuffix, Seq(S))
<1>1. WFDefOn(R, Seq(S), Def) BY StrictSuffixesDetermineDef_WFDefOn
<1>2. IsWellFoundedOn(R, Seq(S)) BY IsStrictSuffixWellFounded
<1> HIDE DEF R
<1> QED BY <1>1, <1>2, WFDefOnUnique

THEOREM SuffixRecursiveSequenceFunctionDef_proof ==
  ASSUME NEW S, NEW Def(_, _), NEW f,
         StrictSuffixesDetermineDef(S, Def),
         OpDefinesFcn(f, Seq(S), Def)
  PROVE  WFInductiveDefines(f, Seq(S), Def)
<1> DEFINE R == OpToRel(IsStrictSuffix, Seq(S))
<1>1. WFDefOn(R, Seq(S), Def) BY StrictSuffixesDetermineDef_WFDefOn
<1>2. IsWellFoundedOn(R, Seq(S)) BY IsStrictSuffixWellFounded
<1> HIDE DEF R
<1> QED BY <1>1, <1>2, WFInductiveDef

THEOREM SuffixRecursiveSequenceFunctionType_proof ==
  ASSUME NEW S, NEW T, NEW Def(_, _), NEW f,
         T # {},
         StrictSuffixesDetermineDef(S, Def),
         WFInductiveDefines(f, Seq(S), Def),
         \A g \in [Seq(S) -> T], s \in Seq(S) : Def(g, s) \in T
  PROVE  f \in [Seq(S) -> T]
<1> DEFINE R == OpToRel(IsStrictSuffix, Seq(S))
<1>1. WFDefOn(R, Seq(S), Def) BY StrictSuffixesDetermineDef_WFDefOn
<1>2. IsWellFoundedOn(R, Seq(S)) BY IsStrictSuffixWellFounded
<1> HIDE DEF R
<1> QED BY <1>1, <1>2, WFInductiveDefType

THEOREM IsStrictPrefixAppend_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW e \in S
  PROVE  IsStrictPrefix(s, Append(s, e))
<1> Append(s, e) \in Seq(S) /\ Len(Append(s, e)) = Len(s) + 1 /\ s = SubSeq(Append(s, e), 1, Len(s)) OBVIOUS
<1> HIDE DEF IsStrictPrefix
<1> DEFINE t == Append(s, e)
<1> HIDE DEF t
<1> t \in Seq(S) /\ Len(s) < Len(t) /\ s = SubSeq(t, 1, Len(s)) BY DEF t
<1> IsStrictPrefix(s, t) BY IsStrictPrefixProperties
<1> QED BY DEF t

THEOREM ConcatIsPrefix_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S), NEW u \in Seq(S), IsPrefix(s \o t, u)
  PROVE  IsPrefix(s, u)
<1>1. \A a, b \in Seq(S) : IsPrefix(a, b) <=> Len(a) <= Len(b) /\ \A i \in 1 .. Len(a) : a[i] = b[i]
  BY PrefixByElements
<1> DEFINE r == s \o t
<1>2. r \in Seq(S) /\ Len(s) <= Len(r) /\ \A i \in 1 .. Len(s) : r[i] = s[i] OBVIOUS
<1>3. IsPrefix(r, u) OBVIOUS
<1> HIDE DEF r
<1> QED BY <1>1, <1>2, <1>3

THEOREM ConcatIsPrefixCancel_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S), NEW u \in Seq(S)
  PROVE  IsPrefix(s \o t, s \o u) <=> IsPrefix(t, u)
<1>1. \A a, b \in Seq(S) : IsPrefix(a, b) <=> Len(a) <= Len(b) /\ \A i \in 1 .. Len(a) : a[i] = b[i]
  BY PrefixByElements
<1> DEFINE a == s \o t
           b == s \o u
<1>2. a \in Seq(S) /\ b \in Seq(S) /\ Len(a) = Len(s) + Len(t) /\ Len(b) = Len(s) + Len(u) OBVIOUS
<1>3. \A i \in 1 .. Len(s) : a[i] = b[i] OBVIOUS
<1>4. \A i \in 1 .. Len(t) : a[Len(s) + i] = t[i] OBVIOUS
<1>5. \A i \in 1 .. Len(u) : b[Len(s) + i] = u[i] OBVIOUS
<1> HIDE DEF a, b
<1>6. ASSUME IsPrefix(a, b) PROVE IsPrefix(t, u)
  <2> Len(t) <= Len(u) BY <1>1, <1>2, <1>6
  <2> ASSUME NEW i \in 1 .. Len(t) PROVE t[i] = u[i]
    <3> Len(s) + i \in 1 .. Len(a) BY <1>2
    <3> a[Len(s) + i] = b[Len(s) + i] BY <1>1, <1>2, <1>6
    <3> QED BY <1>4, <1>5
  <2> QED BY <1>1
<1>7. ASSUME IsPrefix(t, u) PROVE IsPrefix(a, b)
  <2> Len(a) <= Len(b) BY <1>1, <1>2, <1>7
  <2> ASSUME NEW i \in 1 .. Len(a) PROVE a[i] = b[i]
    <3>1. CASE i <= Len(s) BY <1>3, <3>1
    <3>2. CASE i > Len(s)
      <4> DEFINE j == i - Len(s)
      <4> j \in 1 .. Len(t) /\ j \in 1 .. Len(u) /\ i = Len(s) + j BY <1>1, <1>2, <1>7, <3>2
      <4> HIDE DEF j
      <4> t[j] = u[j] BY <1>1, <1>7
      <4> QED BY <1>4, <1>5
    <3> QED BY <3>1, <3>2
  <2> QED BY <1>1, <1>2
<1> QED BY <1>6, <1>7 DEF a, b

THEOREM ConsIsPrefix_proof ==
  ASSUME NEW S, NEW e \in S, NEW s \in Seq(S), NEW u \in Seq(S), IsPrefix(Cons(e, s), u)
  PROVE  /\ e = Head(u)
         /\ IsPrefix(s, Tail(u))
<1>1. \A a, b \in Seq(S) : IsPrefix(a, b) <=> Len(a) <= Len(b) /\ \A i \in 1 .. Len(a) : a[i] = b[i]
  BY PrefixByElements
<1> DEFINE r == Cons(e, s)
<1>2. r \in Seq(S) /\ Len(r) = Len(s) + 1 /\ r[1] = e /\ \A i \in 1 .. Len(s) : r[i + 1] = s[i] BY ConsProperties
<1>3. IsPrefix(r, u) OBVIOUS
<1> HIDE DEF r
<1>4. Len(s) + 1 <= Len(u) /\ u[1] = e /\ \A i \in 1 .. Len(s) : u[i + 1] = s[i] BY <1>1, <1>2, <1>3
<1>5. u # << >> /\ Head(u) = e BY <1>4
<1>6. Tail(u) \in Seq(S) /\ Len(Tail(u)) = Len(u) - 1 /\ \A i \in 1 .. Len(s) : Tail(u)[i] = u[i + 1] BY <1>4, <1>5
<1> QED BY <1>1, <1>4, <1>5, <1>6

THEOREM IsStrictSuffixCons_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW e \in S
  PROVE  IsStrictSuffix(s, Cons(e, s))
<1> DEFINE t == Cons(e, s)
<1>1. t \in Seq(S) /\ Len(t) = Len(s) + 1 /\ \A i \in 1 .. Len(s) : t[i + 1] = s[i] BY ConsProperties
<1> HIDE DEF t
<1>2. s = SubSeq(t, Len(t) - Len(s) + 1, Len(t)) /\ Len(s) < Len(t) BY <1>1
<1>3. IsSuffix(s, t) <=> Len(s) <= Len(t) /\ s = SubSeq(t, Len(t) - Len(s) + 1, Len(t)) BY <1>1, SuffixBySubSeq
<1>4. s # t BY <1>1
<1>5. IsStrictSuffix(s, t) BY <1>2, <1>3, <1>4 DEF IsStrictSuffix
<1> QED BY <1>5 DEF t

THEOREM ConcatIsSuffix_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S), NEW u \in Seq(S),
         IsSuffix(s \o t, u)
  PROVE  IsSuffix(t, u)
<1>1. \A a, b \in Seq(S) : IsSuffix(a, b) <=> IsPrefix(Reverse(a), Reverse(b)) BY SuffixByReversal
<1>2. Reverse(s \o t) = Reverse(t) \o Reverse(s) /\ s \o t \in Seq(S) BY ReverseConcat
<1>3. Reverse(s) \in Seq(S) /\ Reverse(t) \in Seq(S) /\ Reverse(u) \in Seq(S) BY ReverseProperties
<1>4. IsPrefix(Reverse(t) \o Reverse(s), Reverse(u)) BY <1>1, <1>2
<1>5. IsPrefix(Reverse(t), Reverse(u)) BY <1>3, <1>4, ConcatIsPrefix
<1> QED BY <1>1, <1>5

THEOREM ConcatIsSuffixCancel_proof ==
  ASSUME NEW S, NEW s \in Seq(S), NEW t \in Seq(S), NEW u \in Seq(S)
  PROVE  IsSuffix(s \o t, u \o t) <=> IsSuffix(s, u)
<1>1. Reverse(s \o t) = Reverse(t) \o Reverse(s) /\ Reverse(u \o t) = Reverse(t) \o Reverse(u) BY ReverseConcat
<1>2. Reverse(s) \in Seq(S) /\ Reverse(t) \in Seq(S) /\ Reverse(u) \in Seq(S) BY ReverseProperties
<1>3. IsPrefix(Reverse(t) \o Reverse(s), Reverse(t) \o Reverse(u)) <=> IsPrefix(Reverse(s), Reverse(u))
  BY <1>2, ConcatIsPrefixCancel
<1> QED BY <1>1, <1>3, SuffixByReversal

THEOREM AppendIsSuffixCancel_proof ==
  ASSUME NEW S, NEW e \in S, NEW s \in Seq(S), NEW t \in Seq(S)
  PROVE  IsSuffix(Append(s, e), Append(t, e)) <=> IsSuffix(s, t)
<1>1. Append(s, e) = s \o <<e>> /\ Append(t, e) = t \o <<e>> /\ <<e>> \in Seq(S) OBVIOUS
<1> DEFINE r == <<e>>
<1> HIDE DEF r
<1>2. r \in Seq(S) BY <1>1 DEF r
<1>3. IsSuffix(s \o r, t \o r) <=> IsSuffix(s, t) BY <1>2, ConcatIsSuffixCancel
<1> QED BY <1>1, <1>3 DEF r

THEOREM AppendIsSuffix_proof ==
  ASSUME NEW S, NEW e \in S, NEW s \in Seq(S), NEW u \in Seq(S),
         IsSuffix(Append(s, e), u)
  PROVE  /\ e = Last(u)
         /\ IsSuffix(s, Front(u))
<1>1. Reverse(Append(s, e)) = Cons(e, Reverse(s)) BY ReverseAppend
<1>2. Reverse(s) \in Seq(S) /\ Reverse(u) \in Seq(S) BY ReverseProperties
<1>3. IsPrefix(Cons(e, Reverse(s)), Reverse(u)) BY <1>1, SuffixByReversal
<1>4. e = Head(Reverse(u)) /\ IsPrefix(Reverse(s), Tail(Reverse(u))) BY <1>2, <1>3, ConsIsPrefix
<1>5. u # << >>
  <2> SUFFICES ASSUME u = << >> PROVE FALSE OBVIOUS
  <2> Reverse(u) = << >> BY ReverseEmpty
  <2> Cons(e, Reverse(s)) \in Seq(S) /\ Cons(e, Reverse(s)) # << >> BY <1>2, ConsProperties
  <2> QED BY <1>3, EmptyIsPrefix
<1>6. Last(u) = Head(Reverse(u)) /\ Reverse(Front(u)) = Tail(Reverse(u))
  BY <1>5, LastEqualsHeadReverse, ReverseFrontEqualsTailReverse
<1>7. Front(u) \in Seq(S) BY FrontProperties
<1> QED BY <1>4, <1>6, <1>7, SuffixByReversal

THEOREM TailInductiveDef_proof ==
  ASSUME NEW S, NEW Def(_, _), NEW f, NEW f0,
         TailInductiveDefHypothesis(f, S, f0, Def)
  PROVE  TailInductiveDefConclusion(f, S, f0, Def)
<1> DEFINE D(g, s) == IF s = << >> THEN f0 ELSE Def(g[Tail(s)], s)
<1>1. ASSUME NEW g, NEW h, NEW s \in Seq(S), \A p \in Seq(S) : IsStrictSuffix(p, s) => g[p] = h[p]
      PROVE  D(g, s) = D(h, s)
  <2>1. CASE s = << >> BY <2>1
  <2>2. CASE s # << >>
    <3> Tail(s) \in Seq(S) /\ IsStrictSuffix(Tail(s), s) BY <2>2, TailIsSuffix
    <3> g[Tail(s)] = h[Tail(s)] BY <1>1
    <3> QED BY <2>2
  <2> QED BY <2>1, <2>2
<1>2. OpDefinesFcn(f, Seq(S), D) BY DEF OpDefinesFcn, TailInductiveDefHypothesis
<1> HIDE DEF D
<1>3. StrictSuffixesDetermineDef(S, D) BY <1>1 DEF StrictSuffixesDetermineDef
<1>4. WFInductiveDefines(f, Seq(S), D) BY <1>2, <1>3, SuffixRecursiveSequenceFunctionDef
<1> QED BY <1>4 DEF WFInductiveDefines, TailInductiveDefConclusion, D

THEOREM FrontInductiveDef_proof ==
  ASSUME NEW S, NEW Def(_, _), NEW f, NEW f0,
         FrontInductiveDefHypothesis(f, S, f0, Def)
  PROVE  FrontInductiveDefConclusion(f, S, f0, Def)
<1> DEFINE D(g, s) == IF s = << >> THEN f0 ELSE Def(g[Front(s)], s)
<1>1. ASSUME NEW g, NEW h, NEW s \in Seq(S), \A p \in Seq(S) : IsStrictPrefix(p, s) => g[p] = h[p]
      PROVE  D(g, s) = D(h, s)
  <2>1. CASE s = << >> BY <2>1
  <2>2. CASE s # << >>
    <3> Front(s) \in Seq(S) /\ IsStrictPrefix(Front(s), s) BY <2>2, FrontIsPrefix, FrontProperties
    <3> g[Front(s)] = h[Front(s)] BY <1>1
    <3> QED BY <2>2
  <2> QED BY <2>1, <2>2
<1>2. OpDefinesFcn(f, Seq(S), D) BY DEF OpDefinesFcn, FrontInductiveDefHypothesis
<1> HIDE DEF D
<1>3. StrictPrefixesDetermineDef(S, D) BY <1>1 DEF StrictPrefixesDetermineDef
<1>4. WFInductiveDefines(f, Seq(S), D) BY <1>2, <1>3, PrefixRecursiveSequenceFunctionDef
<1> QED BY <1>4 DEF WFInductiveDefines, FrontInductiveDefConclusion, D
=============================================================================
