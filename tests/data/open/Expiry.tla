---- MODULE Expiry ----
\* A LET defines the test of SelectSeq, and a helper passes it on.
EXTENDS Naturals, Sequences
CONSTANTS Lifetime, End
ASSUME Lifetime \in Nat \ {0} /\ End \in Nat
VARIABLES now, entries
Filter(s, Test(_)) == SelectSeq(s, Test)
Init == now = 0 /\ entries = <<>>
Add == Len(entries) < 2 /\ entries' = Append(entries, now) /\ UNCHANGED now
Tick == LET later == now + 1
            IsFresh(born) == born + Lifetime > later
        IN  now < End /\ now' = later /\ entries' = Filter(entries, IsFresh)
Spec == Init /\ [][Add \/ Tick]_<<now, entries>>
NoneExpired == \A i \in 1 .. Len(entries) : entries[i] + Lifetime > now
====
