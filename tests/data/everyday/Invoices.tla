---- MODULE Invoices ----
\* Invoices get printable numbers, are drafted, and then paid or voided.
EXTENDS Naturals, Sequences, TLC
CONSTANTS Customers, MaxInvoices, Limit
ASSUME MaxInvoices \in Nat /\ Limit \in Nat
VARIABLES serial, open, paid
vars == <<serial, open, paid>>

Init == /\ serial = 0
        /\ open = {}
        /\ paid = {}

Issue(c, a) ==
  /\ serial < MaxInvoices
  /\ serial' = serial + 1
  /\ open' = open \cup {[id |-> "inv-" \o ToString(serial), customer |-> c, amount |-> a]}
  /\ UNCHANGED paid

Pay(i) ==
  /\ open' = open \ {i}
  /\ paid' = paid \cup {i}
  /\ UNCHANGED serial

Void(i) ==
  /\ open' = open \ {i}
  /\ UNCHANGED <<serial, paid>>

Next == \/ \E c \in Customers, a \in 1..Limit : Issue(c, a)
        \/ \E i \in open : Pay(i) \/ Void(i)
Spec == Init /\ [][Next]_vars

PaidWithinLimit == \A i \in paid : i.amount >= 1 /\ i.amount <= Limit
====
