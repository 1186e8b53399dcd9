---- MODULE Debts ----
EXTENDS Naturals, FiniteSets
CONSTANTS Tenants, Max, None
ASSUME IsFiniteSet(Tenants)
ASSUME Max \in Nat
ASSUME None \notin 0..Max
VARIABLES debt, paid
vars == <<debt, paid>>
TypeOK == debt \in [Tenants -> {None} \cup (0..Max)] /\ paid \subseteq Tenants
Init == debt = [t \in Tenants |-> None] /\ paid = {}
Bill(t) == debt[t] = None /\ debt' = [debt EXCEPT ![t] = Max] /\ UNCHANGED paid
Pay(t) == /\ debt[t] \in 1..Max
          /\ debt' = [debt EXCEPT ![t] = debt[t] - 1]
          /\ paid' = paid \cup {t}
Next == \E t \in Tenants : Bill(t) \/ Pay(t)
Spec ==
  /\ Init /\ [][Next]_vars
  /\ \A t \in Tenants : WF_vars(Bill(t))
  /\ \A t \in Tenants : WF_vars(Pay(t))
Settled == \A t \in Tenants : <>(debt[t] = 0)
====
