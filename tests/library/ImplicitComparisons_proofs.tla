--------------------- MODULE ImplicitComparisons_proofs ---------------------
EXTENDS ImplicitComparisons, SequenceTheorems

(* The inductions need only these facts about F(q) == SelectSeq(q, Test). *)
Selects(F(_), Test(_), S) ==
  /\ F(<<>>) = <<>>
  /\ \A q \in Seq(S) : F(q) \in Seq(S)
  /\ \A q \in Seq(S), e \in S : F(Append(q, e)) = IF Test(e) THEN Append(F(q), e) ELSE F(q)

LEMMA Selecting == ASSUME NEW Test(_), NEW S PROVE Selects(LAMBDA q : SelectSeq(q, Test), Test, S)
<1> DEFINE F(q) == SelectSeq(q, Test)
           P(q) == F(q) \in Seq(S)
<1>1. F(<<>>) = <<>> OBVIOUS
<1>2. ASSUME NEW q \in Seq(S), NEW e \in S PROVE F(Append(q, e)) = IF Test(e) THEN Append(F(q), e) ELSE F(q) OBVIOUS
<1>3. Selects(F, Test, S)
  <2> HIDE DEF F
  <2>1. P(<<>>) BY <1>1
  <2>2. ASSUME NEW q \in Seq(S), NEW e \in S, P(q) PROVE P(Append(q, e)) BY <1>2, <2>2
  <2>3. \A q \in Seq(S) : P(q)
    <3> HIDE DEF P
    <3> QED BY <2>1, <2>2, SequencesInductionAppend
  <2> QED BY <1>1, <1>2, <2>3 DEF Selects
<1> QED BY <1>3

All(s, Test(_)) == \A i \in 1 .. Len(s) : Test(s[i])

LEMMA AllAppended ==
  ASSUME NEW Test(_), NEW S, NEW q \in Seq(S), NEW e \in S
  PROVE  All(Append(q, e), Test) => All(q, Test) /\ Test(e)
<1>1. Append(q, e)[Len(q) + 1] = e /\ \A i \in 1 .. Len(q) : q[i] = Append(q, e)[i] OBVIOUS
<1> QED BY <1>1 DEF All

LEMMA Compared ==
  ASSUME NEW F(_), NEW G(_), NEW P(_), NEW Q(_), NEW S, NEW s \in Seq(S), Selects(F, P, S), Selects(G, Q, S)
  PROVE  /\ (\A i \in 1 .. Len(s) : P(s[i]) => Q(s[i])) => Len(F(s)) <= Len(G(s))
         /\ (\A i \in 1 .. Len(s) : P(s[i]) <=> Q(s[i])) => F(s) = G(s)
         /\ (\A i \in 1 .. Len(s) : P(s[i]) <=> ~Q(s[i])) => Len(F(s)) + Len(G(s)) = Len(s)
<1> DEFINE Below(e) == P(e) => Q(e)
           Same(e) == P(e) <=> Q(e)
           Other(e) == P(e) <=> ~Q(e)
           I(q) == /\ All(q, Below) => Len(F(q)) <= Len(G(q))
                   /\ All(q, Same) => F(q) = G(q)
                   /\ All(q, Other) => Len(F(q)) + Len(G(q)) = Len(q)
<1>1. I(<<>>) BY DEF Selects
<1>2. ASSUME NEW q \in Seq(S), NEW e \in S, I(q) PROVE I(Append(q, e))
  <2>1. All(Append(q, e), Below) => All(q, Below) /\ Below(e) BY AllAppended
  <2>2. All(Append(q, e), Same) => All(q, Same) /\ Same(e) BY AllAppended
  <2>3. All(Append(q, e), Other) => All(q, Other) /\ Other(e) BY AllAppended
  <2> QED BY <1>2, <2>1, <2>2, <2>3 DEF Selects
<1>3. I(s)
  <2> HIDE DEF I
  <2>1. \A q \in Seq(S) : I(q) BY <1>1, <1>2, SequencesInductionAppend
  <2> QED BY <2>1
<1> QED BY <1>3 DEF All

LEMMA TwoTests_proof ==
  ASSUME NEW P(_), NEW Q(_), NEW s
  PROVE  LET two == <<SelectSeq(s, P), SelectSeq(s, Q)>>
         IN  IsSequence(s) =>
               /\ (\A i \in 1 .. Len(s) : P(s[i]) => Q(s[i])) => Len(SelectSeq(s, P)) <= Len(SelectSeq(s, Q))
               /\ (\A i \in 1 .. Len(s) : P(s[i]) <=> Q(s[i])) => SelectSeq(s, P) = SelectSeq(s, Q)
               /\ (\A i \in 1 .. Len(s) : P(s[i]) <=> ~Q(s[i])) => Len(SelectSeq(s, P)) + Len(SelectSeq(s, Q)) = Len(s)
