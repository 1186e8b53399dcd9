---- MODULE AppliedLemmas ----
\* Lemmas about folded operators get instances at the calls.  An instance keeps every premise and domain.
EXTENDS Integers
CONSTANTS Node
VARIABLES seen, level
Big(S) == \E a, b \in S : a # b
Top(S) == CHOOSE n \in S : \A m \in S : m <= n
Drop(S, n) == S \ {n}
Monotone == \A Q, R : Big(Q) /\ Q \subseteq R => Big(R)
Highest == \A S \in SUBSET (0..9) : S # {} => Top(S) \in S

\* the set shrinks
THEOREM Ap01 == ASSUME Monotone, NEW n, Big(seen), seen' = seen \ {n} PROVE Big(seen') BY DEF Monotone
\* the twin is the wrong way round
THEOREM Ap02 == ASSUME Monotone, NEW n, Big(seen'), seen' = seen \cup {n} PROVE Big(seen) BY DEF Monotone
\* the set may be empty
THEOREM Ap03 == ASSUME Highest, seen \subseteq 0..9 PROVE Top(seen) \in seen BY DEF Highest
\* the set may be outside the lemma's domain
THEOREM Ap04 == ASSUME Highest, seen # {} PROVE Top(seen) \in seen BY DEF Highest
\* the premise is known for some nodes only
THEOREM Ap05 == ASSUME Highest, \A n \in Node : seen[n] \subseteq 0..9, \E n \in Node : seen[n] # {}
                PROVE \A n \in Node : Top(seen[n]) \in seen[n] BY DEF Highest
\* two calls under different binders are about different nodes
THEOREM Ap06 == ASSUME Monotone, \A n \in Node : seen[n] \subseteq seen'[n], \E n \in Node : Big(seen[n])
                PROVE \A n \in Node : Big(seen'[n]) BY DEF Monotone
\* the matched alias is the value of another node
THEOREM Ap07 == ASSUME \A S, n : ~Big(Drop(S, n)), NEW a \in Node, NEW b \in Node, DOMAIN seen = Node,
                       seen' = [seen EXCEPT ![a] = Drop(seen[a], b)]
                PROVE ~Big(seen'[b]) OBVIOUS
\* a variable that no call has stays quantified, with its domain
THEOREM Ap08 == ASSUME \A S : \A k \in Nat : Big(S) => k >= 0, Big(seen), level \in Int PROVE level >= 0 OBVIOUS
\* a quantifier over a difference skips the removed elements
THEOREM Ap09 == ASSUME NEW a, \A x \in {m.id : m \in seen} \ {a} : x \in Node PROVE \A m \in seen : m.id \in Node OBVIOUS
\* and so does a quantifier over an intersection
THEOREM Ap10 == ASSUME NEW a, NEW b, a \in Node PROVE \E x \in {a, b} \cap level : x \in Node OBVIOUS
\* a witness in a difference is not the removed element
THEOREM Ap11 == ASSUME NEW a, \E m \in seen : m.id = a PROVE {m.id : m \in seen} \ {a} # {} OBVIOUS
\* the steps hold, but the sets are larger than the goal's
THEOREM Ap12 == ASSUME Monotone, level \in Nat PROVE Big(seen) => Big(seen \ {1})
<1>1. Big(seen) /\ seen' = seen \cup {1} => Big(seen') BY DEF Monotone
<1>2. Big(seen) /\ seen' = seen \cup {2} => Big(seen') BY DEF Monotone
<1>3. Big(seen) /\ seen' = seen \cup {3} => Big(seen') BY DEF Monotone
<1>4. Big(seen) /\ seen' = seen \cup {4} => Big(seen') BY DEF Monotone
<1>5. Big(seen) /\ seen' = seen \cup {5} => Big(seen') BY DEF Monotone
<1>6. Big(seen) /\ seen' = seen \cup {6} => Big(seen') BY DEF Monotone
<1>7. Big(seen) /\ seen' = seen \cup {7} => Big(seen') BY DEF Monotone
<1>8. Big(seen) /\ seen' = seen \cup {8} => Big(seen') BY DEF Monotone
<1>9. Big(seen) /\ seen' = seen \cup {9} => Big(seen') BY DEF Monotone
<1>10. Big(seen) /\ seen' = seen \cup {10} => Big(seen') BY DEF Monotone
<1> QED BY <1>1 DEF Monotone
\* the steps hold, but only from the smaller set to the larger
THEOREM Ap13 == ASSUME Monotone, level \in Nat PROVE Big(seen) => Big(seen')
<1>1. Big(seen') /\ seen' = seen \ {1} => Big(seen) BY DEF Monotone
<1>2. Big(seen') /\ seen' = seen \ {2} => Big(seen) BY DEF Monotone
<1>3. Big(seen') /\ seen' = seen \ {3} => Big(seen) BY DEF Monotone
<1>4. Big(seen') /\ seen' = seen \ {4} => Big(seen) BY DEF Monotone
<1>5. Big(seen') /\ seen' = seen \ {5} => Big(seen) BY DEF Monotone
<1>6. Big(seen') /\ seen' = seen \ {6} => Big(seen) BY DEF Monotone
<1>7. Big(seen') /\ seen' = seen \ {7} => Big(seen) BY DEF Monotone
<1>8. Big(seen') /\ seen' = seen \ {8} => Big(seen) BY DEF Monotone
<1>9. Big(seen') /\ seen' = seen \ {9} => Big(seen) BY DEF Monotone
<1>10. Big(seen') /\ seen' = seen \ {10} => Big(seen) BY DEF Monotone
<1> QED BY <1>1 DEF Monotone
====
