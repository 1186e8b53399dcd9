---------------------- MODULE ImplicitPositions_proofs ----------------------
EXTENDS ImplicitPositions, SequenceTheorems

Maps(Test(_), s, t, at) ==
  /\ \A i \in 1 .. Len(t) : at[i] \in i .. Len(s) /\ t[i] = s[at[i]]
  /\ \A i, j \in 1 .. Len(t) : i < j => at[i] < at[j]
  /\ \A k \in 1 .. Len(s) : Test(s[k]) => \E i \in 1 .. Len(t) : at[i] = k /\ t[i] = s[k]

LEMMA Positions_proof ==
  ASSUME NEW Test(_), NEW s
  PROVE  LET t == SelectSeq(s, Test)
         IN  IsSequence(s) => \E at :
               /\ \A i \in 1 .. Len(t) : at[i] \in i .. Len(s) /\ t[i] = s[at[i]]
               /\ Len(t) > 0 => at[1] \in 1 .. Len(s) /\ t[1] = s[at[1]]
               /\ Len(t) > 1 => at[2] \in at[1] + 1 .. Len(s) /\ t[2] = s[at[2]]
               /\ \A i, j \in 1 .. Len(t) : i < j => at[i] < at[j]
               /\ \A k \in 1 .. Len(s) : Test(s[k]) => \E i \in 1 .. Len(t) : at[i] = k /\ t[i] = s[k]
<1> SUFFICES IsSequence(s) => \E at :
               /\ \A i \in 1 .. Len(SelectSeq(s, Test)) : at[i] \in i .. Len(s) /\ SelectSeq(s, Test)[i] = s[at[i]]
               /\ Len(SelectSeq(s, Test)) > 0 => at[1] \in 1 .. Len(s) /\ SelectSeq(s, Test)[1] = s[at[1]]
               /\ Len(SelectSeq(s, Test)) > 1 => at[2] \in at[1] + 1 .. Len(s) /\ SelectSeq(s, Test)[2] = s[at[2]]
               /\ \A i, j \in 1 .. Len(SelectSeq(s, Test)) : i < j => at[i] < at[j]
               /\ \A k \in 1 .. Len(s) : Test(s[k]) => \E i \in 1 .. Len(SelectSeq(s, Test)) : at[i] = k /\ SelectSeq(s, Test)[i] = s[k]
  OBVIOUS
<1> HAVE IsSequence(s)
<1>1. PICK S : s \in Seq(S) BY DEF IsSequence
<1> DEFINE M(r, t, at) == Maps(Test, r, t, at)
           Q(r, t) == t \in Seq(S) /\ \E at : M(r, t, at)
           P(r) == Q(r, SelectSeq(r, Test))
<1> HIDE DEF M
<1>2. P(<<>>)
  <2>1. M(<<>>, <<>>, <<>>) BY DEF M, Maps
  <2> QED BY <2>1
<1>3. ASSUME NEW r \in Seq(S), NEW e \in S, P(r) PROVE P(Append(r, e))
  <2>1. PICK t, at : t \in Seq(S) /\ t = SelectSeq(r, Test) /\ M(r, t, at) BY <1>3
  <2>2. t \in Seq(S) /\ M(r, t, at) BY <2>1
  <2>3. CASE ~Test(e)
    <3>1. M(Append(r, e), t, at) BY <2>2, <2>3 DEF M, Maps
    <3> QED BY <2>1, <2>3, <3>1
  <2>4. CASE Test(e)
    <3>1. M(Append(r, e), Append(t, e), [i \in 1 .. Len(t) + 1 |-> IF i <= Len(t) THEN at[i] ELSE Len(r) + 1])
      BY <2>2, <2>4 DEF M, Maps
    <3> QED BY <2>1, <2>4, <3>1
  <2> QED BY <2>3, <2>4
<1>4. P(s)
  <2> HIDE DEF P
  <2>1. \A r \in Seq(S) : P(r) BY <1>2, <1>3, SequencesInductionAppend
  <2> QED BY <1>1, <2>1
<1>5. PICK at : M(s, SelectSeq(s, Test), at) BY <1>4
<1>6. SelectSeq(s, Test) \in Seq(S) BY <1>4
<1> WITNESS at
<1> QED BY <1>1, <1>5, <1>6 DEF M, Maps
=============================================================================
