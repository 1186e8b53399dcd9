---- MODULE Lib ----
EXTENDS Mid
THEOREM T == Cardinality({}) = 0 OBVIOUS
====
