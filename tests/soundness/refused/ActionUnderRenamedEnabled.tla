---- MODULE ActionUnderRenamedEnabled ----
\* Specifying Systems 17.8: R!En(a) is ENABLED (a /\ $x' = 1) with a new variable $x, so R!En(y' = 2) is true.
\* TLC 2.15 agrees.
EXTENDS Naturals, TLAPS
---- MODULE M ----
VARIABLE x
En(a) == ENABLED (a /\ x' = 1)
Moves(a) == ENABLED (a' = 2 /\ x' = 1)
====
VARIABLE y
R == INSTANCE M WITH x <- y
THEOREM ~R!En(y' = 2) BY ExpandENABLED DEF R!En
THEOREM ~R!Moves(y) BY ExpandENABLED DEF R!Moves
THEOREM LET H(F(_), a) == F(a) IN ~H(R!En, y' = 2) BY ExpandENABLED DEF R!En
THEOREM LET S == INSTANCE M WITH x <- y IN ~S!En(y' = 2) BY ExpandENABLED
====
