---- MODULE InstanceOfEnabledParameter ----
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

\* I!D1 is true: a and b are independent under ENABLED, which gets the action through a LET.
THEOREM Eto01 == ~I!D1
BY ExpandENABLED DEF I!D1, I!ByLet, I!Act

\* I!D2 is true; the ENABLED is in an operator of a LET.
THEOREM Eto02 == ~I!D2
BY ExpandENABLED DEF I!D2, I!ByLetOperator, I!Act

\* I!D3 is true; the ENABLED is in a LAMBDA.
THEOREM Eto03 == ~I!D3
BY ExpandENABLED DEF I!D3, I!ByLambda, I!App, I!Act

\* I!D4 is true; the operator with ENABLED is passed on by its name.
THEOREM Eto04 == ~I!D4
BY ExpandENABLED DEF I!D4, I!ByName, I!App, I!Can, I!Act

\* I!D5 is true; a LET hands the action to the operator with ENABLED.
THEOREM Eto05 == ~I!D5
BY ExpandENABLED DEF I!D5, I!ByLetCall, I!Can, I!Act

\* I!D6 is true; the action is an operator argument.
THEOREM Eto06 == ~I!D6
BY ExpandENABLED DEF I!D6, I!ByOperator

\* I!D7 is true; the LAMBDA is in the definition itself.
THEOREM Eto07 == ~I!D7
BY ExpandENABLED DEF I!D7, I!App, I!Act

\* The left side is true, because a and b are independent in the middle state.  The right side is false.
THEOREM Eto09 == I!D9 <=> ((z' = 1 /\ z' = 2) \cdot TRUE)
BY DEF I!D9, I!Then, I!Act

\* I!D12 is true; the operator with ENABLED is an argument.
THEOREM Eto12 == ~I!D12
BY ExpandENABLED DEF I!D12, I!App, I!Can, I!Act

\* The instance of a valid theorem is valid.
THEOREM Eto13 == FALSE
BY I!Holds, ExpandENABLED DEF I!D1, I!ByLet, I!Act

\* The left side is true.  The action of the instance is enabled for z # 1, and is never taken.
THEOREM Eto14 == WF_z(z' = 1 /\ z' = 2) => I!D13
BY PTL DEF I!D13, I!Fair, I!Act
====
