---- MODULE StepsAndInstances ----
\* Parts of steps, the reach of steps, and what instances say of other states, variables and parameters.
EXTENDS Integers, Sequences, FiniteSets, TLAPS
VARIABLES y, z

\* A part of a step is a formula: where it is cited it has to be proved.
THEOREM Part01 == ASSUME NEW x PROVE x = 1
<1>1. ASSUME x = 1 PROVE x + 0 = 1 BY <1>1
<1>2. QED BY <1>1!1
THEOREM Part02 == ASSUME NEW x PROVE x = 2
<1>1. ASSUME x # 3 PROVE x # 3 BY <1>1
<1>2. QED BY <1>1!2
THEOREM Part03 == ASSUME NEW x \in Int PROVE x = 4
<1>1. CASE x = 4 BY <1>1
<1>2. QED BY <1>1!1
\* one of two disjuncts
THEOREM Part04 == ASSUME NEW x \in Int PROVE x > 0
<1>1. x > 0 \/ x <= 0 OBVIOUS
<1>2. CASE <1>1!1 BY <1>2
<1>3. QED BY <1>1, <1>2
\* -1 is not in Nat
THEOREM Part05 == 0 - 1 >= 0
<1>1. \A n \in Nat : n >= 0 OBVIOUS
<1>2. QED BY <1>1!(0 - 1)
\* x = 1: the first conjunct is not the goal's
THEOREM Part06 == ASSUME NEW x \in Int, x > 0 PROVE x > 5
<1>1. x > 0 /\ x > 0 - 5
  <2>1. x > 0 OBVIOUS
  <2>2. QED BY <2>1
<1>2. <1>1!1 => x > 5 BY <1>1
<1>3. QED BY <1>1, <1>2
\* x = FALSE: in the second step the assumption of the first does not hold
THEOREM Part07 == ASSUME NEW x \in BOOLEAN PROVE x
<1>1. ASSUME x PROVE x BY <1>1
<1>2. ASSUME ~x PROVE <1>1!1 BY <1>1
<1>3. QED BY <1>1, <1>2
\* y' = 2
THEOREM Part08 == ASSUME y = 1 PROVE y' = 1
<1>1. y = 1 OBVIOUS
<1>2. (<1>1)' BY <1>1
<1>3. QED BY <1>2

\* What an inner step assumes holds in it alone.
THEOREM Reach01 == ASSUME NEW x \in Int PROVE x = 6
<1>1. ASSUME x = 6 PROVE TRUE
  <2> USE <1>1
  <2> QED OBVIOUS
<1>2. QED OBVIOUS
\* two elements of S
THEOREM Reach02 == ASSUME NEW S, S # {} PROVE \E a : S = {a}
<1>1. PICK a \in S : TRUE OBVIOUS
<1>2. PICK b \in S : TRUE OBVIOUS
<1>3. a = b BY <1>1, <1>2
<1>4. QED BY <1>3
\* there is no such x
THEOREM Reach03 == 0 = 0 - 1
<1>1. ASSUME NEW x \in {} PROVE x = x - 1 OBVIOUS
<1>2. QED BY <1>1
\* SUFFICES needs what is not true of every x
THEOREM Reach04 == \A x \in Int : x = 7
<1>1. SUFFICES ASSUME NEW x \in {7} PROVE x = 7 OBVIOUS
<1>2. QED BY <1>1
THEOREM Reach05 == \A x \in Int : x = 8
<1> TAKE x \in {8}
<1> QED OBVIOUS
\* `@` is the right-hand side of the step before
THEOREM Reach06 == ASSUME NEW x \in Int PROVE x = 9
<1>1. x = x OBVIOUS
<1>2. @ = 9 OBVIOUS
<1>3. QED BY <1>1, <1>2
\* P means FALSE in one step and TRUE in the other
THEOREM Reach07 == 1 = 0
<1>1. 1 = 1
  <2> DEFINE P == 1 = 0
  <2>1. P => P OBVIOUS
  <2>2. QED BY <2>1
<1>2. 1 = 0
  <2> DEFINE P == 1 = 1
  <2>1. P OBVIOUS
  <2>2. QED BY <2>1
<1>3. QED BY <1>2
\* hidden definitions have a value in each state
THEOREM Reach08 == y' = y
<1> DEFINE k == y
<1> HIDE DEF k
<1>1. k' = k OBVIOUS
<1>2. QED BY <1>1 DEF k
THEOREM Reach09 == z' = z
<1> DEFINE f[n \in Nat] == IF n = 0 THEN z ELSE f[n - 1]
<1>1. f[0] = z OBVIOUS
<1> HIDE DEF f
<1>2. f[0]' = f[0] OBVIOUS
<1>3. QED BY <1>1, <1>2 DEF f
\* the domain is empty for n = -1
THEOREM Reach10 == ASSUME NEW n \in Int PROVE LET f[x \in 0..n] == IF x = 0 THEN 0 ELSE f[x - 1] IN f[n] = 0
<1> DEFINE f[x \in 0..n] == IF x = 0 THEN 0 ELSE f[x - 1]
<1>1. f[n] = 0 OBVIOUS
<1>2. QED BY <1>1

