---- MODULE UpdatedElements ----
\* An EXCEPT of a record or tuple whose form the encoder does not know, and the domains of updated functions.
EXTENDS Naturals, FiniteSets, TLC
VARIABLE f
Job == [tries : Nat, state : {"new", "done"}]
Jobs == \A j \in DOMAIN f : f[j] \in Job
Pairs == \A j \in DOMAIN f : f[j] \in Nat \X BOOLEAN

THEOREM Updated01 == Jobs => \A j \in DOMAIN f : [f[j] EXCEPT !.state = "lost"] \in Job BY DEF Jobs, Job
THEOREM Updated02 == Jobs => \A j \in DOMAIN f : [f[j] EXCEPT !.tries = @ - 1] \in Job BY DEF Jobs, Job
\* an EXCEPT neither adds nor removes a field
THEOREM Updated03 == Jobs => \A j \in DOMAIN f : [f[j] EXCEPT !.tries = 0] \in [tries : Nat] BY DEF Jobs, Job
THEOREM Updated04 == Jobs => \A j \in DOMAIN f : [f[j] EXCEPT !.by = 0] \notin Job BY DEF Jobs, Job
THEOREM Updated05 == [f EXCEPT !.tries = 0] \in [tries : Nat] OBVIOUS
THEOREM Updated06 == [f EXCEPT !.tries = 0] \notin [tries : Nat] OBVIOUS
THEOREM Updated07 == Pairs => \A j \in DOMAIN f : [f[j] EXCEPT ![2] = 2] \in Nat \X BOOLEAN BY DEF Pairs
THEOREM Updated08 == Pairs => \A j \in DOMAIN f : [f[j] EXCEPT ![3] = 0] \in Nat \X BOOLEAN \X Nat BY DEF Pairs
THEOREM Updated09 == [i \in 0..2 |-> i] \in Nat \X Nat OBVIOUS
THEOREM Updated10 == [i \in 1..2 |-> i] \in {2} \X {1} OBVIOUS
THEOREM Updated11 == ASSUME NEW g, IsFiniteSet(DOMAIN f), f' = f @@ g PROVE IsFiniteSet(DOMAIN f') BY DEF @@
\* the key may be there already
THEOREM Updated12 == ASSUME NEW k, IsFiniteSet(DOMAIN f), f' = f @@ (k :> 0)
                     PROVE Cardinality(DOMAIN f') = Cardinality(DOMAIN f) + 1 BY DEF @@, :>
====
