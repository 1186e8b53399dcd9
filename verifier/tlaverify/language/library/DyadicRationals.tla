-------------------------- MODULE DyadicRationals ---------------------------
(* Fractions whose denominator is a power of two, as records in lowest terms. *)
LOCAL INSTANCE Integers
LOCAL INSTANCE TLC
LOCAL INSTANCE Sequences

LOCAL Fraction(num, den) == [num |-> num, den |-> den]

(* Divide both by two until one of them is odd. *)
LOCAL Reduce(p) ==
  LET common == CHOOSE d \in 1 .. p.den :
                  /\ p.num % d = 0 /\ p.den % d = 0
                  /\ \A e \in 1 .. p.den : p.num % e = 0 /\ p.den % e = 0 => e <= d
  IN  Fraction(p.num \div common, p.den \div common)

IsDyadicRational(r) == \E i \in 0 .. r.den : 2^i = r.den

Zero == Fraction(0, 1)
One == Fraction(1, 1)

(* The larger of two powers of two is a multiple of the smaller. *)
Add(p, q) ==
  IF p = Zero THEN q
  ELSE LET den == IF p.den >= q.den THEN p.den ELSE q.den
       IN  Reduce(Fraction(p.num * (den \div p.den) + q.num * (den \div q.den), den))

Half(p) == Reduce(Fraction(p.num, 2 * p.den))

PrettyPrint(p) ==
  CASE p = Zero -> "0"
    [] p = One -> "1"
    [] OTHER -> ToString(p.num) \o "/" \o ToString(p.den)
=============================================================================
