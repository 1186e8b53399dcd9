---- MODULE NestedEnabled ----
\* An action with a priority: its ENABLED contains another ENABLED.
EXTENDS TLAPS
VARIABLE x
High == x = 0 /\ x' = 1
Low == x' = 0
Next == High \/ (~ENABLED High /\ Low)
THEOREM Vn01 == [](ENABLED Next) => <>(ENABLED Next) BY PTL DEF Next
====
