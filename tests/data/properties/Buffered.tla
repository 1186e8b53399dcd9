---- MODULE Buffered ----
(* A store with a write buffer. A flush makes no difference to a reader. *)
CONSTANTS Key, Value
VARIABLES disk, buffer, dirty
vars == <<disk, buffer, dirty>>
Init == disk = [k \in Key |-> {}] /\ buffer = disk /\ dirty = {}
Write(k, v) == buffer' = [buffer EXCEPT ![k] = {v}] /\ dirty' = dirty \cup {k} /\ UNCHANGED disk
Flush(k) == /\ k \in dirty
            /\ disk' = [disk EXCEPT ![k] = buffer[k]]
            /\ dirty' = dirty \ {k}
            /\ UNCHANGED buffer
Next == \E k \in Key : Flush(k) \/ \E v \in Value : Write(k, v)
Spec == Init /\ [][Next]_vars
TypeOK == disk \in [Key -> SUBSET Value] /\ buffer \in [Key -> SUBSET Value] /\ dirty \subseteq Key
Abstract == INSTANCE Store WITH table <- [k \in Key |-> IF k \in dirty THEN buffer[k] ELSE disk[k]]
Refines == Abstract!Spec
NeverErased == [][\A k \in Key : disk[k] # {} => disk'[k] # {}]_vars
====
