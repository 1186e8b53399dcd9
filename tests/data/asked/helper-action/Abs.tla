---- MODULE Abs ----
EXTENDS Integers
CONSTANT N
ASSUME N > 0
Max(a,b) == IF a > b THEN a ELSE b
Set(v,e) == v' = e
====
