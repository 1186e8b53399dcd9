---- MODULE Handover ----
\* Only the guard of Release keeps Nil out of the queue.  The counter keeps an exploration from ending.
EXTENDS Naturals
CONSTANTS Proc, Nil
ASSUME Nil \notin Proc
VARIABLES owner, queue, served, n
Init == owner = Nil /\ queue = {} /\ served = {} /\ n = 0
Take(p) == owner = Nil /\ owner' = p /\ n' = n + 1 /\ UNCHANGED <<queue, served>>
Release == owner # Nil /\ queue' = queue \cup {owner} /\ owner' = Nil /\ UNCHANGED <<served, n>>
Serve == served' = served \cup queue /\ queue' = {} /\ UNCHANGED <<owner, n>>
Next == (\E p \in Proc : Take(p)) \/ Release \/ Serve
Inv == served \subseteq Proc
====
