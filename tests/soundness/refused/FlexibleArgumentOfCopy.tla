---- MODULE FlexibleArgumentOfCopy ----
\* I!Ch(z) is true: x and z can both change to a new value.  Written directly, it is refused for its level.
---- MODULE M ----
VARIABLE x
Ch(p) == ENABLED (x' = p' /\ x' # p)
====
VARIABLES y, z
I == INSTANCE M WITH x <- <<y>>
All == \A n : I!Ch(n)
THEOREM ByLet == LET H(F(_), a) == F(a) IN ~H(I!Ch, z) BY DEF I!Ch
THEOREM BySelector == ~All!(z) BY DEF I!Ch
====
