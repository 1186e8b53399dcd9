---------------------------- MODULE ImplicitSums ----------------------------
(* The laws of finite sums, which the provers use without a citation.        *)
(* The first two lemmas show that a recursive definition computes a sum.     *)
(* The others say what follows from that, however the sum was defined.       *)
(* As in ImplicitLemmas, operators are declared first, and no declaration    *)
(* has a domain.                                                             *)
EXTENDS FiniteSets, Folds, Integers, Sequences

SumOn(f, S) ==
  MapThenFoldSet(LAMBDA x, y : x + y, 0, LAMBDA i : f[i], LAMBDA T : CHOOSE x \in T : TRUE, S)

(* v is a plus the sum of the integers f[i] for all i in the finite set S. *)
IsSum(v, a, f, S) ==
  IsFiniteSet(S) /\ a \in Int /\ (\A i \in S : f[i] \in Int) /\ v = a + SumOn(f, S)

-----------------------------------------------------------------------------
(* F(b, T) is a recursive operator, and Eq(b, T) is its defining equation,   *)
(* which says something if In(b, T) holds.  The recursion takes Pick(T) out  *)
(* of the collection T, and adds t(Pick(T)).  It may keep the result so far  *)
(* in b, and pass on c = Next(b, T).  For no element, the result is Base(b). *)
(* The second premise says all that, and a solver has to prove it.           *)

LEMMA SumOfSet ==
  ASSUME NEW Eq(_, _), NEW In(_, _), NEW F(_, _), NEW Base(_), NEW Next(_, _), NEW Pick(_), NEW t(_),
         NEW a, NEW S
  PROVE  (\A b : \A T : Eq(b, T)) =>
          ((\A b, c, T : c = Next(b, T) /\ IsFiniteSet(T) /\ In(b, T) /\ Base(b) \in Int /\ Eq(b, T) =>
              /\ T = {} => F(b, T) = Base(b)
              /\ T # {} => Pick(T) \in T
              /\ T # {} /\ IsFiniteSet(T \ {Pick(T)}) /\ t(Pick(T)) \in Int =>
                   /\ In(c, T \ {Pick(T)}) /\ Base(c) \in Int
                   /\ F(c, T \ {Pick(T)}) \in Int =>
                        F(b, T) = F(c, T \ {Pick(T)}) + t(Pick(T)) + Base(b) - Base(c))
           => (IsFiniteSet(S) /\ In(a, S) /\ Base(a) \in Int /\ (\A i \in S : t(i) \in Int)
               => IsSum(F(a, S), Base(a), [i \in S |-> t(i)], S)))

(* The collection is a sequence, or a number n that stands for 1, ..., n.    *)
(* The recursion takes the first item if d is 1, and the last if d is 0.     *)
LEMMA SumOfList ==
  ASSUME NEW Eq(_, _), NEW In(_, _), NEW F(_, _), NEW Base(_), NEW Next(_, _), NEW Pick(_), NEW t(_),
         NEW Size(_), NEW Item(_, _), NEW Rest(_), NEW d, NEW a, NEW q
  PROVE  (\A b : \A r : Eq(b, r)) =>
          ((\A b, c, r : c = Next(b, r) /\ In(b, r) /\ Size(r) \in Nat /\ Base(b) \in Int /\ Eq(b, r) =>
              /\ Size(r) = 0 => F(b, r) = Base(b)
              /\ Size(r) # 0 =>
                   /\ (d = 1 /\ Pick(r) = Item(r, 1)) \/ (d = 0 /\ Pick(r) = Item(r, Size(r)))
                   /\ Size(Rest(r)) = Size(r) - 1
                   /\ \A i \in 1 .. Size(r) - 1 : Item(Rest(r), i) = Item(r, i + d)
              /\ Size(r) # 0 /\ t(Pick(r)) \in Int =>
                   /\ In(c, Rest(r)) /\ Base(c) \in Int
                   /\ F(c, Rest(r)) \in Int =>
                        F(b, r) = F(c, Rest(r)) + t(Pick(r)) + Base(b) - Base(c))
           => (In(a, q) /\ Size(q) \in Nat /\ Base(a) \in Int /\ (\A i \in 1 .. Size(q) : t(Item(q, i)) \in Int)
               => IsSum(F(a, q), Base(a), [i \in 1 .. Size(q) |-> t(Item(q, i))], 1 .. Size(q))))

(* The same two for a recursion that unites sets.  It has a closed form. *)
LEMMA UnionOfSet ==
  ASSUME NEW Eq(_, _), NEW In(_, _), NEW F(_, _), NEW Base(_), NEW Next(_, _), NEW Pick(_), NEW t(_),
         NEW a, NEW S
  PROVE  (\A b : \A T : Eq(b, T)) =>
          ((\A b, T : IsFiniteSet(T) /\ In(b, T) /\ Eq(b, T) =>
              /\ T = {} => F(b, T) = Base(b)
              /\ T # {} => Pick(T) \in T
              /\ T # {} /\ IsFiniteSet(T \ {Pick(T)}) =>
                   /\ In(Next(b, T), T \ {Pick(T)})
                   /\ \A z : \A u \in BOOLEAN : (z \in F(Next(b, T), T \ {Pick(T)}) <=> z \in Base(Next(b, T)) \/ u)
                        => (z \in F(b, T) <=> z \in Base(b) \/ z \in t(Pick(T)) \/ u))
           => (IsFiniteSet(S) /\ In(a, S) => \A z : z \in F(a, S) <=> z \in Base(a) \/ \E i \in S : z \in t(i)))

