---- MODULE FiniteSets ----
Cardinality(S) == 1
====
