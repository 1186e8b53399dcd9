"""Guess a goal without the types of other variables, which may be false or too hard to prove."""

from collections.abc import Collection, Iterator, Sequence
from typing import Final

from tlaverify.induction.engine.turns import Cost, suspend_checkpoints
from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, conjunction, is_builtin
from tlaverify.search.infer.mining.finite_sets import list_counted_variables
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.invariance.engine import Guess, Guesses, Rejection
from tlaverify.search.invariance.goal import OpenGoal

FEW_VARIABLES: Final = 3
"""A goal about more variables is mostly a type invariant, which their domains cannot prove."""


def guess_with_own_types(
    goal: OpenGoal, lemmas: Sequence[Term] = (), may_read_all: bool = False
) -> Guesses[None]:
    """The goal without types, and then with the lemmas and the types of the variables in both.

    may_read_all  whether to go on if these are all variables.  Their widest types may still be provable.
    """
    problem = goal.problem
    system = problem.system
    if goal.types.whole or problem.searched == problem.typing.formula:
        return
    own = variables_in(conjunction([problem.stated, *lemmas]), system.definitions)
    with suspend_checkpoints():  # or another goal would begin its long attempts halfway
        if not lemmas:
            yield Guess(replace(problem, typing=problem.typing.restrict(())), budget=Cost.PLAIN)
        reads_all = not may_read_all and FEW_VARIABLES < len(own) == len(system.variables)
        if goal.is_costly or reads_all or (mine := goal.find_mine()) is None:
            return
        roots = [mine.paths.roots[variable] for variable in own]
        unproved = goal.types.unproved
        records = [r.list_type_facts() for r in roots if any(path.fields for path in r.list_descendants())]
        if all(map(unproved.isdisjoint, records)):  # no goal has failed with these records' types
            typed = [*_list_types(mine, own), *lemmas]
            rejected = (yield from guess_with_domains(goal, mine, typed, Cost.WRITTEN)).blamed
            if not set(rejected).difference(lemmas):
                return
            unproved.update(*(types for types in records if types[-1:] == [*rejected]))
        yield from guess_with_domains(goal, mine, [*lemmas], Cost.PLAIN)  # these are often enough
        if not all(map(unproved.isdisjoint, records)):  # one hard field must not cost the others their types
            yield from guess_with_domains(goal, mine, [*lemmas], Cost.WRITTEN, with_parts=True)


def guess_with_domains(
    goal: OpenGoal, mine: Mine, lemmas: list[Term], budget: float, with_parts: bool = False
) -> Guesses[Rejection]:
    """The goal with these and the proved lemmas.  Only domains are typed, unless ``with_parts`` is set."""
    problem = goal.problem
    read = frozenset(variables_in(conjunction([problem.stated, *lemmas]), mine.system.definitions))
    known = goal.types
    types = known.find_shapes(problem, mine, set(read)) if with_parts else known.find_domains(mine, read)
    typing = known.prove(problem, types)
    finite = filter(mine.is_true, list_counted_variables(problem.searched, mine.system))  # some may be None
    proved = goal.list_related_lemmas(problem.stated)
    lemmas = list(dict.fromkeys((*lemmas, *finite, *proved)))
    return (yield Guess(replace(problem, typing=typing), lemmas, budget))


def _list_types(mine: Mine, variables: Collection[Symbol]) -> Iterator[Term]:
    """The type of each variable that gets no value from others.  Of the rest, only what is a sequence.

    If an action edits an element, as in ``[m EXCEPT !.read = TRUE]``, the fields of records matter, too.
    """
    terms = reached_subterms([mine.system.next], mine.system.own)
    definitions = mine.system.definitions
    edits = any(is_builtin(t, "EXCEPT") and not variables_in(t.args[0], definitions) for t in terms)
    for variable in variables:
        root = mine.paths.roots[variable]
        if mine.reach([variable]).issubset(variables):
            yield from root.list_type_facts()[-1:]
        else:
            shapes = (path.shape for path in root.list_descendants() if path.shape)
            yield from (s for s in shapes if edits or any(is_builtin(t, "Seq") for t in subterms(s)))
