---- MODULE ScopesOfDeclarations ----
\* Two declarations of one name are different symbols: in one statement, and in a theorem and a module.
EXTENDS Integers, TLAPS
CONSTANT Q(_)
VARIABLE x

Zero(e) == e' = 0

\* The assumption holds, because not every variable is 0 next.  The second v may be 0 next.
THEOREM Sod01 ==
  ASSUME ASSUME ASSUME NEW VARIABLE v PROVE Zero(v) PROVE FALSE,
         NEW VARIABLE v
  PROVE  ~Zero(v)
OBVIOUS

\* The assumption holds, because not every variable is always 0.  The second v may be.
THEOREM Sod02 ==
  ASSUME ASSUME ASSUME NEW VARIABLE v PROVE [](v = 0) PROVE FALSE,
         NEW VARIABLE v
  PROVE  ~[](v = 0)
OBVIOUS

\* The assumption holds, because not every action is enabled.  The second A may be.
THEOREM Sod03 ==
  ASSUME ASSUME ASSUME NEW ACTION A PROVE ENABLED A PROVE FALSE,
         NEW ACTION A
  PROVE  ~ENABLED A
OBVIOUS

LEMMA NotUniform ==
  ASSUME ASSUME ASSUME ASSUME NEW VARIABLE v PROVE Zero(v) PROVE FALSE,
                ASSUME ASSUME NEW VARIABLE v PROVE ~Zero(v) PROVE FALSE
         PROVE  FALSE
  PROVE  FALSE
BY DEF Zero

\* The lemma's assumption says that Zero holds for all variables or for none, which is false.
THEOREM Sod04 == FALSE
BY NotUniform

\* The assumptions are consistent.  The schema's own c must not capture the c in the value for S.
THEOREM Sod05 ==
  ASSUME ASSUME NEW P(_), NEW S, NEW c \in S, P(S) PROVE c \in S,
         NEW c \in Int, \A s : Q(s), Q({c + 1})
  PROVE  FALSE
OBVIOUS

\* The assumption holds, because not every value is 0.  The second c may be 0.
THEOREM Sod06 ==
  ASSUME ASSUME ASSUME NEW c PROVE c = 0 PROVE FALSE, NEW c
  PROVE  c # 0
OBVIOUS

\* The first assumption is valid for a constant P.  The second P is a state predicate.
THEOREM Sod07 ==
  ASSUME ASSUME NEW P PROVE P => []P, NEW STATE P
  PROVE  P => []P
BY PTL

\* The first assumption is valid for a state predicate.  The second P is an action.
THEOREM Sod08 ==
  ASSUME ASSUME NEW STATE P PROVE ENABLED P => P, NEW ACTION P
  PROVE  ENABLED P => P
BY ExpandENABLED

\* The same for the temporal procedure.
THEOREM Sod09 ==
  ASSUME ASSUME NEW STATE P PROVE ENABLED P => P, NEW ACTION P
  PROVE  ENABLED P => P
BY PTL

---- MODULE Twin ----
CONSTANT c
D == c
====

LEMMA Twin == ASSUME NEW c PROVE LET I == INSTANCE Twin IN Q(c) => I!D = c
<1> J == INSTANCE Twin
<1> QED BY DEF J!D

\* Q may hold for 1 and 2.  The lemma's c is not the constant of the module with the lemma's name.
THEOREM Sod10 == ~(Q(1) /\ Q(2))
BY Twin

LEMMA Member == ASSUME NEW P(_), NEW S, NEW c \in S, P(S) PROVE c \in S
OBVIOUS

---- MODULE Member ----
CONSTANT c

\* The lemma is valid.  Its c must not capture the constant of this module.
THEOREM Sod11 == ASSUME c \in Int, \A s : Q(s), Q({c + 1}) PROVE FALSE
BY Member
====
====
