---- MODULE Respelled ----
\* The lemma calls the subscript vars, and the specification lists the variables.
EXTENDS Integers, TLAPS
CONSTANTS Good(_), After(_)
VARIABLES x, y
vars == <<x, y>>
Inv == Good(x) /\ Good(y)
Next == x' = y /\ y' = After(y)
Spec == Inv /\ [][Next]_<<x, y>>
Loose == Inv /\ [][Next]_<<x>>
LEMMA Step == Inv /\ [Next]_vars => Inv'
THEOREM Kept == Spec => []Good(x)
THEOREM Drifts == Loose => []Good(x)
====
