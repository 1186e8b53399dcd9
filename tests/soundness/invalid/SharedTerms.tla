---- MODULE SharedTerms ----
\* Obligations share their expanded terms.  Each true step is followed by a false one with the same terms.
EXTENDS Integers
CONSTANT c
VARIABLE x
Now == x
Ap(F(_), a) == F(a)

\* c may be any value
THEOREM Shared01 == ASSUME NEW d PROVE d = c
<1>1. c = c
  <2> DEFINE D == c
  <2>1. D = c OBVIOUS
  <2>2. QED BY <2>1
<1>2. QED
  <2> DEFINE D == d
  <2>1. D = c OBVIOUS
  <2>2. QED BY <2>1
\* x = 0, 1, ...: two steps give D different meanings
THEOREM Shared02 == x' = x
<1>1. c' = c
  <2> DEFINE D == c
  <2>1. D' = D OBVIOUS
  <2>2. QED BY <2>1
<1>2. QED
  <2> DEFINE D == x
  <2>1. D' = D OBVIOUS
  <2>2. QED BY <2>1
\* x = 0, 1, ...: the second operator argument depends on the state
THEOREM Shared03 == Ap(LAMBDA y : y + Now, 1)' = Ap(LAMBDA y : y + Now, 1)
<1>1. Ap(LAMBDA y : y + c, 1)' = Ap(LAMBDA y : y + c, 1) BY DEF Ap
<1>2. QED BY DEF Ap
\* x = 0, 1, ...: the first step has expanded the same term under other definitions
THEOREM Shared04 == Now' = Now
<1>1. Now' = x' /\ Now = x BY DEF Now
<1>2. QED OBVIOUS
====
