---- MODULE RecursionUnderEnabled ----
\* The true twins of what ``invalid`` has under this name.
EXTENDS Integers, TLAPS
VARIABLE z
---- MODULE Inner ----
VARIABLES v, w
RECURSIVE Sum(_)
Sum(n) == IF n <= 0 THEN 0 ELSE 1 + Sum(n - 1)
RECURSIVE Get(_)
Get(n) == IF n <= 0 THEN v ELSE Get(n - 1)
Apart == ENABLED (v' = Sum(1) /\ w' = Sum(2))
Now == ENABLED (v' = Get(2) /\ w' = 1)
Can(p) == ENABLED (v' = p /\ w' = p + 1)
====
J == INSTANCE Inner WITH v <- z, w <- z
THEOREM Vr01 == J!Apart BY ExpandENABLED DEF J!Apart
THEOREM Vr02 == J!Now BY ExpandENABLED DEF J!Now
THEOREM Vr03 == \A n \in Nat : J!Can(n) BY ExpandENABLED DEF J!Can
====
