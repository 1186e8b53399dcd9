---- MODULE NamesOfConnectives ----
\* A symbol with the name of an operator of SMT-LIB means only what the module says.
EXTENDS Integers

THEOREM HiddenAnd == FALSE
<1> DEFINE and == 1 = 2
<1>1. and => 1 = 2 OBVIOUS
<1> HIDE DEF and
<1> QED BY <1>1
THEOREM NewAnd == ASSUME NEW and \in BOOLEAN, NEW p, and => p PROVE p OBVIOUS
THEOREM DeniedAnd == ASSUME NEW and \in BOOLEAN, NEW P(_), (\A k : P(k)) => and PROVE and OBVIOUS

THEOREM HiddenOr == FALSE
<1> DEFINE or == 1 = 2
<1>1. or => 1 = 2 OBVIOUS
<1> HIDE DEF or
<1> QED BY <1>1
THEOREM NewOr == ASSUME NEW or \in BOOLEAN, NEW p, or => p PROVE p OBVIOUS
THEOREM DeniedOr == ASSUME NEW or \in BOOLEAN, NEW P(_), (\A k : P(k)) => or PROVE or OBVIOUS

THEOREM HiddenNot == FALSE
<1> DEFINE not == 1 = 2
<1>1. not => 1 = 2 OBVIOUS
<1> HIDE DEF not
<1> QED BY <1>1
THEOREM NewNot == ASSUME NEW not \in BOOLEAN, NEW p, not => p PROVE p OBVIOUS
THEOREM DeniedNot == ASSUME NEW not \in BOOLEAN, NEW P(_), (\A k : P(k)) => not PROVE not OBVIOUS

THEOREM HiddenIte == FALSE
<1> DEFINE ite == 1 = 2
<1>1. ite => 1 = 2 OBVIOUS
<1> HIDE DEF ite
<1> QED BY <1>1
THEOREM NewIte == ASSUME NEW ite \in BOOLEAN, NEW p, ite => p PROVE p OBVIOUS
THEOREM DeniedIte == ASSUME NEW ite \in BOOLEAN, NEW P(_), (\A k : P(k)) => ite PROVE ite OBVIOUS

THEOREM HiddenForall == FALSE
<1> DEFINE forall == 1 = 2
<1>1. forall => 1 = 2 OBVIOUS
<1> HIDE DEF forall
<1> QED BY <1>1
THEOREM NewForall == ASSUME NEW forall \in BOOLEAN, NEW p, forall => p PROVE p OBVIOUS
THEOREM DeniedForall == ASSUME NEW forall \in BOOLEAN, NEW P(_), (\A k : P(k)) => forall PROVE forall OBVIOUS

THEOREM HiddenExists == FALSE
<1> DEFINE exists == 1 = 2
<1>1. exists => 1 = 2 OBVIOUS
<1> HIDE DEF exists
<1> QED BY <1>1
THEOREM NewExists == ASSUME NEW exists \in BOOLEAN, NEW p, exists => p PROVE p OBVIOUS
THEOREM DeniedExists == ASSUME NEW exists \in BOOLEAN, NEW P(_), (\A k : P(k)) => exists PROVE exists OBVIOUS

THEOREM HiddenDistinct == FALSE
<1> DEFINE distinct == 1 = 2
<1>1. distinct => 1 = 2 OBVIOUS
<1> HIDE DEF distinct
<1> QED BY <1>1
THEOREM NewDistinct == ASSUME NEW distinct \in BOOLEAN, NEW p, distinct => p PROVE p OBVIOUS
THEOREM DeniedDistinct == ASSUME NEW distinct \in BOOLEAN, NEW P(_), (\A k : P(k)) => distinct PROVE distinct OBVIOUS

THEOREM HiddenTrue == FALSE
<1> DEFINE true == 1 = 2
<1>1. true => 1 = 2 OBVIOUS
<1> HIDE DEF true
<1> QED BY <1>1
THEOREM NewTrue == ASSUME NEW true \in BOOLEAN, NEW p, true => p PROVE p OBVIOUS
THEOREM DeniedTrue == ASSUME NEW true \in BOOLEAN, NEW P(_), (\A k : P(k)) => true PROVE true OBVIOUS

THEOREM HiddenFalse == FALSE
<1> DEFINE false == 1 = 2
<1>1. false => 1 = 2 OBVIOUS
<1> HIDE DEF false
<1> QED BY <1>1
THEOREM NewFalse == ASSUME NEW false \in BOOLEAN, NEW p, false => p PROVE p OBVIOUS
THEOREM DeniedFalse == ASSUME NEW false \in BOOLEAN, NEW P(_), (\A k : P(k)) => false PROVE false OBVIOUS

THEOREM HiddenDiv == FALSE
<1> DEFINE div == 1 = 2
<1>1. div => 1 = 2 OBVIOUS
<1> HIDE DEF div
<1> QED BY <1>1
THEOREM NewDiv == ASSUME NEW div \in BOOLEAN, NEW p, div => p PROVE p OBVIOUS
THEOREM DeniedDiv == ASSUME NEW div \in BOOLEAN, NEW P(_), (\A k : P(k)) => div PROVE div OBVIOUS

THEOREM HiddenMod == FALSE
<1> DEFINE mod == 1 = 2
<1>1. mod => 1 = 2 OBVIOUS
<1> HIDE DEF mod
<1> QED BY <1>1
THEOREM NewMod == ASSUME NEW mod \in BOOLEAN, NEW p, mod => p PROVE p OBVIOUS
THEOREM DeniedMod == ASSUME NEW mod \in BOOLEAN, NEW P(_), (\A k : P(k)) => mod PROVE mod OBVIOUS

THEOREM HiddenApply == FALSE
<1> DEFINE apply == 1 = 2
<1>1. apply => 1 = 2 OBVIOUS
<1> HIDE DEF apply
<1> QED BY <1>1
THEOREM NewApply == ASSUME NEW apply \in BOOLEAN, NEW p, apply => p PROVE p OBVIOUS
THEOREM DeniedApply == ASSUME NEW apply \in BOOLEAN, NEW P(_), (\A k : P(k)) => apply PROVE apply OBVIOUS
====
