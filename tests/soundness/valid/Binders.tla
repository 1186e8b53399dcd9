---- MODULE Binders ----
\* The true twins of invalid/Binders.
EXTENDS Integers, TLAPS
CONSTANTS Node, Pool, P(_, _), a, b
VARIABLE x

RECURSIVE Up(_, _)
Up(F(_), n) == IF n = 0 THEN 0 ELSE F(n) + Up(F, n - 1)
Times(c, n) == Up(LAMBDA v : c, n)
RECURSIVE Last(_, _)
Last(F(_), n) == IF n = 0 THEN F(0) ELSE Last(F, n - 1)
With(G(_), e) == G(e)
Covered(T) == \A s \in Node, t \in T : \E n \in Node : P(t, n)

THEOREM Bnd01 == \A v \in Nat : Times(v, 1) = v
BY DEF Times, Up

THEOREM Bnd02 == ASSUME a \in Nat, b \in Nat PROVE Up(LAMBDA i : a + b, 1) = a + b
BY DEF Up

THEOREM Bnd03 ==
  ASSUME a \in Node, a \in SUBSET Pool, \A s \in SUBSET Pool : Covered(s)
  PROVE  \A t \in a : \E n \in Node : P(t, n)
BY DEF Covered

THEOREM Bnd04 == With(LAMBDA u : Last(LAMBDA i : u, 0)', x) = x'
BY DEF With, Last

THEOREM Bnd05 == \A u : Last(LAMBDA i : u, 0)' = Last(LAMBDA i : u, 0)
OBVIOUS

THEOREM Bnd07 == With(LAMBDA A : ENABLED A, x' = 1)
BY ExpandENABLED DEF With
====
