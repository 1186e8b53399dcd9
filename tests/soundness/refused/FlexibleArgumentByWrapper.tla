---- MODULE FlexibleArgumentByWrapper ----
\* I!Ch(z) is true: x and z can both change to a new value.  Written directly, it is refused for its level.
---- MODULE M ----
VARIABLE x
Ch(p) == ENABLED (x' = p' /\ x' # p)
====
VARIABLES y, z
I == INSTANCE M WITH x <- <<y>>
Ap(F(_), a) == F(a)
Wrapped(a) == Ap(I!Ch, a)
THEOREM ByWrapper == ~Wrapped(z) BY DEF Wrapped, Ap, I!Ch
====
