---- MODULE Forms ----
(* A counter runs round a dial. A bell may ring once, and is then reset by hand. *)
EXTENDS Naturals
CONSTANT N
ASSUME Size == N \in Nat /\ N > 1
VARIABLES n, T
vars == <<n, T>>
Init == n = 1 /\ T = "quiet"
Tick == n' = (IF n = N THEN 1 ELSE n + 1) /\ UNCHANGED T
Ring == T = "quiet" /\ T' = "ringing" /\ UNCHANGED n
Reset == T = "ringing" /\ T' = "off" /\ UNCHANGED n
Spec == Init /\ [][Tick \/ Ring \/ Reset]_vars /\ WF_vars(Tick) /\ WF_vars(Reset)
TypeOK == n \in 1..N /\ T \in {"quiet", "ringing", "off"}

Ticks == []<><<Tick>>_vars
Fair == SF_vars(Reset) /\ WF_n(Tick)
Stays == [](T = "off" => [](T = "off"))
Frozen == [](T = "off" => [][T' = T]_vars)
Answered == [](T = "ringing" => <><<Reset>>_vars)
ForGood == T = "ringing" ~> [](T = "off")
Supposing == WF_vars(Ring) => <>[](T = "off")
Either == <>[](T = "quiet") \/ <>[](T = "off")
Some == \E i \in 2..N : <>(n = i)
Each == \A i \in 1..N : [][n = i => n' \in {1, i, i + 1}]_vars /\ [](n = i => <>(n # i))
Settles == <>[][T' = T]_vars

NotFair == SF_vars(Ring)
NotStays == [](T = "ringing" => [](T = "ringing"))
NotAnswered == [](T = "quiet" => <><<Reset>>_vars)
NotSupposing == WF_vars(Tick) => <>[](T = "off")
NotSettles == <>[][n' = n]_vars
====
