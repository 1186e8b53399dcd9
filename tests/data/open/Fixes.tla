---- MODULE Fixes ----
\* A GPS driver publishes fixes in shared memory. Each task keeps its locals in one record.
EXTENDS Naturals
CONSTANTS Task, Coord, Home, MaxFixes
ASSUME Home \in Coord /\ MaxFixes \in Nat
VARIABLES shm, driver, track, task
vars == <<shm, driver, track, task>>
Fix == [lat : Coord, lon : Coord]
Fresh == [at |-> "poll", stamp |-> 0, lat |-> Home, lon |-> Home]
Init == /\ shm = [stamp |-> 0, lat |-> Home, lon |-> Home]
        /\ driver = "sleep"
        /\ track = {[lat |-> Home, lon |-> Home]}   \* history: every complete fix
        /\ task = [t \in Task |-> Fresh]
Driver ==
  \/ /\ driver = "sleep" /\ shm.stamp < 2 * MaxFixes
     /\ shm' = [shm EXCEPT !.stamp = @ + 1] /\ driver' = "lat" /\ UNCHANGED track
  \/ /\ driver = "lat" /\ \E x \in Coord : shm' = [shm EXCEPT !.lat = x]
     /\ driver' = "lon" /\ UNCHANGED track
  \/ /\ driver = "lon" /\ \E x \in Coord : shm' = [shm EXCEPT !.lon = x]
     /\ driver' = "publish" /\ UNCHANGED track
  \/ /\ driver = "publish" /\ shm' = [shm EXCEPT !.stamp = @ + 1]
     /\ driver' = "sleep" /\ track' = track \cup {[lat |-> shm.lat, lon |-> shm.lon]}
Step(t) == LET me == task[t] IN
  CASE me.at = "poll" -> [me EXCEPT !.at = "lat", !.stamp = shm.stamp]
    [] me.at = "lat" -> [me EXCEPT !.at = "lon", !.lat = shm.lat]
    [] me.at = "lon" -> [me EXCEPT !.at = "verify", !.lon = shm.lon]
    [] me.at = "verify" /\ me.stamp = shm.stamp /\ me.stamp % 2 = 0 -> [me EXCEPT !.at = "steer"]
    [] OTHER -> Fresh
Next == \/ Driver /\ UNCHANGED task
        \/ \E t \in Task : task' = [task EXCEPT ![t] = Step(t)] /\ UNCHANGED <<shm, driver, track>>
Spec == Init /\ [][Next]_vars
TypeOK == /\ shm \in [stamp : Nat, lat : Coord, lon : Coord] /\ track \subseteq Fix
          /\ driver \in {"sleep", "lat", "lon", "publish"}
          /\ task \in [Task -> [at : {"poll", "lat", "lon", "verify", "steer"}, stamp : Nat, lat : Coord, lon : Coord]]
RealPosition == \A t \in Task : task[t].at = "steer" => [lat |-> task[t].lat, lon |-> task[t].lon] \in track
CurrentIfUnchanged == \A t \in Task :
  (task[t].at = "steer" /\ task[t].stamp = shm.stamp)
     => task[t].lat = shm.lat /\ task[t].lon = shm.lon
====
