------------------------------- MODULE Bracha -------------------------------
(* Reliable broadcast among N processes, of which at most T are Byzantine.  *)
(* The sender may be faulty, so a process may echo any value.               *)
(* G. Bracha, "Asynchronous Byzantine agreement protocols", 1987.           *)
EXTENDS Naturals, FiniteSets

CONSTANTS Proc, Faulty, Value, N, T
ASSUME Sizes == /\ IsFiniteSet(Proc) /\ Faulty \subseteq Proc
                /\ N \in Nat /\ T \in Nat
                /\ Cardinality(Proc) = N /\ Cardinality(Faulty) <= T
ASSUME Resilience == N > 3 * T

Correct == Proc \ Faulty

VARIABLES echoes, readies, delivered   \* sets of pairs <<process, value>>
vars == <<echoes, readies, delivered>>

Senders(messages, v) == {p \in Proc : <<p, v>> \in messages}
IsSilent(messages, p) == \A v \in Value : <<p, v>> \notin messages
IsEchoed(v) == 2 * Cardinality(Senders(echoes, v)) > N + T

Init == echoes = {} /\ readies = {} /\ delivered = {}

Echo(p, v) ==
  /\ IsSilent(echoes, p)
  /\ echoes' = echoes \cup {<<p, v>>}
  /\ UNCHANGED <<readies, delivered>>

Ready(p, v) ==
  /\ IsSilent(readies, p)
  /\ IsEchoed(v) \/ Cardinality(Senders(readies, v)) >= T + 1
  /\ readies' = readies \cup {<<p, v>>}
  /\ UNCHANGED <<echoes, delivered>>

Deliver(p, v) ==
  /\ Cardinality(Senders(readies, v)) >= 2 * T + 1
  /\ delivered' = delivered \cup {<<p, v>>}
  /\ UNCHANGED <<echoes, readies>>

Lie(p, v) ==
  /\ \/ echoes' = echoes \cup {<<p, v>>} /\ UNCHANGED readies
     \/ readies' = readies \cup {<<p, v>>} /\ UNCHANGED echoes
  /\ UNCHANGED delivered

Next ==
  \E v \in Value :
    \/ \E p \in Correct : Echo(p, v) \/ Ready(p, v) \/ Deliver(p, v)
    \/ \E p \in Faulty : Lie(p, v)

Spec == Init /\ [][Next]_vars

TypeOK == echoes \subseteq Proc \X Value /\ readies \subseteq Proc \X Value /\ delivered \subseteq Proc \X Value
Agreement == \A p, q \in Correct, v, w \in Value : <<p, v>> \in delivered /\ <<q, w>> \in delivered => v = w
EchoOnce == \A p \in Correct, v, w \in Value : <<p, v>> \in echoes /\ <<p, w>> \in echoes => v = w
ReadyBacked == \A p \in Correct, v \in Value : <<p, v>> \in readies => IsEchoed(v)
DeliveryBacked == \A p \in Correct, v \in Value : <<p, v>> \in delivered => IsEchoed(v)
Inv == TypeOK /\ Agreement /\ EchoOnce /\ ReadyBacked /\ DeliveryBacked
=============================================================================
