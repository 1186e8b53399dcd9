---- MODULE FlexibleInstanceParameter ----
\* W(z) breaks the level limit of p; read by substitution, it is ENABLED ($x' = z' /\ $x' # z), which is true.
---- MODULE M ----
VARIABLE x
CONSTANT c
E == ENABLED (x' = c' /\ x' # c)
====
VARIABLES y, z
P(p) == INSTANCE M WITH x <- <<y>>, c <- p
Ap(F(_), a) == F(a)
W(a) == Ap(LAMBDA u : P(u)!E, a)
THEOREM ~W(z) BY DEF W, Ap, P!E
====
