--------------------------- MODULE ImplicitLemmas ---------------------------
(* The lemmas that the provers use without a citation.  The encoder adds     *)
(* their instances for the finite sets and the recursions in an obligation.  *)
(* Operators are declared first, and no declaration has a domain.  The       *)
(* proofs are in other files: docs/library.md says which lemmas are proved.  *)
EXTENDS FiniteSets, Integers, Sequences

(* Small sets. *)
LEMMA SizeIsNatural ==
  ASSUME NEW S
  PROVE  IsFiniteSet(S) => Cardinality(S) \in Nat /\ (Cardinality(S) = 0 <=> S = {})

LEMMA SizeOfEmpty ==
  IsFiniteSet({}) /\ Cardinality({}) = 0

LEMMA SizeOfSingleton ==
  ASSUME NEW e
  PROVE  IsFiniteSet({e}) /\ Cardinality({e}) = 1

LEMMA AtMostOne ==
  ASSUME NEW S
  PROVE  IsFiniteSet(S) => (Cardinality(S) <= 1 <=> \A x, y \in S : x = y)

LEMMA AllEqual ==
  ASSUME NEW S
  PROVE  (\A x, y \in S : x = y) => IsFiniteSet(S)

LEMMA SizeTwo ==
  ASSUME NEW S
  PROVE  IsFiniteSet(S) /\ Cardinality(S) = 2 => \E x, y \in S : x # y /\ S = {x, y}

(* Subsets. *)
LEMMA SizeOfSubset ==
  ASSUME NEW A, NEW B
  PROVE  IsFiniteSet(B) /\ A \subseteq B =>
           IsFiniteSet(A) /\ Cardinality(A) <= Cardinality(B) /\ (Cardinality(A) = Cardinality(B) => B \subseteq A)

LEMMA DisjointSubsets ==
  ASSUME NEW A, NEW B, NEW S
  PROVE  IsFiniteSet(S) /\ A \subseteq S /\ B \subseteq S /\ A \cap B = {} =>
           /\ Cardinality(A) + Cardinality(B) <= Cardinality(S)
           /\ S \subseteq A \cup B => Cardinality(A) + Cardinality(B) = Cardinality(S)

LEMMA OverlappingSubsets ==
  ASSUME NEW A, NEW B, NEW S
  PROVE  IsFiniteSet(S) /\ A \subseteq S /\ B \subseteq S =>
           Cardinality(A) + Cardinality(B) <= Cardinality(S) + Cardinality(A \cap B)

(* One element more or less. *)
LEMMA AddElement ==
  ASSUME NEW S, NEW e
  PROVE  IsFiniteSet(S) =>
           /\ IsFiniteSet(S \cup {e})
           /\ Cardinality(S \cup {e}) = IF e \in S THEN Cardinality(S) ELSE Cardinality(S) + 1

LEMMA RemoveElement ==
  ASSUME NEW S, NEW e
  PROVE  IsFiniteSet(S) =>
           /\ IsFiniteSet(S \ {e})
           /\ Cardinality(S \ {e}) = IF e \in S THEN Cardinality(S) - 1 ELSE Cardinality(S)

LEMMA OneMore ==
  ASSUME NEW S, NEW e, NEW n
  PROVE  IsFiniteSet(S) /\ Cardinality(S) = n =>
           IsFiniteSet(S \cup {e}) /\ Cardinality(S \cup {e}) = n + (IF e \in S THEN 0 ELSE 1)

