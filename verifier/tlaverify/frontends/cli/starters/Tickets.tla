---- MODULE Tickets ----
(* A theatre sells its seats at many desks.  No seat may be sold to two people.

   verify infer Tickets.tla --property SoldOnce

   shows how two people buy the same seat: Buy does not ask whether the seat is free.
   Uncomment the guard in Buy and run the command again.  Now the property is proved, for
   any number of people and seats. *)

CONSTANTS Person, Seat
VARIABLES free, has  \* free: the seats that can be bought; has[p]: the seats that p has bought

Init == free = Seat /\ has = [p \in Person |-> {}]

Buy(p, s) == /\ free' = free \ {s}
             /\ has' = [has EXCEPT ![p] = @ \cup {s}]
             \* /\ s \in free

Return(p, s) == /\ s \in has[p]
                /\ free' = free \cup {s}
                /\ has' = [has EXCEPT ![p] = @ \ {s}]

Next == \E p \in Person, s \in Seat : Buy(p, s) \/ Return(p, s)
Spec == Init /\ [][Next]_<<free, has>>

SoldOnce == \A p, q \in Person : p # q => has[p] \cap has[q] = {}
====
