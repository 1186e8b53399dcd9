--------------------------- MODULE SharedOperands ---------------------------
\* Obligations share the work on equal operands.  Each theorem repeats an operand of a lemma in another context.
EXTENDS Integers, TLAPS
VARIABLE x
Zero == 0
IsZero == x = Zero
Stay == x' = x

LEMMA IsZero /\ Stay => x' = 0 BY DEF IsZero, Stay, Zero
LEMMA ASSUME NEW c PROVE TRUE /\ c = 0 => (c = 0)' OBVIOUS

\* Zero is not expanded here.
THEOREM InnerHidden == IsZero /\ Stay => x' = 0 BY DEF IsZero, Stay

\* IsZero is not expanded, so it may read other variables.
THEOREM OuterHidden == IsZero /\ Stay => IsZero' BY DEF Stay

\* Nothing constrains x'.
THEOREM UnderPrime == IsZero /\ TRUE => IsZero' BY DEF IsZero, Zero

\* ENABLED binds x'.
THEOREM UnderEnabled == IsZero /\ ENABLED Stay => IsZero' BY DEF IsZero, Stay, Zero

\* A later step may change x.
THEOREM UnderAlways == IsZero /\ TRUE => []IsZero BY DEF IsZero, Zero

\* This c is a variable.
THEOREM OtherLevel == ASSUME NEW VARIABLE c PROVE TRUE /\ c = 0 => (c = 0)' OBVIOUS
=============================================================================
