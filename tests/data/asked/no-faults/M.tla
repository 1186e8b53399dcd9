---- MODULE M ----
EXTENDS Integers
CONSTANT Byz
F == 0
ASSUME A == Byz \subseteq 1..F
THEOREM T == Byz \subseteq Nat BY A DEF F
====
