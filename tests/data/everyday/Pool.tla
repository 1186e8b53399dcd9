---- MODULE Pool ----
(* Tenants lease pages from a pool. *)
EXTENDS Integers
CONSTANTS Tenants, Pages
VARIABLES leased, free
RECURSIVE Used(_)
Used(n) == IF n = 0 THEN 0 ELSE Used(n - 1) + leased[n]
Init == leased = [t \in 1..Tenants |-> 0] /\ free = Pages
Lease(t, k) == k <= free /\ leased' = [leased EXCEPT ![t] = @ + k] /\ free' = free - k
Return(t) == leased' = [leased EXCEPT ![t] = 0] /\ free' = free + leased[t]
Next == \E t \in 1..Tenants : Return(t) \/ \E k \in 1..2 : Lease(t, k)
Spec == Init /\ [][Next]_<<leased, free>>
NotOvercommitted == Used(Tenants) <= Pages
====
