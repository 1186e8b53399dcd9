---- MODULE Z ----
EXTENDS Ring
THEOREM W == Slots > 2
THEOREM F == Slots = Slots + 1
====
