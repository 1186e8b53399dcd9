--------------------------- MODULE ImplicitChoices ---------------------------
(* Laws that say when there is a value to choose, in the form of those in    *)
(* ImplicitSelections.  Most need an induction, which no solver does.        *)
EXTENDS FiniteSets, Integers

(* Least and greatest elements, compared by V. *)
LEMMA LeastNatural ==
  ASSUME NEW V(_), NEW S
  PROVE  LET c == CHOOSE x \in S : \A y \in S : V(x) <= V(y)
         IN  (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Nat) =>
               \E x \in S : \A y \in S : V(x) <= V(y)

LEMMA GreatestBounded ==
  ASSUME NEW V(_), NEW S
  PROVE  LET c == CHOOSE x \in S : \A y \in S : V(y) <= V(x)
         IN  (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Int) /\ (\E limit \in Int : \A x \in S : V(x) <= limit) =>
               \E x \in S : \A y \in S : V(y) <= V(x)

LEMMA LeastFinite ==
  ASSUME NEW V(_), NEW S
  PROVE  LET c == CHOOSE x \in S : \A y \in S : V(x) <= V(y)
         IN  (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Int) /\ IsFiniteSet(S) =>
               \E x \in S : \A y \in S : V(x) <= V(y)

LEMMA GreatestFinite ==
  ASSUME NEW V(_), NEW S
  PROVE  LET c == CHOOSE x \in S : \A y \in S : V(y) <= V(x)
         IN  (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Int) /\ IsFiniteSet(S) =>
               \E x \in S : \A y \in S : V(y) <= V(x)

(* The first and the last position with a property.  D and Q only let the    *)
(* triggers match each way to say that no other position has it.             *)
LEMMA FirstPosition ==
  ASSUME NEW P(_), NEW D(_), NEW Q(_, _), NEW S
  PROVE  LET c == CHOOSE i \in S : P(i) /\ \A j \in D(i) : Q(i, j)
         IN  (\E i \in S : P(i)) /\ S \subseteq Nat => \E i \in S : P(i) /\ \A j \in S : P(j) => i <= j

LEMMA LastPosition ==
  ASSUME NEW P(_), NEW D(_), NEW Q(_, _), NEW m, NEW n
  PROVE  LET c == CHOOSE i \in m .. n : P(i) /\ \A j \in D(i) : Q(i, j)
         IN  (\E i \in m .. n : P(i)) /\ m \in Int /\ n \in Int =>
               \E i \in m .. n : P(i) /\ \A j \in m .. n : P(j) => j <= i

LEMMA SomeFunction ==
  ASSUME NEW P(_), NEW S, NEW T
  PROVE  LET some   == \E f \in [S -> T] : P(f)
             chosen == CHOOSE f \in [S -> T] : P(f)
             empty  == [S -> T] = {}
             turned == {} = [S -> T]
         IN  S = {} \/ T # {} => \E f : f \in [S -> T]
=============================================================================
