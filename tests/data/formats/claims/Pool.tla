---- MODULE Pool ----
EXTENDS Integers, Apalache
CONSTANT
  \* @type: Int;
  Size
VARIABLE
  \* @type: Set(Int);
  pool
ConstInit == Size \in 2..3
AnyInit == Size \in Nat
Init == pool = {}
Next == \E k \in 1..Size : pool' = pool \cup {k}
Inv == pool \subseteq 1..Size
Positive == \A k \in pool : k > 0
Grow == pool' = pool \cup {1}
IndInit == pool = Gen(3) /\ Positive
====
