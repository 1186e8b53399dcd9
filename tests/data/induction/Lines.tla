---- MODULE Lines ----
EXTENDS Integers, FiniteSets
CONSTANTS Station, Line
ASSUME StationFinite == IsFiniteSet(Station)
VARIABLES line, board, ayes, nays, opened, scrapped
vars == <<line, board, ayes, nays, opened, scrapped>>

Blocs(S) == {B \in SUBSET S : Cardinality(B) + Cardinality(B) > Cardinality(S)}

Init == /\ line \in [Station -> Line]
        /\ board = [s \in Station |-> Station]
        /\ ayes = [l \in Line |-> {}]
        /\ nays = [l \in Line |-> {}]
        /\ opened = {}
        /\ scrapped = {}

Reappoint(l, S) == /\ l \notin opened \cup scrapped
                   /\ board' = [s \in Station |-> IF line[s] = l THEN S ELSE board[s]]
                   /\ UNCHANGED <<line, ayes, nays, opened, scrapped>>

Reroute(s, t) == /\ \E k \in Station : k # s /\ line[k] = line[s]
                 /\ line' = [line EXCEPT ![s] = line[t]]
                 /\ board' = [board EXCEPT ![s] = board[t]]
                 /\ UNCHANGED <<ayes, nays, opened, scrapped>>

Support(s, l) == /\ s \notin nays[l]
                 /\ ayes' = [ayes EXCEPT ![l] = @ \cup {s}]
                 /\ UNCHANGED <<line, board, nays, opened, scrapped>>

Oppose(s, l) == /\ s \notin ayes[l]
                /\ nays' = [nays EXCEPT ![l] = @ \cup {s}]
                /\ UNCHANGED <<line, board, ayes, opened, scrapped>>

Open(s) == /\ \E B \in Blocs(board[s]) : B \subseteq ayes[line[s]]
           /\ opened' = opened \cup {line[s]}
           /\ UNCHANGED <<line, board, ayes, nays, scrapped>>

Scrap(s) == /\ \E B \in Blocs(board[s]) : B \subseteq nays[line[s]]
            /\ scrapped' = scrapped \cup {line[s]}
            /\ UNCHANGED <<line, board, ayes, nays, opened>>

Next == \/ \E l \in Line, S \in SUBSET Station : Reappoint(l, S)
        \/ \E s, t \in Station : Reroute(s, t)
        \/ \E s \in Station, l \in Line : Support(s, l) \/ Oppose(s, l)
        \/ \E s \in Station : Open(s) \/ Scrap(s)
Spec == Init /\ [][Next]_vars

TypeOK == /\ line \in [Station -> Line]
          /\ board \in [Station -> SUBSET Station]
          /\ ayes \in [Line -> SUBSET Station]
          /\ nays \in [Line -> SUBSET Station]
          /\ opened \subseteq Line
          /\ scrapped \subseteq Line
SharedBoard == \A s, t \in Station : line[s] = line[t] => board[s] = board[t]
OneSide == \A l \in Line : ayes[l] \cap nays[l] = {}
OpenedByVote == \A l \in opened : \E w \in Station :
                  line[w] = l /\ \E B \in Blocs(board[w]) : B \subseteq ayes[l]
ScrappedByVote == \A l \in scrapped : \E w \in Station :
                    line[w] = l /\ \E B \in Blocs(board[w]) : B \subseteq nays[l]
OneFate == opened \cap scrapped = {}
Inv == TypeOK /\ SharedBoard /\ OneSide /\ OpenedByVote /\ ScrappedByVote /\ OneFate
====
