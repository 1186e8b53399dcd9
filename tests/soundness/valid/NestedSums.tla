---- MODULE NestedSums ----
\* Sums and counts inside each other, and bags.
EXTENDS Integers, Sequences, FiniteSets, FiniteSetsExt, SequencesExt, Bags, BagsExt
CONSTANTS A, B
VARIABLES g, q, n
ASSUME FinA == IsFiniteSet(A)
ASSUME FinB == IsFiniteSet(B)

RECURSIVE Sum(_, _)
Sum(f, S) == IF S = {} THEN 0 ELSE LET x == CHOOSE y \in S : TRUE IN f[x] + Sum(f, S \ {x})
RECURSIVE Listed(_)
Listed(s) == IF s = <<>> THEN 0 ELSE Head(s) + Listed(Tail(s))
RECURSIVE Mapped(_, _)
Mapped(F(_), S) == IF S = {} THEN 0 ELSE LET x == CHOOSE y \in S : TRUE IN F(x) + Mapped(F, S \ {x})
Rows(t) == Sum([a \in A |-> Sum(t[a], B)], A)
Columns(t) == MapThenSumSet(LAMBDA b : MapThenSumSet(LAMBDA a : t[a][b], A), B)
Pairs(t) == Mapped(LAMBDA a : Mapped(LAMBDA b : t[a, b], B), A)
Held(t) == Sum([a \in A |-> Cardinality(t[a])], A)
Queued(t) == Sum([a \in A |-> Listed(t[a])], A)
Ones(t) == Sum([a \in A |-> Cardinality({i \in DOMAIN t[a] : t[a][i] = 1})], A)
Busy(t) == Cardinality({a \in A : t[a] = 1})
Full(t) == Cardinality({a \in A : Cardinality(t[a]) >= 2})
Left(s) == FoldLeft(LAMBDA total, x : total + x, 0, s)
Grid == g \in [A -> [B -> Int]]

THEOREM Row == ASSUME Grid, NEW a \in A, NEW b \in B, g' = [g EXCEPT ![a][b] = @ + 1]
  PROVE Rows(g') = Rows(g) + 1 BY FinA, FinB DEF Rows, Sum, Grid
THEOREM Zero == ASSUME g = [a \in A |-> [b \in B |-> 0]]
  PROVE Rows(g) = 0 BY FinA, FinB DEF Rows, Sum
THEOREM EachRow == ASSUME Grid, NEW b \in B, g' = [a \in A |-> [g[a] EXCEPT ![b] = @ + 1]]
  PROVE \A a \in A : Sum(g'[a], B) = Sum(g[a], B) + 1 BY FinA, FinB DEF Sum, Grid
THEOREM Column == ASSUME Grid, NEW a \in A, NEW b \in B, g' = [g EXCEPT ![a][b] = 0]
  PROVE Columns(g') = Columns(g) - g[a][b] BY FinA, FinB DEF Columns, MapThenSumSet, MapThenFoldSet, Grid
THEOREM Pair == ASSUME g \in [A \X B -> Int], NEW a \in A, NEW b \in B, g' = [g EXCEPT ![a, b] = @ + 2]
  PROVE Pairs(g') = Pairs(g) + 2 BY FinA, FinB DEF Pairs, Mapped
THEOREM Three == ASSUME g \in [A -> Int], NEW a \in A, NEW b \in A \ {a}, NEW c \in A \ {a, b}, g' = [g EXCEPT ![a] = 0, ![b] = 0, ![c] = 0]
  PROVE Sum(g', A) = Sum(g, A) - (g[a] + g[b] + g[c]) BY FinA, FinB DEF Sum
THEOREM Taken == ASSUME g \in [A -> SUBSET B], NEW a \in A, NEW b \in B \ g[a], g' = [g EXCEPT ![a] = @ \cup {b}]
  PROVE Held(g') = Held(g) + 1 BY FinA, FinB DEF Held, Sum
THEOREM Received == ASSUME q \in [A -> Seq(Int)], NEW a \in A, Len(q[a]) > 0, q' = [q EXCEPT ![a] = Tail(@)]
  PROVE Queued(q') = Queued(q) - Head(q[a]) BY FinA, FinB DEF Queued, Sum, Listed
THEOREM Token == ASSUME q \in [A -> Seq(Int)], NEW a \in A, Len(q[a]) > 0, q[a][1] = 1, q' = [q EXCEPT ![a] = Tail(@)]
  PROVE Ones(q') = Ones(q) - 1 BY FinA, FinB DEF Ones, Sum
THEOREM Two == ASSUME g \in [A -> Int], NEW a \in A, NEW b \in A \ {a}, g[a] = 0, g[b] = 0, g' = [g EXCEPT ![a] = 1, ![b] = 1]
  PROVE Busy(g') = Busy(g) + 2 BY FinA, FinB DEF Busy
THEOREM Filled == ASSUME g \in [A -> SUBSET B], NEW a \in A, NEW b \in B \ g[a], Cardinality(g[a]) = 1, g' = [g EXCEPT ![a] = @ \cup {b}]
  PROVE Full(g') = Full(g) + 1 BY FinA, FinB DEF Full
THEOREM Folded == ASSUME q \in Seq(Int), Len(q) > 0, q' = Tail(q)
  PROVE Left(q') = Left(q) - Head(q) BY DEF Left, FoldLeft, MapThenFoldSet, Max
THEOREM Joined == ASSUME q \in Seq(Int), n \in Seq(Int), q' = q \o n
  PROVE SumFunction(q') = SumFunction(q) + SumFunction(n) BY DEF SumFunction, SumFunctionOnSet, FoldFunctionOnSet, MapThenFoldSet
THEOREM Added == ASSUME IsABag(g), DOMAIN g \subseteq [from : A, to : B], NEW m, g' = BagAdd(g, m)
  PROVE BagCardinality(g') = BagCardinality(g) + 1 BY FinA, FinB DEF BagAdd, IsABag
THEOREM Merged == ASSUME IsABag(g), IsFiniteSet(DOMAIN g)
  PROVE BagCardinality(g (+) SetToBag(A)) = BagCardinality(g) + Cardinality(A) BY FinA
THEOREM Mirrored == ASSUME q \in Seq(A), g = ToBag(q), NEW m, q' = Append(q, m), g' = g (+) SetToBag({m})
  PROVE g' = ToBag(q') BY DEF ToBag, Range, (+), SetToBag
THEOREM Dealt == ASSUME q \in Seq(A), g \in Seq(A), n \in Seq(A), ToBag(q) (+) ToBag(g) = ToBag(n), q # <<>>
  PROVE ToBag(Tail(q)) (+) ToBag(Append(g, Head(q))) = ToBag(n) BY DEF ToBag, Range, (+), SetToBag
THEOREM Grown == ASSUME IsFiniteSet(DOMAIN g), NEW a, NEW b, g' = [x \in DOMAIN g \cup {a} \cup {b} |-> 1]
  PROVE IsFiniteSet(DOMAIN g') OBVIOUS
THEOREM Positive == ASSUME g \in [A -> Nat]
  PROVE \A a \in A : (CHOOSE k \in Nat \ {0} : \A x \in A : k > g[x]) > g[a] BY FinA
THEOREM Numbers == ASSUME q \in Seq(Int), Len(q) > 0
  PROVE ToBag(Tail(q)) = ToBag(q) (-) SetToBag({Head(q)}) BY DEF ToBag, Range, (-), SetToBag
====
