---- MODULE Mid ----
EXTENDS FiniteSets
====
