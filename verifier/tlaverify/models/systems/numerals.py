"""The numerals that a specification mentions."""

from __future__ import annotations

from collections.abc import Iterable

from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Apply, Bind, Num, Term
from tlaverify.models.systems.system import TransitionSystem


def numerals_in(system: TransitionSystem, texts: Iterable[Term]) -> list[Num]:
    """Collect the numerals in the texts, except those used only as summands or tuple indices."""
    found: dict[Num, None] = {}
    for text in texts:
        bodies = [
            system.definitions[s].body
            for s in symbols_in(text, system.definitions)
            if s in system.definitions
        ]
        for term in (t for whole in (text, *bodies) for t in subterms(whole)):
            if isinstance(term, Apply) and term.op.name not in ("+", "-", "APPLY"):
                found.update(dict.fromkeys(a for a in term.args if isinstance(a, Num)))
            elif isinstance(term, Bind) and isinstance(term.body, Num):
                found[term.body] = None
    return list(found)
