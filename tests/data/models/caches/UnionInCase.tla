---- MODULE UnionInCase ----
EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLES s
Init == s = {1}
Next == s' = CASE 1 \in s -> UNION {s \cap Nat, {1}} [] OTHER -> {}
Spec == Init /\ [][Next]_s
P == [][FALSE]_s
====
