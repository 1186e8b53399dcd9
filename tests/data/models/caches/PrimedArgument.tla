---- MODULE PrimedArgument ----
EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLES x, y
Init == x = 0 /\ y = 0
Next == y < 3 /\ y' = y + 1 /\ x' = x + 1
Spec == Init /\ [][Next]_<<x,y>>
NoRise(v) == v' <= v
RECURSIVE R(_)
R(n) == IF n = 0 THEN y' >= y /\ NoRise(x) ELSE R(n-1)
P == [][R(1)]_y
====
