"""Operators whose result depends on equality of values.

Python's own operators are correct, and fast, for values of one kind.  For values of different kinds, the
evaluator's rules decide, because TLA+ does not say whether ``1 = "a"``.
"""

from collections.abc import Callable
from functools import lru_cache, partial
from operator import and_, le, sub
from typing import Any, Final

from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.kinds import ANY, KINDS, common, kind_of
from tlaverify.models.evaluate.lazy import Powerset
from tlaverify.models.evaluate.rules import STRICT
from tlaverify.models.evaluate.values import (
    Boolean,
    Function,
    LazySet,
    Model,
    Undecided,
    Undefined,
    Value,
    to_text,
)
from tlaverify.models.evaluate.work import Work
from tlaverify.models.states.problems import Unspecified

MAX_SET_SIZE: Final = 1 << 20
"""Larger sets are never enumerated."""
_ATOMS: Final = (int, str, Boolean, Model)


def ask(name: str, *args: Value, by_size: bool = False) -> Any:
    """Apply the evaluator's rule for the operator. Raises Undecided if TLA+ leaves the result undefined."""
    found = STRICT[name](args, Work(size=MAX_SET_SIZE, by_size=by_size))
    if isinstance(found, Undefined):
        literal = next((a for a in args if type(a) is str), None)
        named = to_text(literal or "")
        hint = f"declare a constant in place of {named}, and ASSUME that it differs from others"
        if _outside_domain(name, args):
            raise Unspecified(found.reason)
        raise Undecided(found.reason, "" if literal is None else hint)
    return found.value if isinstance(found, Boolean) else found


def _outside_domain(name: str, args: tuple[Value, ...]) -> bool:
    """Whether the arguments have the right types but lie outside the operator's domain."""
    if name in ("\\div", "%"):
        return args[1] == 0
    return name in ("Head", "Tail", "SubSeq") and type(args[0]) is tuple


def same(a: Value, b: Value, by_size: bool = False) -> bool:
    if a == b:
        return True
    kind = type(a)
    if kind is Model or type(b) is Model or (kind is type(b) and (kind in _ATOMS or not a or not b)):
        return False
    if type(a) is Function and type(b) is Function and _are_flat_and_alike(a, b):
        return False
    return common(kind_of(a), kind_of(b)) is None and bool(ask("=", a, b, by_size=by_size))


def _are_flat_and_alike(a: Function, b: Function) -> bool:
    """Whether both are records of atoms, of the same type in each field.  New records need no kinds then."""
    for field, value in a.items():
        if type(value) not in _ATOMS or type(field) is not str or type(b.get(field)) is not type(value):
            return False
    return len(a) == len(b)


def member(x: Value, s: Value, by_size: bool = False) -> bool:
    if type(s) is frozenset:
        if not s:  # most sets of messages are empty in most states
            return False
        if x in s:
            return True
        if type(x) is Model:
            return False
        kind, own = kind_of(s), kind_of(x)
        if kind is not None and (own is kind[1] or own is ANY or common(own, kind[1]) is not None):
            return False
    if type(s) is Powerset and type(x) is frozenset:
        return included(x, s.base)
    return bool(ask("\\in", x, s, by_size=by_size))


def _member_in_tlc(x: Value, s: Value) -> bool:
    """``member``, with the usual cases first.  It runs in the innermost loops, where each call counts."""
    if type(s) is frozenset:
        if x in s:
            return True
        if not s or type(x) is Model or ((kind := KINDS[s]) is not None and KINDS[x] is kind[1]):
            return False
    return member(x, s, True)


@lru_cache(256)
def _known_members(s: LazySet) -> set[Value]:
    """A cache of the values already found to be in ``s``."""
    return set()


def in_domain(x: Value, domain: Value) -> bool:
    """Like ``member``, for a set that is asked about the same few values in every state."""
    if not isinstance(domain, LazySet):
        return member(x, domain)
    found = _known_members(domain)
    if x not in found and not member(x, domain):
        return False
    if len(found) < MAX_SET_SIZE:
        found.add(x)
    return True


def included(a: Value, b: Value) -> bool:
    r"""``a \subseteq b``.  States share most elements of a set of messages, so each is tested once."""
    if type(a) is not frozenset or not isinstance(b, LazySet):
        return bool(ask("\\subseteq", a, b))
    found = _known_members(b)
    new = a - found
    if new and not ask("\\subseteq", new, b):
        return False
    if len(found) < MAX_SET_SIZE:
        found |= new
    return True


def _with_fast_path(
    operator: Callable[[Any, Any], Any], other_kinds: Callable[..., Any]
) -> Callable[..., Any]:
    def rule(a: Value, b: Value) -> Any:
        if type(a) is not frozenset or type(b) is not frozenset:
            return other_kinds(a, b)
        if not a or not b:  # no elements are compared
            return operator(a, b)
        kind = KINDS[a]
        alike = kind is not None and (b <= a or common(kind, KINDS[b]) is not None)
        return operator(a, b) if alike else other_kinds(a, b)

    return rule


def sequence(s: Value) -> Value:
    """The argument of a sequence operator.  Raises Undecided if it is not a sequence."""
    return s if type(s) is tuple else ask("\\o", s, ())


def indexed(s: Value) -> Value:
    r"""The argument of Len or ``\o``.  A string is a sequence of characters."""
    return s if type(s) is tuple or type(s) is str else ask("\\o", s, ())


def subseq(s: Any, low: int, high: int) -> Any:
    if type(s) is str and (+low > +high or 0 < low <= high <= len(s)):
        return s[low - 1 : high] if low <= high else ""
    inside = type(s) is tuple and 0 < low <= high <= len(s)
    return s[low - 1 : high] if inside else ask("SubSeq", s, low, high)


def quotient(a: int, b: int) -> int:
    """``a \\div b``."""
    return a // b if type(b) is int and b > 0 else ask("\\div", a, b)


def remainder(a: int, b: int) -> int:
    """``a % b``."""
    return a % b if type(a) is type(b) is int and b > 0 else ask("%", a, b)


def size(s: frozenset[Value]) -> int:
    if type(s) is frozenset and kind_of(s) is not None:
        return len(s)
    found = compare.size(s, Work())
    if isinstance(found, Undefined):
        raise Undecided(found.reason)
    return found


rules: Final[dict[str, Any]] = {
    "same": same,
    "member": member,
    "subset": _with_fast_path(le, included),
    "meet": _with_fast_path(and_, partial(ask, "\\cap")),
    "without": _with_fast_path(sub, partial(ask, "\\")),
    "cup": lambda a, b: a | b if type(a) is type(b) is frozenset else ask("\\cup", a, b),
    "difference": frozenset.difference,
    "ask": ask,
    "contains": frozenset.__contains__,
    "sequence": sequence,
    "indexed": indexed,
    "quotient": quotient,
    "remainder": remainder,
    "head": lambda s: s[0] if s and type(s) is tuple else ask("Head", s),
    "tail": lambda s: s[1:] if s and type(s) in (tuple, str) else ask("Tail", s),
    "subseq": subseq,
}
"""The functions that generated code calls, by name."""
tlc_rules: Final[dict[str, Any]] = {
    **rules,
    "same": lambda a, b: a == b or (not (type(a) is type(b) in _ATOMS) and same(a, b, True)),
    "member": _member_in_tlc,
}
"""The same for a TLC model.  TLC compares the sizes of two sets before their elements.

The usual cases come first, to save a call.
"""
