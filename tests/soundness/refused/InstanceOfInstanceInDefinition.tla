---- MODULE InstanceOfInstanceInDefinition ----
\* What an instance could not look into depends on the parameters of the module in which the instance stands.
EXTENDS Integers, TLAPS

VARIABLES x, y

---- MODULE Inner ----
EXTENDS Integers
CONSTANT k
VARIABLE v
RECURSIVE Set(_)
Set(n) == IF n = 0 THEN v' = k ELSE Set(n - 1)
Twice == (v' = k) \cdot (v' = k)
To(n) == (v' = n) \cdot (v' = k)
CanSet == ENABLED Set(1)
Fair == WF_v(Set(k))
Can(F(_)) == ENABLED (v' = F(k))
====
---- MODULE Middle ----
EXTENDS Integers
CONSTANT k
VARIABLE v
I == INSTANCE Inner WITH v <- v + 1
J(j) == INSTANCE Inner WITH k <- j, v <- v + k
Again == I!Twice
====

A == INSTANCE Middle WITH k <- 1, v <- x
B == INSTANCE Middle WITH k <- 2, v <- y
C(j) == INSTANCE Middle WITH k <- j, v <- x
P(j) == INSTANCE Inner WITH k <- j, v <- x + y

THEOREM II03 == A!Again <=> B!Again BY DEF A!Again, B!Again
THEOREM II04 == A!Again <=> B!Again BY DEF A!Again, B!Again, A!I!Twice, B!I!Twice
\* ... also where they are parameters of an instance
THEOREM II05 == C(1)!Again <=> C(2)!Again BY DEF C!Again
THEOREM II06 == C(1)!Again <=> C(2)!Again BY DEF C!Again, C!I!Twice
====
