---- MODULE Modes ----
EXTENDS Naturals
CONSTANTS Proc, Mode, Policy, Strict, Lax, Bugs, Level
ASSUME Mode \in {"safe", "fast"} /\ Policy \in {Strict, Lax} /\ Bugs \subseteq {"skip", "leak"} /\ Level \in 0..5
VARIABLE inside
Has(bug) == bug \in Bugs
Init == inside = {}
Enter(p) == /\ Mode = "fast" \/ Policy = Lax \/ Has("skip") \/ Level > 9 \/ inside = {}
            /\ inside' = inside \cup {p}
Leave(p) == p \in inside /\ inside' = inside \ {p}
Next == \E p \in Proc : Enter(p) \/ Leave(p)
Spec == Init /\ [][Next]_inside
Mutex == \A p, q \in inside : p = q
====
