---- MODULE Pager ----
\* A page is rewritten slot by slot; readers copy it optimistically.
EXTENDS Naturals
CONSTANTS Readers, Slots, Values, MaxVer
ASSUME MaxVer \in Nat
VARIABLES ver, page, new, dirty, pc, seen, copy, todo
vars == <<ver, page, new, dirty, pc, seen, copy, todo>>
Init == /\ ver = 0 /\ new \in Values /\ page = [s \in Slots |-> new] /\ dirty = {}
        /\ pc = [r \in Readers |-> "idle"] /\ seen = [r \in Readers |-> 0]
        /\ copy = [r \in Readers |-> page] /\ todo = [r \in Readers |-> {}]
Open == /\ ver % 2 = 0 /\ ver < MaxVer /\ ver' = ver + 1
        /\ new' \in Values /\ dirty' = Slots /\ UNCHANGED page
Write == \E s \in dirty : /\ page' = [page EXCEPT ![s] = new]
                          /\ dirty' = dirty \ {s} /\ UNCHANGED <<ver, new>>
Publish == ver % 2 = 1 /\ dirty = {} /\ ver' = ver + 1 /\ UNCHANGED <<page, new, dirty>>
Start(r) == /\ pc[r] # "copy" /\ pc' = [pc EXCEPT ![r] = "copy"]
            /\ seen' = [seen EXCEPT ![r] = ver]
            /\ todo' = [todo EXCEPT ![r] = Slots] /\ UNCHANGED copy
Copy(r) == /\ pc[r] = "copy" /\ UNCHANGED <<pc, seen>>
           /\ \E s \in todo[r] : /\ copy' = [copy EXCEPT ![r][s] = page[s]]
                                 /\ todo' = [todo EXCEPT ![r] = @ \ {s}]
Validate(r) == /\ pc[r] = "copy" /\ todo[r] = {}
               /\ pc' = [pc EXCEPT ![r] = IF seen[r] = ver /\ ver % 2 = 0 THEN "ok" ELSE "idle"]
               /\ UNCHANGED <<seen, copy, todo>>
Next == \/ (Open \/ Write \/ Publish) /\ UNCHANGED <<pc, seen, copy, todo>>
        \/ /\ \E r \in Readers : Start(r) \/ Copy(r) \/ Validate(r)
           /\ UNCHANGED <<ver, page, new, dirty>>
Spec == Init /\ [][Next]_vars
TypeOK == /\ ver \in Nat /\ page \in [Slots -> Values] /\ new \in Values /\ dirty \subseteq Slots
          /\ pc \in [Readers -> {"idle", "copy", "ok"}] /\ seen \in [Readers -> Nat]
          /\ copy \in [Readers -> [Slots -> Values]] /\ todo \in [Readers -> SUBSET Slots]
Uniform == \A r \in Readers : pc[r] = "ok" => \A s, t \in Slots : copy[r][s] = copy[r][t]
Fresh == \A r \in Readers : pc[r] = "ok" /\ seen[r] = ver => copy[r] = page
====
