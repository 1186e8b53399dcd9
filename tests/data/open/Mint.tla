---- MODULE Mint ----
EXTENDS Integers, FiniteSets, FiniteSetsExt
CONSTANTS Account, Currency
VARIABLES held, issued
TypeOK == held \in [Currency -> [Account -> Int]] /\ issued \in [Currency -> Int]
Init == held = [c \in Currency |-> [a \in Account |-> 0]] /\ issued = [c \in Currency |-> 0]
Mint(c, a) == issued[c] < 2 /\ held' = [held EXCEPT ![c][a] = @ + 1] /\ issued' = [issued EXCEPT ![c] = @ + 1]
Pay(c, a, b) == a # b /\ held[c][a] > 0 /\ held' = [held EXCEPT ![c][a] = @ - 1, ![c][b] = @ + 1] /\ UNCHANGED issued
Next == \E c \in Currency, a, b \in Account : Mint(c, a) \/ Pay(c, a, b)
Spec == Init /\ [][Next]_<<held, issued>>
Inv == \A c \in Currency : issued[c] = FoldSet(LAMBDA a, sum : sum + held[c][a], 0, Account)
====
