---- MODULE SubstitutionsOfInstances ----
\* INSTANCE: variables that are merged, constants with changing values, and assumptions.
EXTENDS Integers, TLAPS
---- MODULE Pair ----
VARIABLES u, v
Split == u' = 0 /\ v' = 1
Can == ENABLED Split
Later == (ENABLED (u' = v /\ u' # u))'
Weak == WF_<<u, v>>(Split)
Strong == SF_<<u, v>>(Split)
Moves(k) == ENABLED (u' = k /\ v' # k)
Hidden == LET A == u' # u IN ENABLED A
Twice == (u' = 1) \cdot (u = 1 /\ u' = 2)
Exists == \EE h : [](h = u)
LEMMA Possible == Can BY ExpandENABLED DEF Can, Split
LEMMA Changes == ENABLED (u' = 1) BY ExpandENABLED
====
---- MODULE Plain ----
CONSTANTS c, F(_)
ASSUME Positive == c \in Nat /\ c > 0
Value == F(c)
RECURSIVE Down(_)
Down(n) == IF n = 0 THEN c ELSE Down(n - 1)
LEMMA NotZero == c # 0 BY Positive
LEMMA Schema == ASSUME NEW P(_), \A n : P(n) PROVE P(c) OBVIOUS
LEMMA Bounded == ASSUME NEW k \in 1 .. c PROVE c # 0 BY Positive
====
---- MODULE Outer ----
VARIABLES p, q
CONSTANT d
Inner == INSTANCE Pair WITH u <- p, v <- q
Each(a) == INSTANCE Pair WITH u <- a, v <- q
LOCAL Values == INSTANCE Plain WITH c <- d, F <- LAMBDA a : a
Seen == Values!Value
LEMMA Passed == d \in Nat /\ d > 0 => d # 0 BY Values!NotZero
====
VARIABLES x, y
Same(a) == a' = a
Merged == INSTANCE Pair WITH u <- x, v <- x
Swapped == INSTANCE Pair WITH u <- y, v <- x
Frozen == INSTANCE Pair WITH u <- 0, v <- x
Given(a, b) == INSTANCE Pair WITH u <- a, v <- b
Now == INSTANCE Plain WITH c <- x, F <- LAMBDA a : <<a, y>>
Zero == INSTANCE Plain WITH c <- 0, F <- LAMBDA a : a
With(a) == INSTANCE Plain WITH c <- a, F <- LAMBDA b : a
Chain == INSTANCE Outer WITH p <- x, q <- x, d <- 0
Other == INSTANCE Outer WITH p <- x, q <- y, d <- 1

\* ENABLED is expanded before the variables are merged
THEOREM Enabled01 == ~Merged!Can BY ExpandENABLED DEF Merged!Can, Merged!Split
\* x' cannot be 0 and 1
THEOREM Enabled02 == ENABLED Merged!Split BY Merged!Possible DEF Merged!Can, Merged!Split
\* the same with a selector
THEOREM Enabled03 == ENABLED Merged!Can!1 BY Merged!Possible DEF Merged!Can
\* 0 does not change
THEOREM Enabled04 == ENABLED (0' = 1) BY Frozen!Changes
\* the same through two instances
THEOREM Enabled05 == ~Chain!Inner!Can BY ExpandENABLED DEF Chain!Inner!Can, Chain!Inner!Split
\* the same through parameters
THEOREM Enabled06 == ~Given(x, x)!Can BY ExpandENABLED DEF Given!Can, Given!Split
\* the same through a parameter of the inner instance
THEOREM Enabled07 == ~Other!Each(y)!Can BY ExpandENABLED DEF Other!Each!Can, Other!Each!Split
\* the same with an argument
THEOREM Enabled08 == ~Merged!Moves(1) BY ExpandENABLED DEF Merged!Moves
\* the same with a LET around ENABLED
THEOREM Enabled09 == ~Frozen!Hidden BY ExpandENABLED DEF Frozen!Hidden
\* x = 1, 0: the primed ENABLED reads the next state
THEOREM Enabled10 == Frozen!Later <=> x # 0 BY DEF Frozen!Later
\* the same for an INSTANCE in a LET
THEOREM Enabled11 == LET I == INSTANCE Pair WITH u <- x, v <- x IN ~I!Can BY ExpandENABLED
\* the same for an INSTANCE in a proof, with a NEW VARIABLE
THEOREM Enabled12 == ASSUME NEW VARIABLE w PROVE ENABLED (w' = 0 /\ w' = 1)
<1> I == INSTANCE Pair WITH u <- w, v <- w
<1> QED BY I!Possible, ExpandENABLED DEF I!Can, I!Split
\* a NEW STATE can be a constant
THEOREM Enabled13 == ASSUME NEW STATE s PROVE ENABLED (s' = 1)
<1> I == INSTANCE Pair WITH u <- s, v <- x
<1> QED BY I!Changes
\* Split is always enabled and never taken, so the instance's fairness is false
THEOREM Fair01 == WF_<<x, x>>(Merged!Split) => Merged!Weak BY PTL DEF Merged!Weak, Merged!Split
\* the same for SF
THEOREM Fair02 == SF_<<x, x>>(Merged!Split) => Merged!Strong BY PTL DEF Merged!Strong, Merged!Split
\* the variables are swapped
THEOREM Fair03 == Swapped!Weak <=> WF_<<x, y>>(x' = 0 /\ y' = 1) BY PTL DEF Swapped!Weak, Swapped!Split
\* y' = 2, x' = 3
THEOREM Cdot01 == Swapped!Twice => x' = 2 BY ExpandCdot DEF Swapped!Twice
\* x = 0, 1, ...: the hidden variable is not rigid
THEOREM Exists01 == Merged!Exists => \E h : [](h = x) BY PTL DEF Merged!Exists
\* x = 0, 1: a constant operator of the module changes in the instance
THEOREM Flexible01 == Now!Value' = Now!Value OBVIOUS
\* the same for a recursive one
THEOREM Flexible02 == Now!Down(1)' = Now!Down(1) OBVIOUS
\* the same with a parameter
THEOREM Flexible03 == With(x)!Down(0)' = With(x)!Down(0) BY DEF With!Down
\* x = 1, 0, ...: so it cannot be boxed
THEOREM Flexible04 == ASSUME With(x)!Value = 1 PROVE [](With(x)!Value = 1) BY PTL
\* x = 1, 2: a schema with a variable for the module's constant
THEOREM Flexible05 == ASSUME x = 1, \A n : Same(n) PROVE Same(x) BY Now!Schema
\* the same with a parameter
THEOREM Flexible06 == ASSUME x = 1, \A n : Same(n) PROVE Same(x) BY With(x)!Schema
\* x = 1, 0: the module's assumption holds now only
THEOREM Assumed01 == ASSUME x = 1 PROVE x' # 0
<1>1. x # 0 BY Now!NotZero
<1> QED BY <1>1, Now!NotZero, PTL
\* the module's assumption is false here
THEOREM Assumed02 == FALSE BY Zero!NotZero
\* it is not imported as a fact
THEOREM Assumed03 == FALSE BY Zero!Positive
\* nor with all facts of the instance
THEOREM Assumed04 == FALSE BY Zero, Chain, With(0)!NotZero, With(0)!Bounded
\* nor by writing out its formula
THEOREM Assumed05 == FALSE BY Zero!Positive!2
\* nor through a LOCAL instance
THEOREM Assumed06 == Chain!Seen # 0 BY Chain!Passed DEF Chain!Seen
\* the two instances have different values
THEOREM Shared01 == Chain!Seen = Other!Seen BY DEF Chain!Seen, Other!Seen
\* instances of one name in two steps
THEOREM Shared02 == FALSE
<1>1. TRUE
  <2> I == INSTANCE Plain WITH c <- 1, F <- LAMBDA a : a
  <2> QED BY I!NotZero
<1>2. FALSE
  <2> I == INSTANCE Plain WITH c <- 0, F <- LAMBDA a : a
  <2> QED BY <1>1, I!NotZero
<1> QED BY <1>2
====
