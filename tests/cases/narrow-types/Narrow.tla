---- MODULE Narrow ----
EXTENDS Integers
VARIABLES a, b

Labels == /\ a = "off" /\ b = FALSE
          /\ [][IF a = "off" THEN a' = "on" /\ b' = b
                ELSE IF a = "on" THEN a' = "off" /\ b' = b ELSE a' = a /\ b' = TRUE]_<<a, b>>
NeverBroken == b = FALSE
Listed == (a = "off" \/ a = "on") /\ b = FALSE

Signs == a = 0 /\ b = 0 /\ [][a' = a + 1 /\ b' = b + a]_<<a, b>>
NeverNegative == b \in Nat

Letters == a = {} /\ b = FALSE /\ [][\E m \in a : m > 0 /\ b' = TRUE /\ a' = a]_<<a, b>>
NeverOpened == b = FALSE
====
