---- MODULE Main ----
EXTENDS A, B
THEOREM Bad == FALSE BY T DEF K
====
