"""Decide quantifiers over Nat and Int by trying finitely many numbers.

This works for formulas that compare numbers but do not calculate with them.  Let m be the largest number in
the state, the constants, the formula and the values of its free variables.  By an Ehrenfeucht-Fraisse game on
the order of the integers, a formula with ``d`` nested infinite quantifiers cannot distinguish numbers above
``m + 2^d``.  So the quantifiers only try numbers up to this bound.
"""

from collections.abc import Callable
from functools import lru_cache
from typing import Final

from tlaverify.kernel.rewrite import children
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Num, Str, Term, is_builtin_of
from tlaverify.models.evaluate.values import Function, Undecided, Value
lazy from tlaverify.models.states.compile.expressions import TermCompiler
lazy from tlaverify.models.states.compile.views import CodeScope

_COMPARING: Final = frozenset({
    "TRUE", "FALSE", "BOOLEAN", "Nat", "Int", "STRING", "/\\", "\\/", "~", "=>", "<=>", "=", "\\in",
    "\\subseteq", "<", "<=", "IF", "CASE", "\\cup", "\\cap", "\\", "{}", "\\X", "SUBSET", "UNION", "APPLY",
    "DOMAIN", "<<>>", "REC", "RECSET", "[->]", "EXCEPT", "'",
})  # fmt: skip
"""Operators that only compare numbers, or put them into other values."""
_QUANTIFIERS: Final = (Binder.FORALL, Binder.EXISTS)
_MAX_MAGNITUDE: Final = 2_000


def range_of_numbers(w: TermCompiler, term: Bind, here: CodeScope) -> Callable[[str, Term], str] | None:
    """Return a function that writes the finite range to try for a quantifier over Nat or Int.

    The function takes the Python names of the quantifier's earlier variables, and the domain. Returns None if
    the formula does arithmetic.
    """
    if (measure := _measure(w, term)) is None:
        return None
    depth, most, indexed = measure
    reads = w.facts.reads(term)
    state = [here.now.codes[v] for v in w.variables if v in reads.now]
    after = [here.after.codes[v] for v in w.variables if here.after and v in reads.after]
    given = [v.code for s, v in here.bound.items() if s in term.free]
    if any(v.raw or v.params for s, v in here.bound.items() if s in term.free) or None in (*state, *after):
        return None
    values = "".join(f", {text}" for text in (*state, *after, *given))

    def text(names: str, domain: Term) -> str:
        least = "0" if _number_set_name(w, domain) == "Nat" else "None"
        return f"numbers({least}, {most + 2**depth}, {indexed}{values}{names})"

    return text


def _number_set_name(w: TermCompiler, term: Term | None) -> str:
    """ "Nat" or "Int" if the term is that set, also by definition; else the empty string."""
    while term is not None and (definition := w.facts.definition(term)) is not None and not definition.params:
        term = definition.body
    return term.op.name if isinstance(term, Apply) and term.op.name in ("Nat", "Int") else ""


def _measure(w: TermCompiler, term: Term) -> tuple[int, int, bool] | None:
    """Return (nesting depth of infinite quantifiers, largest numeral, whether tuple indices are used).

    If it uses indices, the lengths of tuples count as numbers in the state.  None if it does arithmetic.
    """
    if term not in w.measures:
        w.measures[term] = None
        w.measures[term] = _measure_uncached(w, term)
    return w.measures[term]


def _measure_uncached(w: TermCompiler, term: Term) -> tuple[int, int, bool] | None:
    if isinstance(term, Num | Str):
        return 0, term.value if isinstance(term, Num) else 0, False
    if not isinstance(term, Bind) and not w.facts.infinite(term) and (value := w.constant(term)) is not None:
        return 0, max(_sizes(value)), False
    parts = list(children(term))
    if (definition := w.facts.definition(term)) is not None and not definition.recursive:
        parts.append(definition.body)
    elif not _only_compares(w, term):
        return None
    depth, most, indexed = 0, 0, _is_indexed(term)
    for part in parts:
        if (inner := _measure(w, part)) is None:
            return None
        depth, most, indexed = max(depth, inner[0]), max(most, inner[1]), indexed or inner[2]
    if isinstance(term, Apply) and term.op.name in ("<<>>", "\\X"):
        most = max(most, len(parts))
    if isinstance(term, Bind):
        endless = [b for b in term.bounds if b.domain is None or w.facts.infinite(b.domain)]
        if not all(term.binder in _QUANTIFIERS and _number_set_name(w, b.domain) for b in endless):
            return None
        depth += len(endless)
    return depth, most, indexed


def _only_compares(w: TermCompiler, term: Term) -> bool:
    """Whether the outermost operator does nothing with numbers but compare or store them."""
    if isinstance(term, Bind):
        return term.binder is not Binder.CHOOSE
    if is_builtin_of(term, ("=", "\\subseteq")):
        return not any(map(w.facts.infinite, term.args))
    is_variable = isinstance(term, Apply) and term.op.kind in (Kind.BOUND, Kind.VARIABLE) and not term.args
    return is_variable or is_builtin_of(term, _COMPARING)


def _is_indexed(term: Term) -> bool:
    """Whether the term can compare an index of a tuple with other numbers."""
    if isinstance(term, Bind):
        return term.binder is Binder.FUNCTION
    return isinstance(term, Apply) and term.op.name in ("APPLY", "DOMAIN", "[->]", "EXCEPT")


_MAX_CACHED: Final = 100_000


@lru_cache(_MAX_CACHED)
def _sizes(value: Value) -> tuple[int, int]:
    """The largest absolute value of a number in the value, and the length of the longest tuple."""
    if isinstance(value, int):
        return abs(value), 0
    if not isinstance(value, (tuple, frozenset, Function)):
        return 0, 0
    parts = (x for item in value.items() for x in item) if isinstance(value, Function) else value
    inner = [(0, len(value) if isinstance(value, tuple) else 0), *map(_sizes, parts)]
    return max(n for n, _ in inner), max(n for _, n in inner)


def numbers(least: int | None, beyond: int, indexed: bool, *values: Value) -> range:
    """Return the range of numbers that a quantifier tries.

    least    0 for Nat, None for Int.
    beyond   how far the range extends past the largest number in ``values``.
    indexed  whether tuple lengths count as numbers.
    values   the values of the variables that the formula reads.
    """
    sizes = [_sizes(v) for v in values]
    most = beyond + max((max(s) if indexed else s[0] for s in sizes), default=0)
    if most > _MAX_MAGNITUDE:
        raise Undecided("a set is infinite")
    return range(-most if least is None else 0, most + 1)
