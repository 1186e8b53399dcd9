---- MODULE Cubes ----
EXTENDS Integers
CONSTANTS A, B, C
ASSUME Positive == A \in Nat \ {0} /\ B \in Nat \ {0} /\ C \in Nat \ {0}
ASSUME Related == A * A * A + B * B * B > C * C * C
THEOREM Sum == A + B > 1 BY Positive, Related
====
