---------------------- MODULE ImplicitSelections_proofs ---------------------
EXTENDS ImplicitSelections, FiniteSetTheorems, NaturalsInduction, SequenceTheorems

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

LEMMA SelectionOfPair_proof ==
  ASSUME NEW Test(_), NEW d, NEW e
  PROVE  LET t == SelectSeq(<<d, e>>, Test)
         IN  t = IF Test(d) THEN (IF Test(e) THEN <<d, e>> ELSE <<d>>) ELSE (IF Test(e) THEN <<e>> ELSE <<>>)
<1> DEFINE F(q) == SelectSeq(q, Test)
<1>1. F(Append(<<d>>, e)) = IF Test(e) THEN Append(F(<<d>>), e) ELSE F(<<d>>) BY <<d>> \in Seq({d}), Step
<1>2. F(<<d>>) = IF Test(d) THEN <<d>> ELSE <<>> BY SelectionOfSingleton_proof
<1>3. F(<<d, e>>) = IF Test(d) THEN (IF Test(e) THEN <<d, e>> ELSE <<d>>) ELSE (IF Test(e) THEN <<e>> ELSE <<>>)
  <2> HIDE DEF F
  <2> QED BY <1>1, <1>2, Append(<<d>>, e) = <<d, e>>, Append(<<>>, e) = <<e>>
<1> QED BY <1>3

(* The rest needs only these facts about F(q) == SelectSeq(q, Test). *)
Selects(F(_), Test(_), S) ==
  /\ F(<<>>) = <<>>
  /\ \A q \in Seq(S) : F(q) \in Seq(S) /\ Len(F(q)) <= Len(q) /\ \A i \in 1 .. Len(F(q)) : Test(F(q)[i])
  /\ \A q \in Seq(S), e \in S : F(Append(q, e)) = IF Test(e) THEN Append(F(q), e) ELSE F(q)
  /\ \A r, q \in Seq(S) : F(r \o q) = F(r) \o F(q)

LEMMA Selecting == ASSUME NEW Test(_), NEW S PROVE Selects(LAMBDA q : SelectSeq(q, Test), Test, S)
<1> DEFINE F(q) == SelectSeq(q, Test)
<1>1. F(<<>>) = <<>> BY Empty
<1>2. ASSUME NEW q \in Seq(S) PROVE F(q) \in Seq(S) /\ Len(F(q)) <= Len(q) /\ \A i \in 1 .. Len(F(q)) : Test(F(q)[i])
  BY Part
<1>3. ASSUME NEW q \in Seq(S), NEW e \in S PROVE F(Append(q, e)) = IF Test(e) THEN Append(F(q), e) ELSE F(q) BY Step
<1>4. ASSUME NEW r \in Seq(S), NEW q \in Seq(S) PROVE F(r \o q) = F(r) \o F(q) BY Joined
<1>5. Selects(F, Test, S)
  <2> HIDE DEF F
  <2> QED BY <1>1, <1>2, <1>3, <1>4 DEF Selects
<1> QED BY <1>5

Prefixes(F(_), Test(_), S, s) ==
  /\ F(s) \in Seq(S)
  /\ Rank(s, F(s), 0) = 0
  /\ Rank(s, F(s), Len(s)) = Len(F(s))
  /\ \A k \in 1 .. Len(s) : Adds(s, F(s), k, Test(s[k]))
  /\ \A k \in 0 .. Len(s) : Rank(s, F(s), k) \in 0 .. k /\ Rank(s, F(s), k) <= Len(F(s))

Slices(F(_), Test(_), s, j, k) ==
  /\ Rank(s, F(s), k) - Rank(s, F(s), j) \in 0 .. k - j
  /\ (\A i \in j + 1 .. k : ~Test(s[i])) => Rank(s, F(s), j) = Rank(s, F(s), k)
  /\ F(SubSeq(s, j + 1, k)) = SubSeq(F(s), Rank(s, F(s), j) + 1, Rank(s, F(s), k))

LEMMA Ranks ==
  ASSUME NEW F(_), NEW Test(_), NEW S, NEW s \in Seq(S), Selects(F, Test, S)
  PROVE  Prefixes(F, Test, S, s) /\ \A j, k \in 0 .. Len(s) : j <= k => Slices(F, Test, s, j, k)
