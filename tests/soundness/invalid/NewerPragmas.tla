---- MODULE NewerPragmas ----
EXTENDS Integers, TLAPS
VARIABLE n
THEOREM Twice == \A k \in Int : k + k >= k BY CVC5
THEOREM Stronger == ENABLED (n' = n + 1) => ENABLED (n' = n + 1 /\ n' > 1) BY ENABLEDrules, ExpandENABLED
THEOREM Guard == ENABLED (n = 0 /\ n' = 1) BY ENABLEDrewrites
====
