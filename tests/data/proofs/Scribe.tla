---- MODULE Scribe ----
\* A lemma about the set from which an action takes a value.  The goal says for which letters it is needed.
EXTENDS Integers, Sequences, FiniteSets, TLAPS
CONSTANTS Letter, Sign
ASSUME Few == IsFiniteSet(Letter) /\ IsFiniteSet(Sign)
VARIABLES text, used
Words(S) == LET w[T \in SUBSET S] == IF T = {} THEN {<<>>}
                                     ELSE UNION {{Append(u, c) : u \in w[T \ {c}]} : c \in T}
            IN w[S]
Left == {c \in Letter : c \notin used}
Type == text \in Seq(Letter) /\ used \subseteq Letter
Write == (\E u \in Words(Left) : text' = text \o u) /\ used' = Letter
Scrawl == (\E u \in Words(Sign) : text' = text \o u) /\ used' = Letter
LEMMA Spelled == ASSUME NEW A, NEW S \in SUBSET A, IsFiniteSet(S), NEW u \in Words(S) PROVE u \in Seq(A)
THEOREM Written == Type /\ [Write]_<<text, used>> => Type'
THEOREM Scrawled == Type /\ [Scrawl]_<<text, used>> => Type'
====
