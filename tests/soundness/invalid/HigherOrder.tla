---- MODULE HigherOrder ----
\* An operator that takes operators is no function of values if something looks at another state.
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
\* the LAMBDA, a definition in it, or the operator itself primes the argument
THEOREM Ho01 == q = r => Apply(LAMBDA v : v', q) = Apply(LAMBDA v : v', r) OBVIOUS
THEOREM Ho02 == q = r => (Apply(Moves, q) <=> Apply(Moves, r)) OBVIOUS
THEOREM Ho03 == q = r => Later(LAMBDA v : v, q) = Later(LAMBDA v : v, r) OBVIOUS
THEOREM Ho04 == q = r => (Apply(LAMBDA v : ENABLED (v' = 0 /\ q' = 1), q) <=> Apply(LAMBDA v : ENABLED (v' = 0 /\ q' = 1), r)) OBVIOUS
\* the LAMBDA reads a variable that may change
THEOREM Ho05 == UNCHANGED q => UNCHANGED SelectSeq(q, LAMBDA m : m # x) OBVIOUS
THEOREM Ho06 == SelectSeq(q, LAMBDA m : m # x)' = SelectSeq(q', LAMBDA m : m # x) OBVIOUS
\* other LAMBDAs, other operators, and the result need not be a Boolean
THEOREM Ho07 == SelectSeq(q, LAMBDA m : m < x) = SelectSeq(q, LAMBDA m : x < m) OBVIOUS
THEOREM Ho08 == Apply(LAMBDA v : v + x, q) = Twice(LAMBDA v : v + x, q) OBVIOUS
THEOREM Ho09 == Apply(LAMBDA v : v + x, q) \in BOOLEAN OBVIOUS
\* an opaque call and a first-order one have different symbols
THEOREM Ho10 == \A c : Apply(LAMBDA v : v, c) = Apply(LAMBDA v : Moves(q) /\ Moves(v), c) OBVIOUS
\* the selection may be shorter, and q need not be a sequence
THEOREM Ho11 ==
  ASSUME ASSUME NEW seq, NEW Test(_), seq \in Seq({seq[k] : k \in DOMAIN seq}) PROVE Positions(seq, Test)
  PROVE  q \in Seq(S) => Len(Without(q, x)) = Len(q)
  BY DEF Without, Positions
THEOREM Ho12 ==
  ASSUME ASSUME NEW seq, NEW Test(_), seq \in Seq({seq[k] : k \in DOMAIN seq}) PROVE Positions(seq, Test)
  PROVE  Len(Without(q, x)) <= Len(q)
  BY DEF Without, Positions
====
