---- MODULE WrongOperatorFacts ----
\* Wrong guesses about sums and choices, with the proofs of the right ones in OperatorFacts.
EXTENDS Integers, Sequences, FiniteSets, SequenceTheorems, TLAPS
CONSTANT rank

RECURSIVE Sum(_)
Sum(q) == IF q = <<>> THEN 0 ELSE Head(q) + Sum(Tail(q))
RECURSIVE Total(_)
Total(S) == IF S = {} THEN 0 ELSE LET x == CHOOSE y \in S : TRUE IN x + Total(S \ {x})
Max(S) == CHOOSE x \in S : \A y \in S : y <= x
Best(S) == CHOOSE x \in S : \A y \in S : rank[y] < rank[x]

\* Sum(<<-1>>) = -1
THEOREM TypeOfSum == \A q \in Seq(Int) : Sum(q) \in Nat
<1> DEFINE P(q) == Sum(q) \in Nat
<1>1. P(<<>>) BY DEF Sum
<1>2. ASSUME NEW q \in Seq(Int), q # <<>>, P(Tail(q)) PROVE P(q) BY <1>2 DEF Sum
<1>3. \A q \in Seq(Int) : P(q)
  <2> HIDE DEF P
  <2> QED BY <1>1, <1>2, SequencesInductionTail
<1> QED BY <1>3

\* Sum(<<2>>) = 2
THEOREM SumOfTail == ASSUME NEW q \in Seq(Int), q # <<>> PROVE Sum(q) = 1 + Sum(Tail(q))
  BY DEF Sum

\* S = {1} and x = 1
THEOREM TotalWithMember == ASSUME NEW S \in SUBSET Nat, IsFiniteSet(S), NEW x \in Nat
                           PROVE  Total(S \cup {x}) = Total(S) + x
  BY DEF Total

\* The empty set has no witness.
THEOREM MaxOfBounded == ASSUME NEW n \in Nat, NEW S \in SUBSET (0..n) PROVE Max(S) \in S
  BY DEF Max

\* Nat has no greatest element.
THEOREM MaxOfNonempty == ASSUME NEW S \in SUBSET Nat, S # {} PROVE Max(S) \in S
  BY DEF Max

\* No rank is below itself.
THEOREM BestIsMember == ASSUME NEW S, IsFiniteSet(S), S # {}, rank \in [S -> Nat] PROVE Best(S) \in S
  BY DEF Best
====
