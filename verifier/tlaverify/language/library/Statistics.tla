----------------------------- MODULE Statistics -----------------------------
(* Statistical tests for the results of a simulation. *)
EXTENDS Naturals

(* Whether the counts in actual fit the expected ones at the significance level *)
(* alpha: a Boolean value that is a function of the arguments.                  *)
ChiSquare(expected, actual, alpha) ==
  LET what == <<expected, actual, alpha>>
  IN  (CHOOSE f \in [{what} -> BOOLEAN] : TRUE)[what]
=============================================================================
