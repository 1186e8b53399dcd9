---- MODULE SelectorOfLetInstance ----
\* The text of D mentions c, but its value does not.  Z brings D into the scope of the LETs.
---- MODULE K ----
CONSTANT k
Drop(a) == k
====
---- MODULE M ----
CONSTANT c
D == LET H == INSTANCE K WITH k <- 0 IN H!Drop(c)
====
Z == INSTANCE M WITH c <- 0
\* The left side is 1, and the right side is 2.
THEOREM Differ == (LET I == INSTANCE M WITH c <- 1 IN I!D!1!1) = (LET J == INSTANCE M WITH c <- 2 IN J!D!1!1) OBVIOUS
====
