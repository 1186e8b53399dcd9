---- MODULE Ballots ----
EXTENDS Integers, TLAPS, NaturalsInduction
CONSTANT Value
VARIABLES proposed, chosen
Ballot == Nat
Copied(b, v) == \E c \in -1..(b - 1) :
                   /\ c # -1 => <<c, v>> \in proposed
                   /\ \A d \in (c + 1)..(b - 1), w \in Value : <<d, w>> \notin chosen
Inv == /\ chosen \subseteq proposed
       /\ \A b \in Ballot, v, w \in Value : <<b, v>> \in proposed /\ <<b, w>> \in proposed => v = w
       /\ \A b \in Ballot, v \in Value : <<b, v>> \in proposed => Copied(b, v)
SafeAt(b, v) == \A c \in 0..(b - 1), w \in Value : <<c, w>> \in chosen => w = v
THEOREM Safe == Inv => \A b \in Ballot, v \in Value : <<b, v>> \in proposed => SafeAt(b, v)
RECURSIVE Add(_, _)
Add(n, a) == IF n = 0 THEN a ELSE Add(n - 1, a + 2)
THEOREM Added == ASSUME NEW n \in Nat, NEW a \in Nat PROVE Add(n, a) = a + 2 * n
RECURSIVE Fee(_)
Fee(n) == IF n = 0 THEN 0 ELSE Fee(n - 1) + 3
Charge(n) == IF Fee(n) >= 2 * n THEN "paid" ELSE "owed"
VARIABLES count, bill
THEOREM Paid == count \in Nat /\ bill' = Charge(count) => bill' = "paid"
THEOREM Later == Inv => \A b \in Ballot, v \in Value : <<b, v>> \in proposed => \A c \in 0..b : <<c, v>> \in chosen
THEOREM Lost == ASSUME NEW n \in Nat, NEW a \in Nat PROVE Add(n, a) = 2 * n
THEOREM Owed == count \in Nat /\ bill' = (IF count < 9 THEN "paid" ELSE "owed") => bill' = "paid"
RECURSIVE Flip(_, _)
Flip(n, a) == IF n = 0 THEN a ELSE Flip(n - 1, 1 - a)
THEOREM Flipped == ASSUME NEW n \in Nat, NEW a \in Int PROVE Flip(n, a) \in {a, 1 - a}
====
