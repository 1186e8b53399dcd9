---- MODULE M ----
EXTENDS Base
VARIABLES h
HInit == Init /\ \E k \in {0,1} : h = x + k
HNext == Next /\ h' = h + 1
Spec == HInit /\ [][HNext]_<<x,h>>
Inv == x \in Nat /\ h \in Nat
====
