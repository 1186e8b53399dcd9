---- MODULE Main ----
EXTENDS Mid, Lib
THEOREM Bad == FALSE BY T DEF Cardinality
====
