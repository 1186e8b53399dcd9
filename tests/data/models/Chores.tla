---- MODULE Chores ----
\* An action is defined by recursion: no solver knows where it leads, but all states can be explored.
EXTENDS FiniteSets
CONSTANT Chore
VARIABLES todo, done
RECURSIVE All(_, _)
All(left, ready) == IF left = {} THEN todo' = {} /\ done' = ready
                    ELSE LET c == CHOOSE c \in left : TRUE IN All(left \ {c}, ready \cup {c})
Init == todo = Chore /\ done = {}
Next == todo # {} /\ All(todo, done)
Spec == Init /\ [][Next]_<<todo, done>>
NoneLost == todo \cup done = Chore
====
