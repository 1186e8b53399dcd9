---- MODULE LineCard ----
\* The control plane installs a routing plan prefix by prefix. A line card downloads it in any order.
EXTENDS Naturals
CONSTANTS Prefix, Port, Drop
ASSUME DropIsAPort == Drop \in Port
VARIABLES epoch, rib, plan, toInstall, approved, syncing, syncEpoch, toFetch, shadow, fib
control == <<epoch, rib, plan, toInstall, approved>>
card == <<syncing, syncEpoch, toFetch, shadow, fib>>
Table == [Prefix -> Port]
Empty == [p \in Prefix |-> Drop]
Odd(n) == n % 2 = 1

Init == /\ epoch = 0 /\ rib = Empty /\ plan = Empty /\ toInstall = {} /\ approved = {Empty}
        /\ syncing = FALSE /\ syncEpoch = 0 /\ toFetch = {} /\ shadow = Empty /\ fib = Empty

Approve(t) == /\ ~Odd(epoch) /\ epoch' = epoch + 1
              /\ plan' = t /\ approved' = approved \cup {t}
              /\ toInstall' = {p \in Prefix : t[p] # rib[p]}
              /\ UNCHANGED <<rib, card>>
Install(p) == /\ rib' = [rib EXCEPT ![p] = plan[p]] /\ toInstall' = toInstall \ {p}
              /\ UNCHANGED <<epoch, plan, approved, card>>
Announce == /\ Odd(epoch) /\ toInstall = {} /\ epoch' = epoch + 1
            /\ UNCHANGED <<rib, plan, toInstall, approved, card>>
StartSync == /\ ~syncing /\ syncing' = TRUE /\ syncEpoch' = epoch /\ toFetch' = Prefix
             /\ UNCHANGED <<shadow, fib, control>>
Fetch(p) == /\ shadow' = [shadow EXCEPT ![p] = rib[p]] /\ toFetch' = toFetch \ {p}
            /\ UNCHANGED <<syncing, syncEpoch, fib, control>>
EndSync == /\ syncing /\ toFetch = {} /\ syncing' = FALSE
           /\ IF Odd(syncEpoch) \/ syncEpoch # epoch THEN UNCHANGED fib ELSE fib' = shadow
           /\ UNCHANGED <<syncEpoch, toFetch, shadow, control>>

Next == \/ \E t \in Table : Approve(t)
        \/ \E p \in toInstall : Install(p)
        \/ \E p \in toFetch : Fetch(p)
        \/ Announce \/ StartSync \/ EndSync
Spec == Init /\ [][Next]_<<control, card>>
Bound == epoch <= 4

TypeOK == /\ epoch \in Nat /\ syncEpoch \in Nat /\ syncing \in BOOLEAN /\ approved \subseteq Table
          /\ rib \in Table /\ plan \in Table /\ shadow \in Table /\ fib \in Table
          /\ toInstall \subseteq Prefix /\ toFetch \subseteq Prefix
ForwardsByApprovedPlan == fib \in approved
====
