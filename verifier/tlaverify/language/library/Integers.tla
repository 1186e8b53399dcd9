------------------------------ MODULE Integers ------------------------------
(* The integers: the operators of Naturals, Int, and the unary minus. *)
EXTENDS Naturals

Int == CHOOSE S : TRUE

-. a == 0 - a
=============================================================================
