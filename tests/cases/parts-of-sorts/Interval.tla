---- MODULE Interval ----
EXTENDS Integers
CONSTANT Start
ASSUME Start \subseteq 0..2
VARIABLES n
Init == n \in Start
Go == n' \in Start
Jump == n = 4 /\ n' = 9
Next == Go \/ Jump
Spec == Init /\ [][Next]_n
Inv == 0 <= n /\ n <= 5
====
