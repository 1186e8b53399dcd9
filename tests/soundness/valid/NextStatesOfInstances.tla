---- MODULE NextStatesOfInstances ----
\* The true twins of what ``invalid`` has under this name.
EXTENDS Integers, TLAPS
VARIABLES z, w
---- MODULE Pair ----
VARIABLES x, y
While == <>(x # y) -+-> FALSE
Both == (x' = 0 /\ y' = 1) \cdot (x # y)
Can == ENABLED (x' = 0 /\ y' = 1)
====
---- MODULE Middle ----
VARIABLE v
P == INSTANCE Pair WITH x <- v, y <- v
====
I == INSTANCE Pair WITH x <- z, y <- z
J(a) == INSTANCE Pair WITH x <- a, y <- a
R == INSTANCE Pair WITH x <- w, y <- z
M == INSTANCE Middle WITH v <- z

THEOREM Ni04 == \A n \in {1} : J(n)!Can BY ExpandENABLED DEF J!Can
THEOREM Ni05 == I!Can /\ M!P!Can BY ExpandENABLED DEF I!Can, M!P!Can
\* different variables stay different
THEOREM Ni07 == R!While <=> (<>(w # z) -+-> FALSE) BY PTL DEF R!While
THEOREM Ni08 == R!Both <=> ((w' = 0 /\ z' = 1) \cdot (w # z)) BY DEF R!Both
====
