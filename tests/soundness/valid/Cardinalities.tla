---- MODULE Cardinalities ----
\* What follows from the sizes of finite sets, without a theorem of FiniteSetTheorems.
EXTENDS Integers, FiniteSets, TLAPS

CONSTANT S, T
ASSUME SFinite == IsFiniteSet(S)
ASSUME TFinite == IsFiniteSet(T)
Quorum == {Q \in SUBSET S : 2 * Cardinality(Q) > Cardinality(S)}
Big == {Q \in SUBSET S : 3 * Cardinality(Q) > 2 * Cardinality(S)}

THEOREM Crd01 == \A P, Q \in Quorum : P \cap Q # {}
BY SFinite DEF Quorum
THEOREM Crd02 == \A A, B, C \in Big : A \cap B \cap C # {}
BY SFinite DEF Big
THEOREM Crd03 == ASSUME NEW U, IsFiniteSet(U), NEW x, x \notin U PROVE Cardinality(U \cup {x}) = Cardinality(U) + 1
OBVIOUS
THEOREM Crd04 == ASSUME NEW n \in Nat PROVE Cardinality(1 .. n) = n
OBVIOUS
THEOREM Crd05 == Cardinality(S \X T) = Cardinality(S) * Cardinality(T) /\ Cardinality(SUBSET S) = 2 ^ Cardinality(S)
BY SFinite, TFinite
THEOREM Crd06 == Cardinality({<<x, 1>> : x \in S}) = Cardinality(S)
BY SFinite
THEOREM Crd07 == S \cap T = {} => Cardinality(S \cup T) = Cardinality(S) + Cardinality(T)
BY SFinite, TFinite
THEOREM Crd08 == Cardinality({1, 2, 3}) = 3
OBVIOUS
THEOREM Crd09 == ASSUME Cardinality(S) = 1, NEW x \in S, NEW y \in S PROVE x = y
BY SFinite
\* a subset of an interval, a product or an enumeration is finite, although no fact says so
THEOREM Crd10 == ASSUME NEW n \in Nat, NEW W \in SUBSET (1 .. n), Cardinality(W) <= 1, NEW a
  PROVE Cardinality(W \ {a}) <= 1
OBVIOUS
THEOREM Crd11 == ASSUME NEW n \in Nat, NEW W, W \subseteq (1 .. n) \X {"a", "b"} PROVE Cardinality(W) \in Nat
OBVIOUS
\* the inner operands of a new value count, too
THEOREM Crd12 == ASSUME NEW old, NEW new, IsFiniteSet(old), new = old \cup {<<x, 1>> : x \in S} \cup {<<x, 2>> : x \in T}
  PROVE IsFiniteSet(new)
BY SFinite, TFinite
\* a set inside a new value is measured only under a quantifier
Pairs(F) == F \subseteq SUBSET S /\ \A p \in F : Cardinality(p) = 2
THEOREM Crd13 == ASSUME NEW old, NEW new, NEW a \in S, NEW b \in S, a # b, Pairs(old), new = old \cup {{a, b}} PROVE Pairs(new)
BY DEF Pairs
Small(f) == f \in [S -> SUBSET S] /\ \A x \in S : IsFiniteSet(f[x]) /\ Cardinality(f[x]) <= 2
THEOREM Crd14 == ASSUME NEW old, NEW new, NEW a \in S, NEW b \in S, Small(old), new = [old EXCEPT ![a] = {a, b}] PROVE Small(new)
BY DEF Small
\* an operand is finite as a part of a finite set
Three(f) == f \in [T -> SUBSET S] /\ \A x \in T : Cardinality(f[x]) = 3
THEOREM Crd15 == ASSUME NEW old, NEW new, NEW x \in T, NEW a \in old[x], NEW b \in S \ old[x], Three(old),
    new = [old EXCEPT ![x] = (@ \ {a}) \cup {b}]
  PROVE Three(new)
BY SFinite DEF Three
THEOREM Crd16 == ASSUME NEW old \in SUBSET S, NEW new, NEW out \in SUBSET old, NEW in \in SUBSET S, NEW a,
    Cardinality(in) <= Cardinality(out), new = ((old \ out) \cup {x \in in : x \notin T}) \ {a}
  PROVE Cardinality(new) <= Cardinality(old)
BY SFinite
\* each @ contains all earlier updates, so facts about these sets would fill the query
THEOREM Crd17 == ASSUME NEW old, NEW new, NEW f, NEW P \in SUBSET S, \A i \in DOMAIN old : IsFiniteSet(old[i]),
    new = [old EXCEPT ![0] = (@ \cup f[0]) \ P, ![1] = (@ \cup f[1]) \ P, ![2] = (@ \cup f[2]) \ P, ![3] = (@ \cup f[3]) \ P,
                      ![4] = (@ \cup f[4]) \ P, ![5] = (@ \cup f[5]) \ P, ![6] = (@ \cup f[6]) \ P, ![7] = (@ \cup f[7]) \ P]
  PROVE Cardinality(P) < Cardinality(S) + 1 \/ new[0] = P
BY SFinite, TFinite
====
