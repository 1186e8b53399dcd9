---- MODULE Bank ----
EXTENDS Integers, Sequences, FiniteSets
CONSTANTS Accounts, Opening
VARIABLES balance, wire
vars == <<balance, wire>>
RECURSIVE Sum(_, _)
Sum(f, S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \in S : TRUE IN f[x] + Sum(f, S \ {x})
RECURSIVE Amounts(_)
Amounts(q) == IF q = <<>> THEN 0 ELSE Head(q).amount + Amounts(Tail(q))
Init == balance = [a \in Accounts |-> Opening] /\ wire = <<>>
Send(a, b, n) == /\ balance[a] >= n
                 /\ balance' = [balance EXCEPT ![a] = @ - n]
                 /\ wire' = Append(wire, [to |-> b, amount |-> n])
Deliver == /\ wire # <<>>
           /\ balance' = [balance EXCEPT ![Head(wire).to] = @ + Head(wire).amount]
           /\ wire' = Tail(wire)
Move(a, b, n) == /\ a # b /\ balance[a] >= n
                 /\ balance' = [balance EXCEPT ![a] = @ - n, ![b] = @ + n]
                 /\ UNCHANGED wire
Next == Deliver \/ \E a, b \in Accounts, n \in 1..2 : Send(a, b, n) \/ Move(a, b, n)
Spec == Init /\ [][Next]_vars
TypeOK == balance \in [Accounts -> Nat] /\ wire \in Seq([to : Accounts, amount : 1..2])
Conserved == Sum(balance, Accounts) + Amounts(wire) = Opening * Cardinality(Accounts)
NoMoneyPrinted == Sum(balance, Accounts) <= Opening * Cardinality(Accounts)
====
