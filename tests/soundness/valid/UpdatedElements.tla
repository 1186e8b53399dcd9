---- MODULE UpdatedElements ----
\* The true twins of ../invalid/UpdatedElements.
EXTENDS Naturals, FiniteSets, TLC
VARIABLE f
Job == [tries : Nat, state : {"new", "done"}]
Jobs == \A j \in DOMAIN f : f[j] \in Job
Pairs == \A j \in DOMAIN f : f[j] \in Nat \X BOOLEAN

THEOREM Jobs => \A j \in DOMAIN f : [f[j] EXCEPT !.state = "done"] \in Job BY DEF Jobs, Job
THEOREM Jobs => \A j \in DOMAIN f : [f[j] EXCEPT !.tries = @ + 1] \in Job BY DEF Jobs, Job
THEOREM Jobs => \A j \in DOMAIN f : [f[j] EXCEPT !.by = 0] \in Job BY DEF Jobs, Job
THEOREM Pairs => \A j \in DOMAIN f : [f[j] EXCEPT ![2] = TRUE] \in Nat \X BOOLEAN BY DEF Pairs
THEOREM [i \in 1..2 |-> i] \in {1} \X {2} OBVIOUS
THEOREM ASSUME NEW k, IsFiniteSet(DOMAIN f), f' = f @@ (k :> 0) PROVE IsFiniteSet(DOMAIN f') BY DEF @@, :>
THEOREM ASSUME NEW k, k \notin DOMAIN f, IsFiniteSet(DOMAIN f), f' = f @@ (k :> 0)
        PROVE Cardinality(DOMAIN f') = Cardinality(DOMAIN f) + 1 BY DEF @@, :>
====