<1> DEFINE part(j, k) == F(SubSeq(s, j + 1, k))
           c(k) == Len(part(0, k))
           Passing(k) == {i \in 1 .. k : Test(s[i])}
<1>1. F(s) \in Seq(S) /\ \A i \in 1 .. Len(F(s)) : Test(F(s)[i]) BY DEF Selects
<1>2. part(0, Len(s)) = F(s) /\ part(0, 0) = <<>> BY SubSeq(s, 1, Len(s)) = s, SubSeq(s, 1, 0) = <<>> DEF Selects
<1>3. ASSUME NEW j \in 0 .. Len(s), NEW k \in j .. Len(s)
      PROVE  part(j, k) \in Seq(S) /\ Len(part(j, k)) <= k - j /\ part(0, k) = part(0, j) \o part(j, k)
  <2>1. PICK a \in Seq(S), b \in Seq(S) : a = SubSeq(s, 1, j) /\ b = SubSeq(s, j + 1, k) OBVIOUS
  <2>2. a \o b = SubSeq(s, 1, k) /\ Len(b) = k - j BY <2>1
  <2>3. F(b) \in Seq(S) /\ Len(F(b)) <= Len(b) /\ F(a \o b) = F(a) \o F(b) BY DEF Selects
  <2> QED BY <2>1, <2>2, <2>3
<1>4. ASSUME NEW k \in 1 .. Len(s)
      PROVE  part(0, k) = IF Test(s[k]) THEN Append(part(0, k - 1), s[k]) ELSE part(0, k - 1)
  <2>1. PICK a \in Seq(S), e \in S : a = SubSeq(s, 1, k - 1) /\ e = s[k] OBVIOUS
  <2>2. Append(a, e) = SubSeq(s, 1, k) BY <2>1
  <2>3. F(Append(a, e)) = IF Test(e) THEN Append(F(a), e) ELSE F(a) BY DEF Selects
  <2> QED BY <2>1, <2>2, <2>3
<1> HIDE DEF part
<1>5. ASSUME NEW k \in 0 .. Len(s)
      PROVE  part(0, k) \in Seq(S) /\ c(k) \in 0 .. k /\ c(k) <= Len(F(s)) /\ \A i \in 1 .. c(k) : F(s)[i] = part(0, k)[i]
  <2>1. part(0, k) \in Seq(S) /\ c(k) <= k - 0 BY <1>3
  <2>2. part(k, Len(s)) \in Seq(S) /\ part(0, Len(s)) = part(0, k) \o part(k, Len(s)) BY <1>3
  <2> QED BY <1>2, <2>1, <2>2
<1>6. ASSUME NEW k \in 1 .. Len(s)
      PROVE  IF Test(s[k]) THEN c(k) = c(k - 1) + 1 /\ F(s)[c(k)] = s[k] ELSE c(k) = c(k - 1)
  <2>1. part(0, k - 1) \in Seq(S) BY <1>5
  <2>2. \A i \in 1 .. c(k) : F(s)[i] = part(0, k)[i] BY <1>5
  <2>3. part(0, k) = IF Test(s[k]) THEN Append(part(0, k - 1), s[k]) ELSE part(0, k - 1) BY <1>4
  <2> QED BY <2>1, <2>2, <2>3
<1>7. ASSUME NEW j \in 0 .. Len(s), NEW k \in j .. Len(s)
      PROVE  c(k) - c(j) \in 0 .. k - j /\ part(j, k) = SubSeq(F(s), c(j) + 1, c(k))
  <2>1. part(j, k) \in Seq(S) /\ Len(part(j, k)) <= k - j /\ part(0, k) = part(0, j) \o part(j, k) BY <1>3
  <2>2. part(0, j) \in Seq(S) BY <1>5
  <2>3. c(k) <= Len(F(s)) /\ \A i \in 1 .. c(k) : F(s)[i] = part(0, k)[i] BY <1>5
  <2>4. c(k) = c(j) + Len(part(j, k)) BY <2>1, <2>2
  <2>5. \A i \in 1 .. Len(part(j, k)) : part(j, k)[i] = F(s)[c(j) + i] BY <2>1, <2>2, <2>3
  <2> QED BY <1>1, <2>1, <2>2, <2>3, <2>4, <2>5
