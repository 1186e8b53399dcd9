---- MODULE M ----
EXTENDS Integers, TLAPS
CONSTANT Sep, Fast, N
ASSUME NA == N \in Nat
VARIABLE x
Init == x = 0
Next == x' = IF x < N THEN x + 1 ELSE IF Fast THEN 0 ELSE x
Spec == Init /\ [][Next]_x
Inv == x \in 0..N /\ Sep # "q\n"
Ty == x \in 0..N
THEOREM Sq == \A a, b \in Int : (a + b) * (a - b) = a * a - b * b OBVIOUS
THEOREM \A a \in Nat : (a - a) * (a + 1) = 0 OBVIOUS
====
