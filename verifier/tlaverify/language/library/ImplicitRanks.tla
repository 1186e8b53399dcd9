---------------------------- MODULE ImplicitRanks ----------------------------
(* If t is a selection of s, then Rank(s, t, k) of its elements come from    *)
(* the first k positions.  The laws of ImplicitSelections leave Rank folded, *)
(* so all parts of one sequence are compared through one function.           *)
EXTENDS FiniteSets, Integers, Sequences

Rank(s, t, k) == Cardinality({i \in 1 .. k : \E j \in 1 .. Len(t) : t[j] = s[i]})
=============================================================================
