---- MODULE Horizon ----
\* A fact about all elements of a set is instantiated only for constants that are known to be in this set.
EXTENDS Integers

CONSTANTS S, T, R(_, _)
VARIABLE v
\* a is in another set
THEOREM Hz01 == ASSUME NEW a \in T, \A s \in S : \E n \in S : R(s, n) PROVE \E n \in S : R(a, n) OBVIOUS
\* a is only possibly in S
THEOREM Hz02 == ASSUME NEW a, a \in S \/ a \in T, \A s \in S : \E n \in S : R(s, n) PROVE \E n \in S : R(a, n) OBVIOUS
\* two instances need not have one witness
THEOREM Hz03 == ASSUME NEW a \in S, NEW b \in S, \A s \in S : \E n \in S : R(s, n)
  PROVE \E n \in S : R(a, n) /\ R(b, n) OBVIOUS
\* the other variable of the fact keeps its own set
THEOREM Hz04 == ASSUME NEW a \in S, \A s \in S, t \in T : \E n \in S : R(s, n) /\ R(t, n)
  PROVE \E n \in S : R(a, n) OBVIOUS
THEOREM Hz05 == ASSUME NEW a \in S, \A t \in T : \A s \in S : \E n \in S : R(s, n) PROVE \E n \in S : R(a, n) OBVIOUS
\* a universal premise is no fact
THEOREM Hz06 == ASSUME NEW a \in S, (\A s \in S : \E n \in S : R(s, n)) => v = 1, R(a, a) PROVE v = 1 OBVIOUS
\* nor is the goal
THEOREM Hz07 == ASSUME NEW a \in S, R(a, a) PROVE v = 1 \/ \A s \in S : \E n \in S : R(s, n) OBVIOUS
THEOREM Hz08 == ASSUME NEW a \in S, ~(\A s \in S : \E n \in S : R(s, n)) PROVE ~R(a, a) OBVIOUS
\* the set of the inner variable depends on the outer one
THEOREM Hz09 == ASSUME NEW a \in S, \A U \in SUBSET S : \A s \in U : \E n \in U : R(s, n), NEW V \in SUBSET S
  PROVE \E n \in V : R(a, n) OBVIOUS
\* a variable that stays bound keeps its set, in which the witness need not be
THEOREM Hz10 == ASSUME NEW a \in S, NEW f, \A s \in S : \E n \in f[s] : R(s, n),
  \A t, s \in S : \E n \in f[s] : R(t, n) PROVE \E m, n \in f[a] : R(a, m) /\ R(m, n) OBVIOUS
\* it does not trade places with the variable that selects the range
THEOREM Hz11 == ASSUME NEW a \in S, NEW b \in T, NEW f, \A t \in T, s \in S : \E n \in f[s] : R(t, n)
  PROVE \E n \in f[b] : R(a, n) OBVIOUS
\* a variable that is closed under a fact counts as a sort, but only for its own elements
THEOREM Hz12 == ASSUME NEW a \in S, NEW b \in v, \A s \in v : \E n \in v : R(s, n) PROVE \E n \in v : R(a, n) OBVIOUS
THEOREM Hz13 == ASSUME NEW b \in v, \A s \in v : \E n \in v : R(s, n) PROVE \E n \in v' : R(b, n) OBVIOUS
THEOREM Hz14 == ASSUME NEW b \in v', \A s \in v : \E n \in v : R(s, n) PROVE \E n \in v : R(b, n) OBVIOUS
THEOREM Hz15 == ASSUME NEW b \in v, \A s \in v : \E n \in v : R(s, n) PROVE R(b, b) OBVIOUS
THEOREM Hz16 == ASSUME NEW b \in v, \A t \in T, s \in v : \E n \in v : R(s, n) PROVE \E n \in v : R(b, n) OBVIOUS
\* The type of an optional pointer keeps its guards and its other case.
THEOREM Op01 == ASSUME NEW Ns, NEW nil, NEW nd \in Ns, NEW to \in [Ns -> Ns \cup {nil}]
                PROVE to[to[nd]] \in Ns \cup {nil} OBVIOUS
THEOREM Op02 == ASSUME NEW Ns, NEW nil, NEW nd \in Ns, NEW to \in [Ns -> Ns \cup {nil}] PROVE to[nd] \in Ns OBVIOUS
THEOREM Op03 == ASSUME NEW Ns, NEW nil, NEW nd \in Ns, NEW to \in [Ns -> Ns \cup {nil}] PROVE to[nd] = nil OBVIOUS
THEOREM Op04 == ASSUME NEW Ns, NEW nil, NEW nd \in Ns, NEW top \in Nat, NEW to \in [Ns -> [0..top -> Ns \cup {nil}]]
                PROVE to[nd][top + 1] \in Ns \cup {nil} OBVIOUS
THEOREM Op05 == ASSUME NEW Ns, NEW nil, NEW nd \in Ns, NEW top \in Nat, NEW to \in [Ns -> [0..top -> Ns \cup {nil}]]
                PROVE to[nd][top] \in Ns OBVIOUS
====
