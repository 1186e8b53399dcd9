---- MODULE NamesOfInternals ----
\* Symbols that are named like those of the prover, tuple patterns, and strings.
EXTENDS Integers, TLAPS
CONSTANTS APPLY(_, _), UNSPECIFIED(_, _), unspecified(_, _), Len(_), Cardinality(_), IsFiniteSet(_), S, x_next, p1
VARIABLES x, next
a \o b == a
always(a) == ~a

\* APPLY is any operator
THEOREM Name01 == APPLY([i \in {1} |-> 2], 1) = 2 OBVIOUS
\* the user's UNSPECIFIED is any operator
THEOREM Name02 == [<<i, j>> \in {0} |-> 1][0] = UNSPECIFIED(0, 1) OBVIOUS
\* so is this one
THEOREM Name03 == [<<i, j>> \in {0} |-> 1][0] = unspecified(0, 1) OBVIOUS
\* Len is any operator
THEOREM Name04 == Len(<<1, 2>>) = 2 OBVIOUS
\* so are Cardinality and IsFiniteSet
THEOREM Name05 == IsFiniteSet({}) \/ Cardinality({}) = 0 \/ Cardinality({1}) = 1 OBVIOUS
\* \o is the first argument
THEOREM Name06 == <<1>> \o <<2>> = <<1, 2>> OBVIOUS
\* the constant is not the next value that ENABLED binds
THEOREM Name07 == ~ENABLED (x' # x_next /\ x' \in {x_next, {x_next}}) BY ExpandENABLED
\* p1 is no input of a certificate, and next no operator
THEOREM Name08 == p1 /\ next => [](p1 /\ next) BY PTL
\* always is a negation
THEOREM Name09 == [](x = 0) => always(x = 0) OBVIOUS
\* the values for an element that is no pair may differ
THEOREM Pattern01 == [<<i, j>> \in {0} |-> i] = [<<i, j>> \in {0} |-> j] OBVIOUS
\* a triple does not match a pair
THEOREM Pattern02 == [<<i, j>> \in {<<1, 2, 3>>} |-> i][<<1, 2, 3>>] = 1 OBVIOUS
\* x = 0, 1: the value for an element that is no pair can change
THEOREM Pattern03 == [<<i, j>> \in {0} |-> x]' = [<<i, j>> \in {0} |-> x] OBVIOUS
\* the same with a second bound
THEOREM Pattern04 == LET f == [k \in {1, 2}, <<i, j>> \in {0} |-> k] IN f[1, 0] = f[2, 0] OBVIOUS
\* the same with two patterns, of which one matches
THEOREM Pattern05 == LET f == [<<k, l>> \in {<<1, 1>>, <<2, 2>>}, <<i, j>> \in {0} |-> k]
             IN  f[<<1, 1>>, 0] = f[<<2, 2>>, 0] OBVIOUS
\* S is {0}
THEOREM Pattern06 == {<<i, j>> : <<i, j>> \in S} = S OBVIOUS
\* S is {0}
THEOREM Pattern07 == (\A <<i, j>> \in S : FALSE) => S = {} OBVIOUS
\* a tab is not a space
THEOREM String01 ==	"a	" = "a " OBVIOUS
\* characters outside the basic plane, on a line with a tab
THEOREM String02 ==	"😀a" = "😀b" \/ "😀" = "😁" OBVIOUS
\* the names of strings in SMT-LIB are escaped
THEOREM String03 == "a|b" = "a¦bb" \/ "\\" = "%" \/ "\\u{41}" = "A" OBVIOUS
\* a string has no comments, and no synonyms of operators
THEOREM String04 == "a(*b*)" = "a(*c*)" \/ "∧" = "/\\" OBVIOUS
====
