---- MODULE Defs ----
K == 2
====
