--------------------------- MODULE ImplicitCounts ---------------------------
(* The laws for the number of those elements of a sequence that pass a test, *)
(* in the form of those in ImplicitSelections.                               *)
EXTENDS FiniteSets, Integers, Sequences

IsSequence(s) == \E S : s \in Seq(S)

Count(s, Test(_)) == Cardinality({i \in 1 .. Len(s) : Test(s[i])})

LEMMA CountIsNatural ==
  ASSUME NEW Test(_), NEW s
  PROVE  LET n == Count(s, Test)
         IN  IsSequence(s) => n \in 0 .. Len(s) /\ (n = 0 <=> \A i \in 1 .. Len(s) : ~Test(s[i]))

LEMMA CountOfSingleton ==
  ASSUME NEW Test(_), NEW e
  PROVE  LET n == Count(<<e>>, Test)
         IN  n = IF Test(e) THEN 1 ELSE 0

LEMMA CountOfAppend ==
  ASSUME NEW Test(_), NEW s, NEW e
  PROVE  LET n == Count(Append(s, e), Test)
         IN  IsSequence(s) => n = Count(s, Test) + (IF Test(e) THEN 1 ELSE 0)

LEMMA CountOfTail ==
  ASSUME NEW Test(_), NEW s
  PROVE  LET n == Count(Tail(s), Test)
         IN  IsSequence(s) /\ Len(s) > 0 => n = Count(s, Test) - (IF Test(s[1]) THEN 1 ELSE 0)

LEMMA CountOfConcatenation ==
  ASSUME NEW Test(_), NEW r, NEW s
  PROVE  LET n == Count(r \o s, Test)
         IN  IsSequence(r) /\ IsSequence(s) => n = Count(r, Test) + Count(s, Test)

LEMMA CountOfSelection ==
  ASSUME NEW Test(_), NEW s
  PROVE  LET t == SelectSeq(s, Test)
         IN  IsSequence(s) => Len(t) = Count(s, Test)
=============================================================================
