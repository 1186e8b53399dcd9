------------------------------- MODULE Quorum -------------------------------
(* The quorum systems over S: non-empty sets of subsets in which any two sets *)
(* intersect, and which contain every superset of their elements.             *)
QuorumSystem(S) ==
  {QS \in SUBSET SUBSET S :
     /\ QS # {}
     /\ \A P, Q \in QS : P \cap Q # {}
     /\ \A P \in QS, Q \in SUBSET S : P \subseteq Q => Q \in QS}
=============================================================================
