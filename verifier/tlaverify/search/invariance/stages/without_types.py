"""Propose a goal without the types of other variables, which may be false or too hard to prove."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import Final

from tlaverify.induction.engine.turns import suspend_checkpoints
from tlaverify.induction.graph.attempts import Depth
from tlaverify.induction.problem.choices import find_choices
from tlaverify.induction.problem.counting import list_counted_sets
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.finiteness import IS_FINITE
from tlaverify.induction.problem.folds import find_folds
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Str, Symbol, Term, conjunction, is_builtin, ref
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.infer.mining.types import begin_with_domains
from tlaverify.search.invariance.proposal import Feedback, Proposal, Proposals
from tlaverify.search.invariance.stages.state import InferenceRun
from tlaverify.search.invariance.types import SharedTypes

FEW_VARIABLES: Final = 3
"""A goal about more variables is mostly a type invariant, which their domains cannot prove."""


def propose_own_types(run: InferenceRun, lemmas: Sequence[Term] = ()) -> Proposals[None]:
    """The goal without types, and then with the lemmas and the types of the variables in both."""
    problem, system = run.problem, run.problem.system
    if run.shared.typing or problem.searched == problem.typing.formula:
        return
    own = variables_in(conjunction([problem.stated, *lemmas]), system.definitions)
    with suspend_checkpoints():  # or another goal would begin its long attempts halfway
        if not lemmas:
            yield Proposal(replace(problem, typing=problem.typing.restrict(())), depth=Depth.GLANCE)
        reads_all = FEW_VARIABLES < len(own) == len(system.variables)
        if run.has_costly_goal or reads_all or (mine := run.find_mine()) is None:
            return
        feedback = yield from propose_with_domains(run, mine, [*_list_types(mine, own), *lemmas], Depth.BRIEF)
        if set(feedback.rejected).difference(lemmas):  # the domains are often enough
            yield from propose_with_domains(run, mine, [*lemmas], Depth.GLANCE)


def propose_with_domains(
    run: InferenceRun, mine: Mine, lemmas: list[Term], depth: Depth
) -> Proposals[Feedback]:
    """The goal with these and the proved lemmas, and with only the domains of their functions as types."""
    problem, domains = run.problem, run.shared.domains
    read = frozenset(variables_in(conjunction([problem.stated, *lemmas]), mine.system.definitions))
    if read not in domains:
        domains[read] = SharedTypes(set(read), begin_with_domains(mine, read))
    typing = yield from domains[read].prove(problem)
    finite = list_counted_variables(problem.searched, mine.system)
    proved = run.list_related_lemmas(problem.stated)
    lemmas = list(dict.fromkeys((*lemmas, *finite, *proved)))
    return (yield Proposal(replace(problem, typing=typing), lemmas, depth))


def _list_types(mine: Mine, variables: Collection[Symbol]) -> Iterator[Term]:
    """The type of each variable that gets no value from others.  Of the rest, only what is a sequence.

    If an action edits an element, as in ``[m EXCEPT !.read = TRUE]``, the fields of records matter, too.
    """
    terms, definitions = reached_subterms([mine.system.next], mine.system.own), mine.system.definitions
    edits = any(is_builtin(t, "EXCEPT") and not variables_in(t.args[0], definitions) for t in terms)
    for variable in variables:
        root = mine.paths.roots[variable]
        if get_dependencies(mine.system).reach([variable]).issubset(variables):
            yield from root.list_type_facts()[-1:]
        else:
            shapes = (path.shape for path in root.list_descendants() if path.shape)
            yield from (s for s in shapes if edits or any(is_builtin(t, "Seq") for t in subterms(s)))


def list_counted_variables(formula: Term, system: TransitionSystem) -> list[Term]:
    """That the variables which the formula counts are finite.  No counterexample can show that."""
    counted = list_counted_sets(formula, system.definitions)
    return [Apply(IS_FINITE, (one,)) for one in counted if one in [*map(ref, system.variables)]]


def list_finite_sets(problem: Problem, mine: Mine) -> list[Term]:
    """The facts about a fold or a choice may need a finite set.  No counterexample can show that."""
    system, texts = problem.system, (problem.searched, problem.system.next)
    if system.module.scope.lookup(IS_FINITE.name) is None:
        return []
    sets = [fold.range for _, fold in find_folds(texts, system) if fold.over == "set"]
    sets += (c.source for c in find_choices(texts, system) if not c.list_limits(system.definitions, ()))
    roots = (mine.paths.roots[variable] for variable in variables_in(conjunction(sets), system.definitions))
    paths = (path for root in roots for path in root.list_descendants())
    fields = {term for term in reached_subterms(sets, system.own) if isinstance(term, Str)}
    return [
        path.quantify(Apply(IS_FINITE, (path.elements,)))
        for path in paths
        if path.elements and fields.issuperset(t for t in subterms(path.term) if isinstance(t, Str))
    ]
