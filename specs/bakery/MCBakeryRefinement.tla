------------------------- MODULE MCBakeryRefinement -------------------------
(* A finite model.  The proof of verify infer covers all ticket numbers.   *)
EXTENDS BakeryRefinement

FewTickets == 0 .. 3
=============================================================================
