---- MODULE Relay ----
\* Links may form a chain of five nodes, which only a large instance shows.
CONSTANT Node
VARIABLE link
Init == link = {}
Connect(a, b) == a # b /\ link' = link \cup {<<a, b>>}
Next == \E a, b \in Node : Connect(a, b)
Spec == Init /\ [][Next]_link
TypeOK == link \subseteq Node \X Node
Short == \A a, b, c, d, e \in Node :
  <<a, b>> \in link /\ <<b, c>> \in link /\ <<c, d>> \in link /\ <<d, e>> \in link
    => a = c \/ a = d \/ a = e \/ b = d \/ b = e \/ c = e \/ a = b \/ b = c \/ c = d \/ d = e
Inv == TypeOK /\ Short
====
