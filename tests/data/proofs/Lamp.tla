---- MODULE Lamp ----
\* Theorems that follow from the lemmas before them, with implications that nobody wrote.
EXTENDS Integers, TLAPS
VARIABLES heat, lit
vars == <<heat, lit>>
Init == heat = 0 /\ lit = FALSE
Warm == heat < 3 /\ heat' = heat + 1 /\ lit' = lit
Light == heat = 3 /\ lit' = TRUE /\ heat' = heat
Next == Warm \/ Light
Spec == Init /\ [][Next]_vars /\ WF_vars(Warm) /\ WF_vars(Light)
Inv == heat \in 0 .. 3 /\ lit \in BOOLEAN /\ (lit => heat = 3)
LEMMA Step == Inv /\ [Next]_vars => Inv'
LEMMA Warms == Spec => (heat = 0 ~> heat = 3)
LEMMA Lights == Spec => (heat \in 3 .. 4 ~> lit)
THEOREM Hot == Spec => [](lit => heat > 1)
THEOREM Cool == Spec => [](lit => heat < 3)
THEOREM Shines == Spec => (heat = 0 ~> lit)
THEOREM Burns == Spec => (heat = 0 ~> heat = 4)
THEOREM Both == Spec => (heat = 0 ~> lit) /\ (heat = 0 ~> heat > 2)
THEOREM Half == Spec => (heat = 0 ~> lit) /\ (heat = 0 ~> heat > 3)
====
