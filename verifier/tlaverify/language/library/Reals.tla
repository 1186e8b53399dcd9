------------------------------- MODULE Reals --------------------------------
(* The real numbers.  They are declared without axioms: only the facts that *)
(* the encodings state are known about them.                                *)
EXTENDS Integers

Real == CHOOSE S : TRUE

a / b == CHOOSE c : TRUE

Infinity == CHOOSE x : TRUE
=============================================================================
