r"""Remove the premises, facts and definitions that a step does not need.

Before: ``TypeOK /\ A /\ B /\ Next => B'  BY NType DEF Next, TypeOK, A, B, Node``
After:  ``TypeOK /\ B /\ Next => B'       BY DEF Next, TypeOK, B``

The reader then sees what a step depends on, and tlapm's solver is not led astray by idle quantifiers. The
types and the actions always stay, so that a step survives most changes of the specification.
"""

from collections.abc import Collection, Iterator, Sequence
from typing import Final

from tlaverify.check.proofs.draft import ByProof
from tlaverify.induction.engine.effort import ALL_PASSES_BRIEFLY, FIRST_PASSES, Effort
from tlaverify.induction.graph.cells import NEXT, CellKey, CellProof
from tlaverify.induction.graph.facts.helpers import is_large
from tlaverify.induction.graph.graph import ConjunctGraph, GraphRow, Role
from tlaverify.induction.graph.minimise import ShrinkingLeaf, drop_citations, minimise, reach_symbols
from tlaverify.induction.graph.outline import Outline
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.graph.writer import STUTTERING, replace_leaves
from tlaverify.induction.graph.written import WrittenGraph
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Hypothesis, Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Level, Term, builtin, conjunction, is_builtin, is_builtin_of
from tlaverify.language.semantics.printing import called
from tlaverify.solvers.minimal import bisect
from tlaverify.solvers.schedule.result import Result

_EFFORT: Final = replace(FIRST_PASSES, factor=0.5)
"""A step that only just succeeds is no improvement, so a trial gets half of the budget."""
_EASY_EFFORT: Final = Effort("first", 0.1, ("typed-def",))
_EASY_SHARE: Final = 0.05
"""A step that needed less than this share of ``_EFFORT`` goes on with ``_EASY_EFFORT``.

That leaves it four times what it needed.  A trial that lacks a fact often uses up its whole budget.
"""
_MAX_WORK: Final = 10.0
_MAX_WORK_OF_STEP: Final = 1.0
"""The nominal seconds after which the trials end, for the module and for one step.

A proof should not take much longer to shorten than to find, and one hard step should not starve the others.
"""


def minimise_steps(graph: WrittenGraph, outline: Outline, trials: CellTrials) -> None:
    """Shorten the cells, and the steps of the theorems below them."""
    steps = [
        _Step(obligation, leaf, graph, outline) for obligation, leaf in trials.list_leaves(graph, outline)
    ]
    for step in steps:
        found = trials.checker.recall(step.obligation, trials.choose_options(_EFFORT))
        if found and found.proved and _is_easy(found):
            step.effort = _EASY_EFFORT
    minimise(steps, trials.run, _MAX_WORK, _MAX_WORK_OF_STEP)
    proofs = {step.obligation.step: step.proof for step in steps}
    replace_leaves(graph, outline, proofs, {step.obligation.step: step.idle for step in steps})
    graph.remove_unused_lemmas()


def drop_unreached_definitions(graph: WrittenGraph, outline: Outline, trials: CellTrials) -> None:
    """Remove the definitions that only a dropped conjunct has used.  This needs no solver."""
    proofs = {o.step: _Step(o, leaf, graph, outline).proof for o, leaf in trials.list_leaves(graph, outline)}
    replace_leaves(graph, outline, proofs, {})


def check_edits[Row: GraphRow](
    graph: ConjunctGraph[Row], outline: Outline, trials: CellTrials, cells: Sequence[CellProof]
) -> Iterator[bool]:
    """Whether each edited cell is proved by its own citations.  The solvers run on demand.

    Nothing else is tried, because an edit that makes a step hard is no improvement.
    """
    if not cells:
        return
    edits = {
        CellKey(str(n), NEXT): replace(cell, proof=cell.citations, cases=()) for n, cell in enumerate(cells)
    }
    try:
        obligations = trials.elaborate_cells(graph, outline, {"Edits__": edits})
    except DiagnosticError:
        obligations = {}
    without_triggers = graph.over_numbers
    for key, cell in edits.items():
        is_easy = without_triggers.isdisjoint(cell.citations.definitions)
        own = obligations.get(key, [])
        yield bool(own) and trials.prove_all(own, FIRST_PASSES if is_easy else ALL_PASSES_BRIEFLY)


