---- MODULE InstancesShareNoSymbol ----
\* The instantiation rule does not apply to D, which means different things in the two instances.
EXTENDS TLAPS
---- MODULE Base ----
VARIABLE v
Ap(F(_), a) == F(a)
D == Ap(LAMBDA b : ENABLED b, v = 0)
====
---- MODULE One ----
EXTENDS Base
THEOREM T1 == ASSUME v = 0 PROVE D BY ExpandENABLED DEF D, Ap
====
---- MODULE Two ----
EXTENDS Base
THEOREM T2 == ASSUME D PROVE v = 0 BY ExpandENABLED DEF D, Ap
====
INSTANCE One WITH v <- 0
INSTANCE Two WITH v <- 1
THEOREM Wrong == FALSE BY T1, T2
====
