"""The candidates for lemmas, and the states that test them.

Among the candidates are stronger forms of a goal that are easier to prove by induction.
"""

from collections.abc import Iterator, Sequence
from functools import cache, cached_property, partial
from itertools import chain, islice, permutations, product
from typing import Final

from tlaverify.induction.evidence.splicing import Spliced, Splicer
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.kernel.binders import forall, fresh, instantiate, open_bind
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.shapes import is_image, is_universal
from tlaverify.kernel.term import Apply, Bind, Bound, Num, Term, builtin, is_builtin, ref
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.traces.walks import Walks
from tlaverify.search.infer.mining.clauses import ClauseMiner
from tlaverify.search.infer.mining.conjectures import Conjectures
from tlaverify.search.infer.mining.paths import Paths
from tlaverify.search.infer.mining.table import ScopeTables
from tlaverify.search.infer.mining.walks import list_numerals

WALK_SHARE: Final = 0.3
"""Of the usual length of walks.  With these, the conjectures cost less than the start of a learner."""
MANY_VARIABLES: Final = 15
"""With more, the conjectures take seconds, which a goal that needs none should not wait for."""


class Mine:
    """What the searches for all goals of a system share.

    evidence  the walks in several instances.  A failed proof may add another.
    goals     the properties of the model.
    reach     adds to some variables those from which they are computed.
    written   candidates from the user: hints, the other invariants, and the module's predicates.
    """

    def __init__(self, evidence: Sequence[Walks], goals: Sequence[Term], written: Sequence[Term]) -> None:
        self.evidence: Final = list(evidence)
        self.system: Final = evidence[0].instance.system
        self.reach: Final = get_dependencies(self.system).reach
        self.paths: Final = Paths(evidence)
        self.splicer: Final = Splicer(self.evidence, list_numerals(goals, self.system))
        self._goals, self._written = goals, written
        self._find_counterexample = cache(Walks.find_counterexample)  # the same candidates come up again

    def is_true(self, formula: Term) -> bool:
        """Whether the formula is true in all known reachable states."""
        return self.find_refuting(formula) is None

    def find_refuting(self, formula: Term, further: bool = False) -> Spliced | None:
        """A reachable state in which the formula is not true; with ``further``, also in further walks."""
        for walks in [*self.evidence, *(self._further_walks if further else ())]:
            if (state := self._find_counterexample(walks, formula)) is not None:
                return Spliced(walks, state)
        return None

    def can_break(self, formula: Term, states: Sequence[Spliced]) -> bool:
        """Whether a step from one of the states falsifies the formula."""
        actions = self.splicer.list_actions_on(formula)
        return any(self.splicer.find_counterexamples(formula, states, action) for action in actions)

    @cached_property
    def written(self) -> list[Term]:
        stronger = (self.list_stronger_forms(f) or split_universal(f) for f in self._written)
        return list(filter(self.is_true, dict.fromkeys(chain.from_iterable(stronger))))

    def list_stronger_forms(self, goal: Term) -> list[Term]:
        return list(filter(self.is_true, _guess_stronger_forms(goal, self.system)))

    @cached_property
    def _tables(self) -> ScopeTables:
        return ScopeTables(self.paths, self.evidence, self._goals)

    @property
    def is_prepared(self) -> bool:
        """Whether the conjectures have been made.  That cannot be interrupted."""
        return "conjectures" in vars(self)

    @cached_property
    def conjectures(self) -> Conjectures:
        return Conjectures(self._tables)

    @cached_property
    def bounds(self) -> list[Term]:
        """The user's intervals, and the true claims that a variable, 0 or 1 bounds a number or a length."""
        found = [formula for formula in self.written if _states_interval(formula, self.system)]
        roots = self.paths.roots.values()
        counters = [root.term for root in roots if all(isinstance(value, int) for _, value in root.values)]
        for path, counter in product((path for root in roots for path in root.list_descendants()), counters):
            kinds = {type(value) for _, value in path.values}
            if path.term != counter and kinds in ({int}, {tuple}):
                number = path.term if kinds == {int} else builtin("Len", path.term)
                claims = (path.quantify(builtin(order, number, counter)) for order in ("<", "<="))
                found += islice(filter(self.is_true, claims), 1)
        for path in (path for path in self.paths.every if {type(v) for _, v in path.values} == {int}):
            floors = (1,) if path.types[:1] == (builtin("Nat"),) else (1, 0)
            claims = (path.quantify(builtin("<=", Num(floor), path.term)) for floor in floors)
            found += islice(filter(self.is_true, claims), 1)
        return found

    @cached_property
    def _further_walks(self) -> list[Walks]:
        """More states, for guesses that have been fitted to the evidence."""
        return [walks.walk_further(WALK_SHARE) for walks in self.evidence]

    @cached_property
    def clauses(self) -> ClauseMiner:
        return ClauseMiner(self._tables, partial(self.find_refuting, further=True))


def _states_interval(formula: Term, system: TransitionSystem) -> bool:
    while is_universal(formula):
        formula = formula.body
    return is_builtin(formula, "\\in") and is_builtin(unfold_head(formula.args[1], system.own), "..")


def split_universal(formula: Term) -> Iterator[Term]:
    r"""``\A x : P`` and ``\A x : Q`` for ``\A x : P /\ Q``.  A needless part would need lemmas of its own."""
    if is_universal(formula) and is_builtin(formula.body, "/\\"):
        bounds, body = open_bind(formula)
        yield from (forall(bounds, part) for whole in conjuncts(body) for part in split_universal(whole))
    else:
        yield formula


def _guess_stronger_forms(goal: Term, system: TransitionSystem) -> Iterator[Term]:
    r"""The caller must test these guesses.

    done => P                          P, which is often true all the time
    Cardinality(Range(s)) = Len(s)     \A i, j \in DOMAIN s : s[i] = s[j] => i = j
    """
    claim = unfold_head(goal, system.own)
    if is_builtin(claim, "=>"):
        yield claim.args[1]
    for side in claim.args if is_builtin(claim, "=") else ():
        if isinstance(side, Apply) and side.op.name == "Cardinality":
            image = unfold_head(side.args[0], system.definitions)
            if is_image(image) and len(image.bounds) == 1:
                yield _state_injective(image)


def _state_injective(image: Bind) -> Term:
    bounds = [Bound(fresh(name), image.bounds[0].domain) for name in "ij"]
    elements = [ref(bound.symbol) for bound in bounds]
    values = [instantiate(image, [element]) for element in elements]
    return forall(bounds, builtin("=>", builtin("=", *values), builtin("=", *elements)))


def add_positions(lemma: Term) -> Term:
    r"""Let ``\A i \in D : n = i + s[i]`` also say where each value stands.  No trigger finds ``n - v``."""
    if not is_universal(lemma) or len(lemma.bounds) > 1:
        return lemma
    (index,), law = open_bind(lemma)
    if not is_builtin(law, "=") or index.domain is None:
        return lemma
    for total, mixed in permutations(law.args):
        if index.symbol in total.free or not is_builtin(mixed, "+") or ref(index.symbol) not in mixed.args:
            continue
        value = Bound(fresh("v"), builtin("Int"))
        place = builtin("-", total, ref(value.symbol))
        instance = builtin("=>", builtin("\\in", place, index.domain), instantiate(lemma, [place]))
        return builtin("/\\", lemma, forall([value], instance))
    return lemma
