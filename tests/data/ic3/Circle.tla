---- MODULE Circle ----
(* An election in a ring.  Only the assumptions describe the ring and the order of the candidates. *)
CONSTANTS Node, Above, Between
ASSUME Above \subseteq Node \X Node
ASSUME Between \subseteq Node \X Node \X Node
ASSUME \A a, b \in Node : <<a, b>> \in Above <=> (a # b /\ <<b, a>> \notin Above)
ASSUME \A a, b, c \in Node : <<a, b>> \in Above /\ <<b, c>> \in Above => <<a, c>> \in Above
ASSUME \A a, b, c \in Node : <<a, b, c>> \in Between => <<b, c, a>> \in Between /\ <<a, c, b>> \notin Between
ASSUME \A a, b, c \in Node : a # b /\ b # c /\ a # c => <<a, b, c>> \in Between \/ <<a, c, b>> \in Between
ASSUME \A a, b, c, d \in Node : <<a, b, c>> \in Between /\ <<a, c, d>> \in Between => <<a, b, d>> \in Between
VARIABLES mail, elected
Follows(n, m) == \A o \in Node : o # n /\ o # m => <<n, m, o>> \in Between
Init == mail = {} /\ elected = {}
Stand(n, m) == Follows(n, m) /\ mail' = mail \cup {<<n, m>>} /\ UNCHANGED elected
Pass(c, n, m) == /\ <<c, n>> \in mail /\ Follows(n, m)
                 /\ <<c, n>> \in Above
                 /\ mail' = mail \cup {<<c, m>>} /\ UNCHANGED elected
Win(n) == <<n, n>> \in mail /\ elected' = elected \cup {n} /\ UNCHANGED mail
Next == \E n, m \in Node : (n # m /\ Stand(n, m)) \/ Win(n) \/ \E c \in Node : n # m /\ Pass(c, n, m)
Spec == Init /\ [][Next]_<<mail, elected>>
Safe == \A a, b \in elected : a = b
====
