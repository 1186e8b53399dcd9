---- MODULE Sums ----
\* Sums that differ otherwise than is said, or of which nothing is known.
EXTENDS Integers, Sequences, FiniteSets, Apalache, TLAPS
CONSTANT S, T, None
VARIABLES f, s
ASSUME Fin == IsFiniteSet(S)

RECURSIVE Of(_, _)
Of(h, U) == IF U = {} THEN 0 ELSE LET x == CHOOSE x \in U : TRUE IN h[x] + Of(h, U \ {x})
RECURSIVE Balance(_)
Balance(U) == IF U = {} THEN 0 ELSE LET x == CHOOSE x \in U : TRUE IN f[x] + Balance(U \ {x})
RECURSIVE OfSeq(_)
OfSeq(q) == IF q = <<>> THEN 0 ELSE Head(q) + OfSeq(Tail(q))
RECURSIVE UpTo(_, _)
UpTo(h, n) == IF n <= 0 THEN 0 ELSE h[n] + UpTo(h, n - 1)
RECURSIVE From(_, _)
From(r, q) == IF q = <<>> THEN r ELSE From(r + Head(q), Tail(q))
RECURSIVE Turns(_, _)
Turns(r, q) == IF q = <<>> THEN r ELSE Turns(Head(q) - r, Tail(q))
total[q \in Seq(Nat)] == IF q = <<>> THEN 0 ELSE Head(q) + total[Tail(q)]
low[U2 \in SUBSET {1, 2}] == IF U2 = {} THEN 0 ELSE LET x == CHOOSE x \in U2 : TRUE IN x + low[U2 \ {x}]
high[U \in SUBSET {1, 2, 3}] == IF U = {} THEN 0 ELSE LET x == CHOOSE x \in U : TRUE IN x + high[U \ {x}]
mixed[q \in Seq(Int) \cup {None}] == IF q = <<>> THEN 0 ELSE Head(q) + mixed[Tail(q)]
RECURSIVE Early(_, _)
Early(h, n) == IF n - 1 <= 0 THEN 0 ELSE h[n] + Early(h, n - 1)
RECURSIVE Until(_)
Until(q) == IF q = <<>> \/ Head(q) = 0 THEN 0 ELSE Head(q) + Until(Tail(q))
RECURSIVE Picky(_)
Picky(U) == IF U = {} \/ None \in U THEN 0 ELSE LET x == CHOOSE x \in U : TRUE IN f[x] + Picky(U \ {x})
RECURSIVE Outside(_)
Outside(U) == IF U = {} THEN 0 ELSE f[None] + Outside(U \ {None})
RECURSIVE Twice(_, _)
Twice(r, q) == IF q = <<>> THEN r + r ELSE Twice(r + Head(q), Tail(q))
RECURSIVE United(_, _, _)
United(h, R, U) == IF U = {} THEN R ELSE LET x == CHOOSE x \in U : TRUE IN United(h, R \cup h[x], U \ {x})
RECURSIVE Forgets(_, _)
Forgets(R, q) == IF q = <<>> THEN {} ELSE Forgets(R \cup {Head(q)}, Tail(q))
RECURSIVE Items(_)
Items(q) == IF q = <<>> THEN {} ELSE {Head(q)} \cup Items(Tail(q))

