---- MODULE Selves ----
CONSTANT S
R == {x \in S : x \notin x}
Q == {x \in S : {x} \notin x}
F == [x \in S |-> ~x[x]]
P == {x \in S : \A y \in {x} : <<y, 1>> \notin y}
THEOREM A == R \notin S BY DEF R
THEOREM B == Q \in Q => Q \in S BY DEF Q
THEOREM C == F \in S => F[F] = ~F[F] BY DEF F
THEOREM D == P \in P => P \in S BY DEF P
====
