---- MODULE ValuesOfInstanceParameters ----
\* The values of an instance go below the binders of its module without capture, and keep their levels.
EXTENDS Integers, TLAPS
CONSTANT S
VARIABLES x, y

---- MODULE VipConstant ----
CONSTANTS c, F(_)
Differs == \E i \in {0, 1} : i # c
Add(i) == i + c
Local == LET i == 1 IN i + c
Each == \A i \in {1} : F(i) = 1
RECURSIVE Deep(_)
Deep(n) == IF n = 0 THEN c ELSE Deep(n - 1)
Inside == LET RECURSIVE R(_)
              R(n) == IF n = 0 THEN c ELSE R(n - 1)
          IN  R(1)
LEMMA Equal == \A i : i = c => F(i) = F(c)
OBVIOUS
====

---- MODULE VipState ----
VARIABLES u, v
Hide == \EE x1 : [](x1 = u) /\ <>(x1 # v)
Step == ENABLED (u' # v)
Fair == WF_u(u' = 1 /\ v' = 2)
====

I(i) == INSTANCE VipConstant WITH c <- i, F <- LAMBDA j : i
J == INSTANCE VipConstant WITH c <- x, F <- LAMBDA j : j
K(x1) == INSTANCE VipState WITH u <- x, v <- x1
L == INSTANCE VipState WITH u <- x, v <- x

\* One of 0 and 1 differs from 0.
THEOREM Vip01 == ~I(0)!Differs
BY DEF I!Differs

\* The value is 3.
THEOREM Vip02 == I(1)!Add(2) # 3
BY DEF I!Add

\* The value is 6.
THEOREM Vip03 == I(5)!Local = 2
BY DEF I!Local

\* F(1) is 0.
THEOREM Vip04 == I(0)!Each
BY DEF I!Each

\* The value is x.
THEOREM Vip05 == J!Deep(1)' = J!Deep(1)
OBVIOUS

\* The value of the recursive LET is x.
THEOREM Vip06 == J!Inside' = J!Inside
OBVIOUS

\* The same for the temporal procedure.
THEOREM Vip07 == J!Inside = 0 => [](J!Inside = 0)
BY PTL DEF J!Inside

\* The same for a parameter of the instance.
THEOREM Vip08 == I(x)!Inside' = I(x)!Inside
OBVIOUS

\* The formula says that x and y differ at some time.
THEOREM Vip09 == K(y)!Hide => \EE x1 : [](x1 = x) /\ <>(x1 # x1)
BY PTL DEF K!Hide

\* The next value of u is free, so the action is enabled.
THEOREM Vip10 == ~K(x)!Step
BY ExpandENABLED DEF K!Step

\* The action of the instance is enabled for x # 1, and never taken.
THEOREM Vip11 == WF_x(x' = 1 /\ x' = 2) => L!Fair
BY PTL DEF L!Fair

\* The instance in the LET has the value 0 + 2 for i = 2.
THEOREM Vip12 == \A i \in {2} : LET M == INSTANCE VipConstant WITH c <- i, F <- LAMBDA j : j IN M!Add(0) = 0
OBVIOUS

\* The path selects the body for the inner i = 1 and the outer i = 0.
THEOREM Vip13 == ~I(0)!Differs!(1)
OBVIOUS
====
