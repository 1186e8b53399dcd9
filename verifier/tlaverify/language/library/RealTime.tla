------------------------------ MODULE RealTime ------------------------------
(* Real-time bounds on actions, and the clock that measures them, as in     *)
(* chapter 9 of "Specifying Systems".                                       *)
EXTENDS Reals

VARIABLE now

(* The clock advances to any later time while v is unchanged, and it       *)
(* exceeds every bound.                                                    *)
RTnow(v) ==
  LET Tick == /\ now' \in {t \in Real : t > now}
              /\ UNCHANGED v
  IN  /\ now \in Real
      /\ [][Tick]_now
      /\ \A t \in Real : WF_now(Tick /\ now' > t)

(* An A step that changes v happens only after A has been enabled for D units *)
(* of time; A is never enabled for more than E units without an A step.       *)
RTBound(A, v, D, E) ==
  LET Reset == <<A>>_v \/ ~(ENABLED <<A>>_v)'
      Step(t) == t' = IF Reset THEN 0 ELSE t + (now' - now)
      Timer(t) == t = 0 /\ [][Step(t)]_<<t, v, now>>
      AtMost(t) == [](t <= E)
      AtLeast(t) == [][A => t >= D]_v
  IN  \EE t : Timer(t) /\ AtMost(t) /\ AtLeast(t)
=============================================================================
