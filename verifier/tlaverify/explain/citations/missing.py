"""Suggest uncited facts and definitions with which a step can be proved.

Usually a single citation is missing.  So each addition is first tried alone, and only then does
``find_additions`` try sets of them.  Facts with the same name are cited together.

The result is only a suggestion; the step's verdict does not change.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from itertools import batched
from typing import Final

from msgspec import Struct

from tlaverify.explain.citations.additions import (
    Addition,
    Prover,
    definitions_around,
    find_additions,
    minimal_additions,
    with_additions,
    without_unused,
)
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Hypothesis, Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Kind, Symbol, Term
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.printing import called
from tlaverify.obligations.replace import terms_of
lazy from tlaverify.explain.counterexample.finite_search import Counterexample, interpretation_of
lazy from tlaverify.models.evaluate.evaluate import truth

Judge = Callable[[Obligation, Sequence[Hypothesis]], Mapping[Hypothesis, str]]
"""Returns the status, such as "refuted" or "omitted", of each added fact that has a problem."""

_EXCLUDED_STATUSES: Final = ("refuted", "contradictory")
_MAX_ROUNDS: Final = 4
"""Each round repeats the whole search without the facts that the judge has excluded."""


_MAX_CANDIDATES: Final = 60
"""Candidates are tried with the prover, so only the most relevant ones are."""
_CHUNK: Final = 12
_CLOSEST_LEMMAS: Final = 2
_UNCITED_STEPS: Final = 2


class MissingCitations(Struct, frozen=True):
    """Facts and definitions with which the step's proof succeeds.

    unproved  the facts that are not proved themselves, with their states: ``(("Left", "omitted"),)``.
    own       the facts that are assumptions of the step itself or of an enclosing step.
    """

    facts: tuple[str, ...]
    definitions: tuple[str, ...]
    unproved: tuple[tuple[str, str], ...] = ()
    own: tuple[str, ...] = ()

    def text(self) -> str:
        """The citation to add: ``TypeOK DEF Send``."""
        words = ", ".join(self.facts)
        if self.definitions:
            words += (" " if words else "") + "DEF " + ", ".join(self.definitions)
        return words

    def advice(self, step: str = "it") -> str:
        """Word the suggestion: ``it is proved with this cited too, add: Left (but Left is omitted)``.

        For a step's own assumptions: ``the assumptions of <1>a are not used: cite <1>a``.
        """
        if self.own:
            alone = self.facts == self.own and not self.definitions
            more = "" if alone else f"; {step} is proved with these cited too: {self.text()}"
            where = "" if step == "it" else f"{step}: "
            return f"{where}{unused_assumptions_message(self.own)}{more}"
        these = "this" if len(self.facts) + len(self.definitions) == 1 else "these"
        but = ", ".join(f"{name} is {state}" for name, state in self.unproved)
        return f"{step} is proved with {these} cited too, add: {self.text()}{f' (but {but})' if but else ''}"


def unused_assumptions_message(names: Iterable[str]) -> str:
    """The sentence ``the assumptions of <1>a are not used: cite <1>a``."""
    steps = list(dict.fromkeys(names))
    return f"the assumptions of {' and '.join(steps)} are not used: cite {', '.join(steps)}"


def missing_citations(
    obligation: Obligation, proved: Prover, judge: Judge | None = None
) -> MissingCitations | None:
    """A small set of uncited facts and definitions with which the obligation is proved, or None.

    judge  if given, facts that it calls refuted or contradictory are excluded, and the search continues.
    """
    for _ in range(_MAX_ROUNDS):
        near, far, reached = definitions_around(with_additions(obligation, obligation.unused_assumptions))
        facts = _facts(obligation, reached)
        pool: list[Addition] = [*near, *facts[: _MAX_CANDIDATES - len(near)], *far]
        found = _first_sufficient(obligation, pool[:_MAX_CANDIDATES], proved) or find_additions(
            obligation, facts, proved, thorough=True
        )
        if found is None:
            return None
        problems = _problems_of(obligation, found, judge)
        if not _select_excluded_facts(problems):
            return _name_citations(found, problems, obligation)
        obligation = without_unused(obligation, _select_excluded_facts(problems))
    return None


def _problems_of(
    obligation: Obligation, found: Sequence[Addition], judge: Judge | None
) -> Mapping[Hypothesis, str]:
    own = obligation.unused_assumptions  # these need no proof, and may contradict each other
    facts = [a for a in found if isinstance(a, Hypothesis) and a not in own]
    return judge(with_additions(obligation, found), facts) if judge is not None and facts else {}


def _select_excluded_facts(problems: Mapping[Hypothesis, str]) -> frozenset[Hypothesis]:
    return frozenset(fact for fact, state in problems.items() if state in _EXCLUDED_STATUSES)


def may_be_missing(obligation: Obligation, found: Counterexample | None) -> bool:
    """Whether an uncited fact may exclude the counterexample.

    An uncited definition cannot, because the counterexample search expands all definitions.
    """
    if found is None:
        return True
    meaning = interpretation_of(found, obligation)
    return any(
        h.name and not (isinstance(h.statement, Term) and truth(h.statement, meaning) is True)
        for h in obligation.unused
    )


def first_hints(
    obligations: Sequence[Obligation], proved: Prover, judge: Judge | None = None, most: int = _CHUNK
) -> dict[str, MissingCitations]:
    """Map each obligation's id to the first candidate citation that proves it.

    A candidate with a step's own assumptions and definitions is minimised.

    judge  as for ``missing_citations``.
    most   the largest number of candidates for each obligation.
    """
    found = {o.id: find_sufficient(o, list_candidates(o)[:most], proved, judge) for o in obligations}
    return {name: missing for name, missing in found.items() if missing}


def list_candidates(obligation: Obligation, others: Sequence[Obligation] = ()) -> list[list[Addition]]:
    """What one further citation may add, the likeliest first.  ``others`` are those of the same theorem."""
    near, _, reached = definitions_around(obligation)
    own: list[Addition] = [*obligation.unused_assumptions]
    facts = [f for f in _facts(obligation, reached) if f not in own]
    # A step that nothing cites was probably written for this one.
    cited = {(h.name, h.place) for other in others for h in other.hypotheses}
    steps = [f for f in facts if others and f.name.startswith("<")]
    uncited = [f for f in steps if (f.name, f.place) not in cited][:_UNCITED_STEPS]
    # In a long proof, the earlier steps alone would take all places.
    facts = [*facts[:2], *_select_closest_lemmas(obligation.goal, facts), *facts]
    # A definition of the library, such as Cardinality, is costly and seldom what a step lacks.
    library = [s for s in near[: _CHUNK // 2] if s.scope in library_modules()]
    # Proofs leave many constants folded on purpose, but few actions.
    written = sorted((s for s in near if s.scope not in library_modules()), key=lambda s: -s.level)
    first: list[Addition] = [*uncited, *written[: _CHUNK // 2], *facts]
    first = list(dict.fromkeys(first))[: _CHUNK - len(library)]
    every = dict.fromkeys([*first, *library, *written, *facts])
    return [*_own_assumption_groups(obligation, own), *_by_name(every)]


def find_sufficient(
    obligation: Obligation, candidates: Iterable[list[Addition]], proved: Prover, judge: Judge | None
) -> MissingCitations | None:
    """The first candidate that proves the obligation, and that the judge does not exclude."""
    for candidate in candidates:
        if not proved([with_additions(obligation, candidate)])[0]:
            continue
        if any(isinstance(a, Symbol) for a in candidate[1:]):
            candidate = minimal_additions(obligation, candidate, proved)
        problems = _problems_of(obligation, candidate, judge)
        if not _select_excluded_facts(problems):
            return _name_citations(candidate, problems, obligation)
    return None


def try_expanding_enabled(obligation: Obligation, proved: Prover) -> MissingCitations | None:
    """Suggest ExpandENABLED if the module can cite it, and if that proves the obligation."""
    can_cite = obligation.names is not None and obligation.names.means("ExpandENABLED")
    if not can_cite or "expandenabled" in obligation.backends:
        return None
    stated = terms_of((obligation.goal, *(h.statement for h in obligation.hypotheses)))
    if not any(s.name == "ENABLED" for term in stated for s in symbols_in(term)):
        return None
    expanded = replace(obligation, backends=obligation.backends | {"expandenabled"})
    return MissingCitations(("ExpandENABLED",), ()) if proved([expanded])[0] else None


def _select_closest_lemmas(goal: Term, facts: Sequence[Hypothesis]) -> list[Hypothesis]:
    """The theorems whose operators are most like those of the goal (Jaccard index)."""

    def list_operators(terms: Iterable[Term]) -> set[Symbol]:
        return {symbol for term in terms for symbol in symbols_in(term) if symbol.kind is Kind.DEFINED}

    wanted, likeness = list_operators([goal]), {}
    for fact in facts:
        own = list_operators(terms_of([fact.statement]))
        if own & wanted and not fact.name.startswith("<") and not fact.is_assumption:
            likeness[fact] = len(own & wanted) / len(own | wanted)
    return sorted(likeness, key=likeness.__getitem__, reverse=True)[:_CLOSEST_LEMMAS]


def _own_assumption_groups(obligation: Obligation, own: list[Addition]) -> list[list[Addition]]:
    """Group the step's uncited assumptions: by enclosing step, all together, and with their definitions."""
    if not own:
        return []
    groups = _by_name(own)
    opened = definitions_around(with_additions(obligation, own))[0]
    return [*groups, *([own] if len(groups) > 1 else []), *([[*own, *opened]] if opened else [])]


