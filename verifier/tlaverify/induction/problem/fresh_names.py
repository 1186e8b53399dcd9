"""Names for the definitions and theorems that ``infer`` writes."""

from __future__ import annotations

import re
from collections.abc import Container, Iterable
from typing import Final

from tlaverify.kernel.rewrite import subterms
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


def to_camel_case(name: str) -> str:
    """Convert ``vote_request_msg`` to ``VoteRequestMsg``."""
    return "".join(word[0].upper() + word[1:] for word in _WORD.findall(name))


def take_first_words(words: Iterable[str], most: int) -> list[str]:
    """The first ``most`` different words that are not empty."""
    return list(dict.fromkeys(word for word in words if word))[:most]


def choose_noun(term: Term) -> str:
    """The first definition or constant in the term, as ``Quorums`` for ``Quorums(Server)``; else ""."""
    for part in subterms(term):
        if isinstance(part, Apply) and part.op.kind in (Kind.DEFINED, Kind.CONSTANT):
            return to_camel_case(part.op.name)
    return ""
