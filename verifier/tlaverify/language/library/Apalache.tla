------------------------------ MODULE Apalache ------------------------------
(* The operators of the model checker Apalache, with their logical meaning.  *)
(* Hints to the checker are their argument.                                  *)
LOCAL INSTANCE FiniteSets  \* the laws of folds hold for finite sets
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences

x := e == x = e

Skolem(formula) == formula
Expand(S) == S
ConstCardinality(formula) == formula

(* Apalache takes any element, and another one each time.  In logic, an      *)
(* expression has one value: it is one element, of which nothing is known.   *)
Guess(S) == CHOOSE x \in S : TRUE
Gen(bound) == (CHOOSE r : r[1] = <<"Gen", bound>>)[2]

-----------------------------------------------------------------------------
(* Functions and sequences. *)

SetAsFun(pairs) ==
  [x \in {p[1] : p \in pairs} |-> CHOOSE y \in {p[2] : p \in pairs} : <<x, y>> \in pairs]

MkSeq(length, Element(_)) == [i \in 1 .. length |-> Element(i)]
FunAsSeq(fun, length, capacity) ==
  SubSeq(MkSeq(IF length < capacity THEN length ELSE capacity, LAMBDA i : fun[i]), 1, length)

-----------------------------------------------------------------------------
(* Op(... Op(Op(start, x1), x2) ..., xn) *)

RECURSIVE ApaFoldSet(_, _, _)
ApaFoldSet(Op(_, _), start, S) ==
  IF S = {} THEN start
  ELSE LET x == CHOOSE y \in S : TRUE IN ApaFoldSet(Op, Op(start, x), S \ {x})

RECURSIVE ApaFoldSeqLeft(_, _, _)
ApaFoldSeqLeft(Op(_, _), start, seq) ==
  IF seq = <<>> THEN start ELSE ApaFoldSeqLeft(Op, Op(start, Head(seq)), Tail(seq))

(* Op(... Op(Op(start, 1), 2) ..., count) *)
RECURSIVE Repeat(_, _, _)
Repeat(Op(_, _), count, start) ==
  IF count <= 0 THEN start ELSE Op(Repeat(Op, count - 1, start), count)
=============================================================================
