---- MODULE NamesOfConnectives ----
\* A symbol with the name of an operator of SMT-LIB means only what the module says.
EXTENDS Integers
THEOREM NewAnd == ASSUME NEW and \in BOOLEAN, NEW p, and => p, and PROVE p /\ and OBVIOUS
THEOREM NewOr == ASSUME NEW or \in BOOLEAN, NEW p, or => p, or PROVE p /\ or OBVIOUS
THEOREM NewNot == ASSUME NEW not \in BOOLEAN, NEW p, not => p, not PROVE p /\ not OBVIOUS
THEOREM NewIte == ASSUME NEW ite \in BOOLEAN, NEW p, ite => p, ite PROVE p /\ ite OBVIOUS
THEOREM NewForall == ASSUME NEW forall \in BOOLEAN, NEW p, forall => p, forall PROVE p /\ forall OBVIOUS
THEOREM NewExists == ASSUME NEW exists \in BOOLEAN, NEW p, exists => p, exists PROVE p /\ exists OBVIOUS
THEOREM NewDistinct == ASSUME NEW distinct \in BOOLEAN, NEW p, distinct => p, distinct PROVE p /\ distinct OBVIOUS
THEOREM NewTrue == ASSUME NEW true \in BOOLEAN, NEW p, true => p, true PROVE p /\ true OBVIOUS
THEOREM NewFalse == ASSUME NEW false \in BOOLEAN, NEW p, false => p, false PROVE p /\ false OBVIOUS
THEOREM NewDiv == ASSUME NEW div \in BOOLEAN, NEW p, div => p, div PROVE p /\ div OBVIOUS
THEOREM NewMod == ASSUME NEW mod \in BOOLEAN, NEW p, mod => p, mod PROVE p /\ mod OBVIOUS
THEOREM NewApply == ASSUME NEW apply \in BOOLEAN, NEW p, apply => p, apply PROVE p /\ apply OBVIOUS
====
