---- MODULE RecursionInNextState ----
\* Under a prime, these recursive operators read the next value of v, which the instance cannot bind.
EXTENDS Integers, TLAPS
---- MODULE Inner ----
VARIABLE v
RECURSIVE Get(_)
Get(n) == IF n <= 0 THEN v ELSE Get(n - 1)
RECURSIVE Apply(_, _, _)
Apply(F(_), a, n) == IF n <= 0 THEN F(a) ELSE Apply(F, a, n - 1)
Global == ENABLED (Get(0)' = 1)
Local == ENABLED (LET RECURSIVE G(_) G(n) == IF n <= 0 THEN v ELSE G(n - 1) IN G(0)' = 1)
Passed == ENABLED Apply(LAMBDA a : a' = 1, v, 0)
====
I == INSTANCE Inner WITH v <- 0
THEOREM Rn01 == ~I!Global BY ExpandENABLED DEF I!Global, I!Get
THEOREM Rn02 == ~I!Local BY ExpandENABLED DEF I!Local
THEOREM Rn03 == ~I!Passed BY ExpandENABLED DEF I!Passed
====
