---- MODULE RecursionUnderEnabled ----
\* An instance keeps the recursive calls under ENABLED, and binds every primed variable that they read.
EXTENDS Integers, TLAPS
VARIABLE z
---- MODULE Inner ----
VARIABLES v, w
RECURSIVE A(_)
A(n) == v = v /\ ~ENABLED A(0)
LEMMA Same == ENABLED A(0) <=> A(0) BY ExpandENABLED
RECURSIVE Sum(_)
Sum(n) == IF n <= 0 THEN 0 ELSE 1 + Sum(n - 1)
RECURSIVE Get(_)
Get(n) == IF n <= 0 THEN v ELSE Get(n - 1)
Apart == ENABLED (v' = Sum(0) /\ w' = Sum(0) + 1)
Local == ENABLED (LET RECURSIVE Id(_) Id(n) == IF TRUE THEN n ELSE Id(n) IN v' = Id(0) /\ w' = Id(0) + 1)
Now == ENABLED (v' # Get(0))
Can(p) == ENABLED (v' = p /\ w' = p + 1)
====
I == INSTANCE Inner WITH v <- 0, w <- 0
J == INSTANCE Inner WITH v <- z, w <- z

\* I!A calls itself without end, so it need not satisfy its equation.
THEOREM Endless == FALSE BY I!Same DEF I!A
\* v and w are independent in the next state.
THEOREM Re02 == ~J!Apart BY DEF J!Apart, J!Sum
THEOREM Re03 == ~J!Local BY DEF J!Local
\* Get reads the present state.
THEOREM Re04 == ~J!Now BY DEF J!Now, J!Get
\* So they are if the operator has a parameter.
THEOREM Re05 == \E n \in Nat : ~J!Can(n) BY ExpandENABLED DEF J!Can
====
