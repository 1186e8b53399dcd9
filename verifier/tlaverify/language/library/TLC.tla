-------------------------------- MODULE TLC ---------------------------------
(* The module of the model checker TLC, with the logical meaning of its      *)
(* operators.  Operators that only have an effect during a run (printing,    *)
(* registers) have an arbitrary but fixed value, or are just TRUE.           *)
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences

Print(out, val) == val
PrintT(out) == TRUE
Assert(val, out) == IF val = TRUE THEN TRUE ELSE CHOOSE v : TRUE
JavaTime == CHOOSE n : n \in Nat
TLCGet(i) == (CHOOSE r : r[1] = i)[2]
TLCSet(i, v) == TRUE
TLCEval(v) == v
ToString(v) == (CHOOSE r \in [a : v, b : STRING] : TRUE).b
RandomElement(S) == CHOOSE x \in S : TRUE
Any == CHOOSE x : TRUE

(* The function with the domain {d} that maps d to e. *)
d :> e == [x \in {d} |-> e]

(* The function that equals f on f's domain, and g elsewhere. *)
f @@ g == [x \in DOMAIN f \cup DOMAIN g |-> IF x \in DOMAIN f THEN f[x] ELSE g[x]]

(* The permutations of a finite set. *)
Permutations(S) == {f \in [S -> S] : \A w \in S : \E v \in S : f[v] = w}

(* A permutation of s in which different elements are ordered by Op. *)
SortSeq(s, Op(_, _)) ==
  LET perm == CHOOSE p \in Permutations(1 .. Len(s)) :
                \A i, j \in 1 .. Len(s) :
                  i < j => Op(s[p[i]], s[p[j]]) \/ s[p[i]] = s[p[j]]
  IN  [i \in 1 .. Len(s) |-> s[perm[i]]]
=============================================================================
