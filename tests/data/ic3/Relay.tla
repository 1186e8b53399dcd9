---- MODULE Relay ----
(* The assumptions name six distinct members of one set, and a step gives a relation by its properties. *)
CONSTANTS Runner, Phase, rest, ask, run, pant, hand, done
ASSUME rest \in Phase /\ ask \in Phase /\ run \in Phase /\ pant \in Phase /\ hand \in Phase /\ done \in Phase
ASSUME /\ rest \notin {ask, run, pant, hand, done} /\ ask \notin {run, pant, hand, done}
       /\ run \notin {pant, hand, done} /\ pant \notin {hand, done} /\ hand # done
VARIABLES phase, holds
TypeOK == phase \in [Runner -> Phase] /\ holds \subseteq Runner
Init == phase = [r \in Runner |-> rest] /\ holds = {}
Move(r, old, new) == phase[r] = old /\ phase' = [phase EXCEPT ![r] = new]
Take(r) == /\ Move(r, ask, run)
           /\ holds = {}
           /\ holds' \in SUBSET Runner /\ \A s \in Runner : s \in holds' <=> (s \in holds \/ s = r)
Drop(r) == Move(r, hand, done) /\ holds' = holds \ {r}
Next == \E r \in Runner :
          \/ Take(r) \/ Drop(r)
          \/ (Move(r, rest, ask) \/ Move(r, run, pant) \/ Move(r, pant, hand)) /\ UNCHANGED holds
Spec == Init /\ [][Next]_<<phase, holds>>
Safe == \A r, s \in Runner : phase[r] = pant /\ phase[s] = pant => r = s
====
