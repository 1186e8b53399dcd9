---- MODULE A ----
CONSTANTS Staff, Guests
VARIABLE log
Init == log = {}
Next == \/ \E u \in Staff : log' = log \cup {"read"}
        \/ \E u \in Guests \ Staff : log' = log \cup {"erase"}
Spec == Init /\ [][Next]_log
Inv == "erase" \notin log
====
