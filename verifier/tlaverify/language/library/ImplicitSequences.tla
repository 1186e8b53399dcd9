-------------------------- MODULE ImplicitSequences --------------------------
(* Laws that say which functions are sequences, in the form of those in      *)
(* ImplicitSelections.                                                       *)
EXTENDS Integers, Sequences

(* The condition comes last: under it, the encoder would give the function   *)
(* another symbol than it has in the sequent.                                *)
LEMMA FunctionOnIndices ==
  ASSUME NEW F(_), NEW n
  PROVE  LET f == [i \in 1 .. n |-> F(i)]
         IN  ((\E S : f \in Seq(S)) /\ Len(f) = IF n < 0 THEN 0 ELSE n) \/ n \notin Int

LEMMA SequencesOfLength ==
  ASSUME NEW n, NEW S
  PROVE  LET F == [1 .. n -> S]
         IN  n \in Nat => \A s : s \in F <=> s \in Seq(S) /\ Len(s) = n

LEMMA SequencesOfLengths ==
  ASSUME NEW K, NEW S
  PROVE  LET F == UNION {[1 .. n -> S] : n \in K}
         IN  K \subseteq Nat => \A s : s \in F <=> s \in Seq(S) /\ Len(s) \in K
=============================================================================
