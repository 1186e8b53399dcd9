------------------------------- MODULE ShiViz -------------------------------
(* The active process and vector clocks, for drawing an error trace of a      *)
(* PlusCal algorithm (whose program counters are pc).                         *)
LOCAL INSTANCE Integers
LOCAL INSTANCE Json
LOCAL INSTANCE TLC
INSTANCE Toolbox

(* The process whose step led to state i; the initial state has none. *)
LOCAL host[i \in DOMAIN _TETrace] ==
  IF i = 1 THEN "--"
  ELSE LET before == _TETrace[i - 1].pc
           after  == _TETrace[i].pc
       IN  IF before = after THEN host[i - 1]
           ELSE CHOOSE p \in DOMAIN before : before[p] # after[p]

Host == host[_TEPosition]

LOCAL clock[i \in DOMAIN _TETrace] ==
  [p \in DOMAIN _TETrace[i].pc |->
     IF i = 1 THEN 0 ELSE clock[i - 1][p] + (IF p = host[i] THEN 1 ELSE 0)]

Clock == ToJsonObject(clock[_TEPosition])
=============================================================================
