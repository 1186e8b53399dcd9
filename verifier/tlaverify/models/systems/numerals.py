"""The numerals that a specification mentions."""

from collections.abc import Iterable

from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.term import Apply, Bind, Num, Term
from tlaverify.models.systems.system import TransitionSystem


def numerals_in(system: TransitionSystem, texts: Iterable[Term]) -> list[Num]:
    """Collect the numerals in the texts, except those used only as summands or tuple indices."""
    found: dict[Num, None] = {}
    for text in texts:
        for term in reached_subterms([text], system.definitions):
            if isinstance(term, Apply) and term.op.name not in ("+", "-", "APPLY"):
                found.update(dict.fromkeys(a for a in term.args if isinstance(a, Num)))
            elif isinstance(term, Bind) and isinstance(term.body, Num):
                found[term.body] = None
    return list(found)