\* the place is not in the set, or is the other one
THEOREM Sums01 == ASSUME f \in [S -> Nat], NEW i, f' = [f EXCEPT ![i] = @ + 1] PROVE Of(f', S) = Of(f, S) + 1 BY Fin DEF Of
THEOREM Sums02 == ASSUME f \in [S -> Int], NEW i \in S, NEW j \in S, f' = [f EXCEPT ![i] = 0, ![j] = 0] PROVE Balance(S)' = Balance(S) - f[i] - f[j]
BY Fin DEF Balance
\* the set may be infinite; the values may be no numbers
THEOREM Sums03 == ASSUME f \in [T -> Nat], NEW i \in T, f' = [f EXCEPT ![i] = @ + 1] PROVE Balance(T)' = Balance(T) + 1 BY DEF Balance
THEOREM Sums04 == ASSUME NEW i \in S, f' = [f EXCEPT ![i] = @ + 1] PROVE Balance(S)' = Balance(S) + 1 BY Fin DEF Balance
THEOREM Sums05 == ASSUME f \in [S -> Int] PROVE Balance(S) \in Nat BY Fin DEF Balance
\* other places change, too; the sets differ
THEOREM Sums06 == ASSUME f \in [S -> Nat], f' \in [S -> Nat], NEW i \in S, f'[i] = f[i] + 1 PROVE Balance(S)' = Balance(S) + 1 BY Fin DEF Balance
THEOREM Sums07 == ASSUME f \in [S -> Nat], T \subseteq S, NEW i \in S, f' = [f EXCEPT ![i] = @ + 1] PROVE Of(f', S) = Of(f, T) + 1 BY Fin DEF Of
\* the sequence gets longer; the index is beyond its end
THEOREM Sums08 == ASSUME s \in Seq(Nat), s' \in Seq(Nat), \A i \in 1..Len(s) : s'[i] = s[i] PROVE OfSeq(s') = OfSeq(s) BY DEF OfSeq
THEOREM Sums09 == ASSUME s \in Seq(Nat), NEW i \in Nat, s' = [s EXCEPT ![i] = @ + 2] PROVE OfSeq(s') = OfSeq(s) + 2 BY DEF OfSeq
\* only the places up to n count
THEOREM Sums10 == ASSUME NEW n \in Nat, f \in [Nat -> Int], NEW i \in Nat, f' = [f EXCEPT ![i] = @ + 1] PROVE UpTo(f', n) = UpTo(f, n) + 1 BY DEF UpTo
THEOREM Sums11 == ASSUME NEW n \in Int, f \in [Int -> Int], NEW i \in n..0, f' = [f EXCEPT ![i] = @ + 1] PROVE UpTo(f', n) = UpTo(f, n) + 1 BY DEF UpTo
\* the result so far counts, and may be subtracted each time
THEOREM Sums12 == ASSUME NEW q \in Seq(Int), NEW r \in Seq(Int) PROVE From(3, q \o r) = From(3, q) + From(3, r) BY DEF From
THEOREM Sums13 == ASSUME NEW q \in Seq(Int), NEW x \in Int PROVE Turns(0, Append(q, x)) = Turns(0, q) + x BY DEF Turns
THEOREM Sums14 == Repeat(LAMBDA a, i : i - a, 3, 10) = 4 BY DEF Repeat
\* outside of the domain
THEOREM Sums15 == ASSUME NEW q \in Seq(Int), NEW x \in Int PROVE total[Append(q, x)] = total[q] + x BY DEF total
THEOREM Sums16 == ASSUME NEW q \in Seq(Nat), NEW r PROVE total[q \o r] = total[q] + total[r] BY DEF total
THEOREM Sums17 == ASSUME NEW q \in Seq(Int) \cup {None}, NEW x \in Int PROVE mixed[Append(q, x)] = mixed[q] + x BY DEF mixed
\* the sets may meet; other summands may be negative
THEOREM Sums18 == ASSUME IsFiniteSet(T), f \in [S \cup T -> Int] PROVE Balance(S \cup T) = Balance(S) + Balance(T) BY Fin DEF Balance
THEOREM Sums19 == ASSUME f \in [S -> Int], NEW i \in S PROVE f[i] <= Balance(S) BY Fin DEF Balance
THEOREM Sums20 == ASSUME f \in [S -> Int], f' \in [S -> Int], NEW i \in S, f[i] <= f'[i] PROVE Balance(S) <= Balance(S)' BY Fin DEF Balance
THEOREM Sums21 == ASSUME f \in [S -> Nat], Balance(S) = 0 PROVE S = {} BY Fin DEF Balance
\* the same sum, but one of the functions has a smaller domain
THEOREM Sums22 == ASSUME NEW U \in SUBSET {1, 2, 3} PROVE low[U] = high[U] BY DEF low, high
\* these only look like sums: they stop early, never stop, or use the result so far in another way
THEOREM Sums23 == ASSUME NEW n \in Nat, n > 0, f \in [Nat -> Nat] PROVE f[1] <= Early(f, n) BY DEF Early
THEOREM Sums24 == ASSUME NEW q \in Seq(Nat), NEW x \in Nat PROVE Until(Append(q, x)) = Until(q) + x BY DEF Until
THEOREM Sums25 == ASSUME f \in [S -> Nat], NEW i \in S PROVE f[i] <= Picky(S) BY Fin DEF Picky
THEOREM Sums26 == ASSUME f \in [S \cup {None} -> Nat] PROVE Outside(S) \in Nat BY Fin DEF Outside
THEOREM Sums27 == ASSUME NEW q \in Seq(Int), NEW x \in Int PROVE Twice(0, Append(q, x)) = Twice(0, q) + x BY DEF Twice
\* the set may be infinite; the summands may be negative
THEOREM Sums28 == ASSUME NEW c \in Int, f = [x \in T |-> c] PROVE Balance(T) = c * Cardinality(T) BY DEF Balance
THEOREM Sums29 == ASSUME NEW n \in Nat, NEW k \in 0..n, f \in [1..n -> Int] PROVE Of(f, 1..k) <= Of(f, 1..n) BY DEF Of
\* a union over an infinite set, of what is no sequence, and one that drops its result
THEOREM Sums30 == ASSUME NEW R, NEW x \in T PROVE f[x] \subseteq United(f, R, T) BY DEF United
THEOREM Sums31 == ASSUME NEW q, NEW x PROVE x \in Items(Append(q, x)) BY DEF Items
THEOREM Sums32 == ASSUME NEW q \in Seq(S), NEW x \in S PROVE x \in Forgets({}, Append(q, x)) BY DEF Forgets
\* what an element adds may also come from others
THEOREM Sums33 == ASSUME NEW R, NEW x \in S PROVE United(f, R, S \ {x}) = United(f, R, S) \ f[x] BY Fin DEF United
\* both ends of a joined sequence count, and both operands must be sequences
THEOREM Sums34 == ASSUME NEW q \in Seq(Int), NEW r \in Seq(Int), q # <<>> PROVE Turns(0, q \o r) = Turns(0, Tail(q) \o r) BY DEF Turns
THEOREM Sums35 == ASSUME NEW q \in Seq(Int), NEW x \in Int PROVE Turns(0, Append(q, x)) = Turns(0, q) + x BY DEF Turns
THEOREM Sums36 == ASSUME NEW q \in Seq(S), NEW r \in Seq(S) PROVE Items(q \o r) \subseteq Items(q) BY DEF Items
THEOREM Sums37 == ASSUME NEW q, NEW r \in Seq(S), NEW i \in 1..Len(r) PROVE r[i] \in Items(q \o r) BY DEF Items
RECURSIVE Sliced(_), Positive(_)
Sliced(q) == IF Len(q) < 1 THEN 0 ELSE q[1] + Sliced(SubSeq(q, 2, Len(q)))
Positive(q) == CASE q = <<>> -> 0 [] Len(q) - 1 # 0 /\ Head(q) > 0 -> Head(q) + Positive(Tail(q)) [] OTHER -> Positive(Tail(q))
\* other spellings; the second test of Positive only looks like one for an element, and skips the last
THEOREM SumsSliced == ASSUME NEW q \in Seq(Int), NEW x \in Int PROVE Sliced(Append(q, x)) = Sliced(q) + 1 BY DEF Sliced
THEOREM SumsPositive == ASSUME NEW q \in Seq(Int), NEW x \in Nat PROVE Positive(Append(q, x)) = Positive(q) + x BY DEF Positive
RECURSIVE Inverted(_)
Inverted(U) == IF \E y \in U : TRUE THEN 0 ELSE LET x == CHOOSE x \in U : TRUE IN f[x] + Inverted(U \ {x})
\* the test of emptiness has the wrong sign, so that each set with an element has the sum 0
THEOREM SumsInverted == ASSUME f \in [S -> Nat], NEW U \in SUBSET S, NEW x \in S \ U, U # {}
                        PROVE Inverted(U \cup {x}) = Inverted(U) + f[x] BY Fin DEF Inverted