LEMMA UnionOfList ==
  ASSUME NEW Eq(_, _), NEW In(_, _), NEW F(_, _), NEW Base(_), NEW Next(_, _), NEW Pick(_), NEW t(_),
         NEW Size(_), NEW Item(_, _), NEW Rest(_), NEW d, NEW a, NEW q
  PROVE  (\A b : \A r : Eq(b, r)) =>
          ((\A b, r : In(b, r) /\ Size(r) \in Nat /\ Eq(b, r) =>
              /\ Size(r) = 0 => F(b, r) = Base(b)
              /\ Size(r) # 0 =>
                   /\ (d = 1 /\ Pick(r) = Item(r, 1)) \/ (d = 0 /\ Pick(r) = Item(r, Size(r)))
                   /\ Size(Rest(r)) = Size(r) - 1
                   /\ \A i \in 1 .. Size(r) - 1 : Item(Rest(r), i) = Item(r, i + d)
                   /\ In(Next(b, r), Rest(r))
                   /\ \A z : \A u \in BOOLEAN : (z \in F(Next(b, r), Rest(r)) <=> z \in Base(Next(b, r)) \/ u)
                        => (z \in F(b, r) <=> z \in Base(b) \/ z \in t(Pick(r)) \/ u))
           => (In(a, q) /\ Size(q) \in Nat
               => \A z : z \in F(a, q) <=> z \in Base(a) \/ \E i \in 1 .. Size(q) : z \in t(Item(q, i))))

LEMMA UnionConcatenated ==
  ASSUME NEW t(_), NEW q, NEW r
  PROVE  q \in Seq({q[i] : i \in DOMAIN q}) /\ r \in Seq({r[i] : i \in DOMAIN r}) =>
           \A z : (\E i \in 1 .. Len(q \o r) : z \in t((q \o r)[i]))
                    <=> (\E i \in 1 .. Len(q) : z \in t(q[i])) \/ (\E i \in 1 .. Len(r) : z \in t(r[i]))

-----------------------------------------------------------------------------
(* Why the indices of a sum are finitely many. *)
LEMMA FiniteSubset ==
  ASSUME NEW S, NEW T
  PROVE  IsFiniteSet(T) /\ S \subseteq T => IsFiniteSet(S)

LEMMA FinitePairs ==
  ASSUME NEW S, NEW T
  PROVE  IsFiniteSet(S) /\ IsFiniteSet(T) => IsFiniteSet(S \X T)

LEMMA FiniteByKeys ==
  ASSUME NEW Key(_), NEW S, NEW T
  PROVE  IsFiniteSet(T) /\ (\A x \in S : Key(x) \in T) /\ (\A x, y \in S : Key(x) = Key(y) => x = y) => IsFiniteSet(S)

LEMMA FiniteIfExtended ==
  ASSUME NEW S, NEW T, NEW x, NEW y, NEW z
  PROVE  IsFiniteSet(S) /\ (\A i \in T : i = x \/ i = y \/ i = z \/ i \in S) => IsFiniteSet(T)

LEMMA PickOfSingleton ==
  ASSUME NEW e
  PROVE  (CHOOSE x \in {e} : TRUE) = e

