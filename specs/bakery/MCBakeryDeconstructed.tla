------------------------ MODULE MCBakeryDeconstructed -----------------------
(* A finite model.  The proof of verify infer covers all ticket numbers.   *)
EXTENDS BakeryDeconstructed

FewTickets == 0 .. 3
=============================================================================
