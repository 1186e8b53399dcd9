---- MODULE InstanceOfLetInstance ----
\* J!D is {1} and K!D is {2}.  Only the LET brings A into User.
---- MODULE Base ----
CONSTANT c
====
---- MODULE Lib ----
EXTENDS Base
A == {c}
====
---- MODULE User ----
EXTENDS Base
D == LET I == INSTANCE Lib IN I!A
====
VARIABLE x
J == INSTANCE User WITH c <- 1
K == INSTANCE User WITH c <- 2
L == INSTANCE User WITH c <- x
THEOREM Values == J!D = {1} /\ K!D = {2} BY DEF J!D, K!D
THEOREM Moves == L!D' = {x'} BY DEF L!D
====
