---- MODULE LimitsOfUnchangedMembers ----
\* L!W(z) and K!En(y' = 2) are true: ENABLED binds the variable of its own module, and not that of an argument.
EXTENDS OneVariable, Naturals, TLAPS
VARIABLE z
Ap(F(_), a) == F(a)
K == INSTANCE Shared
THEOREM InLet == LET L == INSTANCE Shared IN ~Ap(L!W, z) BY DEF Ap, K!W, K!I!Ch
THEOREM SharedVariable == ~K!En(y' = 2) BY ExpandENABLED DEF K!En
THEOREM ByParameter == LET G(a) == K!En(a) IN ~G(y' = 2) BY ExpandENABLED DEF K!En
====
---- MODULE OneVariable ----
VARIABLE y
====
---- MODULE Shared ----
EXTENDS OneVariable, Naturals
En(a) == ENABLED (a /\ y' = 1)
---- MODULE M ----
VARIABLE x
Ch(p) == ENABLED (x' = p' /\ x' # p)
====
I == INSTANCE M WITH x <- <<y>>
W(a) == I!Ch(a)
====
