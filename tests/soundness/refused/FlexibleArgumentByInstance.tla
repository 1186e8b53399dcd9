---- MODULE FlexibleArgumentByInstance ----
\* I!Ch(z) is true: x and z can both change to a new value.  Written directly, it is refused for its level.
---- MODULE M ----
VARIABLE x
Ch(p) == ENABLED (x' = p' /\ x' # p)
====
---- MODULE C ----
CONSTANTS Op(_), d
D == Op(d)
====
VARIABLES y, z
I == INSTANCE M WITH x <- <<y>>
J == INSTANCE C WITH Op <- I!Ch, d <- z
THEOREM ByInstance == ~J!D BY DEF J!D, I!Ch
====
