---- MODULE DeclarationsInFacts ----
\* The true twins of invalid/DeclarationsInFacts.tla.
EXTENDS Integers, Sequences, TLAPS
VARIABLES x, y
Same(a) == a' = a
Ap(F(_), a) == F(a)
LEMMA Rigid == ASSUME NEW c PROVE Same(c) BY DEF Same
LEMMA Still == ASSUME NEW VARIABLE v, [][FALSE]_v PROVE v' = v BY PTL
LEMMA Member == ASSUME NEW S, NEW c \in S PROVE here:: S # {} OBVIOUS

THEOREM Fact01 == Same(3) BY Rigid
THEOREM Fact04 == ASSUME NEW S, NEW T, NEW c \in T PROVE T # {} BY Member
THEOREM Fact08 == x = 0 /\ x' = x => x' = 0
<1>1. ASSUME NEW STATE s, s = 0, s' = s PROVE s' = 0 BY <1>1
<1> QED BY <1>1
THEOREM Cited01 == ASSUME NEW S, S \subseteq {0}, S # {} PROVE S = {0}
<1>1. ASSUME NEW c \in {0} PROVE c = 0 OBVIOUS
<1>2. ASSUME NEW d \in S PROVE d \in S OBVIOUS
<1> QED BY <1>1!:, <1>2!:
THEOREM Label02 == 2 < 3
<1>1. \A n \in 0 .. 2 : small(n):: n < 3 OBVIOUS
<1> QED BY <1>1, <1>1!small(2)
====
