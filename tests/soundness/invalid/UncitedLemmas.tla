---- MODULE UncitedLemmas ----
\* The lemmas that need no citation hold only for finite sets, for numbers, and in one state.
EXTENDS Integers, Sequences, FiniteSets, TLAPS
CONSTANTS S, T, a, n
VARIABLES x, y
Same(e) == e' = e
Is(e) == x = e

\* S is Nat
THEOREM Size01 == Cardinality(S \cup {a}) >= Cardinality(S) OBVIOUS
\* S is Nat: its cardinality is unspecified
THEOREM Size02 == Cardinality(S) = 0 => S = {} OBVIOUS
\* S is Nat
THEOREM Size03 == IsFiniteSet(S \ T) /\ IsFiniteSet(S \cap {a}) => IsFiniteSet(S) OBVIOUS
\* a and n need not be integers
THEOREM Size04 == a <= n => Cardinality(a .. n) = (n - a) + 1 OBVIOUS
\* a function on Nat has a Len, too
THEOREM Size05 == Len(a) \in Nat => Cardinality(DOMAIN a) = Len(a) OBVIOUS
\* the image of Nat under a constant map is finite
THEOREM Size06 == IsFiniteSet({0 : i \in S}) => IsFiniteSet(S) OBVIOUS
\* x = 0, 1 and S = {0, 1}: the filter of the next state is another
THEOREM Size07 == IsFiniteSet(S) => Cardinality({i \in S : i <= x})' = Cardinality({i \in S : i <= x}) OBVIOUS
\* x = 0, 1 and S = {}: the filter is applied to the value of x, which is rigid
THEOREM Size08 == ASSUME IsFiniteSet(S), x \notin S, ~Same(x)
          PROVE  Cardinality({i \in S \cup {x} : Same(i)}) = Cardinality({i \in S : Same(i)}) OBVIOUS
\* the same under ENABLED
THEOREM Size09 == ASSUME IsFiniteSet(S), x \notin S, ENABLED (x' # x)
          PROVE  Cardinality({i \in S \cup {x} : ENABLED (i' # i)}) = Cardinality({i \in S : ENABLED (i' # i)}) + 1
OBVIOUS
\* x is injective now, and constant in the next state
THEOREM Size10 == ASSUME IsFiniteSet(S), \A i, j \in S : x[i] = x[j] => i = j
          PROVE  Cardinality({x'[i] : i \in S}) = Cardinality(S) OBVIOUS
\* S is {} and T is Nat
THEOREM Size11 == IsFiniteSet(S \X T) => IsFiniteSet(T) OBVIOUS
\* S is Nat
THEOREM Size12 == Cardinality(SUBSET S) = 2 ^ Cardinality(S) OBVIOUS
\* Int has no least element
THEOREM Least01 == ASSUME S \subseteq Int, S # {} PROVE (CHOOSE i \in S : \A j \in S : i <= j) \in S OBVIOUS
\* a finite set of strings
THEOREM Least02 == ASSUME IsFiniteSet(S), S # {} PROVE (CHOOSE i \in S : \A j \in S : j <= i) \in S OBVIOUS
\* the values are naturals now, but not in the next state
THEOREM Least03 == ASSUME S # {}, \A i \in S : x[i] \in Nat
           PROVE  (CHOOSE i \in S : \A j \in S : x'[i] <= x'[j]) \in S OBVIOUS
\* the two sides are read in different states
THEOREM Least04 == ASSUME S # {}, \A i \in S : x[i] \in Nat /\ x'[i] \in Nat
           PROVE  (CHOOSE i \in S : \A j \in S : x'[i] <= x[j]) \in S OBVIOUS
\* the bound is no number
THEOREM Least05 == ASSUME S \subseteq Int, S # {}, \A i \in S : i <= a
           PROVE  (CHOOSE i \in S : \A j \in S : j <= i) \in S OBVIOUS
\* 0 ^ 0 is unspecified
THEOREM Power01 == n = 0 => n ^ n = 1 OBVIOUS
\* a is 0 and n is 1
THEOREM Power02 == a \in Int /\ n \in Nat /\ n > 0 => a ^ n = a * a ^ (n - 1) OBVIOUS
\* n is -1
THEOREM Power03 == n \in Int => 2 ^ n \in Nat OBVIOUS
\* a is no number
THEOREM Power04 == n = 1 => a ^ n = a OBVIOUS
\* a is -1 and n is 1
THEOREM Power05 == a \in Int /\ a # 0 /\ n \in Nat => a ^ n > 0 OBVIOUS
\* x = 1, -1: the exponent is natural only now
THEOREM Power06 == x \in Nat /\ x' \in Int => (2 ^ x)' > 0 /\ (2 ^ x)' \in Nat OBVIOUS
====
