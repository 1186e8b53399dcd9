---- MODULE Clock ----
EXTENDS Naturals
VARIABLE hour
Tick == hour' = hour + 1
Spec == hour = 0 /\ [][Tick]_hour /\ WF_hour(Tick)
====
