---- MODULE OpenedBindersTwins ----
\* True twins of claims about opened binders, lifted values and levels.
EXTENDS Integers, Sequences, FiniteSets, NaturalsInduction, TLAPS
CONSTANTS S, T, P(_), R(_, _), a, b, w
VARIABLES x, y

RECURSIVE Up(_, _)
Up(F(_), n) == IF n = 0 THEN 0 ELSE F(n) + Up(F, n - 1)
RECURSIVE Total(_)
Total(U) == IF U = {} THEN 0 ELSE LET e == CHOOSE e \in U : TRUE IN w[e] + Total(U \ {e})
With(G(_), e) == G(e)
Row(e) == [i \in S |-> <<i, e>>]
Stay(e) == \A i \in S : [](x # <<i, e>>)
Plain(p) == LET G == p IN G + x

THEOREM Obt01 == ASSUME a \in Nat, b \in Nat PROVE Up(LAMBDA i : a - b, 1) = a - b
BY DEF Up
THEOREM Obt02 == x' = x /\ y' = y => Up(LAMBDA i : x, y)' = Up(LAMBDA i : x, y)
OBVIOUS
THEOREM Obt03 == ASSUME \A e : w[e] \in Nat, a # b PROVE Total({a, b}) = w[a] + w[b]
BY DEF Total
THEOREM Obt04 == \A k \in Nat : LET g[n \in Nat] == IF n = 0 THEN k ELSE g[n - 1] IN g[1] = k
OBVIOUS
THEOREM Obt05 == \A i \in S : \A j \in S : Row(i)[j] = <<j, i>>
BY DEF Row
THEOREM Obt06 == (\A j \in S : Stay(j)) => \A i \in S : Stay(i)
BY PTL DEF Stay
THEOREM Obt07 == a = b => With(LAMBDA u : u + a, x) = With(LAMBDA v : v + b, x)
OBVIOUS
THEOREM Obt08 == x = y => Plain(x) = Plain(y)
OBVIOUS
THEOREM Obt09 == ASSUME a \in S, R(a, a), a \in a PROVE \E i \in S : \E j \in i : R(i, j)
OBVIOUS
THEOREM Obt10 == \A x_next \in {1} : ENABLED (x' = x_next)
BY ExpandENABLED
THEOREM Obt11 == (\EE u : [](u = x /\ a = b)) => \EE v : [](a = b /\ v = x)
BY PTL
THEOREM Obt12 == With(LAMBDA u : ENABLED (x' = u), a) = With(LAMBDA u : ENABLED (x' = u), a)
BY ExpandENABLED
THEOREM Obt13 == (\EE u : [](u = x /\ ENABLED (y' = u))) => \EE v : [](v = x /\ ENABLED (y' = v))
BY ExpandENABLED
THEOREM Obt14 == ASSUME \A k \in Nat : P(<<k, 0>>),
                        \A k \in Nat : \A n \in Nat : P(<<k, n>>) => P(<<k, n + 1>>)
                 PROVE  \A k \in Nat : \A n \in Nat : P(<<k, n>>)
BY NatInduction
THEOREM Obt15 == Up(LAMBDA i : Up(LAMBDA j : i, i), 2) = 5
BY DEF Up
THEOREM Obt16 == With(LAMBDA u : Up(LAMBDA i : u, 1), a) = With(LAMBDA u : Up(LAMBDA j : u, 1), a)
OBVIOUS
THEOREM Obt17 == a = b => ((LET RECURSIVE G(_)
                                G(n) == IF n = 0 THEN a ELSE G(n - 1) IN G(x))
                         = (LET RECURSIVE H(_)
                                H(m) == IF m = 0 THEN b ELSE H(m - 1) IN H(x)))
OBVIOUS
====
