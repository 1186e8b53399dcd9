---- MODULE A ----
CONSTANTS User, Role
VARIABLE log, cur
Init == log = {} /\ cur = "reader"
Login(u) == cur' = Role[u] /\ UNCHANGED log
Act == log' = log \cup {IF cur \in {"reader","writer"} THEN "use" ELSE "erase"} /\ UNCHANGED cur
Next == Act \/ \E u \in User : Login(u)
Spec == Init /\ [][Next]_<<log,cur>>
Inv == "erase" \notin log
Some == [u \in User |-> IF u = 1 THEN "reader" ELSE "writer"]
====
