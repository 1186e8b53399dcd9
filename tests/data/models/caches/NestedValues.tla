---- MODULE NestedValues ----
EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLES n, q
Init == n = 0 /\ q = <<>>
Next == n < 1500 /\ n' = n + 1 /\ q' = <<n..(n+4000)>>
Inv == n >= 0
====
