---- MODULE Horizon ----
\* The true twins of invalid/Horizon: facts whose witnesses would be instantiated without an end.
EXTENDS Integers

CONSTANTS S, T, R(_, _)
THEOREM Own == ASSUME NEW a \in S, \A s \in S : \E n \in S : R(s, n) PROVE \E n \in S : R(a, n) OBVIOUS
THEOREM Both == ASSUME NEW a \in S, NEW b \in T, \A s \in S, t \in T : \E n \in S : R(s, n) /\ R(t, n)
  PROVE \E n \in S : R(a, n) /\ R(b, n) OBVIOUS
THEOREM Deeper == ASSUME NEW a \in S, \A s \in S : \E n \in S : R(s, n) PROVE \E m, n \in S : R(a, m) /\ R(m, n) OBVIOUS
THEOREM Ranges == ASSUME NEW a \in S, NEW b \in T, NEW f, \A t \in T, s \in S : \E n \in f[s] : R(t, n)
  PROVE \E n \in f[a] : R(b, n) OBVIOUS
\* The type of an optional pointer is triggered by the pointer.
THEOREM Op01 == ASSUME NEW Ns, NEW nil, NEW nd \in Ns, NEW to \in [Ns -> Ns \cup {nil}], to[nd] # nil
                PROVE to[to[nd]] \in Ns \cup {nil} OBVIOUS
====
