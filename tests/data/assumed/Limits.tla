---- MODULE Limits ----
EXTENDS Naturals
CONSTANT Retries
ASSUME Retries \in Nat
====
