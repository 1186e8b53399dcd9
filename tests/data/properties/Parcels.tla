---- MODULE Parcels ----
\* The fairness condition and the property bind the same name.
EXTENDS TLAPS
CONSTANT Parcel
VARIABLE place
Init == place = [p \in Parcel |-> "depot"]
Carry(p) == \/ place[p] = "depot" /\ place' = [place EXCEPT ![p] = "van"]
            \/ place[p] = "van" /\ place' = [place EXCEPT ![p] = "door"]
Spec == Init /\ [][\E p \in Parcel : Carry(p)]_place
THEOREM Arrives == Spec /\ (\A p \in Parcel : WF_place(Carry(p))) => \A p \in Parcel : <>(place[p] = "door")
====
