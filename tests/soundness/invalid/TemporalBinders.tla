---- MODULE TemporalBinders ----
\* Normal forms and distribution of temporal operators over opened binders.
EXTENDS Integers, TLAPS
CONSTANTS S, T, R(_, _)
VARIABLES x, y

Reach(e) == \E i \in S : <>(x = <<i, e>>)
Stay(e) == \A i \in S : [](x # <<i, e>>)
Seen(e) == \E i \in S : x = <<i, e>>
With(G(_), e) == G(e)
Can(A) == ENABLED A

\* The arguments of R are exchanged.
THEOREM Tmb01 == [](\A i \in x : \E j \in x : R(i, j)) => [](\A j \in x : \E i \in x : R(i, j))
BY PTL

\* The order of the quantifiers matters.
THEOREM Tmb02 == <>(\A i \in x : \E j \in x : R(i, j)) => <>(\E j \in x : \A i \in x : R(i, j))
BY PTL

\* The pair need not have equal components.
THEOREM Tmb03 == (\E i \in S : Reach(i)) => \E i \in S : <>(x = <<i, i>>)
BY PTL DEF Reach

\* x may be a pair of different elements.
THEOREM Tmb04 == (\A i \in S : [](x # <<i, i>>)) => \A i \in S : Stay(i)
BY PTL DEF Stay

\* The same for first-order reasoning.
THEOREM Tmb05 == (\A i \in S : [](x # <<i, i>>)) => \A i \in S : Stay(i)
BY DEF Stay

\* The i in the conclusion is the outer one.
THEOREM Tmb06 == ASSUME \A i \in S : (x = <<i, i>>) ~> (y = i) PROVE \A i \in S : Seen(i) ~> (y = i)
BY DEF Seen

\* The two arbitrary constants differ.
THEOREM Tmb07 == \A i \in S : \A j \in S : [](x = i) => [](x = j)
BY PTL

\* The arbitrary constant need not be in the domain of the assumption.
THEOREM Tmb08 == (\A i \in T : <>(x = i)) => \A i \in S : <>(x = i)
BY PTL

\* The element may differ from state to state.
THEOREM Tmb09 == [](\E i \in S : x = i) => \E i \in S : [](x = i)
BY PTL

\* The elements may be reached at different times.
THEOREM Tmb10 == (\A i \in S : <>(i \in x)) => <>(\A i \in S : i \in x)
BY PTL

\* The inner domain depends on the outer variable; T may be empty.
THEOREM Tmb11 == (\A i \in T : \A j \in i : <>(x = j)) => \A i \in S, j \in S : <>(x = j)
BY PTL

\* The formula for the flexible variable is true, the one for the parameter is about x.
THEOREM Tmb12 == (\EE u : [](u = 0)) => (With(LAMBDA u : u = 0, x) => []With(LAMBDA u : u = 0, x))
BY PTL

\* The domain is primed, the body is not.
THEOREM Tmb13 == [](\E i \in x : i = y) => [][\E i \in x' : i = y]_x
BY PTL

\* The variables of the two quantifiers are not the same.
THEOREM Tmb14 == (\EE u, v : [](u = x /\ v = y)) => \EE u : [](u = x /\ u = y)
BY PTL

\* The action is enabled, but need not be taken.
THEOREM Tmb15 == Can(x' = 1) => x' = 1
BY ExpandENABLED DEF Can

\* The bound variable is rigid; its domain is in the next state, which ENABLED chooses.
THEOREM Tmb16 == ENABLED (\E i \in x' : i = 1) => \E i \in x : i = 1
BY ExpandENABLED

\* The one-point rule must not move i out of its quantifier: the action is not enabled for two elements.
THEOREM Tmb17 == ENABLED (\A i \in S : x' = i)
BY ExpandENABLED

\* Under \EE, ENABLED also chooses the next value of u.
THEOREM Tmb18 == (\AA u : ENABLED (u' # u)) => \AA u : u # u
BY ExpandENABLED

\* A LET operator that stands for an action is no state predicate.
THEOREM Tmb19 == LET RECURSIVE A
                     A == IF TRUE THEN x' = 1 ELSE A
                 IN  ENABLED A => A
BY ExpandENABLED, PTL

\* The recursive LET is a state function, whose value may change.
THEOREM Tmb20 == LET RECURSIVE A(_)
                     A(n) == IF n = 0 THEN x = 1 ELSE A(n - 1)
                 IN  A(1) => []A(1)
BY PTL

Holds(F(_)) == F(TRUE) /\ F(x = 1)
Now == Holds(LAMBDA u : LET G == u IN G)!:

\* Now is x = 1, which need not stay true.
THEOREM Tmb21 == ASSUME Now PROVE []Now
BY PTL
====
