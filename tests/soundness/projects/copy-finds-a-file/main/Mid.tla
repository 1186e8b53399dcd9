---- MODULE Mid ----
EXTENDS X
====
---- MODULE X ----
K == 2
====
