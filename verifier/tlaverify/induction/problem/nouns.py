"""Describe an atom in one or two words of the module: ``Committed`` for ``rm[r] = "committed"``."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import Final

from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Num,
    Str,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
)

_WORD: Final = re.compile(r"[A-Za-z0-9]+")
_RELATIONS: Final = {"=": "Is", "<=": "UpTo", "<": "Below", "\\subseteq": "Within", "\\in": "In"}
_SHORT: Final = 3
"""Shorter strings, such as ``"a2"``, say too little alone, so the name of the variable comes first."""


def to_camel_case(name: str) -> str:
    """Convert ``vote_request_msg`` to ``VoteRequestMsg``."""
    return "".join(w[0].upper() + w[1:] for w in _WORD.findall(name.replace("_", " ")))


def choose_noun(term: Term, long: bool = False) -> str:
    """Describe the state predicate in words of the module, or return "".

    long  whether to include the variable's name for a value, and the constant arguments of a function.
    """
    if isinstance(term, Bind):
        return _name_quantifier(term, long)
    if not isinstance(term, Apply):
        return _name_head(term, long)
    if is_builtin(term, "~"):
        inner = choose_noun(term.args[0], long)
        return f"Not{inner}" if inner else ""
    if is_builtin(term, "/\\") and is_guard(term.args[0]):
        return choose_noun(conjunction(term.args[1:]), long)
    if is_builtin_of(term, ("/\\", "\\/")):
        return "".join(take_first_words([choose_noun(t, long) for t in term.args], 2))
    if is_builtin_of(term, _RELATIONS):
        return _name_relation(term.op.name, term.args, long)
    return _name_head(term, long)


def is_guard(term: Term) -> bool:
    r"""Whether the formula only says that an element exists: ``i \in 1..Len(q)``, ``q # <<>>``."""
    if is_builtin(term, "~"):
        return is_builtin(term.args[0], "=") and term.args[0].args[1] == builtin("<<>>")
    return is_builtin(term, "\\in") and is_builtin_of(term.args[1], ("..", "DOMAIN"))


def _name_relation(relation: str, sides: Sequence[Term], long: bool) -> str:
    left, right = sides
    one, two = _name_head(left, long), _name_head(right, long)
    if relation == "\\in" and is_builtin(right, "{}") and len(right.args) > 1 and one:
        return one  # one of several labels
    if relation == "\\in" and (kinds := [to_camel_case(s) for s in _list_strings(left)]):
        kind = "".join(kinds[: 2 if long else 1])
        return two + kind if kind[0].isdigit() else kind + two
    if relation == "=" and isinstance(right, Str):
        return two if len(two) >= _SHORT and not long else one + two
    if relation == "=" and is_builtin(right, "{}") and not right.args:
        return f"{one}Empty"
    if relation == "=" and isinstance(right, Apply) and right.op.kind is Kind.CONSTANT:
        return one + two if _is_part(left) else f"{one}Is{two}"
    if is_builtin(right, "TRUE"):
        return one
    if one and one == two:
        return f"Same{one}" if relation == "=" else f"{one}InOrder"
    if relation == "\\in" and one.isdigit():
        return two + one
    if relation == "\\in" and not (one and _is_constant(right)):
        return two or one
    return f"{one}{_RELATIONS[relation]}{two}" if one and two else one or two


def _name_quantifier(term: Bind, long: bool) -> str:
    r"""Name a quantified formula: ``AllReady`` for ``\A n \in Node : ready[n]``, or ``Quorum``."""
    inner = choose_noun(term.body, long)
    own = {b.symbol for b in term.bounds}
    binders = (t for t in subterms(term.body) if isinstance(t, Bind))
    ranged = {s for t in binders for b in t.bounds if b.domain is not None for s in b.domain.free}
    if own & ranged:
        family = "".join(_name_head(b.domain, False) for b in term.bounds if b.domain is not None)
        return family + inner if long or not family else family
    whole = all(b.domain is not None and not b.domain.free for b in term.bounds)
    return f"All{inner}" if whole and inner and term.binder is Binder.FORALL else inner


def _name_head(term: Term, long: bool) -> str:
    """The word for a value: the name of its variable, constant or definition, or the string itself."""
    if isinstance(term, Str):
        return to_camel_case(term.value)
    if isinstance(term, Num):
        return str(term.value)
    if not isinstance(term, Apply):
        return ""
    if is_builtin(term, "%"):
        return f"{_name_head(term.args[0], long)}Mod{_name_head(term.args[1], long)}"
    if is_builtin(term, "APPLY"):
        place = _name_head(term.args[1], long)
        return _name_head(term.args[0], long) + (place if long or isinstance(term.args[1], Str) else "")
    if term.op.kind in (Kind.DEFINED, Kind.VARIABLE, Kind.CONSTANT):
        return to_camel_case(term.op.name)
    if term.op == builtin("TRUE").op or term.op == builtin("FALSE").op:
        return to_camel_case(term.op.name.lower())
    return "".join(take_first_words([_name_head(t, long) for t in term.args if not isinstance(t, Num)], 2))


def _is_part(term: Term) -> bool:
    """Whether the term is a variable or a part of one."""
    return isinstance(term, Apply) and (term.op.kind is not Kind.BUILTIN or is_builtin(term, "APPLY"))


def _is_constant(term: Term) -> bool:
    return isinstance(term, Apply) and term.op.kind in (Kind.CONSTANT, Kind.DEFINED) and not term.args


def _list_strings(term: Term) -> list[str]:
    """The string literals in a record or tuple. In a message, they give its type."""
    if is_builtin(term, "REC"):
        return [v.value for v in term.args[1::2] if isinstance(v, Str)]
    if is_builtin(term, "<<>>"):
        return [v.value for v in term.args if isinstance(v, Str)]
    return []


def take_first_words(words: Iterable[str], most: int) -> list[str]:
    """The first ``most`` different words that are not empty."""
    return list(dict.fromkeys(w for w in words if w))[:most]
