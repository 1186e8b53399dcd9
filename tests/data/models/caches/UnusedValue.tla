---- MODULE UnusedValue ----
EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLES n, k, f, g
Init == n = 0 /\ k = 1 /\ f = <<1,2>> /\ g = <<0,0>>
Next == /\ n < 700 /\ n' = n + 1 /\ k' = (IF n = 600 THEN 3 ELSE 1) /\ f' = f
        /\ LET a == f[k] IN g' = [g EXCEPT ![k] = a]
Inv == n < 650
====
