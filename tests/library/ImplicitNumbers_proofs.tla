----------------------- MODULE ImplicitNumbers_proofs -----------------------
EXTENDS ImplicitNumbers, ImplicitChoices

LEMMA Above ==
  ASSUME NEW V(_), NEW S, IsFiniteSet(S), \A x \in S : V(x) \in Int
  PROVE  \E n \in Nat \ {0} : \A x \in S : V(x) < n
<1>1. CASE S = {}
  <2> WITNESS 1 \in Nat \ {0}
  <2> QED BY <1>1
<1>2. CASE \E x \in S : TRUE
  <2>1. PICK x \in S : \A y \in S : V(y) <= V(x) BY <1>2, GreatestFinite
  <2> WITNESS (IF V(x) < 0 THEN 1 ELSE V(x) + 1) \in Nat \ {0}
  <2> QED BY <2>1
<1> QED BY <1>1, <1>2

LEMMA NumberAbove_proof ==
  ASSUME NEW V(_), NEW S, NEW D
  PROVE  LET above == CHOOSE n \in D : \A x \in S : V(x) < n
             bound == CHOOSE n \in Nat : \A x \in S : V(x) <= n
             other == CHOOSE n \in Nat : \A x \in S : V(x) # n
             fresh == CHOOSE n \in Nat : \A x \in S : n # V(x)
             image == CHOOSE n \in Nat : n \notin {V(x) : x \in S}
         IN  IsFiniteSet(S) /\ (\A x \in S : V(x) \in Int) => \E n \in Nat \ {0} : \A x \in S : V(x) < n
<1> SUFFICES IsFiniteSet(S) /\ (\A x \in S : V(x) \in Int) => \E n \in Nat \ {0} : \A x \in S : V(x) < n
  OBVIOUS
<1> HAVE IsFiniteSet(S) /\ (\A x \in S : V(x) \in Int)
<1> QED BY Above

LEMMA NumberOutside_proof ==
  ASSUME NEW S, NEW D
  PROVE  LET outside  == CHOOSE n \in Nat : n \notin S
             positive == CHOOSE n \in Nat \ D : n \notin S
             integer  == CHOOSE n \in Int : n \notin S
             rest     == CHOOSE n \in Nat \ S : TRUE
         IN  IsFiniteSet(S) => \E n \in Nat \ {0} : n \notin S
<1> SUFFICES IsFiniteSet(S) => \E n \in Nat \ {0} : n \notin S
  OBVIOUS
<1> HAVE IsFiniteSet(S)
<1> DEFINE V(x) == IF x \in Int THEN x ELSE 0
<1>1. \A x \in S : V(x) \in Int OBVIOUS
<1>2. PICK n \in Nat \ {0} : \A x \in S : V(x) < n
  <2> HIDE DEF V
  <2> QED BY <1>1, Above
<1> WITNESS n \in Nat \ {0}
<1> QED BY <1>2
=============================================================================
