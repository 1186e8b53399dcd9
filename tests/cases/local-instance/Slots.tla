---- MODULE Slots ----
EXTENDS Naturals
LOCAL Fn == INSTANCE Functions
CONSTANTS Job, Slot
VARIABLES place, clock
vars == <<place, clock>>
Init == place \in [Job -> Slot] /\ clock = 0 /\ Fn!IsInjective(place)
Tick == clock' = clock + 1 /\ UNCHANGED place
Move(j, s) == (\A k \in Job : place[k] # s) /\ place' = [place EXCEPT ![j] = s] /\ UNCHANGED clock
Next == Tick \/ \E j \in Job, s \in Slot : Move(j, s)
Spec == Init /\ [][Next]_vars
TypeOK == place \in [Job -> Slot] /\ clock \in Nat
Apart == Fn!IsInjective(place)
Inv == TypeOK /\ Apart
====