<1>8. c(0) = 0 /\ c(Len(s)) = Len(F(s)) BY <1>2
<1>9. \A k \in 0 .. Len(s) : c(k) \in 0 .. k /\ c(k) <= Len(F(s)) BY <1>5
<1> HIDE DEF c
<1>10. ASSUME NEW k \in 0 .. Len(s) PROVE Rank(s, F(s), k) = Cardinality(Passing(k))
  <2>1. ASSUME NEW i \in 1 .. k, Test(s[i]) PROVE \E j \in 1 .. Len(F(s)) : F(s)[j] = s[i]
    <3>1. c(i) = c(i - 1) + 1 /\ F(s)[c(i)] = s[i] BY <1>6, <2>1
    <3>2. c(i - 1) \in 0 .. i - 1 /\ c(i) <= Len(F(s)) BY <1>9
    <3> QED BY <1>1, <3>1, <3>2
  <2>2. {i \in 1 .. k : \E j \in 1 .. Len(F(s)) : F(s)[j] = s[i]} = Passing(k) BY <1>1, <2>1
  <2> QED BY <2>2 DEF Rank
<1> DEFINE P(k) == k <= Len(s) => IsFiniteSet(Passing(k)) /\ Cardinality(Passing(k)) = c(k)
<1>11. \A k \in Nat : P(k)
  <2>1. P(0) BY Passing(0) = {}, <1>8, FS_EmptySet
  <2>2. ASSUME NEW k \in Nat, P(k) PROVE P(k + 1)
    <3> HAVE k + 1 <= Len(s)
    <3>1. k + 1 \notin Passing(k) /\ Passing(k + 1) = IF Test(s[k + 1]) THEN Passing(k) \cup {k + 1} ELSE Passing(k)
      OBVIOUS
    <3> HIDE DEF Passing
    <3>2. IsFiniteSet(Passing(k) \cup {k + 1}) /\ Cardinality(Passing(k) \cup {k + 1}) = c(k) + 1
      BY <2>2, <3>1, FS_AddElement
    <3>3. IF Test(s[k + 1]) THEN c(k + 1) = c(k) + 1 ELSE c(k + 1) = c(k) BY <1>6
    <3> QED BY <2>2, <3>1, <3>2, <3>3
  <2> HIDE DEF P
  <2> QED BY <2>1, <2>2, NatInduction
<1>12. \A k \in 0 .. Len(s) : Rank(s, F(s), k) = c(k)
  <2> HIDE DEF Passing
  <2> QED BY <1>10, <1>11
<1>13. ASSUME NEW k \in 1 .. Len(s) PROVE Adds(s, F(s), k, Test(s[k]))
  <2>1. Rank(s, F(s), k) = c(k) /\ Rank(s, F(s), k - 1) = c(k - 1) BY <1>12
  <2>2. c(k - 1) \in 0 .. k - 1 /\ c(k) <= Len(F(s)) BY <1>9
  <2>3. IF Test(s[k]) THEN c(k) = c(k - 1) + 1 /\ F(s)[c(k)] = s[k] ELSE c(k) = c(k - 1) BY <1>6
  <2> QED BY <2>1, <2>2, <2>3 DEF Adds
<1>14. Prefixes(F, Test, S, s) BY <1>1, <1>8, <1>9, <1>12, <1>13 DEF Prefixes
<1>15. ASSUME NEW j \in 0 .. Len(s), NEW k \in j .. Len(s) PROVE Slices(F, Test, s, j, k)
  <2>1. Rank(s, F(s), j) = c(j) /\ Rank(s, F(s), k) = c(k) BY <1>12
  <2>2. c(k) - c(j) \in 0 .. k - j /\ part(j, k) = SubSeq(F(s), c(j) + 1, c(k)) BY <1>7
  <2>3. (\A i \in j + 1 .. k : ~Test(s[i])) => Passing(j) = Passing(k) OBVIOUS
  <2> HIDE DEF Passing
  <2>4. Rank(s, F(s), j) = Cardinality(Passing(j)) /\ Rank(s, F(s), k) = Cardinality(Passing(k)) BY <1>10
  <2> QED BY <2>1, <2>2, <2>3, <2>4 DEF Slices, part
<1> QED BY <1>14, <1>15

