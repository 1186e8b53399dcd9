---- MODULE Witnesses ----
\* The twins of valid/Witnesses.tla.
EXTENDS Integers, Sequences

CONSTANTS S, N, f, Team(_, _)

\* concatenation is not commutative
THEOREM WI01 == ASSUME NEW s \in Seq(S), NEW t \in Seq(S), NEW u \in Seq(S),
                      \E a, b \in Seq(S) : t = a \o s /\ u = b \o t
               PROVE  \E c, d \in Seq(S) : u = s \o c \o d
OBVIOUS
\* the witnesses are not in Seq(S)
THEOREM WI02 == ASSUME NEW s \in Seq(S), NEW t \in Seq(S), NEW u \in Seq(S),
                      \E a, b \in Seq(S) : t = a \o s \o b, \E a, b \in Seq(N) : u = a \o t \o b
               PROVE  \E a, b \in Seq(S) : u = a \o s \o b
OBVIOUS
\* the premise between the quantifiers is not known
THEOREM WI03 == ASSUME \A A : A # {} => \A B : B # {} => \A t \in Team(A, B) : t # {},
                      f[2] # {}, S # {}, NEW team \in Team(f[1], S)
               PROVE  team # {}
OBVIOUS
====
