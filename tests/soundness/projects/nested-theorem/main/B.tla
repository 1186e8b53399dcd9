---- MODULE B ----
EXTENDS X
---- MODULE Inner ----
THEOREM T == K = 2 BY DEF K
====
INSTANCE Inner
====
---- MODULE X ----
K == 2
====
