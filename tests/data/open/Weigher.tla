---- MODULE Weigher ----
\* A scale publishes three weights while its counter is odd. Tills copy them in numbered steps.
EXTENDS Naturals
CONSTANTS Tills, Limit
VARIABLES count, scale, stale, till
Init == /\ count = 0 /\ scale = [tare |-> 0, net |-> 0, gross |-> 0] /\ stale = FALSE
        /\ till = [t \in Tills |-> [step |-> 0, count |-> 0, tare |-> 0, net |-> 0, gross |-> 0]]
Even(n) == n % 2 = 0
Lift == Even(count) /\ count < Limit /\ count' = count + 1 /\ UNCHANGED <<scale, stale>>
Load == /\ ~Even(count) /\ ~stale /\ stale' = TRUE /\ UNCHANGED count
        /\ \E a, b \in 0..1 : scale' = [scale EXCEPT !.tare = a, !.net = b]
Add == /\ stale /\ stale' = FALSE /\ count' = count + 1
       /\ scale' = [scale EXCEPT !.gross = scale.tare + scale.net]
Read(t) == LET me == till[t] IN
  CASE me.step = 0 -> till' = [till EXCEPT ![t].step = 1, ![t].count = count]
    [] me.step = 1 -> till' = [till EXCEPT ![t].step = 2, ![t].tare = scale.tare]
    [] me.step = 2 -> till' = [till EXCEPT ![t].step = 3, ![t].net = scale.net]
    [] me.step = 3 -> till' = [till EXCEPT ![t].step = 4, ![t].gross = scale.gross]
    [] me.step = 4 -> till' = [till EXCEPT ![t].step = IF me.count = count /\ Even(count) THEN 4 + 1 ELSE 0]
    [] OTHER -> till' = [till EXCEPT ![t].step = 0]
Next == \/ (Lift \/ Load \/ Add) /\ UNCHANGED till
        \/ \E t \in Tills : Read(t) /\ UNCHANGED <<count, scale, stale>>
Spec == Init /\ [][Next]_<<count, scale, stale, till>>
Printing == {t \in Tills : till[t].step = 5}
Inv == \A t \in Printing : till[t].tare + till[t].net = till[t].gross
====
