"""Random expressions over the built-in and community operators, with right and wrong types.

In a form, ``$N`` stands for an expression of type N, and a name that begins with an underscore is bound.
"""

import re
from itertools import count
from random import Random
from typing import Final

MODULES: Final = (
    "Integers, Sequences, FiniteSets, TLC, TLCExt, Bags, BagsExt, FiniteSetsExt, Folds, Functions, "
    "SequencesExt, Bitwise, Combinatorics, Json, IOUtils, Relation"
)
INNER: Final = f"""---- MODULE Inner ----
EXTENDS {MODULES}
CONSTANT Offset
Folded(S) == FoldSet(LAMBDA x, y : x - 2 * y, Offset, S)
Summed(B) == FoldBag(+, Offset, B)
====
"""
HEAD: Final = rf"""---- MODULE Cases ----
EXTENDS {MODULES}
CONSTANT Nil
VARIABLES n, b, w, s, q, r, f, g, m
Init == /\ n = 2 /\ b = TRUE /\ w = "ab" /\ s = {{1, 3}} /\ q = <<2, 1, 2>> /\ r = [fa |-> 1, fb |-> 2]
        /\ f = (0 :> 3 @@ 2 :> 1) /\ g = (1 :> 2 @@ 3 :> 1) /\ m = Nil
Next == /\ n' = 3 /\ b' = FALSE /\ w' = "ba" /\ s' = {{0, 2, 3}} /\ q' = <<3, 1>> /\ r' = [fa |-> 3, fb |-> 0]
        /\ f' = (0 :> 1 @@ 2 :> 1) /\ g' = (2 :> 1) /\ m' = Nil
Fixed == INSTANCE Inner WITH Offset <- 1
Given(k) == INSTANCE Inner WITH Offset <- k
Di == INSTANCE Graphs
Un == INSTANCE UndirectedGraphs
Dy == INSTANCE DyadicRationals
Second(x, y) == y
Primed(x) == x'
Call(Op(_), x) == Op(x)
Passed(x) == Call(Primed, x)
RECURSIVE After(_, _), Subsets(_, _)
Subsets(k, S) == IF k = 0 THEN SUBSET S ELSE Subsets(k - 1, S)
After(k, x) == IF k = 0 THEN x ELSE After(k - 1, x)
"""
CONFIGURATION: Final = "INIT Init\nNEXT Next\nCONSTANT Nil = Nil\n"

