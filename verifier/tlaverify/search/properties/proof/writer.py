r"""Write the steps of a proof in the scope of an invariance proof.

The formulas that the premises of a ranking repeat may get names:

Before: ``pc[p] = "w" /\ (pc[p] = "w")' => (ticket[p] - serving)' <= ticket[p] - serving``
After:  ``IsPending(p) /\ IsPending(p)' => RankOf(p)' <= RankOf(p)``

Each step expands the names that it meets, so its obligation stays equivalent.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import cache
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, StepsProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.rename import words_in
from tlaverify.check.proofs.spelling import Spelling, as_operand, instance_of
from tlaverify.induction.graph.cells import by, end_with_qed
from tlaverify.induction.problem.formulas import uses_operator
from tlaverify.kernel.binders import fresh
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import all_subterms, conjuncts, map_children, subterms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Bound,
    Kind,
    Level,
    Symbol,
    Term,
    conjunction,
    free_name,
    is_builtin,
    is_builtin_of,
)
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.invariance.proof import InvariantProof
from tlaverify.search.properties.parts import list_elements
from tlaverify.search.properties.proof.titles import find_subject
from tlaverify.search.properties.ranking.rules import Measure, Position, Ranking
from tlaverify.search.shortening.simplify import drop_implied

_WIDTH: Final = 80
"""This leaves room for the label and the indentation of a nested step."""
_TIGHT: Final = ("[]", "<>", "~", "=", "\\in", "<", "<=", "[]_", "<<>>_", "WF_", "SF_", "ENABLED")
"""Operators that bind more tightly than a conjunction."""
_MIN_SIZE: Final = 5
"""A formula with fewer subterms is as short as a name."""


class LocalCall(Struct, frozen=True):
    """An operator that a proof defines, with its arguments or parameters."""

    name: str
    arguments: Sequence[str] = ()

    def __str__(self) -> str:
        return f"{self.name}({', '.join(self.arguments)})" if self.arguments else self.name


class StepList:
    """The steps of one level of a proof."""

    def __init__(self, level: int = 1) -> None:
        self._level, self._steps, self._count = level, list[DraftStep](), 0

    @property
    def upcoming(self) -> str:
        """The name of the next step. Its own proof cites the name to use the step's assumptions."""
        return f"<{self._level}>{self._count + 1}"

    def add(self, statement: str, proof: Draft, comment: str = "", premise: str = "") -> str:
        """Add a step, and return its name."""
        name, self._count = self.upcoming, self._count + 1
        self._steps.append(DraftStep(str(self._count), statement, proof, comment=comment, premise=premise))
        return name

    def lift(self, statement: str, fact: str, proof: Draft, *unfold: str) -> str:
        """Add a step that PTL derives from a single inner step, which states the fact and has the proof."""
        inner = self.nest()
        return self.add(statement, inner.conclude(by(inner.add(fact, proof), "PTL", unfold=unfold)))

    def suffices(self, statement: str, proof: Draft) -> None:
        self._steps.append(DraftStep("", f"SUFFICES {statement}", proof))

    def define(self, *definitions: tuple[str | LocalCall, str]) -> None:
        """Define operators, each by its head and body, and hide their definitions."""
        if not definitions:
            return
        rows = []
        for head, body in definitions:
            fits = "\n" not in body and len(str(head)) + len(body) < _WIDTH
            rows += [f"{head} == {body}"] if fits else [f"{head} ==", *(f"  {r}" for r in body.split("\n"))]
        bodies = {head if isinstance(head, str) else head.name: body for head, body in definitions}
        self._steps.append(DraftStep("", "DEFINE " + "\n       ".join(rows), defines=tuple(bodies.items())))
        self._steps.append(DraftStep("", "HIDE DEF " + ", ".join(bodies)))

    def nest(self) -> StepList:
        return StepList(self._level + 1)

    def conclude(self, proof: Draft) -> Draft:
        return end_with_qed(*self._steps, qed=proof) if self._steps else proof


