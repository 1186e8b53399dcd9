---------------------- MODULE ImplicitSelections_proofs ---------------------
EXTENDS ImplicitSelections, NaturalsInduction, SequenceTheorems

Selected(s, Test(_)) ==
  LET selected[k \in 0 .. Len(s)] ==
        IF k = 0
        THEN << >>
        ELSE IF Test(s[k]) THEN Append(selected[k - 1], s[k]) ELSE selected[k - 1]
  IN  selected

LEMMA Last == ASSUME NEW Test(_), NEW s PROVE SelectSeq(s, Test) = Selected(s, Test)[Len(s)]
BY DEF SelectSeq, Selected

LEMMA Equation ==
  ASSUME NEW Test(_), NEW s, Len(s) \in Nat, NEW k \in 0 .. Len(s)
  PROVE  Selected(s, Test)[k] =
           IF k = 0 THEN <<>>
           ELSE IF Test(s[k]) THEN Append(Selected(s, Test)[k - 1], s[k]) ELSE Selected(s, Test)[k - 1]
BY DEF Selected

LEMMA Empty == ASSUME NEW Test(_) PROVE SelectSeq(<<>>, Test) = <<>>
<1>1. Selected(<<>>, Test)[0] = <<>> BY Equation
<1>2. SelectSeq(<<>>, Test) = Selected(<<>>, Test)[Len(<<>>)] BY Last
<1> QED BY <1>1, <1>2

LEMMA Step ==
  ASSUME NEW Test(_), NEW S, NEW s \in Seq(S), NEW e
  PROVE  SelectSeq(Append(s, e), Test) = IF Test(e) THEN Append(SelectSeq(s, Test), e) ELSE SelectSeq(s, Test)
<1>1. PICK r : r = Append(s, e) OBVIOUS
<1> DEFINE f == Selected(s, Test)
           g == Selected(r, Test)
           P(k) == k <= Len(s) => f[k] = g[k]
<1>2. Len(s) \in Nat /\ Len(r) = Len(s) + 1 /\ r[Len(r)] = e /\ \A k \in 1 .. Len(s) : r[k] = s[k] BY <1>1
<1>3. ASSUME NEW k \in 0 .. Len(s)
      PROVE  f[k] = IF k = 0 THEN <<>> ELSE IF Test(s[k]) THEN Append(f[k - 1], s[k]) ELSE f[k - 1]
  BY Len(s) \in Nat, Equation
<1>4. ASSUME NEW k \in 0 .. Len(r)
      PROVE  g[k] = IF k = 0 THEN <<>> ELSE IF Test(r[k]) THEN Append(g[k - 1], r[k]) ELSE g[k - 1]
  <2>1. Len(r) \in Nat BY <1>2
  <2> QED BY <2>1, Equation
<1>5. SelectSeq(s, Test) = f[Len(s)] /\ SelectSeq(r, Test) = g[Len(r)] BY Last
<1> HIDE DEF f, g
<1>6. P(0) BY <1>2, <1>3, <1>4
<1>7. ASSUME NEW k \in Nat, P(k) PROVE P(k + 1)
  <2> HAVE k + 1 <= Len(s)
  <2>1. f[k + 1] = IF Test(s[k + 1]) THEN Append(f[k], s[k + 1]) ELSE f[k] BY <1>3
  <2>2. g[k + 1] = IF Test(r[k + 1]) THEN Append(g[k], r[k + 1]) ELSE g[k] BY <1>2, <1>4
  <2> QED BY <1>2, <1>7, <2>1, <2>2
<1>8. \A k \in Nat : P(k)
  <2> HIDE DEF P
  <2> QED BY <1>6, <1>7, NatInduction
<1>9. g[Len(r)] = IF Test(e) THEN Append(g[Len(s)], e) ELSE g[Len(s)] BY <1>2, <1>4
<1>10. f[Len(s)] = g[Len(s)] BY <1>8
<1> QED BY <1>1, <1>5, <1>9, <1>10

LEMMA Part ==
  ASSUME NEW Test(_), NEW S, NEW s \in Seq(S)
  PROVE  /\ SelectSeq(s, Test) \in Seq(S)
         /\ Len(SelectSeq(s, Test)) <= Len(s)
         /\ \A i \in 1 .. Len(SelectSeq(s, Test)) : Test(SelectSeq(s, Test)[i])
         /\ (\A i \in 1 .. Len(s) : Test(s[i])) => SelectSeq(s, Test) = s
