---- MODULE Outer ----
EXTENDS Slots
====
