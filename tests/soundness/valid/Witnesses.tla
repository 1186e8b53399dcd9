---- MODULE Witnesses ----
\* Values that no trigger of a single quantifier finds.
EXTENDS Integers, Sequences

CONSTANTS S, f, Team(_, _)

THEOREM Wi01 == ASSUME NEW s \in Seq(S), NEW t \in Seq(S), NEW u \in Seq(S),
                      \E a, b \in Seq(S) : t = a \o s /\ u = b \o t
               PROVE  \E c, d \in Seq(S) : u = (c \o d) \o s
OBVIOUS
THEOREM Wi02 == ASSUME NEW s \in Seq(S), NEW t \in Seq(S), NEW u \in Seq(S),
                      \E a, b \in Seq(S) : t = a \o s \o b, \E a, b \in Seq(S) : u = a \o t \o b
               PROVE  \E a, b \in Seq(S) : u = a \o s \o b
OBVIOUS
THEOREM Wi03 == ASSUME \A A : A # {} => \A B : B # {} => \A t \in Team(A, B) : t # {},
                      f[1] # {}, S # {}, NEW team \in Team(f[1], S)
               PROVE  team # {}
OBVIOUS
====
