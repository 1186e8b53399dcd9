------------------------------ MODULE Naturals ------------------------------
(* The natural numbers and their arithmetic.                                *)
(*                                                                          *)
(* The operators in kernel/operators.py are interpreted: the body of their  *)
(* definition is never used.  A `builtin` pragma names the operator where   *)
(* the table has another name.  Numbers follow "Specifying Systems",        *)
(* section 18.4: Nat is a subset of Int, and the operators are specified on *)
(* numbers only.                                                            *)

Nat == CHOOSE S : TRUE

a + b == CHOOSE c : TRUE
a - b == CHOOSE c : TRUE
a * b == CHOOSE c : TRUE
a ^ b == CHOOSE c : TRUE

(* For b > 0: a = b * (a \div b) + (a % b) and a % b \in 0 .. b-1. *)
a % b == CHOOSE c : TRUE
a \div b == CHOOSE c : TRUE

a < b == CHOOSE c : TRUE
a \leq b == CHOOSE c : TRUE (*{ builtin "<=" }*)
a > b == b < a (*{ builtin ">" }*)
a \geq b == b \leq a (*{ builtin ">=" }*)

(* The integers i with a <= i and i <= b. *)
a .. b == CHOOSE S : TRUE
=============================================================================
