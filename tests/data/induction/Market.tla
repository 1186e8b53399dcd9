---- MODULE Market ----
\* One case of Trade needs an induction, which no solver does.
EXTENDS Naturals, NaturalsInduction
CONSTANT price
ASSUME Rising == price \in [Nat -> Nat] /\ \A n \in Nat : price[n] <= price[n + 1]
VARIABLES day, bid, open
Init == day = 0 /\ bid = price[0] /\ open = TRUE
Trade(later) ==
  /\ open' = ~open
  /\ \/ open /\ day' = day + later /\ bid' = price[day + later]
     \/ ~open /\ bid' = bid + later /\ UNCHANGED day
Spec == Init /\ [][\E later \in Nat : Trade(later)]_<<day, bid, open>>
Inv == day \in Nat /\ open \in BOOLEAN /\ bid \in Nat /\ price[0] <= bid
====
