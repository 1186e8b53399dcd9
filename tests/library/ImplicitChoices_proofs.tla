----------------------- MODULE ImplicitChoices_proofs -----------------------
EXTENDS ImplicitChoices, FiniteSetTheorems, NaturalsInduction

LEMMA LeastNatural_proof ==
  ASSUME NEW V(_), NEW S
  PROVE  LET c == CHOOSE x \in S : \A y \in S : V(x) <= V(y)
         IN  (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Nat) =>
               \E x \in S : \A y \in S : V(x) <= V(y)
<1> SUFFICES (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Nat) =>
               \E x \in S : \A y \in S : V(x) <= V(y)
  OBVIOUS
<1> HAVE (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Nat)
<1> DEFINE P(n) == \E x \in S : V(x) = n
<1>1. PICK n \in Nat : P(n) OBVIOUS
<1>2. PICK m \in Nat : P(m) /\ \A k \in 0 .. m - 1 : ~P(k)
  <2> HIDE DEF P
  <2> QED BY <1>1, SmallestNatural
<1>3. PICK x \in S : V(x) = m BY <1>2
<1>4. \A y \in S : V(x) <= V(y) BY <1>2, <1>3
<1> QED BY <1>4

LEMMA GreatestBounded_proof ==
  ASSUME NEW V(_), NEW S
  PROVE  LET c == CHOOSE x \in S : \A y \in S : V(y) <= V(x)
         IN  (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Int) /\ (\E limit \in Int : \A x \in S : V(x) <= limit) =>
               \E x \in S : \A y \in S : V(y) <= V(x)
<1> SUFFICES (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Int) /\ (\E limit \in Int : \A x \in S : V(x) <= limit) =>
               \E x \in S : \A y \in S : V(y) <= V(x)
  OBVIOUS
<1> HAVE (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Int) /\ (\E limit \in Int : \A x \in S : V(x) <= limit)
<1>1. PICK limit \in Int : \A x \in S : V(x) <= limit OBVIOUS
<1> DEFINE Gap(x) == limit - V(x)
<1>2. \A x \in S : Gap(x) \in Nat BY <1>1
<1>3. PICK x \in S : \A y \in S : Gap(x) <= Gap(y)
  <2> HIDE DEF Gap
  <2> QED BY <1>2, LeastNatural_proof
<1>4. \A y \in S : V(y) <= V(x) BY <1>3
<1> QED BY <1>4

LEMMA LeastFinite_proof ==
  ASSUME NEW V(_), NEW S
  PROVE  LET c == CHOOSE x \in S : \A y \in S : V(x) <= V(y)
         IN  (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Int) /\ IsFiniteSet(S) =>
               \E x \in S : \A y \in S : V(x) <= V(y)
<1> SUFFICES (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Int) /\ IsFiniteSet(S) =>
               \E x \in S : \A y \in S : V(x) <= V(y)
  OBVIOUS
<1> HAVE (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Int) /\ IsFiniteSet(S)
<1> DEFINE P(T) == T = {} \/ \E x \in T : \A y \in T : V(x) <= V(y)
<1>1. P({}) OBVIOUS
<1>2. ASSUME NEW T \in SUBSET S, IsFiniteSet(T), P(T), NEW e \in S \ T PROVE P(T \cup {e})
  <2>1. CASE T = {} BY <2>1
  <2>2. ASSUME NEW x \in T, \A y \in T : V(x) <= V(y) PROVE P(T \cup {e})
    <3>1. CASE V(x) <= V(e) BY <2>2, <3>1
    <3>2. CASE ~(V(x) <= V(e))
      <4>1. \A y \in T \cup {e} : V(e) <= V(y) BY <2>2, <3>2
      <4> QED BY <4>1
    <3> QED BY <3>1, <3>2
  <2> QED BY <1>2, <2>1, <2>2
<1>3. P(S)
  <2> HIDE DEF P
  <2> QED BY <1>1, <1>2, FS_Induction
<1> QED BY <1>3

LEMMA GreatestFinite_proof ==
  ASSUME NEW V(_), NEW S
  PROVE  LET c == CHOOSE x \in S : \A y \in S : V(y) <= V(x)
         IN  (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Int) /\ IsFiniteSet(S) =>
               \E x \in S : \A y \in S : V(y) <= V(x)
