---- MODULE Compositions ----
\* A composition has an intermediate state.
EXTENDS Integers, TLAPS

VARIABLES x, y

Up == x' = x + 1 /\ y' = y
Copy == y' = x /\ x' = x
Positive == x > 0
RECURSIVE Down(_)
Down(n) == IF n = 0 THEN x ELSE Down(n - 1)
Can(a) == ENABLED (x' = a /\ x' > 0)

THEOREM Cd01 == x \in Int /\ (Up \cdot Up) => x' = x + 2 /\ y' = y BY ExpandCdot DEF Up
THEOREM Cd02 == (Up \cdot Copy) => y' = x + 1 BY ExpandCdot
THEOREM Cd03 == x \in Int /\ (Up \cdot Up \cdot Up) => x' = x + 3 BY ExpandCdot
THEOREM Cd04 == x = 0 /\ y' = y /\ x' = 1 => (Up \cdot (Positive /\ UNCHANGED <<x, y>>)) BY ExpandCdot
THEOREM Cd05 == (x' = 0) \cdot (x = 0) BY ExpandCdot
====
