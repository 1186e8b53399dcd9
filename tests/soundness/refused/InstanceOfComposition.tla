---- MODULE InstanceOfComposition ----
\* ENABLED, \cdot and -+-> speak of other states than the present one: there the variables of an instantiated module
\* are still different variables, also where one variable, or a constant, stands for both.
EXTENDS Integers, TLAPS
VARIABLES z, w
---- MODULE Pair ----
VARIABLES x, y
CONSTANT k
While == <>(x # y) -+-> FALSE
Keeps == [](x = y) -+-> [](y = x)
Both == (x' = 0 /\ y' = 1) \cdot (x # y)
Set == (x' = 0 /\ y' = 1) \cdot (x' = x /\ y' = y)
Can == ENABLED (x' = 0 /\ y' = 1)
Fair == WF_<<x, y>>(x' = 0 /\ y' = 1)
Strong == SF_<<x, y>>(x' = 0 /\ y' = 1)
Gives(F, G) == F -+-> G
Then(A, B) == A \cdot B
Of(F) == Gives(F, FALSE)
Used == Gives(<>(x # y), FALSE)
Within == LET F == <>(x # y) IN F -+-> FALSE
Local(F(_, _)) == F(x, y) -+-> FALSE
Some == \E n \in {0, 1} : <>(x = n /\ y = 1 - n) -+-> FALSE
At == <>(x = k /\ y = 1 - k) -+-> FALSE
Never == [](~While)
LEMMA NoWhile == ~While OMITTED
LEMMA HasBoth == Both OMITTED
====
---- MODULE Middle ----
VARIABLE v
P == INSTANCE Pair WITH x <- v, y <- v, k <- 0
Q(a) == INSTANCE Pair WITH x <- a, y <- v, k <- 0
====
I == INSTANCE Pair WITH x <- z, y <- z, k <- 0
J(a) == INSTANCE Pair WITH x <- a, y <- a, k <- 0
K == INSTANCE Pair WITH x <- z, y <- z + 1, k <- 1
C == INSTANCE Pair WITH x <- 3, y <- 3, k <- 0
M == INSTANCE Middle WITH v <- z

\* the assumption can be met by any first states, if x and y differ later
THEOREM NI01 == I!While OBVIOUS
THEOREM NI02 == I!While BY PTL DEF I!While
THEOREM NI03 == I!While <=> (<>(z # z) -+-> FALSE) BY DEF I!While
THEOREM NI04 == I!While <=> (<>(z # z) -+-> FALSE) BY PTL DEF I!While
THEOREM NI05 == (<>(z # z) -+-> FALSE) => I!While BY PTL DEF I!While
THEOREM NI06 == (<>(z # z) -+-> FALSE) => I!Used BY PTL DEF I!Used, I!Gives
THEOREM NI07 == (<>(z # z) -+-> FALSE) => I!Within BY PTL DEF I!Within
THEOREM NI08 == (<>(z # z) -+-> FALSE) => I!Local(LAMBDA a, b : <>(a # b)) BY PTL DEF I!Local
THEOREM NI09 == (<>(z # z) -+-> FALSE) => J(z)!While BY PTL DEF J!While
THEOREM NI10 == (<>(3 # 3) -+-> FALSE) => C!While BY PTL DEF C!While
THEOREM NI11 == (<>(z # z) -+-> FALSE) => M!P!While BY PTL DEF M!P!While
THEOREM NI13 == (<>(z # z) -+-> FALSE) => M!Q(z)!While BY PTL DEF M!Q!While
THEOREM NI14 == z = w => (J(z)!While <=> J(w)!Keeps) BY PTL DEF J!While, J!Keeps
THEOREM NI15 == (\E n \in {0, 1} : <>(z = n /\ z = 1 - n) -+-> FALSE) => I!Some BY PTL DEF I!Some
THEOREM NI16 == (<>(z = 1 /\ z + 1 = 0) -+-> FALSE) => K!At BY PTL DEF K!At
\* in the state between x is 0 and y is 1
THEOREM NI17 == ~I!Both BY ExpandCdot DEF I!Both
THEOREM NI18 == I!Both <=> ((z' = 0 /\ z' = 1) \cdot (z # z)) BY DEF I!Both
THEOREM NI19 == I!Both <=> ((z' = 0 /\ z' = 1) \cdot (z # z)) BY ExpandCdot DEF I!Both
THEOREM NI20 == J(z)!Both <=> ((z' = 0 /\ z' = 1) \cdot (z # z)) BY ExpandCdot DEF J!Both
THEOREM NI21 == M!P!Both <=> ((z' = 0 /\ z' = 1) \cdot (z # z)) BY ExpandCdot DEF M!P!Both
THEOREM NI22 == ~I!Then(z' = 0, z = 0) BY ExpandCdot DEF I!Then
THEOREM NI23 == ~C!Both BY ExpandCdot DEF C!Both
\* the parts of a definition, put together, are not the definition
THEOREM NI33 == (I!While!1 -+-> I!While!2) => I!While BY PTL DEF I!While
THEOREM NI34 == I!Both <=> (I!Both!1 \cdot I!Both!2) BY ExpandCdot DEF I!Both
====
