---- MODULE InstancesOfInstances ----
\* A recursive action of an instance depends on the parameters of the module in which the instance stands.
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
====

A == INSTANCE Middle WITH k <- 1, v <- x
B == INSTANCE Middle WITH k <- 2, v <- y
C(j) == INSTANCE Middle WITH k <- j, v <- x
P(j) == INSTANCE Inner WITH k <- j, v <- x + y

THEOREM II13 == A!I!Set(1) <=> B!I!Set(1) BY DEF A!I!Set, B!I!Set
====
