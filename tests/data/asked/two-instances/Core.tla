---- MODULE Core ----
EXTENDS Integers
CONSTANT K
ASSUME K \in Nat
VARIABLE x
Init == x = K
Next == x' = x
====
