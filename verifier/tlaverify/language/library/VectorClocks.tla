---------------------------- MODULE VectorClocks ----------------------------
(* Logs whose entries have vector clocks: functions from nodes to numbers.   *)
EXTENDS Naturals, Sequences, Functions

(* If a clock has no entry for a node, the node's time is 0. *)
LOCAL At(clock, node) == IF node \in DOMAIN clock THEN clock[node] ELSE 0

(* Whether v may come before w: some node has a later time in w. *)
LOCAL MayPrecede(v, w) == \E n \in DOMAIN v \cup DOMAIN w : At(v, n) < At(w, n)

IsCausalOrder(log, clock(_)) ==
  \A i \in 1 .. Len(log) : \A j \in 1 .. i - 1 : MayPrecede(clock(log[j]), clock(log[i]))

(* The entries of the log, sorted consistently with their clocks. *)
CausalOrder(log, clock(_), node(_), domain(_)) ==
  CHOOSE sorted \in {f \in [1 .. Len(log) -> Range(log)] : Range(f) = Range(log)} :
    IsCausalOrder(sorted, clock)
=============================================================================
