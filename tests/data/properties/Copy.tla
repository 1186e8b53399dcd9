---- MODULE Copy ----
(* Files are copied one by one, over a link that comes and goes. *)
CONSTANT Files
VARIABLES copied, up
vars == <<copied, up>>
Init == copied = {} /\ up = FALSE
Toggle == up' = ~up /\ UNCHANGED copied
Send == up /\ \E f \in Files \ copied : copied' = copied \cup {f} /\ UNCHANGED up
Spec == Init /\ [][Toggle \/ Send]_vars /\ WF_vars(Toggle) /\ SF_vars(Send)
TypeOK == copied \subseteq Files /\ up \in BOOLEAN
Done == <>[](copied = Files)
====
