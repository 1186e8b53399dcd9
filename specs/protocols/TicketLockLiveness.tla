------------------------- MODULE TicketLockLiveness -------------------------
(***************************************************************************)
(* No process starves at the ticket lock.  A process need not draw a       *)
(* ticket, but it enters when it is served, and it leaves again.           *)
(***************************************************************************)
EXTENDS TicketLock

FairSpec == Spec /\ \A p \in Process : WF_vars(Enter(p)) /\ WF_vars(Leave(p))

NoStarvation == \A p \in Process : pc[p] = "waiting" ~> pc[p] = "critical"

FewTickets == next <= 4
=============================================================================
