---- MODULE Premise ----
\* A lemma concludes the goal; its premise needs a proof of its own.
EXTENDS Integers, NaturalsInduction, TLAPS
\* This is no plain sum, whose laws would prove the goal at once.
Fee[n \in Nat] == IF n = 0 THEN 0 ELSE (Fee[n - 1] + 3) - 1
LEMMA IfEven == ASSUME \A n \in Nat : Fee[n] = 2 * n PROVE Fee[Fee[3] * 50] = 600
LEMMA IfOdd == ASSUME \A n \in Nat : Fee[n] = 2 * n + 1 PROVE Fee[Fee[3] * 50] = 701
THEOREM IsCheap == Fee[Fee[3] * 50] = 600
THEOREM IsDear == Fee[Fee[3] * 50] = 701
====
