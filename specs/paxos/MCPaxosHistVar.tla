--------------------------- MODULE MCPaxosHistVar ---------------------------
(* A finite model of Paxos.  The proof of verify infer covers all ballots. *)
EXTENDS PaxosHistVar

TwoBallots == 0 .. 1
=============================================================================
