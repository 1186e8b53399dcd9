---- MODULE Lib ----
EXTENDS Defs
---- MODULE Inner ----
THEOREM T == K = 2 BY DEF K
====
INSTANCE Inner
====
