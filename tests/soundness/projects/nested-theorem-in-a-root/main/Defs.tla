---- MODULE Defs ----
K == 1
====