<1> DEFINE Q(r, t) == /\ t \in Seq(S)
                      /\ Len(t) <= Len(r)
                      /\ \A i \in 1 .. Len(t) : Test(t[i])
                      /\ (\A i \in 1 .. Len(r) : Test(r[i])) => t = r
           P(r) == Q(r, SelectSeq(r, Test))
<1>1. P(<<>>) BY Empty
<1>2. ASSUME NEW r \in Seq(S), NEW e \in S, P(r) PROVE P(Append(r, e))
  <2>1. ASSUME NEW t, Q(r, t), Test(e) PROVE Q(Append(r, e), Append(t, e))
    <3>1. \A i \in 1 .. Len(r) : r[i] = Append(r, e)[i] OBVIOUS
    <3> QED BY <2>1, <3>1
  <2>2. ASSUME NEW t, Q(r, t), ~Test(e) PROVE Q(Append(r, e), t)
    <3>1. \E i \in 1 .. Len(Append(r, e)) : ~Test(Append(r, e)[i]) BY <2>2
    <3> QED BY <2>2, <3>1
  <2> HIDE DEF Q
  <2> QED BY <1>2, <2>1, <2>2, Step
<1>3. \A r \in Seq(S) : P(r)
  <2> HIDE DEF P
  <2> QED BY <1>1, <1>2, SequencesInductionAppend
<1>4. P(s)
  <2> HIDE DEF P
  <2> QED BY <1>3
<1> QED BY <1>4

LEMMA Joined ==
  ASSUME NEW Test(_), NEW S, NEW r \in Seq(S), NEW s \in Seq(S)
  PROVE  SelectSeq(r \o s, Test) = SelectSeq(r, Test) \o SelectSeq(s, Test)
<1> DEFINE F(q) == SelectSeq(q, Test)
           P(q) == F(r \o q) = F(r) \o F(q)
<1>1. F(<<>>) = <<>> BY Empty
<1>2. \A q \in Seq(S) : F(q) \in Seq(S) BY Part
<1>3. ASSUME NEW q \in Seq(S), NEW e PROVE F(Append(q, e)) = IF Test(e) THEN Append(F(q), e) ELSE F(q) BY Step
<1> HIDE DEF F
<1>4. F(r) \in Seq(S) BY <1>2
<1>5. P(<<>>)
  <2>1. r \o <<>> = r /\ F(r) \o <<>> = F(r) BY <1>4
  <2> QED BY <1>1, <2>1
<1>6. ASSUME NEW q \in Seq(S), NEW e \in S, P(q) PROVE P(Append(q, e))
  <2>1. F(q) \in Seq(S) BY <1>2
  <2>2. r \o q \in Seq(S) /\ r \o Append(q, e) = Append(r \o q, e) OBVIOUS
  <2>3. F(r) \o Append(F(q), e) = Append(F(r) \o F(q), e) BY <1>4, <2>1
  <2>4. F(Append(q, e)) = IF Test(e) THEN Append(F(q), e) ELSE F(q) BY <1>3
  <2>5. F(Append(r \o q, e)) = IF Test(e) THEN Append(F(r \o q), e) ELSE F(r \o q) BY <1>3, r \o q \in Seq(S)
  <2> QED BY <1>6, <2>2, <2>3, <2>4, <2>5
<1>7. \A q \in Seq(S) : P(q)
  <2> HIDE DEF P
  <2> QED BY <1>5, <1>6, SequencesInductionAppend
<1> QED BY <1>7 DEF F

LEMMA Selection_proof ==
  ASSUME NEW Test(_), NEW s
  PROVE  LET t == SelectSeq(s, Test)
         IN  IsSequence(s) =>
               /\ IsSequence(t)
               /\ Len(t) <= Len(s)
               /\ \A i \in 1 .. Len(t) : Test(t[i])
               /\ (\A i \in 1 .. Len(s) : Test(s[i])) => t = s
<1> SUFFICES ASSUME NEW S, s \in Seq(S)
             PROVE  /\ SelectSeq(s, Test) \in Seq(S)
                    /\ Len(SelectSeq(s, Test)) <= Len(s)
                    /\ \A i \in 1 .. Len(SelectSeq(s, Test)) : Test(SelectSeq(s, Test)[i])
                    /\ (\A i \in 1 .. Len(s) : Test(s[i])) => SelectSeq(s, Test) = s
  BY DEF IsSequence
