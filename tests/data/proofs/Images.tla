---- MODULE Images ----
Surjection(S, T) == {f \in [S -> T] : \A t \in T : \E s \in S : f[s] = t}
CONSTANT Small(_), F(_)
LEMMA Sur == ASSUME NEW S, NEW T, NEW f \in Surjection(S, T), Small(S) PROVE Small(T)
THEOREM Image == ASSUME NEW S, Small(S) PROVE Small({F(x) : x \in S})
====
