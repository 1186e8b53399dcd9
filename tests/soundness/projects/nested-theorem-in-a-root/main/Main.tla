---- MODULE Main ----
EXTENDS Defs, Lib
THEOREM Bad == FALSE BY T DEF K
====
