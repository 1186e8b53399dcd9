"""Names for what ``infer`` writes, from the words of the module: ``QuorumSets`` for ``quorum_sets(S)``."""

import re
from collections.abc import Container, Iterable
from typing import Final

from tlaverify.kernel.term import Apply, Kind, Term, free_name
from tlaverify.language.syntax.operators import RESERVED

_BUILT_IN: Final = ("TRUE", "FALSE", "BOOLEAN", "STRING")
_WORD: Final = re.compile(r"[A-Za-z0-9]+")


def is_keyword(name: str) -> bool:
    """Whether TLA+ does not allow the name as an identifier."""
    return name in RESERVED or name in _BUILT_IN or name.startswith(("WF_", "SF_"))


def pick_unused_name(name: str, taken: Container[str]) -> str:
    """Return ``name``, or ``name2``, ``name3`` and so on if it is taken."""
    return free_name(name, taken.__contains__, first=2)


def take_unused_name(name: str, taken: set[str]) -> str:
    """Like ``pick_unused_name``, and add the result to ``taken``."""
    name = pick_unused_name(name, taken)
    taken.add(name)
    return name


def to_camel_case(name: str) -> str:
    """Convert ``vote_request_msg`` to ``VoteRequestMsg``."""
    return "".join(w[0].upper() + w[1:] for w in _WORD.findall(name.replace("_", " ")))


def choose_noun(term: Term) -> str:
    """The word for a set: the name of its variable, constant or definition, or those of its operands."""
    if not isinstance(term, Apply):
        return ""
    if term.op.kind in (Kind.DEFINED, Kind.VARIABLE, Kind.CONSTANT):
        return to_camel_case(term.op.name)
    return "".join(take_first_words(map(choose_noun, term.args), 2))


def take_first_words(words: Iterable[str], most: int) -> list[str]:
    """The first ``most`` different words that are not empty."""
    return list(dict.fromkeys(w for w in words if w))[:most]
