---- MODULE TakeDependentDomain ----
\* The second domain of the goal mentions the first variable of the TAKE.
EXTENDS Integers
THEOREM Sum == \A a \in Nat : \A b \in 0 .. a : a + b >= 0
<1>1. TAKE a, b \in Nat
<1> QED OBVIOUS
====