class ProofWriter:
    """Prints formulas and makes citations for the theorems that follow an invariance proof.

    formula    the property.
    variables  the names of the property's variables, which are constants in the proof.
    names      see ``PropertyPlan``.
    assumed    the names of the assumptions that a step may cite.
    invariant  the state predicate that the invariance proof has established.
    always     the name of the theorem that this and ``[Next]_v`` always hold.
    premises   the name of each premise about steps.
    """

    def __init__(
        self,
        invariance: InvariantProof,
        formula: Term,
        variables: Iterable[str] = (),
        names: Mapping[str, str] | None = None,
    ) -> None:
        self._joined: Final = names or {}
        self.invariance: Final = invariance
        self.system: Final[TransitionSystem] = invariance.problem.system
        self.abbreviations: Final = Abbreviations()
        self.assumed: Final = [*map(self.look_up, invariance.assumed)]
        module = self.system.module
        claims = (
            t for t in module.theorems if isinstance(t.statement, Term) and formula in subterms(t.statement)
        )
        self.spelling: Final = Spelling(module.scope, (formula, self.system.specification), claims)
        self.whole: Final = self.look_up(invariance.whole)
        self.goal: Final = self.look_up(invariance.goal)
        self.step_lemma: Final = self.look_up(invariance.step_lemma)
        self.invariant: Final = f"({self.whole} /\\ {self.goal})" if invariance.restated else self.whole
        self._names = NamesAt(self.system.module.scope)
        self._local: Final = {*variables, *invariance.assumed}
        self._taken: Final = invariance.scope.taken.difference(invariance.scope.optional.values())
        self.name: Final = cache(self.take_name)
        """A name that nothing else has; the same for each call."""
        self.always: Final = self.name("Invariance")
        self.premises: Final = {c.formula: self.look_up(c.name) for c in invariance.step_goals}
        self.specification: Final = invariance.scope.print_specification(self._local)
        subscript = self.print_line(self.system.subscript)
        is_plain = subscript.isidentifier() or is_builtin(self.system.subscript, "<<>>")
        self.subscript: Final = subscript if is_plain else f"({subscript})"
        self.next: Final = f"[{self.print_line(self.system.next)}]_{self.subscript}"

    def take_name(self, preferred: str) -> str:
        """A name that nothing else has; another one for each call."""
        name = free_name(preferred, lambda n: n in self._taken or n in self._local, first=2)
        self._local.add(name)
        return self.look_up(name)

    def look_up(self, name: str) -> str:
        """The name to write for a unit of the proof."""
        return self._joined.get(name, name)

    def print_line(self, term: Term) -> str:
        return show(term, ONE_LINE, avoid=self._local, names=self._names)

    def print_block(self, term: Term) -> str:
        return show(self.abbreviations.fold(term), _WIDTH, avoid=self._local, names=self._names)

    def print_operand(self, term: Term) -> str:
        return as_operand(self.print_line(term))

    def print_short(self, term: Term) -> str:
        """Like ``print_operand``, with the abbreviations."""
        return self.print_operand(self.abbreviations.fold(term))

    def spell(self, term: Term, bounds: Iterable[Bound]) -> str:
        """A formula for PTL, in the user's spelling. ``bounds`` are the variables that are declared there."""
        return self.spelling.line(term, self.print_line, {b.symbol.name for b in bounds}.__contains__)

    def print_conjunct(self, term: Term, bounds: Iterable[Bound]) -> str:
        r"""Like ``spell``, as an operand of ``/\`` or ``=>``."""
        text = self.spell(term, bounds)
        # The user's text of an atom may end in an IF, a CHOOSE or a CASE without parentheses.
        is_quoted = text != self.print_line(term) and self.spelling.phrase(term) is not None
        return text if is_builtin_of(term, _TIGHT) and not is_quoted else as_operand(text)

    def print_new(self, bounds: Sequence[Bound]) -> str:
        """``NEW p \\in S, NEW q \\in T``."""
        return ", ".join(f"NEW {b.symbol.name} \\in {self.print_line(b.domain)}" for b in bounds if b.domain)

    def print_each(self, bounds: Sequence[Bound], claim: str) -> str:
        return f"ASSUME {self.print_new(bounds)} PROVE {claim}" if bounds else claim

    def prove_by_definitions(self, terms: Iterable[Term], *facts: str, unfold: Iterable[str] = ()) -> ByProof:
        """Cite the facts and the assumptions, and unfold all definitions under the terms."""
        terms = list(terms)
        has_enabled = uses_operator(conjunction(terms), self.system.definitions, {"ENABLED"})
        definitions = (*unfold, *self.invariance.scope.list_definitions(terms))
        return by(*facts, *self.assumed, "ExpandENABLED" if has_enabled else "", unfold=definitions)

    def prove_by_invariant(self, terms: Iterable[Term], *facts: str, unfold: Iterable[str] = ()) -> ByProof:
        """Like ``prove_by_definitions``, for a step that also needs the invariant."""
        invariance = self.invariance
        own = map(self.look_up, invariance.list_definitions(invariance.graph.conjuncts))
        return self.prove_by_definitions(terms, *facts, unfold=(*unfold, self.whole, *own))

    def list_temporal(self, *terms: Term) -> tuple[str, ...]:
        """The names of the temporal definitions under the terms, and of the sets that are spelt out."""
        return (
            *self.invariance.scope.name_symbols(self._list_temporal(terms)),
            *self.name_listed_sets(*terms),
        )

    def name_listed_sets(self, *terms: Term) -> tuple[str, ...]:
        """The definitions of the sets of temporal quantifiers whose elements get a part each."""
        domains = (b.domain for t in self._list_quantifiers(terms) for b in t.bounds)
        return self.invariance.scope.list_definitions(
            d for d in domains if d and list_elements(d, self.system)
        )

    def has_quantifiers(self, term: Term, ignored: Iterable[Term] = ()) -> bool:
        """Whether a quantifier over a temporal formula puts the term beyond propositional temporal logic."""
        return not {*self._list_quantifiers([term])} <= {*self._list_quantifiers([*ignored])}

    def _list_temporal(self, terms: Sequence[Term]) -> list[Symbol]:
        used = symbols_in(conjunction(terms), self.system.definitions)
        return [s for s in used if s.kind is Kind.DEFINED and s.level is Level.TEMPORAL]

    def _list_quantifiers(self, terms: Sequence[Term]) -> list[Bind]:
        definitions = self.system.definitions
        bodies = (*terms, *(definitions[s].body for s in self._list_temporal(terms) if s in definitions))
        binders = (t for t in all_subterms(bodies) if isinstance(t, Bind))
        return [t for t in binders if level_of(t, definitions) is Level.TEMPORAL]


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
