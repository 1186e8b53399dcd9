---- MODULE Journal ----
\* The bag has no type, so the circuits get guessed types.
EXTENDS Integers, Sequences, Bags
CONSTANT Node
VARIABLES net, log, read
Top(S) == CHOOSE n \in S : \A k \in S : k <= n
Init == net = EmptyBag /\ log = <<1>> /\ read = 0
Send(a) == net' = net (+) SetToBag({[to |-> a, at |-> read, past |-> log]}) /\ UNCHANGED <<log, read>>
Write == log' = Append(log, 1) /\ UNCHANGED <<net, read>>
Unread == {k \in (read + 1)..Len(log) : log[k] = 1}
Skip == Unread # {} /\ read' = Top(Unread) /\ UNCHANGED <<net, log>>
Next == Write \/ Skip \/ \E a \in Node : Send(a)
Spec == Init /\ [][Next]_<<net, log, read>>
Listed == Len(log) \in Nat
Natural == read \in Nat
Sent == \A m \in DOMAIN net : m.at \in Nat
====
