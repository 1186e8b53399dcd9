---- MODULE SelectorUnderRenamedEnabled ----
\* Both selections mean ENABLED (y' = 2 /\ $x' = 1), which is true.
EXTENDS Naturals, TLAPS
---- MODULE M ----
VARIABLE x
En(a) == TRUE /\ ENABLED (a /\ x' = 1)
Le == LET H(a) == ENABLED (a /\ x' = 1) IN TRUE
====
VARIABLE y
R == INSTANCE M WITH x <- y
THEOREM ~R!En(y' = 2)!2 BY ExpandENABLED
THEOREM ~R!Le!:!H(y' = 2) BY ExpandENABLED
====
