"""Propose a goal without the types of other variables, which may be false or too hard to prove."""

from collections.abc import Collection, Iterator, Sequence
from typing import Final

from tlaverify.induction.engine.turns import Cost, suspend_checkpoints
from tlaverify.induction.problem.choices import find_choices
from tlaverify.induction.problem.finiteness import CARDINALITY, IS_FINITE
from tlaverify.induction.problem.folds import find_folds
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.sites import find_sites
from tlaverify.induction.question.types import TypeFact
from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.rewrite import children, subterms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Symbol, Term, conjunction, is_builtin, ref
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.infer.mining.types import begin_with_domains, begin_with_types
from tlaverify.search.invariance.candidates import SharedTypes
from tlaverify.search.invariance.proposal import Feedback, Proposal, Proposals
from tlaverify.search.invariance.stages.state import InferenceRun

FEW_VARIABLES: Final = 3
"""A goal about more variables is mostly a type invariant, which their domains cannot prove."""


def propose_own_types(
    run: InferenceRun, lemmas: Sequence[Term] = (), may_read_all: bool = False
) -> Proposals[None]:
    """The goal without types, and then with the lemmas and the types of the variables in both.

    may_read_all  whether to go on if these are all variables.  Their widest types may still be provable.
    """
    problem, system = run.problem, run.problem.system
    if run.shared.typing or problem.searched == problem.typing.formula:
        return
    own = variables_in(conjunction([problem.stated, *lemmas]), system.definitions)
    with suspend_checkpoints():  # or another goal would begin its long attempts halfway
        if not lemmas:
            yield Proposal(replace(problem, typing=problem.typing.restrict(())), budget=Cost.PLAIN)
        reads_all = not may_read_all and FEW_VARIABLES < len(own) == len(system.variables)
        if run.has_costly_goal or reads_all or (mine := run.find_mine()) is None:
            return
        roots, unproved = [mine.paths.roots[variable] for variable in own], run.shared.unproved
        records = [r.list_type_facts() for r in roots if any(path.fields for path in r.list_descendants())]
        if all(map(unproved.isdisjoint, records)):  # no goal has failed with these records' types
            typed = [*_list_types(mine, own), *lemmas]
            rejected = (yield from propose_with_domains(run, mine, typed, Cost.WRITTEN)).rejected
            if not set(rejected).difference(lemmas):
                return
            unproved.update(*(types for types in records if types[-1:] == [*rejected]))
        yield from propose_with_domains(run, mine, [*lemmas], Cost.PLAIN)  # these are often enough
        if not all(map(unproved.isdisjoint, records)):  # one hard field must not cost the others their types
            yield from propose_with_domains(run, mine, [*lemmas], Cost.WRITTEN, with_parts=True)


def propose_with_domains(
    run: InferenceRun, mine: Mine, lemmas: list[Term], budget: float, with_parts: bool = False
) -> Proposals[Feedback]:
    """The goal with these and the proved lemmas.  Only domains are typed, unless ``with_parts`` is set."""
    problem, domains = run.problem, run.shared.domains
    read = frozenset(variables_in(conjunction([problem.stated, *lemmas]), mine.system.definitions))
    if read not in domains:
        domains[read] = SharedTypes(set(read), begin_with_domains(mine, read))
    types = find_shared_types(run, mine, set(read)) if with_parts else domains[read]
    typing = yield from types.prove(problem)
    finite = filter(mine.is_true, list_counted_variables(problem.searched, mine.system))  # some may be None
    proved = run.list_related_lemmas(problem.stated)
    lemmas = list(dict.fromkeys((*lemmas, *finite, *proved)))
    return (yield Proposal(replace(problem, typing=typing), lemmas, budget))


def find_shared_types(run: InferenceRun, mine: Mine, read: set[Symbol]) -> SharedTypes:
    """The types of at least these variables."""
    shared = run.shared
    # The types of many more variables may take much longer than one's own.
    usable = (s for s in shared.shapes if read <= s.read and (s.proved or len(s.read) <= len(read) + 2))
    if known := max(usable, key=lambda types: types.proved is not None, default=None):
        return known
    choice = begin_with_types(mine, read)
    for finite in list_finite_sets(run.problem, mine):
        (variable,) = variables_in(finite, mine.system.definitions)
        if variable in read:
            choice.facts.append(TypeFact(variable, finite))
    shared.shapes.append(SharedTypes(read, choice, mine, shared.unproved))
    return shared.shapes[-1]


def _list_types(mine: Mine, variables: Collection[Symbol]) -> Iterator[Term]:
    """The type of each variable that gets no value from others.  Of the rest, only what is a sequence.

    If an action edits an element, as in ``[m EXCEPT !.read = TRUE]``, the fields of records matter, too.
    """
    terms, definitions = reached_subterms([mine.system.next], mine.system.own), mine.system.definitions
    edits = any(is_builtin(t, "EXCEPT") and not variables_in(t.args[0], definitions) for t in terms)
    for variable in variables:
        root = mine.paths.roots[variable]
        if mine.reach([variable]).issubset(variables):
            yield from root.list_type_facts()[-1:]
        else:
            shapes = (path.shape for path in root.list_descendants() if path.shape)
            yield from (s for s in shapes if edits or any(is_builtin(t, "Seq") for t in subterms(s)))


def list_counted_variables(formula: Term, system: TransitionSystem) -> list[Term]:
    """That each counted ``v`` or ``v[i].f`` of the formula is finite.  No counterexample can show that."""

    def is_path(term: Term) -> bool:
        return is_path(term.args[0]) if is_builtin(term, "APPLY") else term in [*map(ref, system.variables)]

    def counts_path(term: Term) -> bool:
        return isinstance(term, Apply) and term.op == CARDINALITY and is_path(term.args[0])

    sites = find_sites([formula], system.definitions, counts_path)
    return [site.close(Apply(IS_FINITE, tuple(children(site.term)))) for site in sites]


def list_finite_sets(problem: Problem, mine: Mine) -> list[Term]:
    """The facts about a fold or a choice may need a finite set.  No counterexample can show that."""
    system, texts = problem.system, (problem.searched, problem.system.next)
    if system.module.scope.lookup(IS_FINITE.name) is None:
        return []
    sets = [fold.range for _, fold in find_folds(texts, system) if fold.over == "set"]
    sets += (c.source for c in find_choices(texts, system) if not c.list_limits(system.definitions, ()))
    roots = (mine.paths.roots[variable] for variable in variables_in(conjunction(sets), system.definitions))
    paths = (path for root in roots for path in root.list_descendants())
    used = set(reached_subterms(sets, system.own))
    return [p.quantify(Apply(IS_FINITE, (p.elements,))) for p in paths if p.elements and p.fields <= used]
