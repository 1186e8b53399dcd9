---- MODULE SingleTrack ----
\* A signal box hands out the one staff that admits a train to a single track.
CONSTANT Trains
VARIABLES inBox, offered, running, returning
vars == <<inBox, offered, running, returning>>

Init == inBox = TRUE /\ offered = {} /\ running = {} /\ returning = {}

Offer(t) ==
  /\ inBox /\ inBox' = FALSE
  /\ offered' = offered \cup {t}
  /\ UNCHANGED <<running, returning>>

Depart(t) ==
  /\ t \in offered
  /\ offered' = offered \ {t}
  /\ running' = running \cup {t}
  /\ UNCHANGED <<inBox, returning>>

Arrive(t) ==
  /\ t \in running
  /\ running' = running \ {t}
  /\ returning' = returning \cup {t}
  /\ UNCHANGED <<inBox, offered>>

HandIn(t) ==
  /\ t \in returning
  /\ returning' = returning \ {t}
  /\ inBox' = TRUE
  /\ UNCHANGED <<offered, running>>

Next == \E t \in Trains : Offer(t) \/ Depart(t) \/ Arrive(t) \/ HandIn(t)
Spec == Init /\ [][Next]_vars

TypeOK == /\ inBox \in BOOLEAN
          /\ offered \subseteq Trains
          /\ running \subseteq Trains
          /\ returning \subseteq Trains
NoCollision == \A s, t \in running : s = t
OneOffer == \A s, t \in offered : s = t
OfferExcludesRunning == offered = {} \/ running = {}
ReturnExcludesOthers == \A t \in returning : returning = {t} /\ offered = {} /\ running = {}
NothingOffered == inBox => offered = {}
TrackClear == inBox => running = {}
NothingOwed == inBox => returning = {}
BoxConsistent == NothingOffered /\ TrackClear /\ NothingOwed
====
