---- MODULE Harbour ----
EXTENDS FiniteSets
CONSTANTS Ships, Berths
ASSUME IsFiniteSet(Ships)
ASSUME IsFiniteSet(Berths) /\ Berths # {}
VARIABLES place, gate, flag
vars == <<place, gate, flag>>
TypeOK == /\ place \in [Ships -> {"sea", "waiting", "moored"}]
          /\ gate \in {"shut", "open"}
          /\ flag \in [Ships -> SUBSET Berths]
Init == place = [s \in Ships |-> "sea"] /\ gate = "shut" /\ flag = [s \in Ships |-> {}]
Arrive(s) == place[s] = "sea" /\ place' = [place EXCEPT ![s] = "waiting"] /\ UNCHANGED <<gate, flag>>
OpenGate == gate = "shut" /\ gate' = "open" /\ UNCHANGED <<place, flag>>
Moor(s, b) == /\ place[s] = "waiting" /\ gate = "open"
              /\ place' = [place EXCEPT ![s] = "moored"]
              /\ flag' = [flag EXCEPT ![s] = {b}] /\ UNCHANGED gate
Sail(s) == /\ place[s] = "moored" /\ place' = [place EXCEPT ![s] = "sea"]
           /\ flag' = [flag EXCEPT ![s] = {}] /\ UNCHANGED gate
Next == OpenGate \/ \E s \in Ships : Arrive(s) \/ Sail(s) \/ \E b \in Berths : Moor(s, b)
PilotsWork == \A s \in Ships, b \in Berths : WF_vars(Moor(s, b))
Fairness ==
  /\ \A s \in Ships : WF_vars(Sail(s))
  /\ PilotsWork
  /\ WF_vars(OpenGate)
Spec == Init /\ [][Next]_vars /\ Fairness
Served == \A s \in Ships : (place[s] = "waiting") ~> (place[s] = "moored")
====
