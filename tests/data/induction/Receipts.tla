---- MODULE Receipts ----
\* The type of cnt has no proof, because Proc may be infinite.  Inv needs only the type of the bag.
EXTENDS Naturals, Bags, FiniteSets
CONSTANT Proc
VARIABLES msgs, got, cnt
Init == msgs = EmptyBag /\ got = {} /\ cnt = 0
Send(p) == msgs' = msgs (+) SetToBag({[from |-> p]}) /\ UNCHANGED got /\ cnt' = Cardinality(got)
Recv(m) == got' = got \cup {m.from} /\ msgs' = msgs (-) SetToBag({m}) /\ UNCHANGED cnt
Next == (\E p \in Proc : Send(p)) \/ (\E m \in DOMAIN msgs : Recv(m))
Inv == got \subseteq Proc
====
