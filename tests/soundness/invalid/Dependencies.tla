---- MODULE Dependencies ----
\* A fact holds always, or for every next state, only if all the assumptions of its own proof allow that.
EXTENDS Integers, TLAPS
VARIABLE x
Ok == x < 3
Up == x' = x + 1

\* <1>1 holds always; <1>2 assumes the same formula of the present state only.
THEOREM Merged == ~[](x = 0)
<1> SUFFICES ASSUME [](x = 0) PROVE FALSE OBVIOUS
<1>1. x = 0 BY PTL
<1>2. ASSUME x = 0 PROVE ~ENABLED (~(x = 0)') BY <1>1, <1>2, PTL
<1>3. ENABLED (~(x = 0)') BY ExpandENABLED
<1> QED BY <1>1, <1>2, <1>3

\* Up stays enabled at x = 2, although it would break Ok.
THEOREM Fair == ASSUME []Ok PROVE WF_x(Up /\ Ok') => WF_x(Up)
<1>1. Ok BY PTL
<1>2. ASSUME Ok PROVE WF_x(Up /\ Ok') => WF_x(Up) BY <1>2, <1>1, PTL
<1> QED BY <1>1, <1>2

\* The witness equals x in the present state only.
THEOREM Witness == \E c : c = x /\ c' = x'
<1> WITNESS x
<1> QED OBVIOUS

\* HAVE assumes its formula of the present state.
THEOREM Have == x = 0 => (x = 0)'
<1> HAVE x = 0
<1>1. x = 0 OBVIOUS
<1> QED BY <1>1, PTL
====
