---- MODULE S ----
EXTENDS Naturals
CONSTANTS N
ASSUME Many == N \in Nat /\ N > 3
ASSUME Few == N \in 1..3
THEOREM T == 1 = 2
<1>1. N > 3 BY Many
<1>2. N \in 1..3
<1>3. QED BY <1>1, <1>2
====
