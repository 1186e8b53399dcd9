---- MODULE Vars ----
VARIABLES y
====
