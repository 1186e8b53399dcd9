---- MODULE FlexibleArgumentOfCopy ----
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
Ap(F(_), a) == F(a)
Wrapped(a) == Ap(I!Ch, a)
All == \A n : I!Ch(n)
J == INSTANCE C WITH Op <- I!Ch, d <- z
THEOREM ByWrapper == ~Wrapped(z) BY DEF Wrapped, Ap, I!Ch
THEOREM ByLet == LET H(F(_), a) == F(a) IN ~H(I!Ch, z) BY DEF I!Ch
THEOREM BySelector == ~All!(z) BY DEF I!Ch
THEOREM ByInstance == ~J!D BY DEF J!D, I!Ch
====