LEMMA DifferByOne ==
  ASSUME NEW A, NEW B, NEW e
  PROVE  (\A x : x # e => (x \in A <=> x \in B)) =>
           /\ IsFiniteSet(A) <=> IsFiniteSet(B)
           /\ IsFiniteSet(A) => Cardinality(A) + (IF e \in B THEN 1 ELSE 0)
                                = Cardinality(B) + (IF e \in A THEN 1 ELSE 0)

(* Sets by their operator. *)
LEMMA SizeOfInterval ==
  ASSUME NEW a, NEW b
  PROVE  a \in Int /\ b \in Int =>
           IsFiniteSet(a .. b) /\ Cardinality(a .. b) = IF a <= b THEN (b - a) + 1 ELSE 0

LEMMA SizeOfIndices ==
  ASSUME NEW s
  PROVE  Len(s) \in Nat /\ DOMAIN s = 1 .. Len(s) =>
           IsFiniteSet(DOMAIN s) /\ Cardinality(DOMAIN s) = Len(s)

LEMMA IntersectionLeft ==
  ASSUME NEW A, NEW B
  PROVE  IsFiniteSet(A) => IsFiniteSet(A \cap B) /\ Cardinality(A \cap B) <= Cardinality(A)

LEMMA IntersectionRight ==
  ASSUME NEW A, NEW B
  PROVE  IsFiniteSet(B) => IsFiniteSet(A \cap B) /\ Cardinality(A \cap B) <= Cardinality(B)

LEMMA EmptyIntersection ==
  ASSUME NEW A, NEW B
  PROVE  IsFiniteSet(A) /\ IsFiniteSet(B) => (A \cap B = {} => Cardinality(A \cap B) = 0)

LEMMA SizeOfDifference ==
  ASSUME NEW A, NEW B
  PROVE  IsFiniteSet(A) =>
           /\ IsFiniteSet(A \cap B) /\ Cardinality(A \cap B) \in Nat
           /\ IsFiniteSet(A \ B)
           /\ Cardinality(A \ B) = Cardinality(A) - Cardinality(A \cap B)

LEMMA SizeOfUnion ==
  ASSUME NEW A, NEW B
  PROVE  IsFiniteSet(A) /\ IsFiniteSet(B) =>
           /\ IsFiniteSet(A \cap B) /\ Cardinality(A \cap B) \in Nat
           /\ IsFiniteSet(A \cup B)
           /\ Cardinality(A \cup B) = (Cardinality(A) + Cardinality(B)) - Cardinality(A \cap B)

LEMMA SizeOfPowerset ==
  ASSUME NEW S
  PROVE  IsFiniteSet(S) => IsFiniteSet(SUBSET S) /\ Cardinality(SUBSET S) = 2 ^ Cardinality(S)

LEMMA SizeOfPairs ==
  ASSUME NEW A, NEW B
  PROVE  IsFiniteSet(A) /\ IsFiniteSet(B) =>
           IsFiniteSet(A \X B) /\ Cardinality(A \X B) = Cardinality(A) * Cardinality(B)

LEMMA SizeOfTriples ==
  ASSUME NEW A, NEW B, NEW D
  PROVE  IsFiniteSet(A) /\ IsFiniteSet(B) /\ IsFiniteSet(D) =>
           /\ IsFiniteSet(A \X B \X D)
           /\ Cardinality(A \X B \X D) = Cardinality(A) * Cardinality(B) * Cardinality(D)

LEMMA SizeOfQuadruples ==
  ASSUME NEW A, NEW B, NEW D, NEW E
  PROVE  IsFiniteSet(A) /\ IsFiniteSet(B) /\ IsFiniteSet(D) /\ IsFiniteSet(E) =>
           /\ IsFiniteSet(A \X B \X D \X E)
           /\ Cardinality(A \X B \X D \X E) = Cardinality(A) * Cardinality(B) * Cardinality(D) * Cardinality(E)

(* Set comprehensions. *)
LEMMA SizeOfFilter ==
  ASSUME NEW P(_), NEW S
  PROVE  IsFiniteSet(S) =>
           IsFiniteSet({x \in S : P(x)}) /\ Cardinality({x \in S : P(x)}) <= Cardinality(S)

LEMMA FilterOfMore ==
  ASSUME NEW P(_), NEW D, NEW S, NEW e
  PROVE  D = S \cup {e} => (IsFiniteSet({x \in S : P(x)}) =>
           /\ IsFiniteSet({x \in D : P(x)})
           /\ Cardinality({x \in D : P(x)})
                = Cardinality({x \in S : P(x)}) + (IF e \notin S /\ P(e) THEN 1 ELSE 0))

LEMMA FilterOfLess ==
  ASSUME NEW P(_), NEW D, NEW S, NEW e
  PROVE  D = S \ {e} => (IsFiniteSet({x \in S : P(x)}) =>
           /\ IsFiniteSet({x \in D : P(x)})
           /\ Cardinality({x \in D : P(x)})
                = Cardinality({x \in S : P(x)}) - (IF e \in S /\ P(e) THEN 1 ELSE 0))

LEMMA SizeOfImage ==
  ASSUME NEW Op(_), NEW S
  PROVE  IsFiniteSet(S) =>
           IsFiniteSet({Op(x) : x \in S}) /\ Cardinality({Op(x) : x \in S}) <= Cardinality(S)

LEMMA SizeOfInjection ==
  ASSUME NEW Op(_), NEW S
  PROVE  IsFiniteSet(S) /\ (\A x, y \in S : Op(x) = Op(y) => x = y) =>
           Cardinality({Op(x) : x \in S}) = Cardinality(S)

(* Two functions at one argument. *)
LEMMA DifferSomewhere ==
  ASSUME NEW f, NEW g
  PROVE  f # g => \E x : ~ /\ f = [i \in DOMAIN f |-> f[i]] /\ g = [i \in DOMAIN g |-> g[i]]
                           /\ x \in DOMAIN f <=> x \in DOMAIN g
                           /\ x \in DOMAIN f /\ x \in DOMAIN g => f[x] = g[x]

LEMMA AgreeEverywhere ==
  ASSUME NEW f, NEW g, NEW x
  PROVE  f = g => /\ x \in DOMAIN f <=> x \in DOMAIN g
                  /\ x \in DOMAIN f /\ x \in DOMAIN g => f[x] = g[x]

(* What a recursion leaves of a longer sequence. *)
LEMMA EndsOfAppend ==
  ASSUME NEW F(_), NEW s, NEW x
  PROVE  s \in Seq({s[i] : i \in DOMAIN s}) =>
           /\ s = <<>> => F(Tail(Append(s, x))) = F(<<>>)
           /\ s # <<>> => F(Tail(Append(s, x))) = F(Append(Tail(s), x))
           /\ F(SubSeq(Append(s, x), 1, Len(Append(s, x)) - 1)) = F(s)

LEMMA EndsOfConcatenation ==
  ASSUME NEW F(_), NEW s, NEW t
  PROVE  s \in Seq({s[i] : i \in DOMAIN s}) /\ t \in Seq({t[i] : i \in DOMAIN t}) =>
           /\ s = <<>> => F(s \o t) = F(t)
           /\ s # <<>> => F(Tail(s \o t)) = F(Tail(s) \o t)
=============================================================================
