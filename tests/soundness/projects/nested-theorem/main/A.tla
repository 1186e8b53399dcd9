---- MODULE A ----
EXTENDS X
====
---- MODULE X ----
K == 1
====
