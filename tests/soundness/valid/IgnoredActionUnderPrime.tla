---- MODULE IgnoredActionUnderPrime ----
\* An argument that the definition ignores does not count for the level, so it may have a prime.
VARIABLE x
First(a, b) == a
THEOREM Hidden == First(x, x')' = First(x, x')' \/ x = 0 OBVIOUS
THEOREM Expanded == First(x, x')' = x' BY DEF First
====
