------------------------- MODULE ImplicitSelections -------------------------
(* The laws of SelectSeq, which the provers use without a citation.  In a    *)
(* law, operators are declared first, no declaration has a domain, and each  *)
(* definition of the LET is a trigger: a term for which the law is stated.   *)
EXTENDS ImplicitRanks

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

LEMMA SelectionOfPair ==
  ASSUME NEW Test(_), NEW d, NEW e
  PROVE  LET t == SelectSeq(<<d, e>>, Test)
         IN  t = IF Test(d) THEN (IF Test(e) THEN <<d, e>> ELSE <<d>>) ELSE (IF Test(e) THEN <<e>> ELSE <<>>)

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

(* The ranks from position m - 1 to n, where t is the selection of all of s. *)
Ranked(s, t, m, n) ==
  /\ IsSequence(t)
  /\ Rank(s, t, 0) = 0
  /\ Rank(s, t, Len(s)) = Len(t)
  /\ Rank(s, t, m - 1) \in 0 .. m - 1
  /\ Rank(s, t, n) \in Rank(s, t, m - 1) .. Len(t)
  /\ Rank(s, t, n) - Rank(s, t, m - 1) <= n - m + 1

(* What position k adds to t. *)
Adds(s, t, k, passes) ==
  /\ Rank(s, t, k - 1) \in Nat
  /\ IF passes THEN Rank(s, t, k) = Rank(s, t, k - 1) + 1 /\ Rank(s, t, k) <= Len(t) /\ t[Rank(s, t, k)] = s[k]
               ELSE Rank(s, t, k) = Rank(s, t, k - 1)

LEMMA SelectionOfSubSeq ==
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

LEMMA SelectionOfExcept ==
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
=============================================================================
