---- MODULE RecursiveUnion ----
EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLES s
RECURSIVE R(_)
R(n) == IF n = 0 THEN {} ELSE UNION {R(n-1), {n} \cap Nat}
Init == s = {1}
Next == s' = R(2) \cup s
Inv == Cardinality(s) < 3
====