\* Parts of definitions
Above == \A n \in Nat : \E m \in Nat : m > n
Label(a) == \A n \in Nat : lab(n) :: n >= a
Arms == CASE y = 0 -> y' = 1 [] y = 1 -> y' = 2 [] OTHER -> y' = 3
Some == {n \in Int : n > 3}
\* the m put in is not the m that is bound there
THEOREM Path01 == \E m \in Nat : ~Above!(m) BY DEF Above
THEOREM Path02 == \A n \in Nat : Label(n)!lab(0) BY DEF Label
THEOREM Path03 == \E n \in Nat : ~Label(n)!lab(n) BY DEF Label
\* y = 1
THEOREM Path04 == Arms => Arms!1!2 BY DEF Arms
THEOREM Path05 == Some!(3) BY DEF Some

\* Actions
THEOREM Act01 == ASSUME NEW ACTION a, NEW ACTION b, a => b PROVE ENABLED a => ENABLED b BY ENABLEDaxioms
THEOREM Act02 == ASSUME NEW ACTION a, NEW ACTION b, ENABLED a, ENABLED b PROVE ENABLED (a /\ b) BY ExpandENABLED
\* y' = 0 makes both sides FALSE
One == y' = 1
THEOREM Act03 == One = FALSE => (ENABLED One) = (ENABLED FALSE) OBVIOUS
THEOREM Act04 == y' = 3 => ~ENABLED (y' = 4) BY ExpandENABLED
\* y = z says nothing of y' = z'
Next(a) == a'
THEOREM Act05 == y = z => Next(y) = Next(z) OBVIOUS
\* necessitation below an assumption about one state
THEOREM Act06 == \E c : [](y = c)
<1>1. PICK c : y = c OBVIOUS
<1>2. [](y = c) BY <1>1, PTL
<1>3. QED BY <1>2

---- MODULE Counting ----
EXTENDS Integers, TLAPS
CONSTANT c
VARIABLE x
ASSUME Positive == c \in Nat /\ c > 0
Step == x' = x + c
Changes == ENABLED (x' # x)
f[n \in Nat] == IF n = 0 THEN x ELSE f[n - 1]
Later == ENABLED (f[0]' = 7 /\ f[0] = 3)
LEMMA Grows == ASSUME x \in Nat, Step PROVE x' > x BY Positive DEF Step
LEMMA Least == c >= 1 BY Positive
LEMMA Can == ENABLED Step BY ExpandENABLED DEF Step
LEMMA Not4 == ASSUME x = 3 PROVE x # 4 OBVIOUS
====
I == INSTANCE Counting WITH c <- 0, x <- y
J == INSTANCE Counting WITH c <- 1, x <- 5
K(a, b) == INSTANCE Counting WITH c <- a, x <- b
\* the ASSUME is not true of 0
THEOREM Inst01 == ASSUME y \in Nat, y' = y PROVE FALSE BY I!Grows DEF I!Step
THEOREM Inst02 == FALSE BY I!Least
\* under ENABLED x stays a variable, which 5 is not
THEOREM Inst03 == ~J!Changes BY ExpandENABLED DEF J!Changes
THEOREM Inst04 == J!Changes <=> ENABLED (5 # 5) BY ExpandENABLED DEF J!Changes
THEOREM Inst05 == ENABLED J!Step BY J!Can, ExpandENABLED DEF J!Step
THEOREM Inst06 == ~K(1, 3)!Later BY ExpandENABLED DEF K!Later, K!f
\* of z the lemma says nothing
THEOREM Inst07 == z = 3 => y # 4 BY K(1, y)!Not4
\* y = 3 and y' = 4
THEOREM Inst08 == y = 3 => y' # 4 BY K(1, y)!Not4
THEOREM Inst09 == y = z => K(1, y)!Step = K(1, z)!Step OBVIOUS
THEOREM Inst10 == K(1, y)!f' = K(1, y)!f OBVIOUS
THEOREM Inst11 == y = z => K(1, y)!f' = K(1, z)!f' BY DEF K!f

---- MODULE Domains ----
EXTENDS Integers
CONSTANTS S, e, F(_)
g[n \in S] == IF n = 0 THEN e ELSE g[F(n)]
h[n \in S] == IF n = 0 THEN 0 ELSE h[F(n)] + 1
RECURSIVE R(_)
R(n) == IF n = 0 THEN 0 ELSE R(F(n))
Free == \E t \in Nat : t > e
====
Same(n) == n
Less(n) == n - 1
Minus(n) == 0 - n
t == 3
L == INSTANCE Domains WITH S <- Nat, e <- y, F <- Same
M == INSTANCE Domains WITH S <- {0, 2}, e <- 0, F <- Less
N == INSTANCE Domains WITH S <- Nat, e <- t, F <- Minus
O == INSTANCE Domains WITH S <- 0..y', e <- y, F <- Less
\* each call is the same one again
THEOREM Inst12 == L!R(1) = 0 BY DEF L!R, Same
THEOREM Inst13 == L!h[1] \in Int BY DEF L!h, Same
\* 1 is not in {0, 2}, -1 not in Nat, and y' = 0 leaves 0 alone
THEOREM Inst14 == M!g[2] = 0 BY DEF M!g, Less
THEOREM Inst15 == N!h[1] = 1 BY DEF N!h, Minus
THEOREM Inst16 == y' \in Nat => O!g[1] = y BY DEF O!g, Less
\* the t that is put in is not the t that is bound there
THEOREM Inst17 == ~N!Free BY DEF N!Free, t

---- MODULE Outer ----
VARIABLE u
---- MODULE Core ----
VARIABLE x
Can == ENABLED (x' # x)
====
C == INSTANCE Core WITH x <- <<u, u>>
====
P == INSTANCE Outer WITH u <- 5
\* x stays a variable through both instances
THEOREM Inst18 == ~P!C!Can BY ExpandENABLED DEF P!C!Can
====
