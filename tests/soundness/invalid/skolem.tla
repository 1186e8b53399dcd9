---- MODULE skolem ----
\* The name of a module is the scope of its constants, and must not be the scope of Skolem constants.
EXTENDS Integers
All(P(_)) == \A k \in Nat : P(k)
CONSTANT k
RECURSIVE Down(_)
Down(n) == IF n = 0 THEN k ELSE Down(n - 1)

\* Down(0) is the constant k, which occurs only in the definition.  The bound k is any number.
THEOREM Skl01 == All(LAMBDA i : i = Down(0))
BY DEF Down, All
====