<1> QED BY Part

LEMMA SelectionOfEmpty_proof ==
  ASSUME NEW Test(_)
  PROVE  LET t == SelectSeq(<<>>, Test)
         IN  t = <<>>
BY Empty

LEMMA SelectionOfSingleton_proof ==
  ASSUME NEW Test(_), NEW e
  PROVE  LET t == SelectSeq(<<e>>, Test)
         IN  t = IF Test(e) THEN <<e>> ELSE <<>>
<1>1. SelectSeq(Append(<<>>, e), Test) = IF Test(e) THEN Append(SelectSeq(<<>>, Test), e) ELSE SelectSeq(<<>>, Test)
  BY <<>> \in Seq({}), Step
<1> QED BY <1>1, Append(<<>>, e) = <<e>>, Empty

LEMMA SelectionOfAppend_proof ==
  ASSUME NEW Test(_), NEW s, NEW e
  PROVE  LET t == SelectSeq(Append(s, e), Test)
         IN  IsSequence(s) => t = IF Test(e) THEN Append(SelectSeq(s, Test), e) ELSE SelectSeq(s, Test)
<1> SUFFICES ASSUME NEW S, s \in Seq(S)
             PROVE  SelectSeq(Append(s, e), Test) = IF Test(e) THEN Append(SelectSeq(s, Test), e) ELSE SelectSeq(s, Test)
  BY DEF IsSequence
<1> QED BY Step

LEMMA SelectionOfConcatenation_proof ==
  ASSUME NEW Test(_), NEW r, NEW s
  PROVE  LET t == SelectSeq(r \o s, Test)
         IN  IsSequence(r) /\ IsSequence(s) => t = SelectSeq(r, Test) \o SelectSeq(s, Test)
<1> SUFFICES ASSUME NEW R, r \in Seq(R), NEW S, s \in Seq(S)
             PROVE  SelectSeq(r \o s, Test) = SelectSeq(r, Test) \o SelectSeq(s, Test)
  BY DEF IsSequence
<1>1. PICK T : r \in Seq(T) /\ s \in Seq(T)
  <2> WITNESS R \cup S
  <2> QED OBVIOUS
<1> QED BY <1>1, Joined

LEMMA SelectionOfTail_proof ==
  ASSUME NEW Test(_), NEW s
  PROVE  LET t == SelectSeq(Tail(s), Test)
         IN  IsSequence(s) /\ Len(s) > 0 =>
               IF Test(s[1]) THEN SelectSeq(s, Test) = <<s[1]>> \o t /\ t = Tail(SelectSeq(s, Test))
                             ELSE t = SelectSeq(s, Test)
<1> SUFFICES IsSequence(s) /\ Len(s) > 0 =>
               IF Test(s[1]) THEN SelectSeq(s, Test) = <<s[1]>> \o SelectSeq(Tail(s), Test) /\ SelectSeq(Tail(s), Test) = Tail(SelectSeq(s, Test))
                             ELSE SelectSeq(Tail(s), Test) = SelectSeq(s, Test)
  OBVIOUS
<1> HAVE IsSequence(s) /\ Len(s) > 0
<1>1. PICK S : s \in Seq(S) BY DEF IsSequence
<1> DEFINE F(q) == SelectSeq(q, Test)
<1>2. <<s[1]>> \in Seq(S) /\ Tail(s) \in Seq(S) /\ <<s[1]>> \o Tail(s) = s BY <1>1
<1>3. F(<<s[1]>> \o Tail(s)) = F(<<s[1]>>) \o F(Tail(s)) BY <1>2, Joined
<1>4. F(<<s[1]>>) = IF Test(s[1]) THEN <<s[1]>> ELSE <<>> BY SelectionOfSingleton_proof
<1>5. F(Tail(s)) \in Seq(S) BY <1>2, Part
<1> SUFFICES IF Test(s[1]) THEN F(s) = <<s[1]>> \o F(Tail(s)) /\ F(Tail(s)) = Tail(F(s)) ELSE F(Tail(s)) = F(s) OBVIOUS
<1> HIDE DEF F
<1>6. <<>> \o F(Tail(s)) = F(Tail(s)) /\ Tail(<<s[1]>> \o F(Tail(s))) = F(Tail(s)) BY <1>5
<1> QED BY <1>2, <1>3, <1>4, <1>6
=============================================================================
