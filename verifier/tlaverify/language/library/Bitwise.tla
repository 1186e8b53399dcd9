------------------------------ MODULE Bitwise -------------------------------
(* Bitwise operations on natural numbers, bit by bit from the lowest.        *)
LOCAL INSTANCE Integers

LOCAL Bit(n, i) == (n \div 2^i) % 2

(* The number whose bit i is F(i), for all positions of bits in x or y. *)
LOCAL FromBits(F(_), x, y) ==
  LET most == IF x >= y THEN x ELSE y
      from[i \in 0 .. most + 1] == IF 2^i > most THEN 0 ELSE F(i) * 2^i + from[i + 1]
  IN  from[0]

x & y == FromBits(LAMBDA i : Bit(x, i) * Bit(y, i), x, y)
x | y == FromBits(LAMBDA i : IF Bit(x, i) + Bit(y, i) > 0 THEN 1 ELSE 0, x, y)
x ^^ y == FromBits(LAMBDA i : (Bit(x, i) + Bit(y, i)) % 2, x, y)

(* Invert each bit up to the highest one of a. *)
Not(a) == FromBits(LAMBDA i : 1 - Bit(a, i), a, a)

(* n without its lowest pos bits: n shifted to the right. *)
shiftR(n, pos) == n \div 2^pos
=============================================================================
