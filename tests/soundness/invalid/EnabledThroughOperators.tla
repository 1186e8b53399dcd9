---- MODULE EnabledThroughOperators ----
\* An instance that replaces two variables by one must not substitute under ENABLED, however it is reached.
EXTENDS Integers, TLAPS
VARIABLE z

---- MODULE EtoInner ----
VARIABLES a, b
Act == a' = 1 /\ b' = 2
App(F(_), e) == F(e)
ByLet(p) == LET q == p IN ENABLED q
ByLetOperator(p) == LET E(q) == ENABLED q IN E(p)
ByLambda(p) == App(LAMBDA q : ENABLED q, p)
Can(p) == ENABLED p
ByName(p) == App(Can, p)
ByLetCall(p) == LET q == p IN Can(q)
ByOperator(F(_)) == ENABLED F(1)
Fair(e, p) == LET q == p  v == e IN WF_v(q)
Then(p, r) == LET q == p  s == r IN q \cdot s
D1 == ByLet(Act)
D2 == ByLetOperator(Act)
D3 == ByLambda(Act)
D4 == ByName(Act)
D5 == ByLetCall(Act)
D6 == ByOperator(LAMBDA n : a' = n /\ b' = 2)
D7 == App(LAMBDA q : ENABLED q, Act)
D8 == LET q == Act IN ENABLED q
D9 == Then(Act, TRUE)
D10 == \E n \in {1} : ENABLED (a' = n /\ b' = n + 1)
D11 == ENABLED (a' = 1 /\ ENABLED (b' = 2) /\ b' = 3)
D12 == App(Can, Act)
D13 == Fair(a, Act)
LEMMA Holds == D1
BY ExpandENABLED DEF D1, ByLet, Act
====
I == INSTANCE EtoInner WITH a <- z, b <- z

\* I!D8 is true; the LET is in the definition itself.
THEOREM Eto08 == ~I!D8
BY ExpandENABLED DEF I!D8, I!Act

\* I!D10 is true; the bound variable is rigid.
THEOREM Eto10 == ~I!D10
BY ExpandENABLED DEF I!D10

\* I!D11 is true; the inner ENABLED has its own next state.
THEOREM Eto11 == ~I!D11
BY ExpandENABLED DEF I!D11
====
