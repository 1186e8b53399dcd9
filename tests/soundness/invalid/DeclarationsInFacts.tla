---- MODULE DeclarationsInFacts ----
\* The NEW symbols of a fact are bound: they are no symbols of the proof, or of another fact.
EXTENDS Integers, Sequences, TLAPS
VARIABLES x, y
Same(a) == a' = a
Ap(F(_), a) == F(a)
LEMMA Rigid == ASSUME NEW c PROVE Same(c) BY DEF Same
LEMMA Still == ASSUME NEW VARIABLE v, [][FALSE]_v PROVE v' = v BY PTL
LEMMA Member == ASSUME NEW S, NEW c \in S PROVE here:: S # {} OBVIOUS

\* x = 0, 1: NEW c is a constant
THEOREM Fact01 == Same(x) BY Rigid
\* x = 0, 1: nor does a CHOOSE hide the variable
THEOREM Fact02 == Same(CHOOSE n : n = x) BY Rigid
\* x = 0, 1, ... and v is x: the assumption is about the proof's v
THEOREM Fact03 == ASSUME NEW VARIABLE v, [][FALSE]_v PROVE x' = x BY Still
\* the proof's S is not the lemma's
THEOREM Fact04 == ASSUME NEW S, NEW T, NEW c \in T PROVE S # {} BY Member
\* d is 2: a nested NEW has the name of a later one
THEOREM Fact05 == ASSUME ASSUME NEW c PROVE c = c, NEW c, c = 1 PROVE \A d : d = 1 OBVIOUS
\* the inner sequent is an assumption for all c, so the outer one says nothing
THEOREM Fact06 == FALSE
<1>1. ASSUME ASSUME NEW c PROVE c = 0, NEW c PROVE c = 0 BY <1>1
<1> QED BY <1>1
\* two nested sequents of one height
THEOREM Fact07 == \A a, b : a = b
<1>1. ASSUME NEW a, ASSUME NEW b PROVE a = b, ASSUME NEW b PROVE b = a PROVE \A p, q : p = q BY <1>1
<1> QED BY <1>1
\* x = 0, 1: the primed and the unprimed value of a NEW STATE differ
THEOREM Fact08 == x = 0 => x' = 0
<1>1. ASSUME NEW STATE s, s = 0, s' = s PROVE s' = 0 BY <1>1
<1> QED BY <1>1
\* x = 0 always and y = 1: a NEW VARIABLE inside []
THEOREM Fact09 == [](x = 0) => y = 0
<1>1. ASSUME NEW VARIABLE v, [](v = 0) PROVE v = 0 BY <1>1, PTL
<1>2. ASSUME NEW VARIABLE v, ~[](v = 0) PROVE <>(v # 0) BY <1>2, PTL
<1> QED BY <1>1, <1>2
\* two facts with one name for different variables
THEOREM Fact10 == FALSE
<1>1. ASSUME NEW VARIABLE v, Same(v) PROVE v' = v BY <1>1 DEF Same
<1>2. ASSUME NEW VARIABLE v, ~Same(v) PROVE v' # v BY <1>2 DEF Same
<1> QED BY <1>1, <1>2
\* the same with NEW STATE inside a LAMBDA
THEOREM Fact11 == FALSE
<1>1. ASSUME NEW STATE s, Ap(LAMBDA a : s, 0) = 0 PROVE s = 0 BY <1>1 DEF Ap
<1>2. ASSUME NEW STATE s, Ap(LAMBDA a : s, 0) # 0 PROVE s # 0 BY <1>2 DEF Ap
<1> QED BY <1>1, <1>2
\* the same with NEW ACTION
THEOREM Fact12 == FALSE
<1>1. ASSUME NEW ACTION A, ENABLED A PROVE ~ENABLED A => A BY <1>1
<1>2. ASSUME NEW ACTION A, ~ENABLED A PROVE ENABLED A => ~A BY <1>2
<1> QED BY <1>1, <1>2
\* the same with NEW VARIABLE inside a recursive LET
THEOREM Fact13 == FALSE
<1>1. ASSUME NEW VARIABLE v, v = 0, v # 0 PROVE LET RECURSIVE R(_)  R(n) == v IN R(0) = 1 BY <1>1
<1>2. ASSUME NEW VARIABLE v PROVE SelectSeq(<<1>>, LAMBDA a : a = v) = SelectSeq(<<1>>, LAMBDA b : b = v) OBVIOUS
<1> QED BY <1>1, <1>2
\* sibling steps define one name with their own NEW
THEOREM Define01 == 0 = 1
<1>1. ASSUME NEW c, c = 0 PROVE c = 0
  <2> DEFINE D == c
  <2> QED BY <1>1
<1>2. ASSUME NEW c, c = 1 PROVE c = 0
  <2> DEFINE D == c
  <2> HIDE DEF D
  <2> QED BY <1>1, <1>2
<1> QED BY <1>2
\* a definition depends on the constant of SUFFICES
THEOREM Define02 == \A c : c = 0
<1> SUFFICES ASSUME NEW c PROVE c = 0 OBVIOUS
<1> DEFINE D == c
<1>1. ASSUME NEW d, d = c PROVE D = d BY <1>1
<1> HIDE DEF D
<1> QED BY <1>1
\* S is {1}: two cited sequents of one step declare a symbol at the same depth
THEOREM Cited01 == ASSUME NEW S, S # {} PROVE S = {0}
<1>1. ASSUME NEW c \in {0} PROVE c = 0 OBVIOUS
<1>2. ASSUME NEW d \in S PROVE d \in S OBVIOUS
<1> QED BY <1>1!:, <1>2!:
\* a theorem that is read again keeps its assumptions
THEOREM Cited02 == ASSUME NEW T PROVE T # {} BY Member!:
\* two witnesses for variables of one name
THEOREM Cited03 == ASSUME x # y PROVE \E c : (c' = x /\ \E d : d' = y /\ c = d)
<1> WITNESS x
<1> QED OBVIOUS
\* the label names a formula, which does not follow without the domain
THEOREM Label01 == \A S : S # {}
<1>1. SUFFICES ASSUME NEW S PROVE goal:: S # {} OBVIOUS
<1> QED BY <1>1!goal
\* a selector with an argument outside the domain
THEOREM Label02 == 5 < 3
<1>1. \A n \in 0 .. 2 : small(n):: n < 3 OBVIOUS
<1> QED BY <1>1, <1>1!small(5)
\* y = 0, 1: a selector puts a variable in the place of a rigid one
THEOREM Label03 == Same(y)
<1>1. \A n : Same(n) BY DEF Same
<1> QED BY <1>1, <1>1!(y)
\* x = 0, 1: the same under a prime
THEOREM Label04 == x' = x
<1>1. \A n : n' = n OBVIOUS
<1> QED BY <1>1, <1>1!(x)
\* no c differs from itself, and the proof of PICK cannot cite its own formula
THEOREM Pick01 == FALSE
<1>1. PICK c : c # c BY <1>1
<1> QED BY <1>1
\* two PICKs of one name in sibling proofs
THEOREM Pick02 == FALSE
<1>1. \E a : a = 0
  <2> PICK c : c = 0 OBVIOUS
  <2> QED OBVIOUS
<1>2. FALSE
  <2> PICK c : c = 1 OBVIOUS
  <2> QED BY <1>1
<1> QED BY <1>2
====
