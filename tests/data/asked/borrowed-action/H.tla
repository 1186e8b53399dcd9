---- MODULE H ----
EXTENDS Integers
CONSTANT N
VARIABLE x
ASSUME N > 0
Reset == x' = 0
====
