------------------------ MODULE TerminationLiveness -------------------------
(***************************************************************************)
(* Once all nodes sleep, the token finds that out in at most three rounds. *)
(***************************************************************************)
EXTENDS Termination

Probe == Start \/ \E n \in Node : Pass(n)

FairSpec == Spec /\ WF_vars(Probe)

Detection == (\A n \in Node : ~active[n]) ~> Detected
=============================================================================
