---- MODULE BoxedProof ----
EXTENDS TLAPS
VARIABLE x

\* A fact about the present state does not hold in all states inside a boxed proof.
THEOREM Tmb22 == ASSUME x = 0 PROVE [](x = 0)
<1>1. x = 0
  OBVIOUS
<1>2. []ASSUME TRUE []PROVE [](x = 0)
  <2>1. x = 0
    BY <1>1
  <2> QED BY <2>1, PTL
<1> QED BY <1>2, PTL

\* The theorem is true, but step <1>2 is false.
THEOREM Harmless == ASSUME x = 0 PROVE TRUE
<1>1. x = 0 OBVIOUS
<1>2. []ASSUME TRUE []PROVE [](x = 0)
  <2>1. x = 0 BY <1>1
  <2> QED BY <2>1, PTL
<1> QED OBVIOUS

\* The same with the assumption of a named step, with USE, and with the formula in place of its name.
THEOREM Named == TRUE
<1>1. ASSUME x = 0 PROVE TRUE
  <2>1. []ASSUME TRUE []PROVE x = 0 BY <1>1
  <2> QED OBVIOUS
<1> QED OBVIOUS
THEOREM Used == ASSUME x = 0 PROVE TRUE
<1>1. x = 0 OBVIOUS
<1> USE <1>1
<1>2. []ASSUME TRUE []PROVE x = 0 OBVIOUS
<1> QED OBVIOUS
THEOREM Written == ASSUME x = 0 PROVE TRUE
<1>1. []ASSUME TRUE []PROVE x = 0 BY x = 0
<1> QED OBVIOUS
====
