---- MODULE UnexpandedRecursiveLets ----
\* An operator with a recursive LET gives equal values for equal arguments.  Its equation adds only the base case.
EXTENDS Integers
VARIABLES x, y

Cost(n) == IF n = 0 THEN 0
           ELSE LET RECURSIVE Sum(_)
                    Sum(i) == IF i <= 0 THEN 0 ELSE i + Sum(i - 1)
                IN Sum(n)
\* This one also reads a variable.
Rest(n) == LET RECURSIVE Sum(_)
               Sum(i) == IF i <= 0 THEN y ELSE i + Sum(i - 1)
           IN Sum(n)

LEMMA CostDefinition ==
  \A n : Cost(n) = IF n = 0 THEN 0
                   ELSE LET RECURSIVE Sum(_)
                            Sum(i) == IF i <= 0 THEN 0 ELSE i + Sum(i - 1)
                        IN Sum(n)
  BY DEF Cost

THEOREM ChangedArgument == x \in Nat /\ y = Cost(x) /\ x' = x + 1 /\ y' = y => (y = Cost(x))'
  BY CostDefinition
THEOREM GuardOfTheOldValue == x \in Nat /\ Cost(x) <= 5 /\ x' = x + 1 => (Cost(x) <= 5)'
  BY CostDefinition
THEOREM BeyondTheBaseCase == Cost(1) = 0
  BY CostDefinition
THEOREM ChangedVariableInside == x = 0 /\ y = 0 /\ x' = x /\ y' = 1 => Rest(x)' = Rest(x)
  OBVIOUS
THEOREM ChangedVariableInsideExpanded == x = 0 /\ y = 0 /\ x' = x /\ y' = 1 => Rest(x)' = Rest(x)
  BY DEF Rest
====