RECURSIVE Column(_, _)
Column(U, k) == IF U = {} THEN 0 ELSE LET x == CHOOSE x \in U : TRUE IN f[k][x] + Column(U \ {x}, k)
\* if i = j, only the second update counts
THEOREM SumsMoved == ASSUME NEW K, f \in [K -> [S -> Int]], \A k \in K : Column(S, k) = 5, NEW c \in K, NEW i \in S, NEW j \in S,
                            f' = [f EXCEPT ![c][i] = f[c][i] - 1, ![c][j] = f[c][j] + 1]
                     PROVE \A k \in K : Column(S, k)' = 5 BY Fin DEF Column
\* the call in the next state is not that in the present one
THEOREM SumsOtherState == ASSUME NEW K, f \in [K -> [S -> Int]], f' \in [K -> [S -> Int]], \A k \in K : Column(S, k) = 5
                          PROVE \A k \in K : Column(S, k)' = 5 BY Fin DEF Column
\* each row changes at a place of its own, too
THEOREM SumsRows == ASSUME f \in [S -> [S -> Int]], NEW i \in S, f' = [k \in S |-> [f[k] EXCEPT ![i] = 0, ![k] = 0]], NEW c \in S
                    PROVE Column(S, c)' = Column(S, c) - f[c][i] BY Fin DEF Column
\* the entry that is set to 0 need not have been 0
THEOREM SumsRowsCrowded == ASSUME NEW K, f \in [K -> [S -> Int]], NEW i \in S, f' = [k \in K |-> [f[k] EXCEPT ![i] = 0]], NEW c \in K,
                                  NEW a, NEW b, NEW d, s' = S \ {a, b, d}
                           PROVE Column(S, c)' = Column(S, c) BY Fin DEF Column
RECURSIVE Load(_)
Load(U) == IF U = {} THEN 0 ELSE LET x == CHOOSE x \in U : TRUE IN f[x].size + Load(U \ {x})
\* the update also changes the field that is summed
THEOREM SumsJoined == ASSUME f \in [S -> [size : Int, state : Int]], s \subseteq S, NEW i \in S \ s, NEW j \in S,
                             s' = s \cup {i}, f' = [f EXCEPT ![j].state = 0, ![j].size = 1]
                      PROVE Load(s)' = Load(s) + f[i].size BY Fin DEF Load
====
