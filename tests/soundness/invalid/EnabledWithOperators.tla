---- MODULE EnabledWithOperators ----
\* ExpandENABLED must find each primed variable, also behind a LAMBDA, a recursion or a hidden definition.
EXTENDS Integers, TLAPS
VARIABLE x
RECURSIVE Call(_, _, _)
Call(F(_), a, n) == IF n = 0 THEN F(a) ELSE Call(F, a, n - 1)
Plus(a) == x + a
Can(A) == ENABLED A

\* The LAMBDA primes x, and ENABLED binds that x'.
THEOREM Ewo01 == ENABLED Call(LAMBDA a : a' = 1, x, 0) => Call(LAMBDA a : a' = 1, x, 0)
BY ExpandENABLED

\* The x' in the LAMBDA is the one outside it.
THEOREM Ewo02 == Call(LAMBDA a : x' = a, 1, 0) => ENABLED (x' = 2 /\ Call(LAMBDA a : x' = a, 1, 0))
BY ExpandENABLED

\* The prime also applies to the x inside Plus.
THEOREM Ewo03 == ENABLED (x' = 1 /\ Plus(x)' = Plus(1))
BY ExpandENABLED

\* The inner ENABLED has its own x'.
THEOREM Ewo04 == ENABLED (x' = 1 /\ Can(x' = 2)) => Can(1 = 2)
BY ExpandENABLED

\* The recursion is read in the next state.
THEOREM Ewo05 == ENABLED (x' # x /\ LET RECURSIVE G(_)
                                        G(n) == IF n = 0 THEN x ELSE G(n - 1)
                                    IN  G(0)' = G(0))
BY ExpandENABLED
====
