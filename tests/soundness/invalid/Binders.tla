---- MODULE Binders ----
\* Passes that move terms across binders: no capture, no substitution outside a scope, no prime lost.
EXTENDS Integers, TLAPS
CONSTANTS Node, Pool, P(_, _), a, b
VARIABLE x

\* A recursive operator must not prime a parameter, but it can pass it to an operator that does.
Passed(Op(_), arg) == Op(arg)

RECURSIVE Up(_, _)
Up(F(_), n) == IF n = 0 THEN 0 ELSE F(n) + Up(F, n - 1)
Times(c, n) == Up(LAMBDA v : c, n)
RECURSIVE Last(_, _)
Last(F(_), n) == IF n = 0 THEN F(0) ELSE Last(F, n - 1)
With(G(_), e) == G(e)
Covered(T) == \A s \in Node, t \in T : \E n \in Node : P(t, n)

\* Times(v, 1) is v.  The LAMBDA's own v must not capture the parameter that replaces the outer v.
THEOREM Bnd01 == \A v \in Nat : Times(v, 1) = 1
BY DEF Times, Up

\* The sum is a + b.
THEOREM Bnd02 == ASSUME a \in Nat, b \in Nat PROVE Up(LAMBDA i : a + b, 1) = a + a
BY DEF Up

\* False for Pool = {}, a = {0} and a P that never holds.  The domain of t is the outer s.
THEOREM Bnd03 ==
  ASSUME a \in Node, \A s \in SUBSET Pool : Covered(s)
  PROVE  \A t \in a : \E n \in Node : P(t, n)
BY DEF Covered

\* The left side is x', because the parameter u is not rigid.
THEOREM Bnd04 == With(LAMBDA u : Last(LAMBDA i : u, 0)', x) = With(LAMBDA u : Last(LAMBDA i : u, 0), x)
OBVIOUS

\* The variable of \EE is not rigid: the left side is true, the right side is false.
THEOREM Bnd05 ==
  (\EE u : <><<Last(LAMBDA i : u, 0)' # u>>_u) <=> (\EE u : <><<Last(LAMBDA i : u, 0) # u>>_u)
OBVIOUS

\* The parameter of a recursive LET is not rigid: the left side is x', the right side is x.
THEOREM Bnd06 ==
  (LET RECURSIVE R(_, _)
       R(u, n) == IF n = 0 THEN Passed(LAMBDA val : val', Last(LAMBDA i : u, 0)) ELSE R(u, n - 1)
   IN  R(x, 0))
  = (LET RECURSIVE R(_, _)
         R(u, n) == IF n = 0 THEN Last(LAMBDA i : u, 0) ELSE R(u, n - 1)
     IN  R(x, 0))
OBVIOUS

\* The left side is TRUE, the right side is x' = 1: a parameter under ENABLED may stand for an action.
THEOREM Bnd07 == With(LAMBDA A : ENABLED A, x' = 1) = With(LAMBDA A : TRUE /\ A, x' = 1)
BY ExpandENABLED
====