class _Step(ShrinkingLeaf[str]):
    """A leaf proof and its obligation, which lose the same citations.

    idle  the lost premises.
    """

    def __init__(self, obligation: Obligation, proof: ByProof, graph: WrittenGraph, outline: Outline) -> None:
        super().__init__(obligation, _EFFORT)
        self.proof = proof
        self._outline: Final = outline
        self._graph: Final = graph
        self._conjuncts: Final = set(graph.conjuncts)
        self._types: Final = set(graph.select(Role.TYPES))
        self.idle: Final[set[str]] = set()
        self._symbols: Final = {called(symbol, obligation.names): symbol for symbol in obligation.visible}
        self._facts: Final = {
            h.name: h
            for h in obligation.hypotheses
            if h.name in proof.facts and outline.is_background(h.name)
        }
        self.remove(())

    def without(self, names: Collection[str]) -> Obligation:
        goal, gone = self.obligation.goal, _add_primed(names)
        if any(self._name(premise) in gone for premise in self._list_premises()):
            kept = [premise for premise in self._list_premises() if self._name(premise) not in gone]
            goal = builtin("=>", conjunction(kept), self._get_conclusion())
        return replace(
            self.obligation,
            goal=goal,
            hypotheses=tuple(h for h in self.obligation.hypotheses if h.name not in names),
            visible=self.obligation.visible - {self._symbols.get(name) for name in names},
        )

    def remove(self, names: Collection[str]) -> None:
        self.obligation = self.without(names)
        self.idle.update(_add_primed(names))
        self.proof = drop_citations(self.proof, self.obligation, names)

    def accept(self, citations: Collection[str], result: Result) -> None:
        self.remove(citations)
        if _is_easy(result):
            self.effort = _EASY_EFFORT

    def propose_removals(self) -> Iterator[list[str]]:
        """The citations to try without, one kind after the other."""
        yield from bisect(self._list_lemmas(), self._list_lemmas)
        if is_large(self._graph.system):  # the other trials would take longer than the search has
            yield from bisect(self._list_next_types(), self._list_next_types)
            return
        yield from bisect(self._list_background(), self._list_background)
        if self.effort == _EASY_EFFORT:  # no definition leads the solver astray
            return
        helpers = self._list_helpers()
        misleading = [name for name in helpers if self._may_mislead(name)]
        if helpers != misleading:
            yield helpers
        yield from bisect(misleading, self._list_helpers)

    def _may_mislead(self, helper: str) -> bool:
        """Whether hiding the helper is worth a trial.  A tuple, an enumeration or an interval is harmless."""
        definition = self.obligation.definitions.get(self._symbols[helper])
        return definition is None or not is_builtin_of(definition.body, ("<<>>", "{}", "..", "+", "-"))

    def _list_background(self) -> list[str]:
        return [*self._list_next_types(), *self._list_assumptions()]

    def _get_conclusion(self) -> Term:
        goal = self.obligation.goal
        return goal.args[1] if is_builtin(goal, "=>") else goal

    def _list_premises(self) -> list[Term]:
        goal = self.obligation.goal
        return [*conjuncts(goal.args[0])] if is_builtin(goal, "=>") else []

    def _name(self, premise: Term) -> str:
        if is_builtin(premise, "'"):
            return f"{self._name(premise.args[0])}'"
        return called(premise.op, self.obligation.names) if isinstance(premise, Apply) else ""

    def _list_next_types(self) -> list[str]:
        names = [*map(self._name, self._list_premises())]
        return [f"{name}'" for name in names if name in self._types and f"{name}'" in names]

    def _list_lemmas(self) -> list[str]:
        """The expanded lemmas, apart from those without which the search had a counterexample."""
        shown, lemmas = reach_symbols(self.obligation, self._get_conclusion()), self._conjuncts - self._types
        if self._graph.system.next in self._list_premises():  # a single action may not need them
            conclusion = self._name(self._get_conclusion())
            lemmas -= {lemma for lemma, target in self._graph.reasons if f"{target}'" == conclusion}
        return [
            n for n in reversed(self.proof.definitions) if n in lemmas and self._symbols.get(n) not in shown
        ]

    def _list_assumptions(self) -> list[str]:
        """The added ones go first, so that a step rests on the user's own if it can."""
        facts = [self._facts[name] for name in reversed(self.proof.facts) if name in self._facts]
        others = (h.statement for h in self.obligation.hypotheses if h.name not in self._facts)
        reached = reach_symbols(
            self.obligation, self.obligation.goal, *(s for s in others if isinstance(s, Term))
        )
        if any(symbol.scope == "FiniteSets" for symbol in reached):
            # Our encodings know the theorems about finite sets, but tlapm needs their citations.
            facts = [fact for fact in facts if _is_about_constants(fact, self.obligation)]
        return sorted((fact.name for fact in facts), key=lambda name: not self._outline.is_added(name))

    def _list_helpers(self) -> list[str]:
        """The operators that the formulas use.  ENABLED can only be expanded together with all of them."""
        step = self.obligation.step
        if self.obligation.backends or not self._conjuncts.intersection(self.proof.definitions):
            return []
        highest = Level.CONSTANT if step.endswith(f"<1>{STUTTERING}") else Level.STATE
        stated = symbols_in(self.obligation.goal)
        symbols = ((n, self._symbols.get(n)) for n in self.proof.definitions if n not in self._conjuncts)
        return [name for name, s in symbols if s is not None and s.level <= highest and s not in stated]


def _is_easy(result: Result) -> bool:
    """Whether the first pass has proved each query with a small part of its budget."""
    return bool(result.attempts) and all(
        attempt.name == "typed"
        and attempt.outcome
        and attempt.outcome.resources < _EASY_SHARE * attempt.budget
        for attempt in result.attempts
    )


def _add_primed(names: Collection[str]) -> set[str]:
    return {*names, *(f"{name}'" for name in names)}


def _is_about_constants(fact: Hypothesis, obligation: Obligation) -> bool:
    """Whether the fact mentions a constant of the specification, unlike a theorem of mathematics."""
    symbols = symbols_in(fact.statement, obligation.definitions) if isinstance(fact.statement, Term) else ()
    return any(symbol.kind is Kind.CONSTANT for symbol in symbols)
