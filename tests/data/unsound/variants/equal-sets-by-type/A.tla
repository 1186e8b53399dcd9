---- MODULE A ----
CONSTANTS Users, Admins
VARIABLE inside
Init == inside = Users
Next == \E u \in Users : inside' = inside \cup {u}
Spec == Init /\ [][Next]_inside
ASSUME Admins \in SUBSET Users
TypeOK == inside \subseteq Admins
====
