---- MODULE InstanceInDefinition ----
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
Again == P!While
====
I == INSTANCE Pair WITH x <- z, y <- z, k <- 0
J(a) == INSTANCE Pair WITH x <- a, y <- a, k <- 0
K == INSTANCE Pair WITH x <- z, y <- z + 1, k <- 1
C == INSTANCE Pair WITH x <- 3, y <- 3, k <- 0
M == INSTANCE Middle WITH v <- z

THEOREM NI12 == (<>(z # z) -+-> FALSE) => M!Again BY PTL DEF M!Again, M!P!While
====
