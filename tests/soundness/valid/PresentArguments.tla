---- MODULE PresentArguments ----
\* A hidden operator is a function of those arguments that it reads only in the present state.
EXTENDS Integers
CONSTANTS Node, Good(_), View(_)
VARIABLES box, x, y
Sent(p, m) == m \in box[p]'
Via(m, p) == Sent(p, m)
Swap(p, m) == Sent(m, p)
Pass(Op(_), m) == Op(m) /\ x' = x
Ready(p, m) == m > 0 /\ ENABLED (p' = 1)

THEOREM Equal == ASSUME NEW p, x = y, Sent(p, x) PROVE Sent(p, y) OBVIOUS
THEOREM Instance == ASSUME NEW p \in Node, \A q \in Node : \A m : Sent(q, m) PROVE Sent(p, x') OBVIOUS
THEOREM Passed == ASSUME NEW p, x' = y, Via(x', p) PROVE Via(y, p) OBVIOUS
THEOREM Enabled == ASSUME x = 1, Ready(y, x) PROVE Ready(y, 1) OBVIOUS
THEOREM Conditional == ASSUME NEW p \in Node, \A q \in Node : View(q) = IF q = p THEN {p} ELSE x,
                              \A q \in Node : Good(View(q))
  PROVE Good({p}) OBVIOUS
====
