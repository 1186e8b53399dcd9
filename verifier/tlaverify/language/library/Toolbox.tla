------------------------------ MODULE Toolbox -------------------------------
(* The error trace that the Toolbox explores, and the current position in it. *)
LOCAL INSTANCE Naturals
LOCAL INSTANCE FiniteSets
LOCAL INSTANCE TLC

_TETrace == CHOOSE trace : DOMAIN trace = Nat \ {0}

_TEPosition ==
  LET last == Cardinality(DOMAIN _TETrace)
      at   == TLCGet("level")
  IN  IF at >= last THEN last ELSE IF at = 0 THEN 1 ELSE at
=============================================================================