(* This joins a law with the fact that a term is a sum.  The kernel's rules  *)
(* do that only for formulas without free variables.                         *)
LEMMA Chained ==
  ASSUME NEW Condition, NEW Premises, NEW Sum, NEW Law
  PROVE  (Condition => Sum) => ((Premises => (Sum => Law)) => (Premises /\ Condition => Law))

-----------------------------------------------------------------------------
(* One sum. *)
LEMMA SumBounds ==
  ASSUME NEW t(_), NEW v, NEW a, NEW S
  PROVE  IsSum(v, a, [i \in S |-> t(i)], S) =>
           /\ v \in Int
           /\ (\A i \in S : t(i) >= 0) => v >= a
           /\ (\A i \in S : t(i) = 0) => v = a

LEMMA SumAboveSummands ==
  ASSUME NEW t(_), NEW v, NEW a, NEW S
  PROVE  IsSum(v, a, [i \in S |-> t(i)], S) =>
           ((\A i \in S : t(i) >= 0) => v \in Int /\ \A i \in S : a + t(i) <= v)

LEMMA SumOfEquals ==
  ASSUME NEW t(_), NEW v, NEW a, NEW S, NEW c
  PROVE  IsSum(v, a, [i \in S |-> t(i)], S) =>
           (c \in Int /\ (\A i \in S : t(i) = c) => v = a + c * Cardinality(S))

(* Two sums that differ at most at x, y and z.  The summands there get names, *)
(* because an encoding splits a sum of IFs into all combinations of cases.    *)
LEMMA SumChanged ==
  ASSUME NEW t(_), NEW u(_), NEW v, NEW a, NEW S, NEW w, NEW b, NEW T, NEW x, NEW y, NEW z
  PROVE  IsSum(v, a, [i \in S |-> t(i)], S) => (IsSum(w, b, [i \in T |-> u(i)], T) =>
           (/\ \A i \in S : i = x \/ i = y \/ i = z \/ (i \in T /\ t(i) = u(i))
            /\ \A i \in T : i = x \/ i = y \/ i = z \/ i \in S
            => /\ v \in Int /\ w \in Int
               /\ \E tx, ty, tz, ux, uy, uz \in Int :
                    /\ w + a + tx + ty + tz = v + b + ux + uy + uz
                    /\ IF x \in S THEN tx = t(x) ELSE tx = 0
                    /\ IF x \in T THEN ux = u(x) ELSE ux = 0
                    /\ (ty = t(y) \/ y = x \/ y \notin S) /\ (ty = 0 \/ (y # x /\ y \in S))
                    /\ (uy = u(y) \/ y = x \/ y \notin T) /\ (uy = 0 \/ (y # x /\ y \in T))
                    /\ (tz = t(z) \/ z = x \/ z = y \/ z \notin S) /\ (tz = 0 \/ (z # x /\ z # y /\ z \in S))
                    /\ (uz = u(z) \/ z = x \/ z = y \/ z \notin T) /\ (uz = 0 \/ (z # x /\ z # y /\ z \in T))))

(* The second sum lacks the first position, as after Tail. *)
LEMMA SumShifted ==
  ASSUME NEW t(_), NEW u(_), NEW v, NEW a, NEW S, NEW w, NEW b, NEW T
  PROVE  IsSum(v, a, [i \in S |-> t(i)], S) => (IsSum(w, b, [i \in T |-> u(i)], T) =>
           (/\ \A i \in T : i \in Nat \ {0} /\ i + 1 \in S /\ u(i) = t(i + 1)
            /\ \A i \in S : i \in Int /\ (i = 1 \/ i - 1 \in T)
            => /\ v \in Int /\ w \in Int
               /\ IF 1 \in S THEN v + b = w + a + t(1) ELSE v + b = w + a))

(* The second sum has more summands, or larger ones. *)
LEMMA SumDominated ==
  ASSUME NEW t(_), NEW u(_), NEW v, NEW a, NEW S, NEW w, NEW b, NEW T
  PROVE  IsSum(v, a, [i \in S |-> t(i)], S) => (IsSum(w, b, [i \in T |-> u(i)], T) =>
           ((\A i \in S : i \in T /\ t(i) <= u(i)) /\ (\A i \in T : i \in S \/ u(i) >= 0) =>
              v \in Int /\ w \in Int /\ v + b <= w + a))

(* The third sum has the summands of the other two. *)
LEMMA SumDivided ==
  ASSUME NEW t(_), NEW u(_), NEW s(_), NEW v, NEW a, NEW S, NEW w, NEW b, NEW T, NEW z, NEW c, NEW U
  PROVE  IsSum(v, a, [i \in S |-> t(i)], S) => (IsSum(w, b, [i \in T |-> u(i)], T) =>
           (IsSum(z, c, [i \in U |-> s(i)], U) =>
             (/\ \A i \in S : i \in U /\ i \notin T /\ t(i) = s(i)
              /\ \A i \in T : i \in U /\ u(i) = s(i)
              /\ \A i \in U : i \in S \/ i \in T
              => v \in Int /\ w \in Int /\ z = v + w + c - a - b)))

(* Its summands are the sums of those of the other two. *)
LEMMA SumAdded ==
  ASSUME NEW t(_), NEW u(_), NEW s(_), NEW v, NEW w, NEW z, NEW S
  PROVE  IsSum(v, 0, [i \in S |-> t(i)], S) => (IsSum(w, 0, [i \in S |-> u(i)], S) =>
           (IsSum(z, 0, [i \in S |-> s(i)], S) => ((\A i \in S : s(i) = t(i) + u(i)) => z = v + w)))

(* SumDivided for positions in two sequences, of which the first has length m. *)
LEMMA SumConcatenated ==
  ASSUME NEW t(_), NEW u(_), NEW s(_), NEW v, NEW a, NEW S, NEW w, NEW b, NEW T, NEW z, NEW c, NEW U, NEW m
  PROVE  IsSum(v, a, [i \in S |-> t(i)], S) => (IsSum(w, b, [i \in T |-> u(i)], T) =>
           (IsSum(z, c, [i \in U |-> s(i)], U) =>
             (/\ m \in Nat
              /\ \A i \in S : i \in 1 .. m /\ i \in U /\ t(i) = s(i)
              /\ \A i \in T : i \in Nat \ {0} /\ i + m \in U /\ u(i) = s(i + m)
              /\ \A i \in U : i \in Int /\ (i \in S \/ i - m \in T)
              => v \in Int /\ w \in Int /\ z = v + w + c - a - b)))
=============================================================================
