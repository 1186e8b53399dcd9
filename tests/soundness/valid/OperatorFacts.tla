---- MODULE OperatorFacts ----
\* Facts about sums and choices, as the search guesses them.
EXTENDS Integers, Sequences, FiniteSets, SequenceTheorems, TLAPS
CONSTANT rank

RECURSIVE Sum(_)
Sum(q) == IF q = <<>> THEN 0 ELSE Head(q) + Sum(Tail(q))
Max(S) == CHOOSE x \in S : \A y \in S : y <= x
Best(S) == CHOOSE x \in S : \A y \in S : rank[y] <= rank[x]

THEOREM TypeOfSum == \A q \in Seq(Int) : Sum(q) \in Int
<1> DEFINE P(q) == Sum(q) \in Int
<1>1. P(<<>>) BY DEF Sum
<1>2. ASSUME NEW q \in Seq(Int), q # <<>>, P(Tail(q)) PROVE P(q) BY <1>2 DEF Sum
<1>3. \A q \in Seq(Int) : P(q)
  <2> HIDE DEF P
  <2> QED BY <1>1, <1>2, SequencesInductionTail
<1> QED BY <1>3

THEOREM SumOfTail == ASSUME NEW q \in Seq(Int), q # <<>> PROVE Sum(q) = Head(q) + Sum(Tail(q))
  BY DEF Sum

THEOREM MaxOfBounded == ASSUME NEW n \in Nat, NEW S \in SUBSET (0..n), S # {} PROVE Max(S) \in S
  BY DEF Max

THEOREM MaxOfNonempty == ASSUME NEW S \in SUBSET Nat, S # {}, IsFiniteSet(S) PROVE Max(S) \in S
  BY DEF Max

THEOREM BestIsMember == ASSUME NEW S, IsFiniteSet(S), S # {}, rank \in [S -> Nat] PROVE Best(S) \in S
  BY DEF Best
====
