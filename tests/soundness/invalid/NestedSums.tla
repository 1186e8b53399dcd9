---- MODULE NestedSums ----
\* The laws of sums have conditions, also for inner sums, counts and bags.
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

\* the inner index may be outside its set
THEOREM Row1 == ASSUME Grid, NEW a \in A, NEW b, g' = [g EXCEPT ![a][b] = @ + 1]
  PROVE Rows(g') = Rows(g) + 1 BY FinA, FinB DEF Rows, Sum, Grid
\* the inner set may be infinite
THEOREM Row2 == ASSUME Grid, NEW a \in A, NEW b \in B, g' = [g EXCEPT ![a][b] = @ + 1]
  PROVE Rows(g') = Rows(g) + 1 BY FinA DEF Rows, Sum, Grid
\* the other rows need not hold numbers
THEOREM Row4 == ASSUME NEW Z, g \in [A -> [B -> Z]], NEW a \in A, NEW b \in B, g' = [g EXCEPT ![a][b] = @ + 1]
  PROVE Rows(g') = Rows(g) + 1 BY FinA, FinB DEF Rows, Sum, Grid
\* the rows are not zero
THEOREM Zero1 == ASSUME g = [a \in A |-> [b \in B |-> 1]]
  PROVE Rows(g) = 0 BY FinA, FinB DEF Rows, Sum
\* all rows change, and not just one
THEOREM EachRow1 == ASSUME Grid, NEW b \in B, g' = [a \in A |-> [g[a] EXCEPT ![b] = @ + 1]]
  PROVE Sum([a \in A |-> Sum(g'[a], B)], A) = Sum([a \in A |-> Sum(g[a], B)], A) + 1 BY FinA, FinB DEF Sum, Grid
\* the pair is turned round
THEOREM Pair1 == ASSUME g \in [A \X B -> Int], NEW a \in A, NEW b \in B, g' = [g EXCEPT ![b, a] = @ + 2]
  PROVE Pairs(g') = Pairs(g) + 2 BY FinA, FinB DEF Pairs, Mapped
\* two places may be the same
THEOREM Three1 == ASSUME g \in [A -> Int], NEW a \in A, NEW b \in A \ {a}, NEW c \in A \ {a}, g' = [g EXCEPT ![a] = 0, ![b] = 0, ![c] = 0]
  PROVE Sum(g', A) = Sum(g, A) - (g[a] + g[b] + g[c]) BY FinA, FinB DEF Sum
\* the sets may be infinite
THEOREM Taken2 == ASSUME g \in [A -> SUBSET B], NEW a \in A, NEW b \in B \ g[a], g' = [g EXCEPT ![a] = @ \cup {b}]
  PROVE Held(g') = Held(g) + 1 BY FinA DEF Held, Sum
\* the queue may be empty
THEOREM Received1 == ASSUME q \in [A -> Seq(Int)], NEW a \in A, q' = [q EXCEPT ![a] = Tail(@)]
  PROVE Queued(q') = Queued(q) - Head(q[a]) BY FinA, FinB DEF Queued, Sum, Listed
\* the head may not count
THEOREM Token1 == ASSUME q \in [A -> Seq(Int)], NEW a \in A, Len(q[a]) > 0, q' = [q EXCEPT ![a] = Tail(@)]
  PROVE Ones(q') = Ones(q) - 1 BY FinA, FinB DEF Ones, Sum
\* the two may be the same
THEOREM Two1 == ASSUME g \in [A -> Int], NEW a \in A, NEW b \in A, g[a] = 0, g[b] = 0, g' = [g EXCEPT ![a] = 1, ![b] = 1]
  PROVE Busy(g') = Busy(g) + 2 BY FinA, FinB DEF Busy
\* the count may be infinite
THEOREM Two2 == ASSUME g \in [A -> Int], NEW a \in A, NEW b \in A \ {a}, g[a] = 0, g[b] = 0, g' = [g EXCEPT ![a] = 1, ![b] = 1]
  PROVE Busy(g') = Busy(g) + 2 BY FinB DEF Busy
\* it was full before
THEOREM Filled1 == ASSUME g \in [A -> SUBSET B], NEW a \in A, NEW b \in B \ g[a], Cardinality(g[a]) = 2, g' = [g EXCEPT ![a] = @ \cup {b}]
  PROVE Full(g') = Full(g) + 1 BY FinA, FinB DEF Full
\* the queue may be empty
THEOREM Folded1 == ASSUME q \in Seq(Int), q' = Tail(q)
  PROVE Left(q') = Left(q) - Head(q) BY DEF Left, FoldLeft, MapThenFoldSet, Max
\* it has no length
THEOREM Joined1 == ASSUME q \in Seq(Int), n \in [0..1 -> Int], q' = q \o n
  PROVE SumFunction(q') = SumFunction(q) + SumFunction(n) BY DEF SumFunction, SumFunctionOnSet, FoldFunctionOnSet, MapThenFoldSet
\* there may be infinitely many records
THEOREM Added1 == ASSUME IsABag(g), DOMAIN g \subseteq [from : A, to : Nat], NEW m, g' = BagAdd(g, m)
  PROVE BagCardinality(g') = BagCardinality(g) + 1 BY FinA, FinB DEF BagAdd, IsABag
\* the set may be infinite
THEOREM Merged1 == ASSUME IsABag(g), IsFiniteSet(DOMAIN g)
  PROVE BagCardinality(g (+) SetToBag(A)) = BagCardinality(g) + Cardinality(A) OBVIOUS
\* another element is added
THEOREM Mirrored1 == ASSUME q \in Seq(A), g = ToBag(q), NEW m, q' = Append(q, m), g' = g (+) SetToBag({n})
  PROVE g' = ToBag(q') BY DEF ToBag, Range, (+), SetToBag
\* it may be no function
THEOREM Mirrored2 == ASSUME q \in Seq(A), g = ToBag(q), NEW m, q' = Append(q, m), DOMAIN g' = DOMAIN ToBag(q'), \A x \in DOMAIN g' : g'[x] = ToBag(q')[x]
  PROVE g' = ToBag(q') BY DEF ToBag, Range, (+), SetToBag
\* the counts differ
THEOREM Mirrored3 == ASSUME q \in Seq(A), DOMAIN g = Range(q), IsABag(g), NEW m, q' = Append(q, m), g' = g (+) SetToBag({m})
  PROVE g' = ToBag(q') BY DEF ToBag, Range, (+), SetToBag
\* there may be no card
THEOREM Dealt2 == ASSUME q \in Seq(A), g \in Seq(A), n \in Seq(A), ToBag(q) (+) ToBag(g) = ToBag(n)
  PROVE ToBag(Tail(q)) (+) ToBag(Append(g, Head(q))) = ToBag(n) BY DEF ToBag, Range, (+), SetToBag
\* a whole set is added
THEOREM Grown1 == ASSUME IsFiniteSet(DOMAIN g), NEW a, NEW b, g' = [x \in DOMAIN g \cup {a} \cup {b} \cup n |-> 1]
  PROVE IsFiniteSet(DOMAIN g') OBVIOUS
\* there may be no bound
THEOREM Positive1 == ASSUME g \in [A -> Nat]
  PROVE \A a \in A : (CHOOSE k \in Nat \ {0} : \A x \in A : k > g[x]) > g[a] OBVIOUS
\* the domain may have no such number
THEOREM Positive2 == ASSUME g \in [A -> Nat]
  PROVE \A a \in A : (CHOOSE k \in 0..9 : \A x \in A : k > g[x]) > g[a] BY FinA
\* the other entries may be negative
THEOREM Column1 == ASSUME Grid, NEW a \in A, NEW b \in B PROVE Columns(g) >= g[a][b]
  BY FinA, FinB DEF Columns, MapThenSumSet, MapThenFoldSet, Grid
\* the element may not count
THEOREM Single1 == ASSUME NEW a PROVE Cardinality({i \in DOMAIN <<a>> : <<a>>[i] = 1}) = 1 OBVIOUS
\* the bags agree only on numbers, or only on other values
THEOREM Numbers1 == ASSUME q \in Seq(Int) PROVE ToBag(q) (+) SetToBag({"a"}) = ToBag(q) BY DEF ToBag, Range, (+), SetToBag
THEOREM Numbers2 == ASSUME q \in Seq(Int) PROVE ToBag(q) (+) SetToBag({1}) = ToBag(q) BY DEF ToBag, Range, (+), SetToBag
====
