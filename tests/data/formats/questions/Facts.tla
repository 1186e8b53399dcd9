---- MODULE Facts ----
EXTENDS Integers, FiniteSets, FiniteSetTheorems, TLAPS
CONSTANT Limit
VARIABLE water
ASSUME LimitType == Limit \in Nat
T == INSTANCE Tank WITH Cap <- Limit, level <- water
Twice(n) == n + n
THEOREM One == Twice(Limit) >= Limit
  BY LimitType DEF Twice
THEOREM \A n \in Nat : Twice(n) \in Nat
  BY DEF Twice
USE LimitType
THEOREM Two == T!Init => T!Inv
  BY DEF T!Init, T!Inv
THEOREM Three == Cardinality({}) = 0
  BY FS_EmptySet
THEOREM Four == ASSUME NEW S, IsFiniteSet(S), NEW x \in S PROVE Cardinality(S \ {x}) < Cardinality(S)
  OBVIOUS
====