# N number, B Boolean, W string, S set of numbers, Q sequence, R record, F function, G bag, T set of sets,
# P set of sequences, D directed graph, U undirected graph, L relation, M model value, Y fraction.
_LEAVES: Final = {
    "N": "n; n; 0; 1; 2; 3; -1",
    "B": "b; b; TRUE; FALSE",
    "W": 'w; w; ""; "a"; "2"',
    "S": "s; s; {}; {2}; 1..3; {2, 0}",
    "Q": "q; q; <<>>; <<1>>; <<2, 1>>",
    "R": "r; [fa |-> 2, fb |-> 2]",
    "F": "f; f; q; g",
    "G": "g; g; EmptyBag; <<2, 1>>",
    "T": "{s}; {{}, {1}}; {s, {2}}",
    "P": "{<<1, 2>>, <<n, 3>>}; {q}; {<<n, 1>>}",
    "D": "[node |-> 1..3, edge |-> {<<1, 2>>, <<n, 3>>}]",
    "U": "[node |-> 1..3, edge |-> {{1, n}}]",
    "L": r"[_p \in (0..3) \X (0..3) |-> _p[1] + n = _p[2]]; [_x, _y \in 0..3 |-> _x <= _y]",
    "M": "m; Nil; {Nil}; {m}",
    "Y": "Dy!One; Dy!Zero",
}
_FORMS: Final = {
    "N": r"""$N + $N; $N - $N; $N * $N; -$N; $N \div $N; $N % $N; $N ^ 2; 2 ^ ($N % 4); Len($Q); Len($W);
        Head($Q); $Q[$N]; $F[$N]; $R.fa; Cardinality($S); Cardinality($T); CHOOSE _x \in $S : _x > $N;
        Max($S); Min($S); SumSet($S); ProductSet($S); MapThenSumSet(LAMBDA _x : _x + $N, $S);
        Quantify($S, $?); ChooseUnique($S, $?); FoldSet($+, $N, $S); ReduceSet($+, $S, $N);
        FoldSeq($+, $N, $Q); FoldLeft($+, $N, $Q); FoldRight($+, $Q, $N); FoldLeftDomain($+, $N, $Q);
        FoldRightDomain($+, $Q, $N); FoldFunction($+, $N, $F); FoldFunctionOnSet($+, $N, $F, $S);
        SumFunction($F); SumFunctionOnSet($F, $S); MapThenFoldSet($+, $N, LAMBDA _x : _x, Max, $S);
        FoldBag(+, $N, $G); FoldBag($+, $N, g); SumBag($G);
        MapThenFoldBag($+, $N, LAMBDA _x : _x, Max, $G); ProductBag($G); BagCardinality($G);
        CopiesIn($N, $G); Last($Q); SelectInSeq($Q, $?); SelectLastInSeq($Q, $?);
        SelectInSubSeq($Q, $N, $N, $?); SeqMod($N, $N); SelectLastInSubSeq($Q, $N, $N, $?);
        IndexFirstSubSeq($Q, $Q); $N & $N; $N | $N; $N ^^ $N; Not($N); shiftR($N, $N);
        choose($N % 6, $N % 6); factorial[$N % 6]; atoi($W); Given($n)!Folded($S); Given($n)!Summed($G);
        TLCFP($N)""",
    "B": r"""$B /\ $B; $B \/ $B; ~$B; $B => $B; $B <=> $B; $N = $N; $S = $S; $Q # $Q; $F = $F; $R = $R;
        $W = $W; $M = $N; $B = $B; $N < $N; $N >= $N; $N \in $S; $N \notin $S; $M \in $S; $S \in $T;
        $Q \in $P; $N \in Nat; $N \in Int \ $S; $W \in STRING; $B \in BOOLEAN; $Q \in Seq($S);
        $F \in [$S -> Nat]; $S \subseteq $S; $R \in [fa : $S, fb : Int]; $S \subseteq Nat;
        \A _x \in $S : _x < $N; \E _x \in $S, _y \in $S : _x = _y; \E _x \in $S : $B;
        \E <<_x, _y>> \in $P : _x < _y; \A <<_x, _y>> \in {$Q} : _x # _y; IsFiniteSet($S);
        IsFiniteSet(Seq($S)); IsFiniteSet({_x \in Nat : _x < $N}); IsABag($G); BagIn($N, $G);
        $G \sqsubseteq $G; Contains($Q, $N); IsSorted($Q, $<); IsPrefix($Q, $Q); IsPrefix($W, $W);
        IsStrictPrefix($Q, $Q); IsSuffix($Q, $Q); IsStrictSuffix($Q, $Q); IsInjective($F);
        IsRestriction($F, $F); Assert($B, $W); ExistsInjection($s, $s); ExistsSurjection($s, $s);
        ExistsBijection($s, $s); AssertEq($N, $N); PrintT($N); Di!AreConnectedIn($N, $N, $D);
        Di!IsStronglyConnected($D); Di!IsDirectedGraph($D); Di!IsTreeWithRoot($D, $N);
        Un!AreConnectedIn($N, $N, $U); Un!IsStronglyConnected($U); IsReflexive($L, $S);
        IsIrreflexive($L, $S); IsSymmetric($L, $S); IsAsymmetric($L, $S); IsTransitive($L, $S);
        IsConnected($L, $s); Dy!IsDyadicRational($Y)""",
    "W": r"""$W \o $W; SubSeq($W, $N, $N); Tail($W); ToString($N); ToString($W); ToString($S); ToJson($N);
        ToJson($Q); ToJson($R); ToJsonArray($S); ToJsonObject($F); zeroPadN($N, $N); Dy!PrettyPrint($Y);
        ReplaceAllSubSeqs($W, $W, $W); ReplaceFirstSubSeq($W, $W, $W); LongestCommonPrefix({$W, $W})""",
    "S": r"""{$N, $N}; $N..($N % 5); $S \cup $S; $S \cap $S; $S \ $S; $S \ {Nil}; $S \cap Nat; UNION $T;
        DOMAIN $F; {_x \in $S : _x > $N}; {_x \in $S : $B}; {_x + $N : _x \in $S};
        {_x + _y : <<_x, _y>> \in $P}; CHOOSE _x \in $T : TRUE; Range($F); ToSet($Q); BagToSet($G);
        SymDiff($S, $S); FlattenSet($T)""",
    "Q": r"""<<$N, $N>>; Append($Q, $N); Tail($Q); $Q \o $Q; SubSeq($Q, $N, $N); SelectSeq($Q, $?);
        SortSeq($Q, $<); [$Q EXCEPT ![$N] = $N]; [_x \in 1..2 |-> _x + $N]; CHOOSE _x \in $P : TRUE;
        SetToSeq($S); Reverse($Q); SetToSortSeq($S, $<); Remove($Q, $N); ReplaceAll($Q, $N, $N);
        InsertAt($Q, $N, $N); RemoveAt($Q, $N); ReplaceAt($Q, $N, $N); RemoveFirst($Q, $N);
        RemoveFirstMatch($Q, $?); Cons($N, $Q); Snoc($N, $Q); Front($Q); LongestCommonPrefix($P);
        FlattenSeq(<<$Q, $Q>>); Zip($Q, $Q); Interleave($Q, $Q); ReplaceSubSeqAt($N, $Q, $Q, $Q);
        ReplaceFirstSubSeq($Q, $Q, $Q); ReplaceAllSubSeqs($Q, $Q, $Q); FoldSet(Cons, $Q, $S);
        FoldSet(Cons, <<>>, $T); FoldSet(Cons, <<>>, $P); FoldLeft(Append, $Q, $Q)""",
    "R": r"""[fa |-> $N, fb |-> $N]; [$R EXCEPT !.fa = @ + $N]; [$R EXCEPT !.fc = $N]; $R @@ $R;
        CHOOSE _x \in [fa : $s, fb : $s] : _x.fa # _x.fb; FoldSeq(LAMBDA _x, _y : [fa |-> _x], $R, $Q);
        FoldSet(LAMBDA _x, _y : [_y EXCEPT !.fa = _x], $R, $S)""",
    "F": r"""[_x \in $S |-> _x + $N]; [<<_x, _y>> \in $P |-> _x]; $N :> $N; $F @@ $F; Restrict($F, $S);
        [$F EXCEPT ![$N] = @ + 1, ![$N] = $N]; RestrictDomain($F, $?); RestrictValues($F, $?);
        AntiFunction($F); Pointwise($F, $F, $+); Inverse($F, $S, $S); CHOOSE _x \in {$F, $F} : TRUE""",
    "G": r"""SetToBag($S); $G (+) $G; $G (-) $G; BagUnion({$G, $G}); BagOfAll(LAMBDA _x : _x % 2, $G);
        ToBag($Q); BagAdd($G, $N); BagRemove($G, $N); BagRemoveAll($G, $N)""",
    "T": r"""Subsets(1, $s); Call(LAMBDA _x : SUBSET _x, $s);
        {$S, $S}; SUBSET $s; kSubset($N, $s); Choices($t); $T \cup $T; $T \ $T;
        Un!ConnectedComponents($U)""",
    "P": r"""{$Q, $Q}; $s \X $s; [1..2 -> $s]; {<<_x, _y>> \in $P : _x < _y}; Permutations($s);
        SetToSeqs($s); SetToAllKPermutations($s); TupleOf($s, $n); SeqOf($s, $n); BoundedSeq($s, $n);
        Prefixes($Q); Suffixes($Q); CommonPrefixes($P); SubSeqs($q); AllSubSeqs($q); Injection($s, $s);
        Surjection($s, $s); Bijection($s, $s); SubBag($g); Di!SimplePath($d); Un!SimplePath($u)""",
    "D": r"[node |-> $s, edge |-> $s \X $s]; Di!Transpose($D)",
    "U": "[node |-> $s, edge |-> $t]",
    "L": "TransitiveClosure($l, $s); ReflexiveTransitiveClosure($l, $s)",
    "M": 'TLCModelValue("Nil")',
    "Y": "Dy!Half($Y); Dy!Add($Y, $Y)",
}
"""A small letter stands for a leaf, where a larger argument could give a huge set."""
_OPERATORS: Final = {
    "?": "LAMBDA _x : _x > $n; LAMBDA _x : _x % 2 = 1; LAMBDA _x : $b",
    "+": "+; LAMBDA _x, _y : _x - _y; LAMBDA _x, _y : 2 * _x + _y; LAMBDA _x, _y : _x; Second",
    "<": "<; >=; LAMBDA _x, _y : _x % 2 < _y % 2; LAMBDA _x, _y : _x % 2 <= _y % 2; LAMBDA _x, _y : $b",
}
_RECURSIVE: Final = "LET RECURSIVE _F(_) _F(_k) == IF _k = 0 THEN $X ELSE _F(_k - 1) IN "
_CONTEXTS: Final = rf"""IF $B THEN $X ELSE $X; CASE $B -> $X [] $B -> $X [] OTHER -> $X;
    LET _v == $X IN _v; LET _F(_v) == _v IN _F($X); {_RECURSIVE}_F(2); After(2, $X); Second($N, $X);
    Call(LAMBDA _v : _v, $X); [fa |-> $X].fa; <<$N, $X>>[2]; [_k \in 1..2 |-> $X][1]; TLCEval($X);
    TLCNoOp($X); Print($N, $X); LET _h[_k \in Nat] == IF _k = 0 THEN $X ELSE _h[_k - 1] IN _h[2];
    FoldSeq(LAMBDA _x, _y : _x, 0, <<$X, $X>>)"""
