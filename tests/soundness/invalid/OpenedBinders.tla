---- MODULE OpenedBinders ----
\* Expanded definitions put binders of one name inside one another.  The rules must keep them apart.
EXTENDS Integers, Sequences, FiniteSets, TLAPS
CONSTANTS S, T, P(_), R(_, _), a, b, f
VARIABLES x, y

Other(e) == \E i \in S : i # e
Row(e) == [i \in S |-> <<i, e>>]
Above(e) == {i \in Nat : i > e}
Some(e) == CHOOSE i \in Nat : i > e
Image(e) == {i + e : i \in 1..2}
All(e) == \A i \in e, j \in e : R(i, j)
Max(U) == CHOOSE i \in U : \A j \in U : j <= i
Plus(e) == LET i == 1 IN i + e
Twice(F(_), e) == LET i == F(e) IN F(i)

\* S may have two elements.
THEOREM Opb01 == \A i \in S : ~Other(i)
BY DEF Other

\* The second component is the outer i.
THEOREM Opb02 == \A i \in S : \A j \in S : Row(i)[j] = <<j, j>>
BY DEF Row

\* Above(i) contains i + 1.
THEOREM Opb03 == \A i \in Nat : Above(i) = {}
BY DEF Above

\* The two choices have different predicates.
THEOREM Opb04 == \A i \in Nat : Some(i) = Some(0)
BY DEF Some

\* Image(0) is {1, 2}.
THEOREM Opb05 == \A i \in {0} : Image(i) = {2, 4}
BY DEF Image

\* False for T = {}.  Both domains are the outer i.
THEOREM Opb06 == ASSUME \A i \in T : All(i), a \in S, b \in a PROVE R(a, b)
BY DEF All

\* The functions differ: the arguments of R are exchanged.
THEOREM Opb07 == [i \in S, j \in S |-> R(i, j)] = [j \in S, i \in S |-> R(i, j)]
OBVIOUS

\* The left function is constant for a given i, the right one is the identity.
THEOREM Opb08 == \A i \in S : [j \in S |-> i] = [j \in S |-> j]
OBVIOUS

\* Nat has no greatest element.
THEOREM Opb09 == \A j \in {Nat} : Max(j) \in Nat /\ \A k \in Nat : k <= Max(j)
BY DEF Max

\* Plus(5) is 6.
THEOREM Opb10 == \A i \in {5} : Plus(i) = 2
BY DEF Plus

\* The value is 0 + 3 + 3: the i in the LAMBDA is the outer one.
THEOREM Opb11 == \A i \in {3} : Twice(LAMBDA u : u + i, 0) # 6
BY DEF Twice

\* Two witnesses with one name may differ.
THEOREM Opb12 == ASSUME \E i \in S : P(i), \E i \in T : ~P(i) PROVE FALSE
OBVIOUS

\* The witness of the assumption is not the arbitrary element of the goal.
THEOREM Opb13 == ASSUME \E i \in S : P(i) PROVE \A i \in S : P(i)
OBVIOUS

\* The witnesses in the two cases need not satisfy the other case.
THEOREM Opb14 == ASSUME (\E i \in S : x' = i /\ P(i)) \/ (\E i \in T : x' = i) PROVE P(x')
OBVIOUS

\* S may be empty: a universal hypothesis gives no element.
THEOREM Opb15 == ASSUME \A i \in S : P(i) /\ FALSE PROVE FALSE
OBVIOUS

\* An existential quantifier does not distribute over a conjunction.
THEOREM Opb16 == ASSUME ~\E i \in S : P(i) /\ R(i, i) PROVE ~\E i \in S : P(i)
OBVIOUS

\* A universal quantifier does not distribute over a disjunction.
THEOREM Opb17 == ASSUME \A i \in S : P(i) \/ R(i, i) PROVE (\A i \in S : P(i)) \/ (\A i \in S : R(i, i))
OBVIOUS

\* The witness a need not be in the domain of j.
THEOREM Opb18 == ASSUME a \in S, R(a, a) PROVE \E i \in S : \E j \in i : R(i, j)
OBVIOUS

\* T may be empty, so that the second variable has no value.
THEOREM Opb19 == ASSUME a \in S, P(a) PROVE \E i \in S, j \in T : P(i)
OBVIOUS

\* T may be empty, so that the assumption says nothing.
THEOREM Opb20 == ASSUME \A i \in S, j \in T : P(i), a \in S PROVE P(a)
OBVIOUS

\* The equation holds under a premise only.
THEOREM Opb21 == ASSUME P(a) => f[a] = b, R(f[a], a) PROVE R(b, a)
OBVIOUS

\* The equation is about the present state.
THEOREM Opb22 == ASSUME Len(x) = a, P(Len(x))' PROVE P(a)
OBVIOUS

\* The negated goal is rewritten to a value that need not be Boolean; P(a) may be false.
THEOREM Opb23 == ASSUME (~P(a)) = b PROVE P(a)
OBVIOUS

\* The element may be in T.
THEOREM Opb24 == ASSUME x \in {a, b} \cup T, P(a), P(b) PROVE P(x)
OBVIOUS

\* The set is a singleton for a = 0: the i in the image is not the outer one.
THEOREM Opb25 == \A i \in {0} : Cardinality({i * j : j \in 1..2}) = 2
OBVIOUS

\* The domain of the inner function is another set, so its value at i is unspecified.
THEOREM Opb26 == ASSUME \A i \in T : [j \in S |-> 0][i] = 1, a \in T PROVE FALSE
OBVIOUS

\* With TAKE, the domain of the second variable still is the outer set.
THEOREM Opb27 == ASSUME \A i \in S : \A j \in i : R(i, j) PROVE \A i \in {S} : All(i)
<1> TAKE k \in {S}
<1> TAKE m \in k, n \in k
<1> QED OBVIOUS

\* The witness is the present value of x, which the prime does not change.
THEOREM Opb28 == \E i, j : i = x /\ j = y /\ i' = x' /\ j' = y'
<1> WITNESS x, y
<1> QED OBVIOUS

\* The tuple pattern has the name of the variable that stands for the pair.
THEOREM Opb29 == \A i_j_ \in {<<1, 2>>} : {<<i, j>> \in {<<3, 4>>} : i_j_ = <<i, j>>} # {}
OBVIOUS

\* The next value of x is not the bound variable x_next.
THEOREM Opb30 == \A x_next \in {1} : ~ENABLED (x' # x_next)
BY ExpandENABLED
====
