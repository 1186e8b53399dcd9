"""Decide from proved invariants that no further state of a model has an evaluation error (ADR 113)."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from tlaverify.encodings.finite.definedness import StepDefinedness, TermDefinedness
from tlaverify.encodings.finite.environment import SymbolicFrame, Unassigned
from tlaverify.encodings.finite.ground import Limits, Precision
from tlaverify.induction.finite.problem import TOO_LARGE, FixedSystem
from tlaverify.induction.finite.states import make_state
from tlaverify.kernel.mentions import reached_subterms, symbols_under
from tlaverify.kernel.term import Num, Term, conjunction
from tlaverify.models.modelcheck.exploration import Exploration
from tlaverify.models.modelcheck.machine_closure import looks_machine_closed
from tlaverify.models.modelcheck.results import Check, CheckKind
from tlaverify.models.states.overrides.table import override_of
from tlaverify.solvers.circuits import CircuitSolver
from tlaverify.solvers.schedule.calls import WorkerCall
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run_calls
from tlaverify.solvers.schedule.worker_pool import WorkerPool

_LIMITS: Final = Options(budget=0.03, memory=100)
"""About a second each for the solver and the circuit.  The exploration that they may save takes ten."""
_LARGE_NUMBER: Final = 2**30
"""From such a number, a counter may soon reach TLC's limit."""
_PLAIN_OVERRIDES: Final = ("Cardinality", "IsFiniteSet", ":>", "@@")
"""TLC's code for other operators may fail where their definitions have a value."""


def excludes_errors(
    exploration: Exploration, proved: Iterable[Term], checks: Sequence[Term], pool: WorkerPool
) -> bool:
    """Whether Init, Next and the checks can be evaluated in all states of ``proved``.  False if unknown."""
    assert exploration.checker is not None
    model = exploration.checker.model
    if not looks_machine_closed(model.instance):  # only the whole graph shows that no behaviour is fair
        return False
    # A lemma about Nat is false in a model that replaces Nat, even if the specification does not use it.
    proved = [f for f in proved if not exploration.proof(Check(CheckKind.INVARIANT, "", f), ()).gap]
    system, constraint = model.instance.system, conjunction([*model.constraints.values()])
    terms = [system.init, system.next, constraint, conjunction(checks)]
    overridden = (s.name for s in symbols_under(terms, model.instance.definitions) if override_of(s))
    if model.view or model.action_constraints or not set(overridden).issubset(_PLAIN_OVERRIDES):
        return False
    fixed, answers = FixedSystem.of(model.instance, [*terms, *proved], _LIMITS), list[object]()
    call = WorkerCall(_decide, (fixed, [*map(fixed.rename, (*terms, *proved))]))
    run_calls([call], pool, lambda _, answer: answers.append(answer))
    return answers == [True]


def _decide(task: tuple[FixedSystem, list[Term]]) -> Iterator[bool]:
    fixed, (init, next_, constraint, checks, *proved) = task
    grounder = fixed.make_grounder(Precision.INTEGERS, Limits())
    numerals = (term for term in reached_subterms([init, next_], fixed.definitions) if isinstance(term, Num))
    terms, circuit = TermDefinedness(grounder), grounder.circuit
    try:
        guard, state = make_state(fixed, grounder, proved)
        if grounder.cuts:
            return
        if all(numeral.value < _LARGE_NUMBER for numeral in numerals):
            terms.excuse_counters()
        frame = SymbolicFrame(state, None, is_open=True)
        # A proved formula may be true in a state in which the grounder finds no value for it.
        known = [-guard.fails, *(-grounder.formula(formula, {}, frame).fails for formula in proved)]
        has_steps = StepDefinedness(terms, fixed.variables, state).check(next_)
        conditions = [
            StepDefinedness(terms, fixed.variables, None).check(init),
            terms.check_formula(checks, {}, frame),
            terms.check_formula(constraint, {}, frame),
            circuit.or_((grounder.formula(constraint, {}, frame).fails, has_steps)),
        ]
        query = [*known, -circuit.and_(conditions)]
    except (Unassigned, *TOO_LARGE):
        return
    yield not grounder.cuts and CircuitSolver(circuit, fixed.budget).is_satisfiable(query) is False