_PRIMED: Final = rf"""$X'; Primed($X); LET _v == $X IN <<_v, _v'>>[2]; LET _F(_v) == _v' IN _F($X);
    {_RECURSIVE}<<_F(1), _F(2)'>>[2]; IF UNCHANGED $X THEN $X ELSE $X'; Call(LAMBDA _v : _v', $X);
    LET _u == $X IN Call(LAMBDA _v : _v', _u); LET _F(_u) == Call(Primed, _u) IN _F($X); Passed($X)"""
_INSTANCES: Final = ("Fixed!", "LET _I == INSTANCE Inner WITH Offset <- 0 IN _I!")
"""TLC cannot call an override as ``Given(2)!Op`` (findings/tlc-override-with-instance-parameter.sh)."""
_WRONG_TYPE: Final = 0.07
"""The share of operands with a random type.  With more, few expressions would have a value."""


class Expressions:
    """The expressions for a seed.  Each may be the body of a definition after ``HEAD``."""

    def __init__(self, seed: int) -> None:
        self._chance, self._numbers = Random(seed), count()

    def draw(self) -> str:
        self._numbers = count()
        (kind,) = self._chance.choices([*_FORMS], [forms.count(";") + 1 for forms in _FORMS.values()])
        return self._expression(kind, self._chance.choice((1, 1, 2, 2, 3)), may_prime=True)

    def _pick(self, forms: str) -> str:
        return self._chance.choice(forms.split(";")).strip()

    def _expression(self, kind: str, depth: int, may_prime: bool) -> str:
        luck = self._chance.random()
        if kind in _OPERATORS:
            return self._fill(self._pick(_OPERATORS[kind]), 0, may_prime)
        if depth <= 0:
            form = self._pick(_LEAVES[kind])
        elif luck < 0.1 and may_prime:
            form, may_prime = self._pick(_PRIMED), False
        elif luck < 0.25:
            form = self._pick(_CONTEXTS)
            may_prime = (
                may_prime and "After" not in form and "RECURSIVE" not in form
            )  # SANY's rule for recursive operators
        else:
            form = self._pick(_FORMS[kind])
            if re.match(r"\w+\([^!]*$", form) and luck > 0.9:
                form = self._chance.choice(_INSTANCES) + form
        text = self._fill(form.replace("$X", f"${kind}"), depth - 1, may_prime)
        return text if text.isalpha() else f"({text})"

    def _fill(self, form: str, depth: int, may_prime: bool) -> str:
        def operand(match: re.Match[str]) -> str:
            kind = match[1].upper()
            if kind in _LEAVES and self._chance.random() < _WRONG_TYPE:
                kind = self._chance.choice("NBWSQRFTM")
            is_leaf = match[1].islower() or self._chance.random() < 0.3
            return self._expression(kind, 0 if is_leaf else depth, may_prime)

        form = re.sub(r"\b_(\w)\b", rf"\g<1>{next(self._numbers)}", form)
        return re.sub(r"\$(.)", operand, form)
