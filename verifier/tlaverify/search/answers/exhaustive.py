"""Decide whether an exploration has seen every behaviour of the specification."""

from __future__ import annotations

from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.term import Bind, Binder, Num, Str, Term, is_builtin
from tlaverify.models.modelcheck.exploration import Exploration
from tlaverify.models.modelcheck.results import Check, CheckKind, Status
from tlaverify.models.modelcheck.warnings import subscript_problem
from tlaverify.models.systems.system import TransitionSystem

_DETERMINATE_MODULES = ("Sequences", "FiniteSets")
"""The choices in these modules, as in Cardinality, have a single result."""


def is_settled_by_exploration(exploration: Exploration, system: TransitionSystem, check: Check) -> bool:
    """Whether the property is true in all states of a model that leaves nothing else to prove."""
    if system.constants or check.kind not in (CheckKind.INVARIANT, CheckKind.PROPERTY):
        return False
    finding, checker = exploration.finding(check), exploration.checker
    coverage = finding.coverage
    if checker is None or finding.status is not Status.TRUE_IN_ALL or finding.failed or not coverage.complete:
        return False
    model = checker.model
    if model.constraints or model.action_constraints or coverage.reductions or coverage.stopped:
        return False
    # What keeps a proof from covering the model also keeps the model from covering the specification.
    if coverage.replaced or exploration.proof(check, ()).gap or exploration.problems():
        return False
    if any(w.severity != "note" and w.code != "weak-check" for w in exploration.warnings):
        return False  # such as a cut-off of Nat
    if subscript_problem(system) or model.instance.has_random_steps:
        return False
    assert check.formula is not None
    formulas = [system.specification, check.formula]
    if any(map(exploration.model.replaces_temporal, formulas)):
        return False
    definitions = {s: d for s, d in system.definitions.items() if s.scope not in _DETERMINATE_MODULES}
    return not any(_may_choose(term) for term in reached_subterms(formulas, definitions))


def _may_choose(term: Term) -> bool:
    """Whether TLA+ may allow several values for the term, of which an exploration tries only one."""
    if isinstance(term, Bind):
        return term.binder is Binder.CHOOSE
    if not is_builtin(term, "CASE"):
        return False
    tests = term.args[:-1:2]
    sides = [test.args for test in tests if is_builtin(test, "=") and isinstance(test.args[1], Num | Str)]
    is_table = len({subject for subject, _ in sides}) == 1 and len(set(sides)) == len(tests)
    return not is_table
