---- MODULE Drain ----
(* A server accepts numbered requests until it is told to stop, and then serves the rest. *)
EXTENDS Naturals
VARIABLES open, next, stopping
vars == <<open, next, stopping>>
Init == open = {} /\ next = 0 /\ stopping = FALSE
Accept == ~stopping /\ open' = open \cup {next} /\ next' = next + 1 /\ UNCHANGED stopping
Stop == stopping' = TRUE /\ UNCHANGED <<open, next>>
Serve == \E r \in open : open' = open \ {r} /\ UNCHANGED <<next, stopping>>
Spec == Init /\ [][Accept \/ Stop \/ Serve]_vars /\ WF_vars(Serve)
TypeOK == open \subseteq Nat /\ next \in Nat /\ stopping \in BOOLEAN
Drains == stopping ~> open = {}
====
