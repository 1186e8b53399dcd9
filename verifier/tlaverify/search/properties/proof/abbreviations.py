r"""Name the formulas that the premises of a ranking repeat.

Before: ``pc[p] = "w" /\ (pc[p] = "w")' => (ticket[p] - serving)' <= ticket[p] - serving``
After:  ``IsPending(p) /\ IsPending(p)' => RankOf(p)' <= RankOf(p)``

Each step expands the names that it meets, so its obligation stays equivalent.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Final

from tlaverify.check.proofs.draft import ByProof, Draft, StepsProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.rename import words_in
from tlaverify.check.proofs.spelling import instance_of
from tlaverify.kernel.binders import fresh
from tlaverify.kernel.rewrite import conjuncts, map_children, subterms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Symbol, Term, conjunction, is_builtin
from tlaverify.search.properties.proof.titles import find_subject
from tlaverify.search.properties.ranking.rules import Measure, Position, Ranking
from tlaverify.search.shortening.simplify import drop_implied

_MIN_SIZE: Final = 5
"""A formula with fewer subterms is as short as a name."""


class Abbreviations:
    """``units`` are their definitions."""

    def __init__(self) -> None:
        self.units: Final[list[ModuleUnit]] = []
        self._patterns: Final[list[tuple[Term, Symbol, list[Symbol]]]] = []

    def add(self, ranking: Ranking, new_name: Callable[[str], str], write: Callable[[Term], str]) -> None:
        for title, term in _find_repeated(ranking):
            if len([*subterms(self.fold(term))]) >= _MIN_SIZE:
                name, parameters = new_name(title), sorted(term.free, key=lambda symbol: symbol.name)
                head = f"{name}({', '.join(p.name for p in parameters)})" if parameters else name
                body = conjunction(drop_implied([*conjuncts(term)]))
                self.units.append(ModuleUnit("", head, write(body), title=name))
                self._patterns.append((term, fresh(name, len(parameters)), parameters))

    def fold(self, term: Term) -> Term:
        """The term with the names, for printing."""
        for pattern, symbol, parameters in self._patterns:
            values = instance_of(pattern, term)
            if values is not None and all(_is_variable(values.get(p)) for p in parameters):
                return Apply(symbol, tuple(values[p] for p in parameters))
        return map_children(term, self.fold) if self._patterns else term

    def expand_in(self, units: Iterable[ModuleUnit]) -> Iterator[ModuleUnit]:
        """Add the names to the DEF lists of the steps that meet them."""
        texts = {}
        for unit in units:
            texts[unit.identifier] = unit.statement
            yield replace(
                unit, proof=unit.proof and self._expand_in_proof(unit.proof, unit.statement, texts, 1)
            )

    def _expand_in_proof(self, draft: Draft, goal: str, texts: Mapping[str, str], level: int) -> Draft:
        if isinstance(draft, ByProof) and "PTL" not in draft.facts:
            cited = (texts.get(name, "") for name in (*draft.facts, *draft.definitions))
            words, names = {*words_in(" ".join((goal, *cited)))}, []
            for unit in reversed(self.units):
                if unit.identifier in words:
                    names.append(unit.identifier)
                    words.update(words_in(unit.statement))
            return replace(draft, definitions=(*draft.definitions, *names))
        if not isinstance(draft, StepsProof):
            return draft
        known, steps = dict(texts), []
        for step in draft.steps:
            known.update(step.defines)
            known[f"<{level}>{step.label}"] = own = goal if step.statement == "QED" else step.statement
            steps.append(
                replace(step, proof=step.proof and self._expand_in_proof(step.proof, own, known, level + 1))
            )
        return StepsProof(tuple(steps))


def _is_variable(term: Term | None) -> bool:
    return isinstance(term, Apply) and term.op.kind is Kind.BOUND and not term.args


def _find_repeated(ranking: Ranking) -> Iterator[tuple[str, Term]]:
    """The formulas with their preferred names, each after its parts."""
    yield "IsPending", ranking.facts[0]
    for component in ranking.components:
        if isinstance(component, Measure):
            yield "RankOf" if component.value.free else "RankValue", component.value
        elif isinstance(component, Position):
            queue = find_subject(component.queue)
            for part in subterms(component.element):
                if is_builtin(part, "REC") and part.free <= component.present.free:
                    yield "Awaited", part
            yield f"In{queue}", component.present
            yield f"StallsIn{queue}", component.conclusion
