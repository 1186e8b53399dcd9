-------------------------- MODULE ImplicitPositions --------------------------
(* Where the elements of SelectSeq come from.  This law gives a solver more  *)
(* to do than those of ImplicitSelections, so only later attempts have it.   *)
EXTENDS Integers, Sequences

IsSequence(s) == \E S : s \in Seq(S)

(* The first two positions are spelled out, because a claim about the length *)
(* alone mentions no element.                                                *)
LEMMA Positions ==
  ASSUME NEW Test(_), NEW s
  PROVE  LET t == SelectSeq(s, Test)
         IN  IsSequence(s) => \E at :
               /\ \A i \in 1 .. Len(t) : at[i] \in i .. Len(s) /\ t[i] = s[at[i]]
               /\ Len(t) > 0 => at[1] \in 1 .. Len(s) /\ t[1] = s[at[1]]
               /\ Len(t) > 1 => at[2] \in at[1] + 1 .. Len(s) /\ t[2] = s[at[2]]
               /\ \A i, j \in 1 .. Len(t) : i < j => at[i] < at[j]
               /\ \A k \in 1 .. Len(s) : Test(s[k]) => \E i \in 1 .. Len(t) : at[i] = k /\ t[i] = s[k]
=============================================================================
