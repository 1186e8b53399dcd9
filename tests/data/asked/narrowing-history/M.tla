---- MODULE M ----
EXTENDS Base
VARIABLE h
HInit == x = 0 /\ h = x /\ h = 0
HNext == Next /\ h' = x
====
