---- MODULE Even ----
\* A witness that no term names, which only the later passes of the portfolio find.
EXTENDS Integers
CONSTANT N
ASSUME N \in Nat
VARIABLES x, y
Init == x = 2 * N /\ y = 1
Next == x' = x + 2 * y /\ y' = y + 4
Inv == x \in Int /\ y \in Int /\ \E k \in Int : x = 2 * k
====
