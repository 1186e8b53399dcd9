---- MODULE Roster ----
\* The pay for some days of work is found by a recursion, which only the lemma below describes.
EXTENDS Integers, TLAPS, NaturalsInduction
CONSTANT Desk
VARIABLES days, paid

Wage[n \in Nat] == IF n = 0 THEN 0 ELSE IF n % 7 = 0 THEN 2 * Wage[n - 1] ELSE Wage[n - 1] + 1
Pay(n) == Wage[n]

Init == days = [d \in Desk |-> 0] /\ paid = [d \in Desk |-> 0]
Work(d) == days' = [days EXCEPT ![d] = @ + 1] /\ UNCHANGED paid
Settle(d) == paid' = [paid EXCEPT ![d] = Pay(days[d])] /\ UNCHANGED days
Next == \E d \in Desk : Work(d) \/ Settle(d)
Spec == Init /\ [][Next]_<<days, paid>>

TypeOK == days \in [Desk -> Nat] /\ paid \in [Desk -> Nat]
NotOverpaid == \A d \in Desk : paid[d] <= Pay(days[d])
Inv == TypeOK /\ NotOverpaid

LEMMA PayGrows == \A n \in Nat : Pay(n) \in Nat /\ Pay(n) <= Pay(n + 1)
<1>1. \A n \in Nat : Wage[n] \in Nat
  <2> DEFINE P(n) == Wage[n] \in Nat
  <2>1. P(0) /\ \A n \in Nat : P(n) => P(n + 1)
    BY DEF Wage
  <2> HIDE DEF P
  <2>2. \A n \in Nat : P(n)
    BY <2>1, NatInduction
  <2> QED BY <2>2 DEF P
<1> QED BY <1>1 DEF Pay, Wage
====
