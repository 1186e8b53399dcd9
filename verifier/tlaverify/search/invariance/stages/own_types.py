"""Propose a goal without the types of other variables, which may be false or too hard to prove."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace

from tlaverify.induction.assumptions.missing_assumptions import IS_FINITE
from tlaverify.induction.engine.turns import suspend_checkpoints
from tlaverify.induction.graph.attempts import Depth
from tlaverify.induction.problem.counting import list_counted_sets
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Apply, Symbol, Term, is_builtin, ref
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.invariance.proposal import Proposal, Proposals
from tlaverify.search.invariance.shapes import Shapes
from tlaverify.search.invariance.stages.state import InferenceRun


def propose_own_types(run: InferenceRun) -> Proposals[None]:
    """The goal without types, and then with those of its own variables, as far as they are inductive."""
    problem, shared, system = run.problem, run.shared, run.problem.system
    own = variables_in(problem.stated, system.definitions)
    if shared.typing or problem.searched == problem.typing.formula or len(own) == len(system.variables):
        return
    with suspend_checkpoints():  # or another goal would begin its long attempts halfway
        yield Proposal(replace(problem, typing=problem.typing.restrict(())), depth=Depth.GLANCE)
        if run.has_costly_goal or (mine := run.find_mine()) is None:
            return
        domains = shared.domains.setdefault(
            frozenset(own), Shapes(mine, problem, set(own), set(), only_domains=True)
        )
        yield from domains.complete()
        problem = replace(problem, typing=domains.typing)
        needed = [*list_counted_variables(problem.searched, system), *run.list_related_lemmas(problem.stated)]
        feedback = yield Proposal(problem, [*dict.fromkeys((*_list_types(mine, own), *needed))], Depth.BRIEF)
        if feedback.rejected:  # the domains are often enough
            yield Proposal(problem, [*dict.fromkeys(needed)], Depth.GLANCE)


def _list_types(mine: Mine, variables: Collection[Symbol]) -> Iterator[Term]:
    """The type of each variable that gets no value from others.  Of the rest, only what is a sequence."""
    for variable in variables:
        root = mine.paths.roots[variable]
        if get_dependencies(mine.system).reach([variable]).issubset(variables):
            yield from root.list_type_facts()[-1:]
        else:
            shapes = (path.shape for path in root.list_descendants() if path.shape)
            yield from (shape for shape in shapes if any(is_builtin(t, "Seq") for t in subterms(shape)))


def list_counted_variables(formula: Term, system: TransitionSystem) -> list[Term]:
    """That the variables which the formula counts are finite.  No counterexample can show that."""
    counted = list_counted_sets(formula, system.definitions)
    return [Apply(IS_FINITE, (one,)) for one in counted if one in [*map(ref, system.variables)]]
