----------------------------- MODULE Selections -----------------------------
(* Where the elements of SelectSeq(seq, Test) come from.  The standard       *)
(* library lacks this theorem, so a proof module gets a copy.                *)
EXTENDS NaturalsInduction, Sequences

SelectionMap(seq, Test(_), sel, n, pos) ==
  /\ \A i \in 1..Len(sel) : pos[i] \in i..n /\ sel[i] = seq[pos[i]] /\ Test(sel[i])
  /\ \A i, j \in 1..Len(sel) : i < j => pos[i] < pos[j]
  /\ \A k \in 1..n : Test(seq[k]) => \E i \in 1..Len(sel) : pos[i] = k /\ sel[i] = seq[k]

SelectedIndices(seq, Test(_)) ==
  CHOOSE pos : SelectionMap(seq, Test, SelectSeq(seq, Test), Len(seq), pos)

THEOREM SelectSeqPositions ==
  ASSUME NEW seq, NEW Test(_), seq \in Seq({seq[k] : k \in DOMAIN seq})
  PROVE  LET sel == SelectSeq(seq, Test)
         IN  /\ sel \in Seq({sel[k] : k \in DOMAIN sel})
             /\ Len(sel) <= Len(seq)
             /\ SelectionMap(seq, Test, sel, Len(seq), SelectedIndices(seq, Test))
  <1> PICK S : seq \in Seq(S)
    OBVIOUS
  <1> DEFINE Add(sel, k) == IF Test(seq[k]) THEN Append(sel, seq[k]) ELSE sel
             f[k \in 0..Len(seq)] == IF k = 0 THEN <<>> ELSE Add(f[k - 1], k)
             Maps(sel, n, pos) == SelectionMap(seq, Test, sel, n, pos)
             Selects(sel, n) == sel \in Seq(S) /\ Len(sel) <= n /\ \E pos : Maps(sel, n, pos)
             Q(n) == n <= Len(seq) => Selects(f[n], n)
  <1>1. SelectSeq(seq, Test) = f[Len(seq)]
    BY DEF SelectSeq
  <1>2. \A k \in 0..Len(seq) : f[k] = IF k = 0 THEN <<>> ELSE Add(f[k - 1], k)
    OBVIOUS
  <1> HIDE DEF f, Maps
  <1>3. Q(0)
    <2>1. Maps(<<>>, 0, <<>>)
      BY DEF Maps, SelectionMap
    <2> QED
      BY <1>2, <2>1
  <1>4. ASSUME NEW n \in 0..Len(seq) - 1, NEW sel, Selects(sel, n)
        PROVE  Selects(Add(sel, n + 1), n + 1)
    <2>1. PICK pos : Maps(sel, n, pos)
      BY <1>4
    <2>2. CASE ~Test(seq[n + 1])
      <3>1. Maps(sel, n + 1, pos)
        BY <1>4, <2>1, <2>2 DEF Maps, SelectionMap
      <3> QED
        BY <1>4, <2>2, <3>1
    <2>3. CASE Test(seq[n + 1])
      <3>1. Maps(Append(sel, seq[n + 1]), n + 1,
                 [i \in 1..Len(sel) + 1 |-> IF i <= Len(sel) THEN pos[i] ELSE n + 1])
        BY <1>4, <2>1, <2>3 DEF Maps, SelectionMap
      <3> QED
        BY <1>4, <2>3, <3>1
    <2> QED
      BY <2>2, <2>3
  <1> HIDE DEF Selects, Add
  <1>5. \A n \in Nat : Q(n) => Q(n + 1)
    BY <1>2, <1>4
  <1> HIDE DEF Q
  <1>6. \A n \in Nat : Q(n)
    BY <1>3, <1>5, NatInduction
  <1>7. Selects(SelectSeq(seq, Test), Len(seq))
    BY <1>1, <1>6 DEF Q
  <1>8. SelectedIndices(seq, Test) = CHOOSE pos : Maps(SelectSeq(seq, Test), Len(seq), pos)
    BY DEF SelectedIndices, Maps
  <1>9. Maps(SelectSeq(seq, Test), Len(seq), SelectedIndices(seq, Test))
    BY <1>7, <1>8 DEF Selects
  <1>10. SelectSeq(seq, Test) \in Seq(S) /\ Len(SelectSeq(seq, Test)) <= Len(seq)
    BY <1>7 DEF Selects
  <1> QED
    BY <1>9, <1>10 DEF Maps
=============================================================================
