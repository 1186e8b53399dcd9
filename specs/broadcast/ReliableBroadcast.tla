------------------------- MODULE ReliableBroadcast -------------------------
(***************************************************************************)
(* Reliable broadcast among N processes, of which at most T are Byzantine. *)
(* A process echoes the first value that it gets from the sender.  It is   *)
(* ready for a value after N - T echoes, or after T + 1 others are ready.  *)
(* It delivers a value for which N - T processes are ready.                *)
(*                                                                         *)
(* G. Bracha, "Asynchronous Byzantine agreement protocols", 1987.  The     *)
(* paper waits for more than (N + T) / 2 echoes, and for 2T + 1 processes  *)
(* that are ready.  For N = 3T + 1, both are N - T.                        *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS Proc, Faulty, Sender, Value, N, T

ASSUME Sizes == /\ IsFiniteSet(Proc) /\ Faulty \subseteq Proc /\ Sender \in Proc
                /\ N \in Nat /\ T \in Nat
                /\ Cardinality(Proc) = N /\ Cardinality(Faulty) <= T
ASSUME Resilience == N > 3 * T

Correct == Proc \ Faulty

VARIABLES proposed,   \* the values that the sender has sent to some process
          sent,       \* all other messages; any process may receive any of them
          delivered   \* for each process, the values that it has delivered
vars == <<proposed, sent, delivered>>

Message == [type : {"echo", "ready"}, from : Proc, value : Value]
Senders(type, v) == {p \in Proc : [type |-> type, from |-> p, value |-> v] \in sent}
SendFirst(type, p, v) ==
  /\ \A m \in sent : m.from = p => m.type # type
  /\ sent' = sent \cup {[type |-> type, from |-> p, value |-> v]}

Init == proposed = {} /\ sent = {} /\ delivered = [p \in Correct |-> {}]

Propose(v) ==
  /\ Sender \in Correct => proposed = {}
  /\ proposed' = proposed \cup {v}
  /\ UNCHANGED <<sent, delivered>>

Echo(p, v) ==
  /\ v \in proposed
  /\ SendFirst("echo", p, v)
  /\ UNCHANGED <<proposed, delivered>>

Ready(p, v) ==
  /\ \/ Cardinality(Senders("echo", v)) >= N - T
     \/ Cardinality(Senders("ready", v)) >= T + 1
  /\ SendFirst("ready", p, v)
  /\ UNCHANGED <<proposed, delivered>>

Deliver(p, v) ==
  /\ Cardinality(Senders("ready", v)) >= N - T
  /\ delivered' = [delivered EXCEPT ![p] = @ \cup {v}]
  /\ UNCHANGED <<proposed, sent>>

Lie(m) ==
  /\ m.from \in Faulty
  /\ sent' = sent \cup {m}
  /\ UNCHANGED <<proposed, delivered>>

Next ==
  \/ \E v \in Value : Propose(v) \/ \E p \in Correct : Echo(p, v) \/ Ready(p, v) \/ Deliver(p, v)
  \/ \E m \in Message : Lie(m)

Spec == Init /\ [][Next]_vars
-----------------------------------------------------------------------------
Agreement == \A p, q \in Correct : \A v \in delivered[p], w \in delivered[q] : v = w

Integrity == \A p \in Correct : \A v \in delivered[p] : v \in proposed

\* After a delivery, enough correct processes are ready to convince all others.
Relay == \A p \in Correct : \A v \in delivered[p] : Cardinality(Senders("ready", v) \ Faulty) >= T + 1

TypeOK == proposed \subseteq Value /\ sent \subseteq Message /\ delivered \in [Correct -> SUBSET Value]

SentOnce == \A m, n \in sent : m.from \in Correct /\ m.from = n.from /\ m.type = n.type => m.value = n.value

EchoProposed == \A m \in sent : m.from \in Correct /\ m.type = "echo" => m.value \in proposed

ReadyEchoed ==
  \A m \in sent : m.from \in Correct /\ m.type = "ready" => Cardinality(Senders("echo", m.value)) >= N - T

Inv == TypeOK /\ SentOnce /\ EchoProposed /\ ReadyEchoed /\ Relay /\ Integrity /\ Agreement
=============================================================================
