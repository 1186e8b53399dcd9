------------------------ MODULE ImplicitPicks_proofs ------------------------
EXTENDS ImplicitPicks, ImplicitChoices, FiniteSetTheorems

LEMMA PickGreatest_proof ==
  ASSUME NEW S
  PROVE  LET c == CHOOSE x \in S : \A y \in S : y <= x
         IN  HasExtremes(S) => c \in S
<1> DEFINE V(x) == x
<1>1. SUFFICES ASSUME HasExtremes(S) PROVE \E x \in S : \A y \in S : V(y) <= V(x) OBVIOUS
<1>2. (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Int) /\ IsFiniteSet(S) BY <1>1, FS_Subset DEF HasExtremes
<1> HIDE DEF V
<1> QED BY <1>2, GreatestFinite

LEMMA PickLeast_proof ==
  ASSUME NEW S
  PROVE  LET c == CHOOSE x \in S : \A y \in S : x <= y
         IN  HasExtremes(S) => c \in S
<1> DEFINE V(x) == x
<1>1. SUFFICES ASSUME HasExtremes(S) PROVE \E x \in S : \A y \in S : V(x) <= V(y) OBVIOUS
<1>2. (\E x \in S : TRUE) /\ (\A x \in S : V(x) \in Int) /\ IsFiniteSet(S) BY <1>1, FS_Subset DEF HasExtremes
<1> HIDE DEF V
<1> QED BY <1>2, LeastFinite
=============================================================================
