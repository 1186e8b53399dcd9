---- MODULE NewerPragmas ----
EXTENDS Integers, TLAPS
VARIABLE n
THEOREM Twice == \A k \in Nat : k + k >= k BY CVC5
THEOREM Thrice == \A k \in Nat : k + k + k >= k BY CVC5T(30)
THEOREM Weaker == ENABLED (n' = n + 1 /\ n' > 1) => ENABLED (n' = n + 1) BY ENABLEDrules, ExpandENABLED
THEOREM Guard == ENABLED (n = 0 /\ n' = 1) <=> n = 0 BY ENABLEDrewrites
====
