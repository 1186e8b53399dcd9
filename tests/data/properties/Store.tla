---- MODULE Store ----
CONSTANTS Key, Value
VARIABLE table
Init == table = [k \in Key |-> {}]
Put(k, v) == table' = [table EXCEPT ![k] = {v}]
Next == \E k \in Key, v \in Value : Put(k, v)
Spec == Init /\ [][Next]_table
====
