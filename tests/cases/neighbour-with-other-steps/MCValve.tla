---- MODULE MCValve ----
EXTENDS Valve
MCNext == StormNext
MCSpec == Init /\ [][MCNext]_level
====