<1> SUFFICES (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Int) /\ IsFiniteSet(S) =>
               \E x \in S : \A y \in S : V(y) <= V(x)
  OBVIOUS
<1> HAVE (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Int) /\ IsFiniteSet(S)
<1> DEFINE P(T) == T = {} \/ \E x \in T : \A y \in T : V(y) <= V(x)
<1>1. P({}) OBVIOUS
<1>2. ASSUME NEW T \in SUBSET S, IsFiniteSet(T), P(T), NEW e \in S \ T PROVE P(T \cup {e})
  <2>1. CASE T = {} BY <2>1
  <2>2. ASSUME NEW x \in T, \A y \in T : V(y) <= V(x) PROVE P(T \cup {e})
    <3>1. CASE V(e) <= V(x) BY <2>2, <3>1
    <3>2. CASE ~(V(e) <= V(x))
      <4>1. \A y \in T \cup {e} : V(y) <= V(e) BY <2>2, <3>2
      <4> QED BY <4>1
    <3> QED BY <3>1, <3>2
  <2> QED BY <1>2, <2>1, <2>2
<1>3. P(S)
  <2> HIDE DEF P
  <2> QED BY <1>1, <1>2, FS_Induction
<1> QED BY <1>3

LEMMA FirstPosition_proof ==
  ASSUME NEW P(_), NEW D(_), NEW Q(_, _), NEW S
  PROVE  LET c == CHOOSE i \in S : P(i) /\ \A j \in D(i) : Q(i, j)
         IN  (\E i \in S : P(i)) /\ S \subseteq Nat => \E i \in S : P(i) /\ \A j \in S : P(j) => i <= j
<1> SUFFICES (\E i \in S : P(i)) /\ S \subseteq Nat => \E i \in S : P(i) /\ \A j \in S : P(j) => i <= j
  OBVIOUS
<1> HAVE (\E i \in S : P(i)) /\ S \subseteq Nat
<1> DEFINE T == {i \in S : P(i)}
           V(i) == i
<1>1. (\E x \in T : TRUE) /\ (\A x \in T : V(x) \in Nat) OBVIOUS
<1>2. PICK x \in T : \A y \in T : V(x) <= V(y)
  <2> HIDE DEF T, V
  <2> QED BY <1>1, LeastNatural_proof
<1> QED BY <1>2

LEMMA LastPosition_proof ==
  ASSUME NEW P(_), NEW D(_), NEW Q(_, _), NEW m, NEW n
  PROVE  LET c == CHOOSE i \in m .. n : P(i) /\ \A j \in D(i) : Q(i, j)
         IN  (\E i \in m .. n : P(i)) /\ m \in Int /\ n \in Int =>
               \E i \in m .. n : P(i) /\ \A j \in m .. n : P(j) => j <= i
<1> SUFFICES (\E i \in m .. n : P(i)) /\ m \in Int /\ n \in Int =>
               \E i \in m .. n : P(i) /\ \A j \in m .. n : P(j) => j <= i
  OBVIOUS
<1> HAVE (\E i \in m .. n : P(i)) /\ m \in Int /\ n \in Int
<1> DEFINE T == {i \in m .. n : P(i)}
           V(i) == i
<1>1. (\E x \in T : TRUE) /\ (\A x \in T : V(x) \in Int) /\ \A x \in T : V(x) <= n OBVIOUS
<1>2. PICK x \in T : \A y \in T : V(y) <= V(x)
  <2> HIDE DEF T, V
  <2> QED BY <1>1, n \in Int, GreatestBounded_proof
<1> QED BY <1>2

LEMMA SomeFunction_proof ==
  ASSUME NEW P(_), NEW S, NEW T
  PROVE  LET some   == \E f \in [S -> T] : P(f)
             chosen == CHOOSE f \in [S -> T] : P(f)
             empty  == [S -> T] = {}
             turned == {} = [S -> T]
         IN  S = {} \/ T # {} => \E f : f \in [S -> T]
<1> SUFFICES S = {} \/ T # {} => \E f : f \in [S -> T]
  OBVIOUS
<1> HAVE S = {} \/ T # {}
<1>1. PICK e : S = {} \/ e \in T OBVIOUS
<1> WITNESS [x \in S |-> e]
<1> QED BY <1>1
=============================================================================
