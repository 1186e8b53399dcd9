---- MODULE A ----
CONSTANTS Readers, Writers
VARIABLE who, log
Init == who \in Readers /\ log = {}
Next == who' \in Readers /\ log' = log \cup {IF who \in Writers THEN "erase" ELSE "read"}
Spec == Init /\ [][Next]_<<who,log>>
Inv == who \in Readers /\ "erase" \notin log
====
