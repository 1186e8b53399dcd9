---- MODULE Backup ----
\* Online backup of a volume. The ghost variable `archive` holds the volume's content at each even change count.
EXTENDS Naturals
CONSTANTS Block, Byte, Agent, Limit
ASSUME 0 \in Byte /\ Limit \in Nat
VARIABLES changes, disk, archive, job

Zeroes == [b \in Block |-> 0]
NoJob == [status |-> "none", base |-> 0, copied |-> {}, image |-> Zeroes]
Init == /\ changes = 0 /\ disk = Zeroes
        /\ archive = [n \in 0..(2 * Limit) |-> Zeroes]
        /\ job = [a \in Agent |-> NoJob]

BeginTx == /\ changes % 2 = 0 /\ changes < 2 * Limit
           /\ changes' = changes + 1 /\ UNCHANGED <<disk, archive, job>>
Put == /\ changes % 2 = 1
       /\ \E b \in Block, x \in Byte : disk' = [disk EXCEPT ![b] = x]
       /\ UNCHANGED <<changes, archive, job>>
CommitTx == /\ changes % 2 = 1 /\ changes' = changes + 1
            /\ archive' = [archive EXCEPT ![changes + 1] = disk]
            /\ UNCHANGED <<disk, job>>

Backup(a) ==
  LET j == job[a]
      Become(new) == job' = [job EXCEPT ![a] = new]
  IN  \/ j.status = "none" /\ Become([NoJob EXCEPT !.status = "running", !.base = changes])
      \/ /\ j.status = "running"
         /\ \E b \in Block \ j.copied : Become([j EXCEPT !.copied = @ \cup {b}, !.image[b] = disk[b]])
      \/ /\ j.status = "running" /\ j.copied = Block
         /\ Become(IF j.base = changes /\ j.base % 2 = 0 THEN [j EXCEPT !.status = "sealed"] ELSE NoJob)
      \/ j.status = "sealed" /\ Become(NoJob)

Next == BeginTx \/ Put \/ CommitTx \/ (\E a \in Agent : Backup(a) /\ UNCHANGED <<changes, disk, archive>>)
Spec == Init /\ [][Next]_<<changes, disk, archive, job>>

Sealed == {a \in Agent : job[a].status = "sealed"}
PointInTime == \A a \in Sealed : job[a].image = archive[job[a].base]
SameBaseSameImage == \A a, c \in Sealed : job[a].base = job[c].base => job[a].image = job[c].image
====
