---- MODULE LocalDefinitionsAndLevels ----
\* A parameter that reaches a prime through a LET is not a plain value, and a LET has the level of its value.
EXTENDS Integers, TLAPS
CONSTANT c
VARIABLES x, y

\* A recursive operator must not prime a parameter, but it can pass it to an operator that does.
Passed(Op(_), arg) == Op(arg)

Next0(p) == LET G == p IN G'
Next1(p) == LET G(a) == p IN G(1)'
Next2(p) == LET G(a) == a' IN G(p)
Kept(p) == LET G == p IN UNCHANGED G
Can(p) == LET G == p IN ENABLED G
Ever(p) == LET G == p IN [](G = 0)
Chain(p) == LET G == p  H == G IN H'
App(F(_), e) == F(e)
ByLambda(p) == App(LAMBDA u : u', p)
After(F(_)) == F(1)'
InLambda(p) == After(LAMBDA u : p)
Both(F(_)) == <<F(1), F(x)>>
Pair == Both(LAMBDA u : LET G == u IN G)!:

\* x and y may be equal now and differ in the next state.
THEOREM Ldl01 == x = y => Next0(x) = Next0(y)
OBVIOUS

\* The same, where the LET operator has a parameter of its own.
THEOREM Ldl02 == x = y => Next1(x) = Next1(y)
OBVIOUS

\* The same, where the LET operator primes its own parameter.
THEOREM Ldl03 == x = y => Next2(x) = Next2(y)
OBVIOUS

\* Kept(0) is true, and Kept(x) is false if x changes.
THEOREM Ldl04 == x = 0 /\ Kept(0) => Kept(x)
OBVIOUS

\* In a step with x' = 0, the left side is TRUE and the right side is FALSE.
THEOREM Ldl05 == (x' = 1) = FALSE => Can(x' = 1) = Can(FALSE)
OBVIOUS

\* x may be 0 now and 1 later.
THEOREM Ldl06 == x = 0 /\ Ever(0) => Ever(x)
OBVIOUS

\* The parameter reaches the prime through two definitions.
THEOREM Ldl07 == x = y => Chain(x) = Chain(y)
OBVIOUS

\* The parameter reaches the prime through an operator argument.
THEOREM Ldl08 == x = y => ByLambda(x) = ByLambda(y)
OBVIOUS

\* The parameter is inside a LAMBDA whose value is primed.
THEOREM Ldl09 == x = y => InLambda(x) = InLambda(y)
OBVIOUS

\* The left side of the equation is x', and the witness is the present value of x.
THEOREM Ldl10 == \E v : Next0(v) = x' /\ v = x
<1> WITNESS x
<1> QED BY DEF Next0

\* Pair is <<1, x>>, which changes with x.  The two copies of the LET have different levels.
THEOREM Ldl11 == Pair' = Pair
OBVIOUS

\* Pair is <<1, x>>, so it is not constant.
THEOREM Ldl12 == Pair = c => [](Pair = c)
BY PTL

---- MODULE LdlInner ----
CONSTANT F(_)
VARIABLE v
Two == <<F(1), F(v)>>
====
I == INSTANCE LdlInner WITH F <- LAMBDA u : LET G == u IN G, v <- x

\* I!Two is <<1, x>>, which changes with x.
THEOREM Ldl13 == I!Two' = I!Two
OBVIOUS

Inc(g) == LET F == g + 1 IN F
Loop == LET RECURSIVE F
            F == F + 1
        IN  F
Same(F) == Inc(F)!: = Loop!:

\* The claim says that Loop is both 2 and 3.  A recursive LET differs from one that uses an outer F.
THEOREM Ldl14 == Same(1) /\ Same(2)
BY DEF Same

---- MODULE LdlLets ----
CONSTANT k
Equal == (LET F == k + 1 IN F) = (LET RECURSIVE F
                                      F == F + 1
                                  IN  F)
====
J(F) == INSTANCE LdlLets WITH k <- F

\* The claim says that the recursive LET is both 2 and 3.
THEOREM Ldl15 == J(1)!Equal /\ J(2)!Equal
BY DEF J!Equal

Deep(p) == LET RECURSIVE R(_)
               R(n) == IF n = 0 THEN p ELSE R(n - 1)
           IN  R(1)'

\* Deep(x) is x'.
THEOREM Ldl16 == x = y => Deep(x) = Deep(y)
OBVIOUS

Swap == LET RECURSIVE R(_, _, _)
            R(a, b, n) == IF n = 0 THEN a ELSE R(b, a, n - 1)
        IN  R(0, x, 1)

\* Swap is x: the second argument matters only through the recursive call.
THEOREM Ldl17 == Swap' = Swap
OBVIOUS

Turn(p) == LET RECURSIVE R(_, _, _)
               R(a, b, n) == IF n = 0 THEN Passed(LAMBDA val : val', a) ELSE R(b, a, n - 1)
           IN  R(0, p, 1)

\* Turn(x) is x': the second argument is primed only through the recursive call.
THEOREM Ldl18 == x = y => Turn(x) = Turn(y)
OBVIOUS

Table(p) == LET f[n \in {0}] == p IN f[0]'

\* Table(x) is x'.
THEOREM Ldl19 == x = y => Table(x) = Table(y)
OBVIOUS

Reversed(F) == Loop!: = Inc(F)!:

\* The claim says that Loop is both 2 and 3; here the recursive LET comes first.
THEOREM Ldl20 == Reversed(1) /\ Reversed(2)
BY DEF Reversed

Through(F(_), p) == LET H(a) == F(a)  G(b) == H(b) IN G(p)
Wrapped(p) == Through(LAMBDA u : u', p)

\* Wrapped(x) is x': the operator parameter is applied inside another definition of the LET.
THEOREM Ldl21 == x = y => Wrapped(x) = Wrapped(y)
OBVIOUS

Moves(p) == LET G == p IN <><<TRUE>>_G

\* A constant never changes, but x may.
THEOREM Ldl22 == x = 0 /\ Moves(x) => Moves(0)
OBVIOUS

Flexible == Both(LAMBDA u : LET G(a) == u IN G(0))!:

\* Flexible is <<1, x>>; the operator of the LET has a parameter.
THEOREM Ldl23 == Flexible' = Flexible
OBVIOUS
====