OfSubSeq(F(_), Test(_), s, m, n) ==
  /\ IsSequence(SubSeq(s, m, n))
  /\ Ranked(s, F(s), m, n)
  /\ m <= n => Adds(s, F(s), m, Test(s[m])) /\ Adds(s, F(s), n, Test(s[n]))
  /\ n < Len(s) => Adds(s, F(s), n + 1, Test(s[n + 1]))
  /\ \A k \in n .. Len(s) : Rank(s, F(s), n) <= Rank(s, F(s), k)
  /\ (\A k \in 1 .. m - 1 : ~Test(s[k])) => Rank(s, F(s), m - 1) = 0
  /\ (\A k \in n + 1 .. Len(s) : ~Test(s[k])) => Rank(s, F(s), n) = Len(F(s))
  /\ F(SubSeq(s, m, n)) = SubSeq(F(s), Rank(s, F(s), m - 1) + 1, Rank(s, F(s), n))

LEMMA Cut ==
  ASSUME NEW F(_), NEW Test(_), NEW S, NEW s \in Seq(S), Selects(F, Test, S),
         NEW m \in 1 .. Len(s) + 1, NEW n \in m - 1 .. Len(s)
  PROVE  OfSubSeq(F, Test, s, m, n)
<1>1. Prefixes(F, Test, S, s) /\ \A j, k \in 0 .. Len(s) : j <= k => Slices(F, Test, s, j, k) BY Ranks
<1>2. Prefixes(F, Test, S, s) BY <1>1
<1>3. Slices(F, Test, s, m - 1, n) /\ Slices(F, Test, s, 0, m - 1) /\ Slices(F, Test, s, n, Len(s)) BY <1>1
<1>4. IsSequence(SubSeq(s, m, n)) BY SubSeq(s, m, n) \in Seq(S) DEF IsSequence
<1>5. Ranked(s, F(s), m, n) BY <1>2, <1>3 DEF IsSequence, Prefixes, Ranked, Slices
<1>6. \A k \in 1 .. Len(s) : Adds(s, F(s), k, Test(s[k])) BY <1>2 DEF Prefixes
<1>7. ASSUME NEW k \in n .. Len(s) PROVE Rank(s, F(s), n) <= Rank(s, F(s), k)
  <2>1. Slices(F, Test, s, n, k) BY <1>1
  <2> QED BY <1>2, <2>1 DEF Prefixes, Slices
<1>8. Rank(s, F(s), 0) = 0 /\ Rank(s, F(s), Len(s)) = Len(F(s)) BY <1>2 DEF Prefixes
<1> QED BY <1>3, <1>4, <1>5, <1>6, <1>7, <1>8, (m - 1) + 1 = m DEF OfSubSeq, Slices

LEMMA SelectionOfSubSeq_proof ==
  ASSUME NEW Test(_), NEW s, NEW m, NEW n
  PROVE  LET t == SelectSeq(SubSeq(s, m, n), Test)
         IN  IsSequence(s) /\ m \in 1 .. Len(s) + 1 /\ n \in m - 1 .. Len(s) =>
               LET all == SelectSeq(s, Test)
               IN  /\ IsSequence(SubSeq(s, m, n))
                   /\ Ranked(s, all, m, n)
                   /\ m <= n => Adds(s, all, m, Test(s[m])) /\ Adds(s, all, n, Test(s[n]))
                   /\ n < Len(s) => Adds(s, all, n + 1, Test(s[n + 1]))
                   /\ \A k \in n .. Len(s) : Rank(s, all, n) <= Rank(s, all, k)
                   /\ (\A k \in 1 .. m - 1 : ~Test(s[k])) => Rank(s, all, m - 1) = 0
                   /\ (\A k \in n + 1 .. Len(s) : ~Test(s[k])) => Rank(s, all, n) = Len(all)
                   /\ t = SubSeq(all, Rank(s, all, m - 1) + 1, Rank(s, all, n))
<1> DEFINE F(q) == SelectSeq(q, Test)
<1>1. \A S : Selects(F, Test, S) BY Selecting
<1>2. IsSequence(s) /\ m \in 1 .. Len(s) + 1 /\ n \in m - 1 .. Len(s) => OfSubSeq(F, Test, s, m, n)
  <2> HIDE DEF F
  <2> HAVE IsSequence(s) /\ m \in 1 .. Len(s) + 1 /\ n \in m - 1 .. Len(s)
  <2>1. PICK S : s \in Seq(S) BY DEF IsSequence
  <2> QED BY <1>1, Selects(F, Test, S), <2>1, Cut
