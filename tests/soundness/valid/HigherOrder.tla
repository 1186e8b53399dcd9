---- MODULE HigherOrder ----
\* A constant operator that takes operators is a function of the values of its other arguments.
EXTENDS Integers, Sequences, SequenceTheorems, TLAPS
CONSTANT S
VARIABLES q, r, x
Apply(F(_), v) == F(v)
Twice(F(_), v) == F(F(v))
Later(F(_), v) == F(v)'
Moves(v) == v' # v
SelectedIndices(seq, Test(_)) ==
  LET sel == SelectSeq(seq, Test)
  IN  CHOOSE pos :
        /\ \A i \in 1 .. Len(sel) : pos[i] \in i .. Len(seq) /\ sel[i] = seq[pos[i]] /\ Test(sel[i])
        /\ \A i, j \in 1 .. Len(sel) : i < j => pos[i] < pos[j]
        /\ \A k \in 1 .. Len(seq) : Test(seq[k]) => \E i \in 1 .. Len(sel) : pos[i] = k /\ sel[i] = seq[k]

Positions(seq, Test(_)) ==
         LET sel == SelectSeq(seq, Test)
             pos == SelectedIndices(seq, Test)
         IN  /\ sel \in Seq({sel[k] : k \in DOMAIN sel})
             /\ Len(sel) <= Len(seq)
             /\ \A i \in 1 .. Len(sel) : pos[i] \in i .. Len(seq) /\ sel[i] = seq[pos[i]] /\ Test(sel[i])
             /\ \A i, j \in 1 .. Len(sel) : i < j => pos[i] < pos[j]
             /\ \A k \in 1 .. Len(seq) : Test(seq[k]) => \E i \in 1 .. Len(sel) : pos[i] = k /\ sel[i] = seq[k]
Without(s, e) == SelectSeq(s, LAMBDA m : m # e)
THEOREM Ho01 == q = r => SelectSeq(q, LAMBDA m : m # x) = SelectSeq(r, LAMBDA m : m # x) OBVIOUS
THEOREM Ho02 == UNCHANGED <<q, x>> => UNCHANGED SelectSeq(q, LAMBDA m : m # x) OBVIOUS
THEOREM Ho03 ==
  ASSUME ASSUME NEW seq, NEW Test(_), seq \in Seq({seq[k] : k \in DOMAIN seq}) PROVE Positions(seq, Test)
  PROVE  q \in Seq(S) /\ q' = Without(q, x) => q' \in Seq(S) /\ \A i \in 1..Len(q') : q'[i] # x
  BY DEF Without, Positions
====
