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
R == INSTANCE M WITH x <- y
THEOREM Renamed == R!Can(y) BY ExpandENABLED DEF R!Can
====