<1> DEFINE F(q) == SelectSeq(q, P)
           G(q) == SelectSeq(q, Q)
<1>1. \A S : Selects(F, P, S) BY Selecting
<1>2. \A S : Selects(G, Q, S) BY Selecting
<1>3. IsSequence(s) =>
        /\ (\A i \in 1 .. Len(s) : P(s[i]) => Q(s[i])) => Len(F(s)) <= Len(G(s))
        /\ (\A i \in 1 .. Len(s) : P(s[i]) <=> Q(s[i])) => F(s) = G(s)
        /\ (\A i \in 1 .. Len(s) : P(s[i]) <=> ~Q(s[i])) => Len(F(s)) + Len(G(s)) = Len(s)
  <2> HIDE DEF F, G
  <2> HAVE IsSequence(s)
  <2>1. PICK S : s \in Seq(S) BY DEF IsSequence
  <2>2. Selects(F, P, S) /\ Selects(G, Q, S) BY <1>1, <1>2
  <2> QED BY <2>1, <2>2, Compared
<1> QED BY <1>3

LEMMA Nested ==
  ASSUME NEW F(_), NEW G(_), NEW H(_), NEW P(_), NEW Q(_), NEW R(_), NEW S, NEW s \in Seq(S),
         Selects(F, P, S), Selects(G, Q, S), Selects(H, R, S)
  PROVE  (\A i \in 1 .. Len(s) : R(s[i]) <=> P(s[i]) /\ Q(s[i])) => G(F(s)) = H(s)
<1> DEFINE Both(e) == R(e) <=> P(e) /\ Q(e)
           I(q) == All(q, Both) => G(F(q)) = H(q)
<1>1. I(<<>>) BY DEF Selects
<1>2. ASSUME NEW q \in Seq(S), NEW e \in S, I(q) PROVE I(Append(q, e))
  <2>1. All(Append(q, e), Both) => All(q, Both) /\ Both(e) BY AllAppended
  <2> QED BY <1>2, <2>1 DEF Selects
<1>3. I(s)
  <2> HIDE DEF I
  <2>1. \A q \in Seq(S) : I(q) BY <1>1, <1>2, SequencesInductionAppend
  <2> QED BY <2>1
<1> QED BY <1>3 DEF All

LEMMA TestsInTurn_proof ==
  ASSUME NEW P(_), NEW Q(_), NEW R(_), NEW s
  PROVE  LET two == <<SelectSeq(SelectSeq(s, P), Q), SelectSeq(s, R)>>
         IN  IsSequence(s) /\ (\A i \in 1 .. Len(s) : R(s[i]) <=> P(s[i]) /\ Q(s[i])) =>
               SelectSeq(SelectSeq(s, P), Q) = SelectSeq(s, R)
<1> DEFINE F(q) == SelectSeq(q, P)
           G(q) == SelectSeq(q, Q)
           H(q) == SelectSeq(q, R)
<1>1. \A S : Selects(F, P, S) BY Selecting
<1>2. \A S : Selects(G, Q, S) BY Selecting
<1>3. \A S : Selects(H, R, S) BY Selecting
<1>4. IsSequence(s) => ((\A i \in 1 .. Len(s) : R(s[i]) <=> P(s[i]) /\ Q(s[i])) => G(F(s)) = H(s))
  <2> HIDE DEF F, G, H
  <2> HAVE IsSequence(s)
  <2>1. PICK S : s \in Seq(S) BY DEF IsSequence
  <2>2. Selects(F, P, S) /\ Selects(G, Q, S) /\ Selects(H, R, S) BY <1>1, <1>2, <1>3
  <2> QED BY <2>1, <2>2, Nested
<1> QED BY <1>4

LEMMA TestsCommute_proof ==
  ASSUME NEW P(_), NEW Q(_), NEW s
  PROVE  LET two == <<SelectSeq(SelectSeq(s, P), Q), SelectSeq(s, Q)>>
         IN  IsSequence(s) => SelectSeq(SelectSeq(s, P), Q) = SelectSeq(SelectSeq(s, Q), P)
<1> DEFINE Both(e) == P(e) /\ Q(e)
<1>1. IsSequence(s) /\ (\A i \in 1 .. Len(s) : Both(s[i]) <=> P(s[i]) /\ Q(s[i])) =>
        SelectSeq(SelectSeq(s, P), Q) = SelectSeq(s, Both)
  <2> HIDE DEF Both
  <2> QED BY TestsInTurn_proof
<1>2. IsSequence(s) /\ (\A i \in 1 .. Len(s) : Both(s[i]) <=> Q(s[i]) /\ P(s[i])) =>
        SelectSeq(SelectSeq(s, Q), P) = SelectSeq(s, Both)
  <2> HIDE DEF Both
  <2> QED BY TestsInTurn_proof
<1> QED BY <1>1, <1>2
=============================================================================
