---- MODULE Lib ----
EXTENDS Mid
THEOREM T == K = 2 BY DEF K
====
