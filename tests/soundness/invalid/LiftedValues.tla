---- MODULE LiftedValues ----
\* Values that are lifted out of operator arguments, opaque terms and recursions keep their meaning.
EXTENDS Integers, Sequences, FiniteSets, NaturalsInduction, TLAPS
CONSTANTS S, P(_), a, b, w
VARIABLES x, y

\* A recursive operator must not prime a parameter, but it can pass it to an operator that does.
Passed(Op(_), arg) == Op(arg)

RECURSIVE Up(_, _)
Up(F(_), n) == IF n = 0 THEN 0 ELSE F(n) + Up(F, n - 1)
RECURSIVE Flip(_, _, _)
Flip(F(_), G(_), n) == IF n = 0 THEN F(0) ELSE Flip(G, F, n - 1)
RECURSIVE Shift(_, _)
Shift(F(_), n) == IF n = 0 THEN F(0) ELSE Shift(LAMBDA i : F(i + 1), n - 1)
RECURSIVE Later(_, _)
Later(F(_), n) == IF n = 0 THEN Passed(LAMBDA val : val', F(0)) ELSE Later(F, n - 1)
RECURSIVE Total(_)
Total(U) == IF U = {} THEN 0 ELSE LET e == CHOOSE e \in U : TRUE IN w[e] + Total(U \ {e})
RECURSIVE Count(_)
Count(n) == IF n = 0 THEN x ELSE Count(n - 1) + 1
Nx(e) == e'
With(G(_), e) == G(e)

\* The sums are a - b and b - a.
THEOREM Lfv01 == ASSUME a \in Nat, b \in Nat PROVE Up(LAMBDA i : a - b, 1) = Up(LAMBDA i : b - a, 1)
BY DEF Up

\* The sums are 0 and a - b.
THEOREM Lfv02 == ASSUME a \in Nat, b \in Nat PROVE Up(LAMBDA i : a - a, 1) = Up(LAMBDA i : a - b, 1)
BY DEF Up

\* The sums are x and x'.
THEOREM Lfv03 == ASSUME x \in Nat, x' \in Nat PROVE Up(LAMBDA i : x, 1) = Up(LAMBDA i : x, 1)'
BY DEF Up

\* The sums are x' and y'.
THEOREM Lfv04 == x = y => Up(LAMBDA i : Nx(x), 1) = Up(LAMBDA i : Nx(y), 1)
BY DEF Up

\* The operators change places, so the value is 2.
THEOREM Lfv05 == Flip(LAMBDA i : 1, LAMBDA i : 2, 1) = 1
BY DEF Flip

\* The operator is changed on the way, so the value is 1.
THEOREM Lfv06 == Shift(LAMBDA i : i, 1) = 0
BY DEF Shift

\* The two sides are x' and y'.
THEOREM Lfv07 == x = y => Later(LAMBDA i : x, 0) = Later(LAMBDA i : y, 0)
BY DEF Later

\* The inner sum is over 1..i, so the value is 1 + (2 + 2).
THEOREM Lfv08 == Up(LAMBDA i : Up(LAMBDA j : i, i), 2) # 5
BY DEF Up

\* The number of summands changes with y.
THEOREM Lfv09 == x' = x => Up(LAMBDA i : x, y)' = Up(LAMBDA i : x, y)
OBVIOUS

\* The value is x' + 1.
THEOREM Lfv10 == ASSUME x \in Nat, x' \in Nat PROVE Count(1)' = x + 1
BY DEF Count

\* The element may be in S already.
THEOREM Lfv11 == ASSUME IsFiniteSet(S), \A e : w[e] \in Nat PROVE Total(S \cup {a}) = Total(S) + w[a]
BY DEF Total

\* a and b may be equal.
THEOREM Lfv12 == ASSUME \A e : w[e] \in Nat PROVE Total({a, b}) = w[a] + w[b]
BY DEF Total

\* The recursive function depends on k.
THEOREM Lfv13 ==
  \A k \in Nat : LET g[n \in Nat] == IF n = 0 THEN k ELSE g[n - 1] IN g[1] = 0
OBVIOUS

\* The two functions have the same text up to the names of their free variables.
THEOREM Lfv14 ==
  \A k, m \in Nat : LET g[n \in Nat] == IF n = 0 THEN k - m ELSE g[n - 1]
                        h[n \in Nat] == IF n = 0 THEN m - k ELSE h[n - 1]
                    IN  g[1] = h[1]
OBVIOUS

\* The two actions differ in the order of their rigid values.
THEOREM Lfv15 == ENABLED (x' \in a..b) => ENABLED (x' \in b..a)
OBVIOUS

\* The second formula is about every element, the first about one.
THEOREM Lfv16 == (\E i \in S : [](x = i)) => \A i \in S : [](x = i)
OBVIOUS

\* The variable of \EE cannot be lifted out like a constant.
THEOREM Lfv17 == (\EE u : <><<u' # u>>_u) => \E u : <><<u' # u>>_u
OBVIOUS

\* The same for the temporal procedure.
THEOREM Lfv18 == (\EE u : [](u = x)) => \E u : [](u = x)
BY PTL

\* The two operators use different parameters.
THEOREM Lfv19 == With(LAMBDA u : With(LAMBDA v : u, b), a) = With(LAMBDA u : With(LAMBDA v : v, b), a)
OBVIOUS

\* The two recursive LETs return different parameters.
THEOREM Lfv20 ==
  (LET RECURSIVE R(_, _)
       R(u, n) == IF n = 0 THEN u ELSE R(u, n - 1)
   IN  R(a, 0))
  = (LET RECURSIVE R(_, _)
         R(n, u) == IF u = 0 THEN u ELSE R(n, u - 1)
     IN  R(a, 0))
OBVIOUS

\* The induction step is missing for the operator with the outer k.
THEOREM Lfv21 == ASSUME \A k \in Nat : P(<<k, 0>>) PROVE \A k \in Nat : \A n \in Nat : P(<<k, n>>)
BY NatInduction

\* The variable of \AA ranges over more than the constants.
THEOREM Lfv22 == (\A u : u = 0 => [](u = 0)) => \AA u : u = 0 => [](u = 0)
BY PTL

LEMMA Congruence == ASSUME NEW F(_), NEW u, NEW v, u = v PROVE F(u) = F(v)
OBVIOUS

\* Nx is no function of the value of its argument.
THEOREM Lfv23 == x = y => Nx(x) = Nx(y)
BY Congruence

\* The same with a LAMBDA around the place that matches.
THEOREM Lfv24 == x = y => With(LAMBDA u : Nx(u) = Nx(y), x)
BY Congruence

\* The same under \AA.
THEOREM Lfv25 == \AA u : u = y => [][Nx(u) = Nx(y)]_u
BY Congruence

\* The operator parameter of the recursive LET is primed.
THEOREM Lfv26 ==
  x = y => LET RECURSIVE R(_, _)
               R(F(_), n) == IF n = 0 THEN Passed(LAMBDA val : val', F(0)) ELSE R(F, n - 1)
           IN  R(LAMBDA i : x, 0) = R(LAMBDA i : y, 0)
OBVIOUS

\* The recursive LET depends on x through an earlier definition.
THEOREM Lfv27 ==
  LET k == x
      RECURSIVE R(_)
      R(n) == IF n = 0 THEN k ELSE R(n - 1)
  IN  R(0)' = R(0)
OBVIOUS

\* The summand is the value of the recursive LET for x.
THEOREM Lfv28 ==
  LET RECURSIVE R
      R == IF TRUE THEN x ELSE R
  IN  Up(LAMBDA i : R, 1)' = Up(LAMBDA i : R, 1)
BY DEF Up
====
