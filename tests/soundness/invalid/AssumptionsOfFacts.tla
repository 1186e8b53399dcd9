---- MODULE AssumptionsOfFacts ----
\* A fact holds always, or for every next state, only if the assumptions behind it allow that.
EXTENDS Integers, TLAPS
VARIABLES x, y
Up == x' = x + 1
Zero == x = 0
Some(F) == <>F
Both(F, G) == []F /\ G

\* x = 0, 1, ...: the picked value is that of the present state
THEOREM Pick01 == \E c : [](x = c)
<1>1. PICK c : x = c OBVIOUS
<1>2. [](x = c) BY <1>1, PTL
<1> QED BY <1>2
\* x = {0}, {}, ...: the domain of a picked constant changes
THEOREM Pick02 == ASSUME x # {} PROVE \E c : [](c \in x)
<1>1. PICK c \in x : TRUE OBVIOUS
<1>2. [](c \in x) BY <1>1, PTL
<1> QED BY <1>2
\* x = 0, 1, ...: a later step inherits the picked value's assumption
THEOREM Pick03 == \E c : [](x \in {c})
<1>1. PICK c : x = c OBVIOUS
<1>2. x \in {c} BY <1>1
<1> HIDE <1>1
<1>3. [](x \in {c}) BY ONLY <1>2, PTL
<1> QED BY <1>3
\* x = 0, 1, ...: a tuple pattern in PICK
THEOREM Pick04 == \E a, b : [](<<a, b>> \in {<<x, y>>})
<1>1. PICK <<a, b>> \in {<<x, y>>} : TRUE OBVIOUS
<1>2. [](<<a, b>> \in {<<x, y>>}) BY <1>1, PTL
<1> QED BY <1>2
\* c is the next value in this behaviour, but ENABLED allows others
THEOREM Pick05 == \E c : ~ENABLED (x' # c)
<1>1. PICK c : x' = c OBVIOUS
<1>2. ~ENABLED (x' # c) BY <1>1, PTL
<1> QED BY <1>2
\* x = 0, 1, ...: the domain of NEW holds now only
THEOREM New01 == ASSUME NEW c \in {x} PROVE [](c \in {x})
BY PTL
\* the domain of NEW is about the next state
THEOREM New02 == ASSUME NEW c \in {x'} PROVE ~ENABLED ~(c \in {x'})
BY PTL
\* F is x = 0, and x = 0, 1, ...
THEOREM New03 == ASSUME NEW TEMPORAL F, F PROVE []F
BY PTL
\* A is x' = 0, B is x' = 1
THEOREM New04 == ASSUME NEW ACTION A, NEW ACTION B, B => A, ENABLED B PROVE ENABLED A
BY PTL
\* x = 1, 0, ...: the step is proved under an assumption that SUFFICES makes
THEOREM Suffices01 == x = 1 => [](x # 0)
<1> SUFFICES ASSUME x = 1 PROVE [](x # 0) OBVIOUS
<1>1. x # 0 OBVIOUS
<1> QED BY ONLY <1>1, PTL
\* x = 1, 0, ...: what suffices is shown for the present state only
THEOREM Suffices02 == ASSUME x = 1 PROVE [](x # 0)
<1>1. SUFFICES x # 0 BY ONLY <1>1, PTL
<1> QED OBVIOUS
\* x' = 0 does not restrict the states that ENABLED considers
THEOREM Suffices03 == ASSUME x' = 0 PROVE ~ENABLED (x' = 1)
<1>1. SUFFICES ~(x' = 1) BY ONLY <1>1, PTL
<1> QED OBVIOUS
\* x = 0, 1, ...: a formula that is cited was proved from the present state
THEOREM Use01 == ASSUME x = 0 PROVE [](x # 1)
<1> USE x # 1
<1> QED BY PTL
\* x = 0, 1, ...: the same for a cited ASSUME/PROVE
THEOREM Use02 == ASSUME x = 0 PROVE [](y = x => y = 0)
<1>1. ASSUME y = x PROVE y = 0 BY <1>1
<1> USE <1>1!:
<1> QED BY PTL
\* x = 0, 1, ...: CASE assumes its condition now only
THEOREM Case01 == x = 0 => x' = 0
<1>1. CASE x = 0
  <2>1. [](x = 0) BY <1>1, PTL
  <2> QED BY <2>1, PTL
<1> QED BY <1>1
\* x = 0, 1, ...: so does HAVE
THEOREM Have01 == x = 0 => x' = 0
<1>1. HAVE x = 0
<1> QED BY <1>1, PTL
\* x = 0, 1, ...: the premise does not hold always while HAVE is justified
THEOREM Have02 == x = 0 => x' = 0
<1>1. HAVE x' = 0
<1> QED BY <1>1
\* x = {0}, {}, ...
THEOREM Take01 == \A c \in x : c \in x'
<1> TAKE c \in x
<1> QED BY PTL
\* x = {0}, {}, ...: the goal is primed, the domain of TAKE is not
THEOREM Take02 == (\A c \in x : c \in y)' \/ ~(x \subseteq y')
<1> SUFFICES ASSUME x \subseteq y' PROVE (\A c \in x : c \in y)' OBVIOUS
<1> TAKE c \in x
<1> QED OBVIOUS
\* no constant differs from itself in the next state
THEOREM Witness01 == ASSUME x' # x PROVE \E c : c' # c
<1> WITNESS x
<1> QED OBVIOUS
\* x = 0, 1, ...: a LET carries the witness under the prime
THEOREM Witness02 == ASSUME x' # x PROVE \E c : LET a == c  N(b) == b' IN N(a) # c
<1> WITNESS x
<1> QED OBVIOUS
\* a constant cannot change under ENABLED
THEOREM Witness03 == \E c : ENABLED (c' # c)
<1> WITNESS x
<1> QED BY ExpandENABLED
\* x = 0, 1, ...: an assumed ASSUME/PROVE holds now only
THEOREM Nested01 == ASSUME ASSUME y = 0 PROVE x = 0 PROVE [](y = 0 => x = 0)
BY PTL
\* the same, where only the domain of its NEW can change
THEOREM Nested02 == ASSUME ASSUME NEW c \in x PROVE c = 0 PROVE [](\A c \in x : c = 0)
BY PTL
\* an assumed ASSUME/PROVE restricts this step, not the possible ones
THEOREM Nested03 == ASSUME ASSUME x' = 1 PROVE FALSE PROVE ~ENABLED (x' = 1)
BY PTL
\* x = 0, 1, 1, ...: <> does not stay true behind a definition
THEOREM Stable01 == ASSUME Some(Zero) PROVE []Some(Zero)
BY PTL
\* y = 0, 1, ...: one conjunct is about the present
THEOREM Stable02 == ASSUME Both(Zero, y = 0) PROVE []Both(Zero, y = 0)
BY PTL
\* x = 1, 0, 0, ...: the premise of an implication stays true, not false
THEOREM Stable03 == ASSUME []Zero => [](y = 0) PROVE []([]Zero => [](y = 0))
BY PTL
\* y = {}, {0}, ... and x = 1
THEOREM Stable04 == ASSUME \A c \in y : [](x = c) PROVE [](\A c \in y : [](x = c))
BY PTL
\* y = 0, 1, ... and x = 0, 0, 1, ...: the test of IF changes
THEOREM Stable05 == ASSUME IF y = 0 THEN []<>Zero ELSE []Zero PROVE [](IF y = 0 THEN []<>Zero ELSE []Zero)
BY PTL
\* x = 0, 1, 1, ... and y = 1 always: a leads-to that is false can become true
THEOREM Stable06 == ASSUME ~(Zero ~> y = 0) PROVE []~(Zero ~> y = 0)
BY PTL
\* x = 0 always, and Up is still enabled
THEOREM Enabled01 == ASSUME [][FALSE]_x PROVE []~ENABLED <<Up>>_x
<1>1. ~<<Up>>_x BY PTL
<1> QED BY ONLY <1>1, PTL
\* y = 0, 1, ...: a fact about the present state does not disable an action later
THEOREM Enabled02 == ASSUME y = 0 PROVE []~ENABLED (x' = y /\ x' = 1)
<1>1. ~(x' = y /\ x' = 1) OBVIOUS
<1> QED BY ONLY <1>1, PTL
\* x = 0 always: fairness of the weaker action follows only if it is no more often enabled
THEOREM Enabled03 == ASSUME [](Zero), WF_x(Up /\ Zero') PROVE WF_x(Up)
BY PTL
\* x = 1, 0, ...: under []ASSUME the outer assumption is gone
THEOREM Boxed01 == ASSUME x = 1 PROVE TRUE
<1>1. x # 0 OBVIOUS
<1>2. []ASSUME y = 0 []PROVE x # 0 BY x # 0
<1> QED OBVIOUS
\* y = 0, 1, ...: a boxed fact needs its assumption in all states
THEOREM Boxed02 == y = 0 => y' = 0
<1>1. []ASSUME y = 0 []PROVE y' = 0 BY <1>1, PTL
<1> QED BY <1>1, PTL
\* the same through SUFFICES
THEOREM Boxed03 == y = 0 => y' = 0
<1>1. SUFFICES []ASSUME y = 0 []PROVE y' = 0 BY <1>1
<1> QED BY <1>1, PTL
====
