r"""Test membership in the sets of a state with Python's ``in``.

``member`` has to find out the kinds of both values in each call.  But the kind of a set in a state changes
little, and the kind of an element is often known when the code is written.  So a function asks once whether
the two agree, before it tests many elements:

    def g1(S):
     s2 = plain(S[1], k3)
     for x in Node:
      if (x, x) in s2: ...
"""

import re
from collections.abc import Callable
from functools import lru_cache
from operator import call
from typing import Any, Final

from tlaverify.kernel.term import Apply, Term, is_builtin
from tlaverify.kernel.term import Kind as Role
from tlaverify.models.evaluate.kinds import ANY, Kind, common, function_of, kind_of, set_of
from tlaverify.models.evaluate.lazy import (
    INT,
    NAT,
    STRING,
    FunctionSet,
    Powerset,
    Product,
    RecordSet,
    Sequences,
)
from tlaverify.models.evaluate.values import Function, LazySet, Value
from tlaverify.models.states.compile.views import CodeScope, Var, kind_name
from tlaverify.models.states.equality import member
lazy from tlaverify.models.states.compile.expressions import TermCompiler

_MAX_CACHED: Final = 1024
_NAME: Final = re.compile(r"\bplain\d+\b")
_HEAD: Final = re.compile(r"def .*:\n")


def element_of(s: object) -> Var:
    """Describe an element of this constant set as an unnamed ``Var``."""
    if type(s) is frozenset:
        lengths = {len(e) if type(e) is tuple else 0 for e in s}
        length = lengths.pop() if len(lengths) == 1 else 0
        return Var("", kind=kind_name(s), of=kind_inside(s), length=length)
    if not isinstance(s, LazySet):
        return Var("")
    of = kind_inside(s)
    length = len(s.factors) if isinstance(s, Product) else 0
    return Var("", kind="int" if of == "integer" else "", of=of, length=length)


def kind_inside(s: Value) -> Kind | None:
    """The kind of the set's elements; None if they have none, or if it is not known."""
    if isinstance(s, frozenset):
        whole = kind_of(s)
        return None if whole is None else whole[1]
    if s in (NAT, INT, STRING):
        return "string" if s == STRING else "integer"
    if isinstance(s, Powerset):
        return set_of(kind_inside(s.base))
    if isinstance(s, (Product, RecordSet)):
        parts = {k: kind_inside(part) for k, part in s.sets().items()}
        return function_of("string" if isinstance(s, RecordSet) else "integer", parts)
    if isinstance(s, FunctionSet) and isinstance(s.domain, frozenset):
        return function_of(kind_inside(s.domain), dict.fromkeys(s.domain, kind_inside(s.codomain)))
    return None


def kind_in(w: TermCompiler, term: Term, here: CodeScope) -> Kind | None:
    """The kind that the term has in all states (``evaluate.kinds``); None if it is not known."""
    if isinstance(term, Apply) and term.op.kind is Role.BOUND and not term.args:
        return here.bound[term.op].of
    if w.facts.constant(term):
        known = w.constant(term)
        return None if known is None else kind_of(known)
    if is_builtin(term, "<<>>") and w.facts.definition(term) is None:
        parts = {i: kind_in(w, a, here) for i, a in enumerate(term.args, 1)}
        return function_of("integer" if parts else ANY, parts)
    if is_builtin(term, "APPLY") and w.facts.definition(term) is None:
        function = kind_in(w, term.args[0], here)
        if isinstance(function, tuple) and function[0] == "function":
            return function[2]  # type: ignore[no-any-return]
    return "integer" if w.kind(term, here) == "int" else None


def member_of(s: Value, by_size: bool = False) -> Callable[[Value], bool]:
    """A test of membership in a constant set, as in a type invariant.

    It recognises elements by their form, and asks ``member`` about all other values.
    """
    fits = _recogniser(s)
    ask = lru_cache(_MAX_CACHED)(lambda x: member(x, s, by_size))
    return lambda x: fits(x) or ask(x)


def _recogniser(s: Value) -> Callable[[Any], bool]:
    """A function that is True only for elements of the set."""
    if type(s) is frozenset:
        return s.__contains__
    if s in (NAT, INT):
        return (lambda x: type(x) is int and x >= 0) if s == NAT else lambda x: type(x) is int
    if type(s) is Powerset or (type(s) is Sequences and s.longest is None):
        inside, form = _recogniser(s.base), frozenset if type(s) is Powerset else tuple
        return lambda x: type(x) is form and all(map(inside, x))
    if type(s) is FunctionSet and type(s.domain) is frozenset:
        arguments, inside = s.domain, _recogniser(s.codomain)
        if arguments == frozenset(range(1, len(arguments) + 1)):
            return lambda x: type(x) is tuple and len(x) == len(arguments) and all(map(inside, x))
        return lambda x: type(x) is Function and x.keys() == arguments and all(map(inside, x.values()))
    if type(s) is Product:
        factors = [_recogniser(factor) for factor in s.factors]
        return lambda x: type(x) is tuple and len(x) == len(factors) and all(map(call, factors, x))
    if type(s) is RecordSet:
        fields = {name: _recogniser(part) for name, part in s.sets().items()}
        return lambda x: type(x) is Function and x.keys() == fields.keys() and all(fields[k](x[k]) for k in x)
    return lambda _: False


class _CheckedSet:
    """Wraps a set that may hold values of another kind, so that ``in`` calls ``member``."""

    def __init__(self, s: Value) -> None:
        self._set = s

    def __contains__(self, x: Value) -> bool:
        return member(x, self._set)


def plain(s: Value, kind: Kind) -> Value | _CheckedSet:
    """Return the set if Python's ``in`` is correct for this kind, else a checking wrapper."""
    own = kind_inside(s) if type(s) is frozenset else None
    return _CheckedSet(s) if common(own, kind) is None else s


class Sets:
    """Local names for sets in membership tests, so that each set's kind is checked once per call.

    keep  returns Python source for a kind.
    """

    def __init__(self, keep: Callable[[Kind], str]) -> None:
        self._keep: Final = keep
        self._names: Final[dict[tuple[str, Kind], str]] = {}
        self._texts: Final[dict[str, str]] = {}

    def name(self, code: str, kind: Kind) -> str:
        """Return the local name for the set ``code``, for membership tests of elements of this kind."""
        found = self._names.get((code, kind))
        if found is None:
            found = self._names[code, kind] = f"plain{len(self._names)}"
            self._texts[found] = f"{found} = plain({code}, {self._keep(kind)})"
        return found

    def with_prologue(self, text: str) -> str:
        """Insert the assignments of the local names that a function uses at the start of its body."""
        used = dict.fromkeys(_NAME.findall(text)) if self._names else ()
        head = _HEAD.match(text) if used else None
        if head is None:
            return text
        lines = "".join(f" {self._texts[name]}\n" for name in used)
        return head[0] + lines + text[head.end() :]
