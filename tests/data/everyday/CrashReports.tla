---- MODULE CrashReports ----
\* Each process reports its crash once; an operator may clear the badge count.
EXTENDS Naturals, FiniteSets
CONSTANT Procs
ASSUME IsFiniteSet(Procs)
VARIABLES status, unread, alarm
vars == <<status, unread, alarm>>

TypeOK == /\ status \in [Procs -> {"up", "crashed", "reported"}]
          /\ unread \in 0..Cardinality(Procs)
          /\ alarm \in BOOLEAN

Init == /\ status = [p \in Procs |-> "up"]
        /\ unread = 0
        /\ alarm = FALSE

Crash(p) == /\ status[p] = "up"
            /\ status' = [status EXCEPT ![p] = "crashed"]
            /\ UNCHANGED <<unread, alarm>>

Report(p) == /\ status[p] = "crashed"
             /\ status' = [status EXCEPT ![p] = "reported"]
             /\ unread' = unread + 1
             /\ alarm' = TRUE

Dismiss == /\ unread' = 0
           /\ alarm' = FALSE
           /\ UNCHANGED status

Next == Dismiss \/ \E p \in Procs : Crash(p) \/ Report(p)
Spec == Init /\ [][Next]_vars
AlarmHasCause == alarm => \E p \in Procs : status[p] = "reported"
====
