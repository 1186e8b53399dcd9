---- MODULE PresentArguments ----
\* A hidden operator is no function of the arguments that it also reads in the next state.
EXTENDS Integers
CONSTANTS Node, Good(_), View(_)
VARIABLES box, x, y
Sent(p, m) == m \in box[p]'
Via(m, p) == Sent(p, m)
Swap(p, m) == Sent(m, p)
Pass(Op(_), m) == Op(m) /\ x' = x
Ready(p, m) == m > 0 /\ ENABLED (p' = 1)

\* the first argument is primed
THEOREM Pa01 == ASSUME NEW m, x = y, Sent(x, m) PROVE Sent(y, m) OBVIOUS
THEOREM Pa02 == ASSUME x = y, Sent(x, x) PROVE Sent(y, y) OBVIOUS
THEOREM Pa03 == ASSUME x \in Node, \A q \in Node : \A m : Sent(q, m) PROVE Sent(x, y) OBVIOUS
\* through other definitions, it is the second
THEOREM Pa04 == ASSUME x = y, Via(0, x) PROVE Via(0, y) OBVIOUS
THEOREM Pa05 == ASSUME x = y, Swap(0, x) PROVE Swap(0, y) OBVIOUS
\* an operator argument primes it
THEOREM Pa06 == ASSUME x = y, Pass(LAMBDA e : e' = 0, x) PROVE Pass(LAMBDA e : e' = 0, y) OBVIOUS
\* a variable can change under ENABLED, and a constant cannot
THEOREM Pa07 == ASSUME y = 0, Ready(y, x) PROVE Ready(0, x) OBVIOUS
\* the operator itself reads the state
THEOREM Pa08 == ASSUME x' = x, Ready(box[0], x) PROVE Ready(box[0], y)' OBVIOUS
THEOREM Pa09 == ASSUME NEW p, Sent(p, x) PROVE Sent(p, x') OBVIOUS
\* the set is the value in only one case
THEOREM Pa10 == ASSUME NEW p, \A q \in Node : View(q) = IF q = p THEN {p} ELSE x, \A q \in Node : Good(View(q))
  PROVE Good({p}) OBVIOUS
====
