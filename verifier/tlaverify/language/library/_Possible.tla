------------------------------ MODULE _Possible ------------------------------
(* For a POSTCONDITION: by name, how often each _POSSIBLE predicate was true. *)
LOCAL INSTANCE TLC

_Counts == TLCGet("all:named")["s:_possible"][1]
=============================================================================
