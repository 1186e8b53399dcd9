---- MODULE ConstantArgumentOfCopy ----
\* An operator with a parameter under ENABLED can be applied to constants, also through a definition.
\* If the instance only renames variables, it can also be applied to state functions.
EXTENDS TLAPS
---- MODULE M ----
VARIABLE x
Can(p) == ENABLED (x' = p)
====
VARIABLE y
I == INSTANCE M WITH x <- <<y>>
Wrapped(a) == I!Can(a)
THEOREM Always == \A n : Wrapped(n) BY DEF Wrapped, I!Can
THEOREM ByLet == LET k == 1 IN I!Can(k) BY DEF I!Can
Each(F(_)) == \A p \in {1, 2} : F(p)
THEOREM ByOperator == Each(I!Can) BY DEF Each, I!Can
Inner(q) == INSTANCE M WITH x <- q
Hidden == \EE q : Inner(q)!Can(1)
R == INSTANCE M WITH x <- y
THEOREM Renamed == R!Can(y) BY ExpandENABLED DEF R!Can
====
