---- MODULE Grants ----
\* The sum has an accumulator, reads a variable, and stands under a quantifier.
EXTENDS Naturals, FiniteSets
CONSTANTS Resource, Team, Capacity
ASSUME IsFiniteSet(Team) /\ Capacity \in Nat
VARIABLES held, free
RECURSIVE InUse(_, _, _)
InUse(r, todo, total) ==
  IF todo = {} THEN total
  ELSE LET t == CHOOSE u \in todo : TRUE IN InUse(r, todo \ {t}, total + held[r][t])
TypeOK == held \in [Resource -> [Team -> Nat]] /\ free \in [Resource -> Nat]
Init == held = [r \in Resource |-> [t \in Team |-> 0]] /\ free = [r \in Resource |-> Capacity]
Grant(r, t) == /\ free[r] > 0
               /\ free' = [free EXCEPT ![r] = @ - 1]
               /\ held' = [held EXCEPT ![r][t] = @ + 1]
Release(t) == /\ free' = [r \in Resource |-> free[r] + held[r][t]]
              /\ held' = [r \in Resource |-> [held[r] EXCEPT ![t] = 0]]
Next == \E t \in Team : Release(t) \/ \E r \in Resource : Grant(r, t)
Spec == Init /\ [][Next]_<<held, free>>
Conserved == \A r \in Resource : InUse(r, Team, 0) + free[r] = Capacity
====
