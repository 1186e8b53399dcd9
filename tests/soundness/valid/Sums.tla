---- MODULE Sums ----
\* Sums over sets, sequences and numbers, before and after a function changes at one or two places.
EXTENDS Integers, Sequences, FiniteSets, FiniteSetsExt, Apalache, TLAPS
CONSTANT S
VARIABLES f, s
ASSUME Fin == IsFiniteSet(S)

RECURSIVE Of(_, _)
Of(h, T) == IF T = {} THEN 0 ELSE LET x == CHOOSE x \in T : TRUE IN h[x] + Of(h, T \ {x})
RECURSIVE Balance(_)
Balance(T) == IF T = {} THEN 0 ELSE LET x == CHOOSE x \in T : TRUE IN f[x] + Balance(T \ {x})
RECURSIVE OfSeq(_)
OfSeq(q) == IF q = <<>> THEN 0 ELSE Head(q) + OfSeq(Tail(q))
RECURSIVE UpTo(_, _)
UpTo(h, n) == IF n <= 0 THEN 0 ELSE h[n] + UpTo(h, n - 1)
RECURSIVE From(_, _)
From(r, q) == IF q = <<>> THEN r ELSE From(r + Head(q), Tail(q))
first[n \in Nat] == IF n = 0 THEN 0 ELSE f[n] + first[n - 1]
total[q \in Seq(Int)] == IF q = <<>> THEN 0 ELSE Head(q) + total[Tail(q)]
RECURSIVE Jobs(_, _)
Jobs(q, t) == IF Len(q) > 0 THEN Jobs(SubSeq(q, 1, Len(q) - 1), t) + (IF q[Len(q)] = t THEN 1 ELSE 0) ELSE 0
RECURSIVE United(_, _, _)
United(h, R, T) == IF T = {} THEN R ELSE LET x == CHOOSE x \in T : TRUE IN United(h, R \cup h[x], T \ {x})
RECURSIVE Items(_)
Items(q) == IF q = <<>> THEN {} ELSE {Head(q)} \cup Items(Tail(q))

THEOREM Sms01 == ASSUME f \in [S -> Nat], NEW i \in S, f' = [f EXCEPT ![i] = @ + 1] PROVE Of(f', S) = Of(f, S) + 1 BY Fin DEF Of
THEOREM Sms02 == ASSUME f \in [S -> Nat], NEW i \in S, f' = [f EXCEPT ![i] = 0] PROVE Balance(S)' = Balance(S) - f[i] BY Fin DEF Balance
THEOREM Sms03 == ASSUME f \in [S -> Int], NEW i \in S, NEW j \in S, NEW n \in Int, i # j, f' = [f EXCEPT ![i] = @ - n, ![j] = @ + n]
                 PROVE Balance(S)' = Balance(S) BY Fin DEF Balance
THEOREM Sms04 == ASSUME f \in [S -> Nat] PROVE Balance(S) \in Nat BY Fin DEF Balance
THEOREM Sms05 == ASSUME s \in Seq(Nat), NEW i \in 1..Len(s), s' = [s EXCEPT ![i] = @ + 2] PROVE OfSeq(s') = OfSeq(s) + 2 BY DEF OfSeq
THEOREM Sms06 == ASSUME NEW n \in Nat, f \in [1..n -> Int], NEW i \in 1..n, f' = [f EXCEPT ![i] = @ + 1] PROVE UpTo(f', n) = UpTo(f, n) + 1 BY DEF UpTo
THEOREM Sms07 == ASSUME NEW n \in Nat, f \in [Nat -> Int], f' = [f EXCEPT ![n + 1] = 7] PROVE (first[n])' = first[n] BY DEF first
THEOREM Sms08 == ASSUME f \in [S -> Int], NEW i \in S, f' = [f EXCEPT ![i] = @ + 1] PROVE MapThenSumSet(LAMBDA x : f'[x], S) = MapThenSumSet(LAMBDA x : f[x], S) + 1
BY Fin DEF MapThenSumSet, MapThenFoldSet
\* where the result so far is passed on
THEOREM Sms09 == ASSUME NEW q \in Seq(Int), NEW x \in Int PROVE From(3, Append(q, x)) = From(3, q) + x BY DEF From
THEOREM Sms10 == ApaFoldSet(LAMBDA a, b : a + 2 * b, 1, {1, 2}) = 7 BY DEF ApaFoldSet
THEOREM Sms11 == Repeat(LAMBDA a, i : a - i, 3, 10) = 4 BY DEF Repeat
\* recursive functions of sequences
THEOREM Sms12 == ASSUME NEW q \in Seq(Int), NEW x \in Int PROVE total[Append(q, x)] = total[q] + x BY DEF total
THEOREM Sms13 == ASSUME NEW q \in Seq(Int), NEW r \in Seq(Int) PROVE total[q \o r] = total[q] + total[r] BY DEF total
\* over a partition; each summand alone
THEOREM Sms14 == ASSUME NEW T, NEW U, IsFiniteSet(T), IsFiniteSet(U), f \in [T \cup U -> Int], T \cap U = {}
                 PROVE Balance(T \cup U) = Balance(T) + Balance(U) BY DEF Balance
