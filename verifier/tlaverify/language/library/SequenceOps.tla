---------------------------- MODULE SequenceOps -----------------------------
(* The operators on sequences of TLAPS 1.4.5.  Later versions have them in   *)
(* SequencesExt, with other definitions of IsPrefix and IsSuffix.            *)
EXTENDS Functions, Integers, Sequences

Cons(elt, seq) == <<elt>> \o seq
InsertAt(s, i, e) == SubSeq(s, 1, i - 1) \o <<e>> \o SubSeq(s, i, Len(s))
RemoveAt(s, i) == SubSeq(s, 1, i - 1) \o SubSeq(s, i + 1, Len(s))
Front(s) == SubSeq(s, 1, Len(s) - 1)
Last(s) == s[Len(s)]
Reverse(s) == [i \in 1 .. Len(s) |-> s[(Len(s) - i) + 1]]

IsPrefix(s, t) == \E rest \in Seq(Range(t)) : t = s \o rest
IsStrictPrefix(s, t) == IsPrefix(s, t) /\ s # t
IsSuffix(s, t) == \E rest \in Seq(Range(t)) : t = rest \o s
IsStrictSuffix(s, t) == IsSuffix(s, t) /\ s # t
=============================================================================
