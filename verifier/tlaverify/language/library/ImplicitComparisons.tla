------------------------- MODULE ImplicitComparisons -------------------------
(* Selections of one sequence with different tests.  These laws have the     *)
(* form of those in ImplicitSelections, but each trigger is a pair of terms. *)
EXTENDS Integers, Sequences

IsSequence(s) == \E S : s \in Seq(S)

LEMMA TwoTests ==
  ASSUME NEW P(_), NEW Q(_), NEW s
  PROVE  LET two == <<SelectSeq(s, P), SelectSeq(s, Q)>>
         IN  IsSequence(s) =>
               /\ (\A i \in 1 .. Len(s) : P(s[i]) => Q(s[i])) => Len(SelectSeq(s, P)) <= Len(SelectSeq(s, Q))
               /\ (\A i \in 1 .. Len(s) : P(s[i]) <=> Q(s[i])) => SelectSeq(s, P) = SelectSeq(s, Q)
               /\ (\A i \in 1 .. Len(s) : P(s[i]) <=> ~Q(s[i])) => Len(SelectSeq(s, P)) + Len(SelectSeq(s, Q)) = Len(s)

LEMMA TestsInTurn ==
  ASSUME NEW P(_), NEW Q(_), NEW R(_), NEW s
  PROVE  LET two == <<SelectSeq(SelectSeq(s, P), Q), SelectSeq(s, R)>>
         IN  IsSequence(s) /\ (\A i \in 1 .. Len(s) : R(s[i]) <=> P(s[i]) /\ Q(s[i])) =>
               SelectSeq(SelectSeq(s, P), Q) = SelectSeq(s, R)

LEMMA TestsCommute ==
  ASSUME NEW P(_), NEW Q(_), NEW s
  PROVE  LET two == <<SelectSeq(SelectSeq(s, P), Q), SelectSeq(s, Q)>>
         IN  IsSequence(s) => SelectSeq(SelectSeq(s, P), Q) = SelectSeq(SelectSeq(s, Q), P)
=============================================================================
