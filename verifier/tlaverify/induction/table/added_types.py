"""Find types for the variables to which the candidate gives none.  They become a row of the table."""

from collections.abc import Callable, Iterator, Sequence

from tlaverify.induction.assumptions.shapes import list_typed
from tlaverify.induction.finite.decider import CellDecider
from tlaverify.induction.graph.cells import WHOLE, CellKey
from tlaverify.induction.problem.formulas import unfold_conjuncts
from tlaverify.induction.question.subject import Subject
from tlaverify.induction.question.types import TypeCandidates, TypeChoice, TypeFact
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import Symbol, Term, conjunction, is_builtin, ref
from tlaverify.models.systems.system import TransitionSystem


def list_untyped(system: TransitionSystem, candidate: Term) -> list[Symbol]:
    """The variables to which the candidate gives neither a type nor a fixed value."""
    parts = unfold_conjuncts(candidate, system.own)
    fixed = {p.args[0] for p in parts if is_builtin(p, "=") and not variables_in(p.args[1], system.own)}
    typed = list_typed(system, candidate)
    return [variable for variable in system.variables if variable not in typed and ref(variable) not in fixed]


def find_missing_types(
    subject: Subject, decider: CellDecider, candidate: Term, on_progress: Callable[[], None]
) -> Term | None:
    """The conjunction of each variable's first guess that no step leaves; None if there is no guess.

    If a step leaves all guesses, the one that the reachable states suggest is kept: a lemma is missing.
    Raises KeyboardInterrupt.
    """
    candidates = TypeCandidates(decider.system, candidate, subject=subject)

    def keep_sampled(variable: Symbol) -> Iterator[TypeFact]:
        if formula := candidates.state_sampled(variable):
            yield TypeFact(variable, formula)

    untyped = list_untyped(decider.system, candidate)
    choice = TypeChoice([fact for v in untyped for fact in candidates.begin(v, keep_sampled(v))])
    while refuted := _find_refuted(decider, candidate, choice.facts, on_progress):
        choice.replace_false(refuted)
    return conjunction(choice.formulas) if choice.facts else None


def _find_refuted(
    decider: CellDecider, candidate: Term, facts: Sequence[TypeFact], on_progress: Callable[[], None]
) -> set[Term]:
    invariant = {WHOLE: candidate, **{fact.variable.name: fact.formula for fact in facts}}
    columns = range(len(decider.system.actions) + 1)
    keys = [CellKey(fact.variable.name, column) for fact in facts if fact.if_false for column in columns]
    found = decider.decide(invariant, keys, lambda *_: on_progress(), is_brief=True)
    return {invariant[key.conjunct] for key, decision in found.items() if decision.meaning is not None}
