---- MODULE Assumed ----
EXTENDS Integers
CONSTANTS Strict, Limit
ASSUME Strict \in BOOLEAN /\ Limit \in Nat /\ (Strict => Limit <= 1)
VARIABLE x
Init == x = 0
Next == x' = IF x < Limit THEN x + 1 ELSE 0
Spec == Init /\ [][Next]_x
Inv == x \in 0..1
====
