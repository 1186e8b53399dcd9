"""Decide quantifiers over Nat and Int by trying finitely many numbers.

This works for formulas that compare numbers but do not calculate with them.  Let m be the largest number in
the state, the constants, the formula and the values of its free variables.  By an Ehrenfeucht-Fraisse game on
the order of the integers, a formula with ``d`` nested infinite quantifiers cannot distinguish numbers above
``m + 2^d``.  So the quantifiers only try numbers up to this bound.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import suppress
from typing import TYPE_CHECKING, Final

from tlaverify.evaluate.values import Function, Undecided, Value
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Num, Str, Term

if TYPE_CHECKING:
    from tlaverify.states.compile.expressions import TermCompiler
    from tlaverify.states.compile.views import Here

_COMPARING: Final = frozenset({
    "TRUE", "FALSE", "BOOLEAN", "Nat", "Int", "STRING", "/\\", "\\/", "~", "=>", "<=>", "=", "\\in",
    "\\subseteq", "<", "<=", "IF", "CASE", "\\cup", "\\cap", "\\", "{}", "\\X", "SUBSET", "UNION", "APPLY",
    "DOMAIN", "<<>>", "REC", "RECSET", "[->]", "EXCEPT", "'",
})  # fmt: skip
"""Operators that only compare numbers, or put them into other values."""
_QUANTIFIERS: Final = (Binder.FORALL, Binder.EXISTS)
_MAX_MAGNITUDE: Final = 2_000


def range_of_numbers(w: TermCompiler, term: Bind, here: Here) -> Callable[[str, Term], str] | None:
    """For a quantifier over Nat or Int: a function that gives the text of the range to try.

    Its arguments are the text of the names bound between the quantifier and the loop, and the domain.  None
    if the formula calculates with numbers.
    """
    try:
        deep, most, indexed = _look(w, term)
    except _NotCompared:
        return None
    reads = w.facts.reads(term)
    state = [here.now.codes[v] for v in w.variables if v in reads.now]
    after = [here.after.codes[v] for v in w.variables if here.after and v in reads.after]
    given = [v.code for s, v in here.bound.items() if s in term.free]
    if any(v.raw or v.params for s, v in here.bound.items() if s in term.free) or None in (*state, *after):
        return None
    values = "".join(f", {text}" for text in (*state, *after, *given))

    def text(names: str, domain: Term) -> str:
        least = "0" if _numbers(w, domain) == "Nat" else "None"
        return f"numbers({least}, {most + 2**deep}, {indexed}{values}{names})"

    return text


class _NotCompared(Exception):
    """The formula calculates with numbers."""


def _numbers(w: TermCompiler, term: Term | None) -> str:
    """"Nat" or "Int" if the term is that set, also by definition; else the empty string."""
    while term is not None and (definition := w.facts.definition(term)) is not None and not definition.params:
        term = definition.body
    return term.op.name if isinstance(term, Apply) and term.op.name in ("Nat", "Int") else ""


def _look(w: TermCompiler, term: Term) -> tuple[int, int, bool]:
    """The nesting depth of infinite quantifiers, the largest number in the term, and whether it uses indices
    of tuples.

    If it uses indices, the lengths of tuples count as numbers in the state.
    """
    if term not in w.looked:
        w.looked[term] = None
        with suppress(_NotCompared):
            w.looked[term] = _find(w, term)
    found = w.looked[term]
    if found is None:
        raise _NotCompared
    return found


def _find(w: TermCompiler, term: Term) -> tuple[int, int, bool]:
    if isinstance(term, Num):
        return 0, term.value, False
    if isinstance(term, Str):
        return 0, 0, False
    if w.facts.constant(term) and not w.facts.infinite(term) and not isinstance(term, Bind):
        value = w.constant(term)
        if value is not None:
            return 0, max(_sizes(value)), False
    parts = list(_parts(w, term))
    looked = [_look(w, p) for p in parts]
    deep, most = (max((x[i] for x in looked), default=0) for i in (0, 1))
    indexed = any(x[2] for x in looked) or _is_indexed(term)
    if isinstance(term, Apply) and term.op.name in ("<<>>", "\\X"):
        most = max(most, len(parts))
    if isinstance(term, Bind):
        endless = [b for b in term.bounds if b.domain is None or w.facts.infinite(b.domain)]
        if endless and (term.binder not in _QUANTIFIERS or not all(_numbers(w, b.domain) for b in endless)):
            raise _NotCompared
        deep += len(endless)
    return deep, most, indexed


def _parts(w: TermCompiler, term: Term) -> Iterator[Term]:
    yield from children(term)
    if isinstance(term, Apply):
        definition = w.facts.definition(term)
        if definition is not None and not definition.recursive:
            yield definition.body
        elif term.op.kind is Kind.BUILTIN and term.op.name in _COMPARING:
            if term.op.name in ("=", "\\subseteq") and any(map(w.facts.infinite, term.args)):
                raise _NotCompared
        elif term.op.kind not in (Kind.BOUND, Kind.VARIABLE) or term.args:
            raise _NotCompared
    elif not isinstance(term, Bind) or term.binder is Binder.CHOOSE:
        raise _NotCompared


def _is_indexed(term: Term) -> bool:
    """Whether the term can compare an index of a tuple with other numbers."""
    if isinstance(term, Bind):
        return term.binder is Binder.FUNCTION
    return isinstance(term, Apply) and term.op.name in ("APPLY", "DOMAIN", "[->]", "EXCEPT")


_KNOWN: Final[dict[Value, tuple[int, int]]] = {}
_KEPT: Final = 100_000


def _sizes(value: Value) -> tuple[int, int]:
    """The largest absolute value of a number in the value, and the length of the longest tuple."""
    if isinstance(value, int):
        return abs(value), 0
    if not isinstance(value, (tuple, frozenset, Function)):
        return 0, 0
    found = _KNOWN.get(value)
    if found is None:
        if len(_KNOWN) >= _KEPT:
            _KNOWN.clear()
        parts = (x for item in value.items() for x in item) if isinstance(value, Function) else value
        inner = [(0, len(value) if isinstance(value, tuple) else 0), *map(_sizes, parts)]
        found = _KNOWN[value] = max(n for n, _ in inner), max(n for _, n in inner)
    return found


def numbers(least: int | None, beyond: int, indexed: bool, *values: Value) -> range:
    """The numbers that a quantifier tries.

    values  the values of the variables that the formula reads.
    """
    sizes = [_sizes(v) for v in values]
    most = beyond + max((max(s) if indexed else s[0] for s in sizes), default=0)
    if most > _MAX_MAGNITUDE:
        raise Undecided("a set is infinite")
    return range(-most if least is None else 0, most + 1)
