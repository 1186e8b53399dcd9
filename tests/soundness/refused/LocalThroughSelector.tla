---- MODULE LocalThroughSelector ----
\* J!G means y' = 1 and K!G means z' = 1.  The selector reaches a LOCAL definition of an inner instance.
---- MODULE M ----
VARIABLE x
LOCAL L == x' = <<1>>
E == ENABLED L
====
---- MODULE N ----
VARIABLE u
I == INSTANCE M WITH x <- <<u>>
G == I!E!1
====
VARIABLES y, z
J == INSTANCE N WITH u <- y
K == INSTANCE N WITH u <- z
THEOREM J!G <=> K!G BY DEF J!G, K!G
====
