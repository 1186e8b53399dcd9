---- MODULE B ----
EXTENDS Naturals
(* --algorithm B
variable ok = TRUE;
macro chk(v) begin ok := \A i \in 1..2 : i = v end macro
begin a: with i = 1 do chk(i) end with;
end algorithm *)
Inv == ok
====
