---- MODULE AppliedLemmas ----
EXTENDS Integers
CONSTANTS Node
VARIABLES seen, level
Big(S) == \E a, b \in S : a # b
Top(S) == CHOOSE n \in S : \A m \in S : m <= n
Monotone == \A Q, R : Big(Q) /\ Q \subseteq R => Big(R)
Highest == \A S \in SUBSET (0..9) : S # {} => Top(S) \in S

THEOREM Ap01 == ASSUME Monotone, NEW n, Big(seen), seen' = seen \cup {n} PROVE Big(seen') BY DEF Monotone
THEOREM Ap05 == ASSUME Highest, \A n \in Node : seen[n] \subseteq 0..9 /\ seen[n] # {}
                PROVE \A n \in Node : Top(seen[n]) \in seen[n] BY DEF Highest
THEOREM Ap06 == ASSUME Monotone, \A n \in Node : seen[n] \subseteq seen'[n] /\ Big(seen[n])
                PROVE \A n \in Node : Big(seen'[n]) BY DEF Monotone
THEOREM Ap09 == ASSUME NEW a, {m.id : m \in seen} \ {a} = {} PROVE \A m \in seen : m.id = a OBVIOUS
THEOREM Ap10 == ASSUME NEW a, NEW b, a \in Node, a \in level PROVE \E x \in {a, b} \cap level : x \in Node OBVIOUS
====
