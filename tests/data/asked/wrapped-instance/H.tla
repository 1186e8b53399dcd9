---- MODULE H ----
EXTENDS Integers
CONSTANT N
VARIABLE x
ASSUME N > 0
Init == x = 0
Next == x' = IF x + 1 < N THEN x + 1 ELSE 0
====
