---- MODULE Compositions ----
\* The second action of a composition begins in the intermediate state.
EXTENDS Integers, TLAPS

VARIABLES x, y

Up == x' = x + 1 /\ y' = y
Copy == y' = x /\ x' = x
Positive == x > 0
RECURSIVE Down(_)
Down(n) == IF n = 0 THEN x ELSE Down(n - 1)
Can(a) == ENABLED (x' = a /\ x' > 0)

THEOREM Cd01 == x \in Int /\ (Up \cdot Up) => x' = x + 1 BY ExpandCdot DEF Up
THEOREM Cd02 == (Up \cdot Copy) => y' = x BY ExpandCdot
THEOREM Cd03 == x = 0 => ~(Up \cdot Positive) BY ExpandCdot
THEOREM Cd04 == ((x' = 1) \cdot (y' = y)) => y' = y BY ExpandCdot
THEOREM Cd05 == ((x' = 1) \cdot (Down(0) = 1)) => Down(0) = 1 BY ExpandCdot DEF Down
THEOREM Cd06 == ASSUME NEW STATE P PROVE (Up \cdot P) => P BY ExpandCdot
THEOREM Cd07 == ASSUME NEW ACTION A PROVE (A \cdot TRUE) => A BY ExpandCdot
THEOREM Cd08 == ((x' = 1) \cdot Can(x)) => Can(x) BY ExpandCdot, ExpandENABLED DEF Can
THEOREM Cd09 == ((x' = 0) \cdot (x' = 1)) => FALSE BY ExpandCdot
====
