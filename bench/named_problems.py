"""Problems for ``tlaverify.search.infer`` from the names in a module, for measurements and tests."""

from tlaverify.induction.problem.additions import Additions
from tlaverify.induction.problem.problem import Problem, SafetyGoal, make_goal, make_problem
from tlaverify.induction.question.subject import find_check
from tlaverify.induction.question.types import choose_typing
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.models.systems.read import read_system


def read_goal(module: ModuleInfo, name: str) -> SafetyGoal:
    """The state predicate P for the name of P, of ``[]P`` or of a theorem ``Spec => []P``."""
    formula = find_check(module, name)[0].formula
    assert formula is not None
    return make_goal(module, formula)


def read_problem(
    module: ModuleInfo,
    name: str,
    specification: str = "",
    typing: str = "",
    additions: Additions | None = None,
) -> Problem:
    """The problem for a property. Empty names of the specification and the type invariant mean: find them."""
    claimed = None if specification else find_check(module, name)[1]
    system = claimed or read_system(module, specification)
    return make_problem(system, read_goal(module, name), choose_typing(system, typing, additions), additions)
