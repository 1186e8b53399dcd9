---- MODULE SubstitutionsOfInstances ----
\* The true twins of invalid/SubstitutionsOfInstances.tla.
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

THEOREM Enabled01 == Merged!Can BY DEF Merged!Can
THEOREM Enabled05 == Chain!Inner!Can BY DEF Chain!Inner!Can
THEOREM Enabled06 == Given(x, x)!Can BY DEF Given!Can
THEOREM Enabled08 == Merged!Moves(1) BY DEF Merged!Moves
THEOREM Enabled09 == Frozen!Hidden BY DEF Frozen!Hidden
THEOREM Enabled10 == Frozen!Later <=> x' # 0 BY DEF Frozen!Later
THEOREM Enabled13 == ASSUME NEW VARIABLE s PROVE ENABLED (s' = 1)
<1> I == INSTANCE Pair WITH u <- s, v <- x
<1> QED BY I!Changes
THEOREM Fair03 == Swapped!Weak <=> WF_<<y, x>>(y' = 0 /\ x' = 1) BY PTL DEF Swapped!Weak, Swapped!Split
THEOREM Cdot01 == Swapped!Twice => y' = 2 BY ExpandCdot DEF Swapped!Twice
THEOREM Flexible01 == UNCHANGED <<x, y>> => Now!Value' = Now!Value BY DEF Now!Value
THEOREM Flexible04 == ASSUME With(2)!Value = 1 PROVE [](With(2)!Value = 1) BY PTL
THEOREM Assumed02 == With(1)!NotZero BY With(1)!NotZero
====
