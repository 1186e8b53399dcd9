---- MODULE RecursionPrimesParameter ----
\* A recursive operator must not prime a parameter: directly, under a LAMBDA, or through a recursive call.
EXTENDS Integers
VARIABLES x, y
At(F(_)) == F(0)
THEOREM Lambda == LET RECURSIVE R(_, _)
                      R(u, n) == IF n = 0 THEN At(LAMBDA i : u)' ELSE R(u, n - 1)
                  IN  R(x, 0) = x
BY DEF At
THEOREM Turn == x = y => LET RECURSIVE R(_, _, _)
                             R(a, b, n) == IF n = 0 THEN a' ELSE R(b, a, n - 1)
                         IN  R(0, x, 1) = R(0, y, 1)
OBVIOUS
THEOREM Operator == x = y => LET RECURSIVE R(_, _)
                                 R(F(_), n) == IF n = 0 THEN F(0)' ELSE R(F, n - 1)
                             IN  R(LAMBDA i : x, 0) = R(LAMBDA i : y, 0)
OBVIOUS
====