THEOREM Sms15 == ASSUME f \in [S -> Nat], NEW i \in S PROVE f[i] <= Balance(S) BY Fin DEF Balance
THEOREM Sms16 == f = [x \in S |-> 0] => Balance(S) = 0 BY Fin DEF Balance
THEOREM Sms17 == ASSUME f \in [S -> Int], f' \in [S -> Int], \A i \in S : f[i] <= f'[i] PROVE Balance(S) <= Balance(S)' BY Fin DEF Balance
\* equal summands; a part of the set; a sum under a quantifier
THEOREM Sms18 == ASSUME NEW c \in Int, f = [x \in S |-> c] PROVE Balance(S) = c * Cardinality(S) BY Fin DEF Balance
THEOREM Sms19 == ASSUME NEW n \in Nat, NEW k \in 0..n, f \in [1..n -> Nat] PROVE Of(f, 1..k) <= Of(f, 1..n) BY DEF Of
THEOREM Sms20 == ASSUME s \in Seq(S), NEW j \in S, f \in [S -> Int], \A t \in S : f[t] = Jobs(s, t), s' = Append(s, j), f' = [f EXCEPT ![j] = @ + 1]
                 PROVE s' \in Seq(S) /\ \A t \in S : f'[t] = Jobs(s', t) BY DEF Jobs
\* a choice that depends on the result so far
RECURSIVE Counted(_, _)
Counted(r, T) == IF T = {} THEN r ELSE LET x == CHOOSE x \in T : x = r \/ r \notin T IN Counted(r + 1, T \ {x})
THEOREM Sms24 == Counted(0, {}) = 0 BY DEF Counted
\* unions
THEOREM Sms21 == ASSUME NEW R, NEW x \in S PROVE United(f, R, S) = United(f, R, S \ {x}) \cup f[x] BY Fin DEF United
THEOREM Sms22 == ASSUME NEW q \in Seq(S), NEW x PROVE Items(Append(q, x)) = Items(q) \cup {x} BY DEF Items
THEOREM Sms23 == ASSUME NEW q \in Seq(S), NEW r \in Seq(S) PROVE Items(q \o r) = Items(q) \cup Items(r) BY DEF Items
RECURSIVE Sliced(_), Positive(_)
Sliced(q) == IF Len(q) < 1 THEN 0 ELSE q[1] + Sliced(SubSeq(q, 2, Len(q)))
Positive(q) == CASE q = <<>> -> 0 [] q # <<>> /\ Head(q) > 0 -> Head(q) + Positive(Tail(q)) [] OTHER -> Positive(Tail(q))
\* other spellings of the test and of the rest
THEOREM SmsSliced == ASSUME NEW q \in Seq(Int), NEW x \in Int PROVE Sliced(Append(q, x)) = Sliced(q) + x BY DEF Sliced
THEOREM SmsPositive == ASSUME NEW q \in Seq(Int), NEW x \in Nat PROVE Positive(Append(q, x)) = Positive(q) + x BY DEF Positive
RECURSIVE Skip(_)
Skip(q) == IF q = <<>> \/ Head(q) > 0 THEN q ELSE Skip(Tail(q))
\* a recursion that is no sum leaves the laws of the others alone
THEOREM SmsSkip == ASSUME NEW q \in Seq(Int), NEW x \in Int, NEW r, r = Skip(q)
                   PROVE Sliced(Append(q, x)) = Sliced(q) + x BY DEF Sliced, Skip
RECURSIVE Column(_, _)
Column(U, k) == IF U = {} THEN 0 ELSE LET x == CHOOSE x \in U : TRUE IN f[k][x] + Column(U \ {x}, k)
\* the operator reads a variable, and only a quantifier has its call in the present state
THEOREM SmsMoved == ASSUME NEW K, f \in [K -> [S -> Int]], \A k \in K : Column(S, k) = 5,
                           NEW c \in K, NEW i \in S, NEW j \in S, i # j, f' = [f EXCEPT ![c][i] = @ - 1, ![c][j] = @ + 1]
                    PROVE \A k \in K : Column(S, k)' = 5 BY Fin DEF Column
\* each row changes at the same place
THEOREM SmsRows == ASSUME NEW K, f \in [K -> [S -> Int]], NEW i \in S, f' = [k \in K |-> [f[k] EXCEPT ![i] = 0]], NEW c \in K
                   PROVE Column(S, c)' = Column(S, c) - f[c][i] BY Fin DEF Column
\* elements under a binder do not hide the place of the update
THEOREM SmsCrowded == ASSUME f \in [S -> Nat], NEW a, NEW b, NEW c, s' = [x \in S |-> {y \in S : f[y] > f[x]} \ {a, b, c}],
                             NEW i \in S, f' = [f EXCEPT ![i] = @ + 1]
                      PROVE Balance(S)' = Balance(S) + 1 BY Fin DEF Balance
\* nor do closed elements hide an update under a binder
THEOREM SmsRowsCrowded == ASSUME NEW K, f \in [K -> [S -> Int]], NEW i \in S, f' = [k \in K |-> [f[k] EXCEPT ![i] = 0]], NEW c \in K,
                                 NEW a, NEW b, NEW d, s' = S \ {a, b, d}
                          PROVE Column(S, c)' = Column(S, c) - f[c][i] BY Fin DEF Column
\* the fields of an update do not hide the element that joins the set
RECURSIVE Load(_)
Load(T) == IF T = {} THEN 0 ELSE LET x == CHOOSE x \in T : TRUE IN f[x].size + Load(T \ {x})
THEOREM SmsJoined == ASSUME f \in [S -> [size : Int, state : Int, owner : Int]], s \subseteq S, NEW i \in S \ s, NEW j \in S,
                            s' = s \cup {i}, f' = [f EXCEPT ![j].state = 0, ![j].owner = 1]
                     PROVE Load(s)' = Load(s) + f[i].size BY Fin DEF Load
====
