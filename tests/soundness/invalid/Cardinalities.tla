---- MODULE Cardinalities ----
\* Sizes of sets that may be infinite, or that are counted wrongly.
EXTENDS Integers, FiniteSets, TLAPS

CONSTANT S, T
ASSUME SFinite == IsFiniteSet(S)
ASSUME TFinite == IsFiniteSet(T)
Quorum == {Q \in SUBSET S : 2 * Cardinality(Q) > Cardinality(S)}
Half == {Q \in SUBSET S : 2 * Cardinality(Q) >= Cardinality(S)}

\* S may be infinite
THEOREM Crd01 == \A P, Q \in Quorum : P \cap Q # {}
BY DEF Quorum
\* two halves need not meet, nor three majorities
THEOREM Crd02 == \A P, Q \in Half : P \cap Q # {}
BY SFinite DEF Half
THEOREM Crd03 == \A A, B, C \in Quorum : A \cap B \cap C # {}
BY SFinite DEF Quorum
\* x may be in U
THEOREM Crd04 == ASSUME NEW U, IsFiniteSet(U), NEW x PROVE Cardinality(U \cup {x}) = Cardinality(U) + 1
OBVIOUS
THEOREM Crd05 == ASSUME NEW U, IsFiniteSet(U), NEW x PROVE Cardinality(U \ {x}) = Cardinality(U) - 1
OBVIOUS
\* n may be negative
THEOREM Crd06 == ASSUME NEW n \in Int PROVE Cardinality(1 .. n) = n
OBVIOUS
\* one of two factors is finite
THEOREM Crd07 == ASSUME NEW U PROVE IsFiniteSet(S \X U)
BY SFinite
\* different elements may have one image
THEOREM Crd08 == ASSUME NEW f PROVE Cardinality({f[x] : x \in S}) = Cardinality(S)
BY SFinite
\* they may overlap, and so may elements of a list
THEOREM Crd09 == Cardinality(S \cup T) = Cardinality(S) + Cardinality(T)
BY SFinite, TFinite
THEOREM Crd10 == ASSUME NEW a, NEW b PROVE Cardinality({a, b}) = 2
OBVIOUS
\* a part that is smaller by count may be no part
THEOREM Crd11 == Cardinality(S) <= Cardinality(T) => S \subseteq T
BY SFinite, TFinite
\* the parts of an infinite set may be infinite
THEOREM Crd12 == ASSUME NEW U, NEW V \in SUBSET U PROVE IsFiniteSet(V)
OBVIOUS
THEOREM Crd13 == ASSUME NEW U, NEW V \in SUBSET U, Cardinality(U) = Cardinality(V) PROVE U = V
OBVIOUS
THEOREM Crd14 == ASSUME Cardinality(S) = 2, NEW x \in S, NEW y \in S PROVE x = y
BY SFinite
\* the facts about sizes do not contradict one another
THEOREM Crd15 == ASSUME Cardinality(S \cap T) = 1, Cardinality(S \cup T) = 3, Cardinality(S \ T) = 1 PROVE FALSE
BY SFinite, TFinite
\* the ends of the interval may be no numbers
THEOREM Crd16 == ASSUME NEW n, NEW W \in SUBSET (1 .. n) PROVE IsFiniteSet(W)
OBVIOUS
\* one factor is infinite
THEOREM Crd17 == ASSUME NEW n \in Nat, NEW W, W \subseteq (1 .. n) \X Nat PROVE Cardinality(W) \in Nat
OBVIOUS
\* another set is the subset of the interval
THEOREM Crd18 == ASSUME NEW n \in Nat, NEW V \in SUBSET (1 .. n), NEW W, V \subseteq W PROVE IsFiniteSet(W)
OBVIOUS
\* the subset may be all of the interval
THEOREM Crd19 == ASSUME NEW n \in Nat \ {0}, NEW W \in SUBSET (1 .. n) PROVE Cardinality(W) < n
OBVIOUS
\* T may be infinite
THEOREM Crd20 == ASSUME NEW old, NEW new, IsFiniteSet(old), new = old \cup {<<x, 1>> : x \in S} \cup {<<x, 2>> : x \in T}
  PROVE IsFiniteSet(new)
BY SFinite
\* a may be b
Pairs(F) == F \subseteq SUBSET S /\ \A p \in F : Cardinality(p) = 2
THEOREM Crd21 == ASSUME NEW old, NEW new, NEW a \in S, NEW b \in S, Pairs(old), new = old \cup {{a, b}} PROVE Pairs(new)
BY DEF Pairs
\* the set may have two elements already
Small(f) == f \in [S -> SUBSET S] /\ \A x \in S : IsFiniteSet(f[x]) /\ Cardinality(f[x]) <= 2
THEOREM Crd22 == ASSUME NEW old, NEW new, NEW a \in S, NEW b \in S, Small(old), new = [old EXCEPT ![a] = @ \cup {b}] PROVE Small(new)
BY DEF Small
\* b may be there already
Three(f) == f \in [T -> SUBSET S] /\ \A x \in T : Cardinality(f[x]) = 3
THEOREM Crd23 == ASSUME NEW old, NEW new, NEW x \in T, NEW a \in old[x], NEW b \in S, Three(old),
    new = [old EXCEPT ![x] = (@ \ {a}) \cup {b}]
  PROVE Three(new)
BY SFinite DEF Three
\* the removed set may lie outside the old one
THEOREM Crd24 == ASSUME NEW old \in SUBSET S, NEW new, NEW out \in SUBSET S, NEW in \in SUBSET S, NEW a,
    Cardinality(in) <= Cardinality(out), new = ((old \ out) \cup {x \in in : x \notin T}) \ {a}
  PROVE Cardinality(new) <= Cardinality(old)
BY SFinite
\* a filtered set and its domain: the last element may be the changed one
THEOREM CrdDomain1 ==
  ASSUME NEW f \in [S -> BOOLEAN], NEW e \in S, Cardinality({x \in S : f[x]}) < Cardinality(S)
  PROVE  \E x \in S : ~[f EXCEPT ![e] = TRUE][x]
BY SFinite
\* S may be infinite, so its size says nothing
THEOREM CrdDomain2 ==
  ASSUME NEW f \in [S -> BOOLEAN], NEW e \in S, Cardinality({x \in S : f[x]}) < Cardinality(S) - 1
  PROVE  \E x \in S : ~[f EXCEPT ![e] = TRUE][x]
OBVIOUS
\* they may differ in more than the changed element
THEOREM CrdDomain3 ==
  ASSUME NEW f \in [S -> BOOLEAN], NEW e \in S, [f EXCEPT ![e] = TRUE][e]
  PROVE  Cardinality(S) <= Cardinality({x \in S : f[x]}) + 1
BY SFinite
====
