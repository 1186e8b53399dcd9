---- MODULE X ----
K == 1
====
