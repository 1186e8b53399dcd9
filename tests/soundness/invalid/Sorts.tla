---- MODULE Sorts ----
\* Constant sets may be empty, overlap or be equal, and a value need not lie in the set of its sort.
EXTENDS Integers
CONSTANTS Node, Value, Quorum, Good, r, f, c
VARIABLES joined, deck

\* a sort is not empty, but a set may be
THEOREM So01 == (\A n \in Node : n \in Good) => \E n \in Node : n \in Good OBVIOUS
\* one set has elements, and the other may have none
THEOREM So02 == c \in Node /\ (\A n \in Node, v \in Value : <<n, v>> \in r) => \E v \in Value : <<c, v>> \in r OBVIOUS
\* two sets may overlap
THEOREM So03 == \A n \in Node, v \in Value : n # v OBVIOUS
\* and they need not
THEOREM So04 == Node # {} /\ Value # {} => \E n \in Node, v \in Value : n = v OBVIOUS
\* a constant that is only compared lies in no set
THEOREM So05 == Node # {} /\ (\A n \in Node : n # c) => FALSE OBVIOUS
\* a function may lead out of the set
THEOREM So06 == c \in Node /\ f \in [Node -> Value] /\ (\A n \in Node : n \in Good) => f[c] \in Good OBVIOUS
\* the witness of an unbounded quantifier lies in no set
THEOREM So07 == Node # {} /\ (\A n \in Node : n \in Good) /\ (\E x : x \notin Good) => FALSE OBVIOUS
\* two types that need each other give none
THEOREM So08 == ASSUME NEW P(_, _), c \in Node, \A n \in Node : n \in Good, \E x, y : P(x, y) /\ x \notin Good,
                       \A x, y : x \in Node /\ P(x, y) => y \in Node, \A x, y : y \in Node /\ P(x, y) => x \in Node
                PROVE FALSE OBVIOUS
\* a type holds only under its premise
THEOREM So09 == c \in Node /\ (\A n \in Node : n \in Good => f[n] \in Nat) => f[c] + 0 = f[c] OBVIOUS
\* a type that only one case gives
THEOREM So10 == c \in Node /\ (\A n \in Node : f[n] \in Int \/ f[n] \in Value) => f[c] \in Int OBVIOUS
\* each argument has a witness of its own
THEOREM So11 == (\A n \in Node : \E v \in Value : <<n, v>> \in r) /\ Value # {}
                  => \E v \in Value : \A n \in Node : <<n, v>> \in r OBVIOUS
\* the goal's set with a further element is no subset
THEOREM So12 == ASSUME NEW n, \A S \in SUBSET joined : S \in Quorum, joined' = joined \cup {n}
                PROVE \A S \in SUBSET joined' : S \in Quorum OBVIOUS
\* the updated witness is no longer onto
THEOREM So13 == ASSUME NEW i \in Node, NEW j \in Node, deck' = [deck EXCEPT ![i] = deck[j]],
                       \E g \in [Node -> Node] : deck = g /\ \A n \in Node : \E m \in Node : g[m] = n
                PROVE \E g \in [Node -> Node] : deck' = g /\ \A n \in Node : \E m \in Node : g[m] = n OBVIOUS
\* the identity does not map into another set
THEOREM So14 == \E g \in [Node -> Value] : TRUE OBVIOUS
\* the empty set is no candidate here, so nothing is known of the choice
THEOREM So15 == (CHOOSE S \in SUBSET Node : S # {}) \subseteq Node OBVIOUS
\* an image of no function has no element
THEOREM So16 == f \in [Node -> Value] => f \in {[n \in Node |-> f[g[n]]] : g \in [Node -> {}]} OBVIOUS
\* the identity is not among the functions without a fixed point
THEOREM So17 == f \in [Node -> Value]
                  => f \in {[n \in Node |-> f[g[n]]] : g \in {h \in [Node -> Node] : \A n \in Node : h[n] # n}} OBVIOUS
\* the element and the image bind the same name
THEOREM So18 == \A g \in [Node -> Node] : g \in {[n \in Node |-> n] : h \in [Node -> Node]} OBVIOUS
\* an IF whose cases are exchanged
THEOREM So19 == (\A n \in Node : IF n \in Good THEN n \in r ELSE n \in f)
                  => \A n \in Node : IF n \in Good THEN n \in f ELSE n \in r OBVIOUS
====
