---- MODULE Ring ----
EXTENDS Integers
CONSTANTS Size, Name
VARIABLE at
ConstInit == Size \in 2..4 /\ Name = "a"
Step == 1
Double == 2
Init == at = 0
Next == at' = (at + Step) % Size
Spec == Init /\ [][Next]_at
Inv == at \in 0..(Size - 1)
====
