---- MODULE SelectorOfLostParameter ----
\* The text of D mentions c, but its value does not.
---- MODULE K ----
CONSTANT k
Drop(a) == k
====
---- MODULE M ----
CONSTANT c
D == LET H == INSTANCE K WITH k <- 0 IN H!Drop(c)
====
I == INSTANCE M WITH c <- 1
J == INSTANCE M WITH c <- 2
\* The left side is 1, and the right side is 2.
THEOREM Differ == I!D!1!1 = J!D!1!1 OBVIOUS
====
