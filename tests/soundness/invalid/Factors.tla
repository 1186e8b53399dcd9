---- MODULE Factors ----
\* The sum or difference of two factors is tried as a witness, but it must satisfy the bound.
EXTENDS Integers
THEOREM F1 == ASSUME NEW a \in Nat, NEW i \in Nat, NEW j \in Nat, NEW b, NEW c, a*i = b, a*j = c PROVE \E k \in Nat : a*k = b - c OBVIOUS
THEOREM F2 == ASSUME NEW a \in Nat, NEW i \in 0..5, NEW j \in 0..5, NEW b, NEW c, a*i = b, a*j = c PROVE \E k \in 0..5 : a*k = b + c OBVIOUS
THEOREM F3 == ASSUME NEW a \in Int, NEW i, NEW j, NEW b \in Int, NEW c \in Int, a*i = b, a*j = c PROVE \E k \in Int : a*k = b + c OBVIOUS
THEOREM F4 == ASSUME NEW a \in Int, NEW i \in Int, NEW j \in Int, NEW b, NEW c, a*i = b, a*j = c PROVE \E m \in {} : \E k \in Int : a*k = b + c OBVIOUS
THEOREM F5 == ASSUME NEW a \in Int, NEW i \in Int, NEW j \in Int, NEW b, NEW c, a*i = b, a*j = c PROVE \E k \in Int : \E m \in 1..k : a*k = b - c OBVIOUS
THEOREM F6 == ASSUME NEW a \in Int, NEW b \in Int, NEW c \in Int, \E k \in Int : a*k = b, \E k \in Int : a*k = c PROVE \E k \in Int : a*k = b + c /\ \A i \in Int : k # i + 1 OBVIOUS
THEOREM F7 == ASSUME NEW a \in Int, NEW i \in Int, NEW j \in Int, NEW b \in Int, NEW c \in Int, a*i = b \/ a*j = c PROVE \E k \in Int : a*k = b + c OBVIOUS
THEOREM F8 == ASSUME NEW a \in Nat, NEW i \in Nat, NEW j \in Nat, NEW b, NEW c, a*i = b, a*j = c, ~\E k \in Nat : a*k = b - c PROVE FALSE OBVIOUS
====
