"""The sets whose finiteness a proof may need.  No counterexample can show that, because all are finite."""

from tlaverify.induction.problem.choices import find_choices
from tlaverify.induction.problem.finiteness import CARDINALITY, IS_FINITE
from tlaverify.induction.problem.folds import find_folds
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.sites import find_sites
from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.term import Apply, Term, conjunction, is_builtin, ref
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.infer.mining.mine import Mine


def list_counted_variables(formula: Term, system: TransitionSystem) -> list[Term]:
    """That each counted ``v`` or ``v[i].f`` of the formula is finite."""

    def is_path(term: Term) -> bool:
        return is_path(term.args[0]) if is_builtin(term, "APPLY") else term in [*map(ref, system.variables)]

    def counts_path(term: Term) -> bool:
        return isinstance(term, Apply) and term.op == CARDINALITY and is_path(term.args[0])

    sites = find_sites([formula], system.definitions, counts_path)
    return [site.close(Apply(IS_FINITE, tuple(children(site.term)))) for site in sites]


def list_finite_sets(problem: Problem, mine: Mine) -> list[Term]:
    """That the set of each fold or choice is finite."""
    system = problem.system
    texts = problem.searched, system.next
    if system.module.scope.lookup(IS_FINITE.name) is None:
        return []
    sets = [fold.range for _, fold in find_folds(texts, system) if fold.over == "set"]
    sets += (c.source for c in find_choices(texts, system) if not c.list_limits(system.definitions, ()))
    roots = (mine.paths.roots[variable] for variable in variables_in(conjunction(sets), system.definitions))
    paths = (path for root in roots for path in root.list_descendants())
    used = set(reached_subterms(sets, system.own))
    return [p.quantify(Apply(IS_FINITE, (p.elements,))) for p in paths if p.elements and p.fields <= used]
