-------------------------- MODULE ImplicitNumbers ---------------------------
(* Laws that say that there is a fresh number to choose, in the form of      *)
(* those in ImplicitSelections.  The domain D may be Nat, Nat \ {0} or Int.  *)
EXTENDS FiniteSets, Integers

LEMMA NumberAbove ==
  ASSUME NEW V(_), NEW S, NEW D
  PROVE  LET above == CHOOSE n \in D : \A x \in S : V(x) < n
             bound == CHOOSE n \in Nat : \A x \in S : V(x) <= n
             other == CHOOSE n \in Nat : \A x \in S : V(x) # n
             fresh == CHOOSE n \in Nat : \A x \in S : n # V(x)
             image == CHOOSE n \in Nat : n \notin {V(x) : x \in S}
         IN  IsFiniteSet(S) /\ (\A x \in S : V(x) \in Int) => \E n \in Nat \ {0} : \A x \in S : V(x) < n

LEMMA NumberOutside ==
  ASSUME NEW S, NEW D
  PROVE  LET outside  == CHOOSE n \in Nat : n \notin S
             positive == CHOOSE n \in Nat \ D : n \notin S
             integer  == CHOOSE n \in Int : n \notin S
             rest     == CHOOSE n \in Nat \ S : TRUE
         IN  IsFiniteSet(S) => \E n \in Nat \ {0} : n \notin S
=============================================================================
