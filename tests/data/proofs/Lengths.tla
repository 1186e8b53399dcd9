---- MODULE Lengths ----
EXTENDS Integers, SequenceTheorems
CONSTANT S, G(_)
THEOREM Length == ASSUME G(<<>>) = 0, \A s \in Seq(S), e \in S : G(Append(s, e)) = G(s) + 1, NEW t \in Seq(S) PROVE G(t) = Len(t)
====
