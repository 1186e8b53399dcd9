---- MODULE Census ----
\* The lemmas are about a count that depends on a variable, which the action leaves as it is.
\* The count has no form of a sum, so that no law describes it.
EXTENDS Integers, TLAPS
CONSTANTS Town, mine
VARIABLES home, at, own, far
Living(t, n) == LET c[k \in 0 .. n] == IF k = 0 THEN 0
                                       ELSE IF c[k - 1] < 0 THEN 0 ELSE c[k - 1] + (IF home[k] = t THEN 1 ELSE 0)
                IN c[n]
Inv == /\ own = Living(mine, at) /\ own + far = at
       /\ \A t \in Town \ {mine} : Living(t, at) <= far
Type == at \in Nat /\ own \in Nat /\ far \in Nat
Count == /\ at' = at + 1
         /\ IF home[at'] = mine THEN own' = own + 1 /\ far' = far ELSE own' = own /\ far' = far + 1
Ask == Count /\ UNCHANGED home
Move == Count /\ home' = [home EXCEPT ![1] = mine]
LEMMA IsNumber == \A t : \A n \in Nat : Living(t, n) \in Nat
LEMMA OneMore == ASSUME NEW t, NEW n \in 0 .. at
                 PROVE  Living(t, n + 1) = IF home[n + 1] = t THEN Living(t, n) + 1 ELSE Living(t, n)
THEOREM Asked == Type /\ Inv /\ [Ask]_<<home, at, own, far>> => Inv'
THEOREM Moved == Type /\ Inv /\ [Move]_<<home, at, own, far>> => Inv'
====