<1> QED BY <1>2 DEF OfSubSeq

OfExcept(F(_), Test(_), s, k, e) ==
  LET before == SubSeq(F(s), 1, Rank(s, F(s), k - 1))
      after == SubSeq(F(s), Rank(s, F(s), k) + 1, Len(F(s)))
  IN  /\ IsSequence([s EXCEPT ![k] = e])
      /\ Ranked(s, F(s), k, k)
      /\ Adds(s, F(s), k, Test(s[k]))
      /\ F([s EXCEPT ![k] = e]) = IF Test(e) THEN Append(before, e) \o after ELSE before \o after

LEMMA Replaced ==
  ASSUME NEW F(_), NEW Test(_), NEW S, NEW s \in Seq(S), Selects(F, Test, S), NEW k \in 1 .. Len(s), NEW e \in S
  PROVE  OfExcept(F, Test, s, k, e)
<1>1. PICK a \in Seq(S), b \in Seq(S) : a = SubSeq(s, 1, k - 1) /\ b = SubSeq(s, k + 1, Len(s)) OBVIOUS
<1>2. [s EXCEPT ![k] = e] = Append(a, e) \o b BY <1>1
<1>3. F(Append(a, e) \o b) = F(Append(a, e)) \o F(b) BY Append(a, e) \in Seq(S) DEF Selects
<1>4. F(Append(a, e)) = IF Test(e) THEN Append(F(a), e) ELSE F(a) BY DEF Selects
<1>5. OfSubSeq(F, Test, s, k, k) BY k \in 1 .. Len(s) + 1, k \in k - 1 .. Len(s), Cut
<1>6. Ranked(s, F(s), k, k) /\ Adds(s, F(s), k, Test(s[k])) BY <1>5 DEF OfSubSeq
<1>7. Slices(F, Test, s, 0, k - 1) /\ Slices(F, Test, s, k, Len(s)) BY Ranks
<1>8. F(a) = SubSeq(F(s), 1, Rank(s, F(s), k - 1)) /\ F(b) = SubSeq(F(s), Rank(s, F(s), k) + 1, Len(F(s)))
  BY <1>1, <1>6, <1>7 DEF Ranked, Slices
<1>9. IsSequence([s EXCEPT ![k] = e]) BY [s EXCEPT ![k] = e] \in Seq(S) DEF IsSequence
<1> QED BY <1>2, <1>3, <1>4, <1>6, <1>8, <1>9 DEF OfExcept

LEMMA SelectionOfExcept_proof ==
  ASSUME NEW Test(_), NEW s, NEW k, NEW e
  PROVE  LET t == SelectSeq([s EXCEPT ![k] = e], Test)
         IN  IsSequence(s) /\ k \in 1 .. Len(s) =>
               LET all == SelectSeq(s, Test)
                   before == SubSeq(all, 1, Rank(s, all, k - 1))
                   after == SubSeq(all, Rank(s, all, k) + 1, Len(all))
               IN  /\ IsSequence([s EXCEPT ![k] = e])
                   /\ Ranked(s, all, k, k)
                   /\ Adds(s, all, k, Test(s[k]))
                   /\ t = IF Test(e) THEN Append(before, e) \o after ELSE before \o after
<1> DEFINE F(q) == SelectSeq(q, Test)
<1>1. \A S : Selects(F, Test, S) BY Selecting
<1>2. IsSequence(s) /\ k \in 1 .. Len(s) => OfExcept(F, Test, s, k, e)
  <2> HIDE DEF F
  <2> HAVE IsSequence(s) /\ k \in 1 .. Len(s)
  <2>1. PICK R : s \in Seq(R) BY DEF IsSequence
  <2>2. PICK S : s \in Seq(S) /\ e \in S
    <3> WITNESS R \cup {e}
    <3> QED BY <2>1
  <2> QED BY <1>1, Selects(F, Test, S), <2>2, Replaced
<1> QED BY <1>2 DEF OfExcept
=============================================================================
