------------------------- MODULE ImplicitSelections -------------------------
(* The laws of SelectSeq, which the provers use without a citation.  In a    *)
(* law, operators are declared first, no declaration has a domain, and each  *)
(* definition of the LET is a trigger: a term for which the law is stated.   *)
EXTENDS Integers, Sequences

IsSequence(s) == \E S : s \in Seq(S)

LEMMA Selection ==
  ASSUME NEW Test(_), NEW s
  PROVE  LET t == SelectSeq(s, Test)
         IN  IsSequence(s) =>
               /\ IsSequence(t)
               /\ Len(t) <= Len(s)
               /\ \A i \in 1 .. Len(t) : Test(t[i])
               /\ (\A i \in 1 .. Len(s) : Test(s[i])) => t = s

LEMMA SelectionOfEmpty ==
  ASSUME NEW Test(_)
  PROVE  LET t == SelectSeq(<<>>, Test)
         IN  t = <<>>

LEMMA SelectionOfSingleton ==
  ASSUME NEW Test(_), NEW e
  PROVE  LET t == SelectSeq(<<e>>, Test)
         IN  t = IF Test(e) THEN <<e>> ELSE <<>>

LEMMA SelectionOfAppend ==
  ASSUME NEW Test(_), NEW s, NEW e
  PROVE  LET t == SelectSeq(Append(s, e), Test)
         IN  IsSequence(s) => t = IF Test(e) THEN Append(SelectSeq(s, Test), e) ELSE SelectSeq(s, Test)

LEMMA SelectionOfConcatenation ==
  ASSUME NEW Test(_), NEW r, NEW s
  PROVE  LET t == SelectSeq(r \o s, Test)
         IN  IsSequence(r) /\ IsSequence(s) => t = SelectSeq(r, Test) \o SelectSeq(s, Test)

LEMMA SelectionOfTail ==
  ASSUME NEW Test(_), NEW s
  PROVE  LET t == SelectSeq(Tail(s), Test)
         IN  IsSequence(s) /\ Len(s) > 0 =>
               IF Test(s[1]) THEN SelectSeq(s, Test) = <<s[1]>> \o t /\ t = Tail(SelectSeq(s, Test))
                             ELSE t = SelectSeq(s, Test)
=============================================================================