def _name_citations(
    found: Sequence[Addition], problems: Mapping[Hypothesis, str], obligation: Obligation
) -> MissingCitations:
    return MissingCitations(
        tuple(dict.fromkeys(a.name for a in found if isinstance(a, Hypothesis))),
        tuple(called(a, obligation.names) for a in found if isinstance(a, Symbol)),
        tuple(dict.fromkeys((fact.name, state) for fact, state in problems.items())),
        tuple(dict.fromkeys(h.name for h in obligation.unused_assumptions if h in found)),
    )


def _first_sufficient(
    obligation: Obligation, pool: Sequence[Addition], proved: Prover
) -> list[Addition] | None:
    """The first addition that suffices alone; a few are tried at a time."""
    for some in batched(_by_name(pool), _CHUNK, strict=False):
        for lot, ok in zip(some, proved([with_additions(obligation, lot) for lot in some]), strict=True):
            if ok:
                return lot
    return None


def _by_name(pool: Iterable[Addition]) -> list[list[Addition]]:
    """The additions that are cited together: a definition, or all facts with the same name."""
    groups: dict[Addition | str, list[Addition]] = {}
    for addition in pool:
        key = addition.name if isinstance(addition, Hypothesis) else addition
        groups.setdefault(key, []).append(addition)
    return list(groups.values())


def _facts(obligation: Obligation, reached: set[Symbol]) -> list[Hypothesis]:
    """The unused facts, the most relevant first: steps of the proof from the last one, then facts of modules.

    Facts of modules are left out if they share no symbol with the obligation.
    """
    steps = [h for h in reversed(obligation.unused) if h.name.startswith("<")]
    others = [
        h
        for h in reversed(obligation.unused)
        if h.name
        and not h.name.startswith("<")
        and any(
            s in reached and s.kind in (Kind.DEFINED, Kind.CONSTANT, Kind.VARIABLE)
            for term in terms_of([h.statement])
            for s in symbols_in(term)
        )
    ]
    return [*steps, *sorted(others, key=lambda h: not h.is_assumption)]
