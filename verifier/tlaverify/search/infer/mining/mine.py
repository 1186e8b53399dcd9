"""The candidates for lemmas, and the states that test them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import chain, islice, product
from typing import Final

from tlaverify.induction.evidence.splicing import Spliced, Splicer
from tlaverify.kernel.binders import forall, open_bind
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import Bind, Binder, Symbol, Term, builtin, is_builtin
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.traces.walks import Walks
from tlaverify.search.infer.mining.clauses import ClauseMiner
from tlaverify.search.infer.mining.conjectures import Conjectures
from tlaverify.search.infer.mining.counters import sum_counters
from tlaverify.search.infer.mining.literals import LiteralSet
from tlaverify.search.infer.mining.paths import Paths
from tlaverify.search.infer.mining.strengthening import guess_stronger_forms
from tlaverify.search.infer.mining.walks import list_numerals

WALK_SHARE: Final = 0.3
"""Of the usual length of walks.  With these, the conjectures cost less than the start of a learner."""
GROUP: Final = 20
"""The number of counterexamples against which candidates are compared.

Against a single one, many clauses fit by chance.
"""
_NODES_PER_CONJECTURE: Final = 10
"""The average cost of compiling a conjecture and testing it in a few states."""
_MAX_CONJECTURES: Final = 5
"""Each is tested in all reachable states, so only the best few are offered."""


class Mine:
    """What the searches for all goals of a system share.

    goals    the properties of the model.
    written  candidates from the user: hints, the other invariants, and the module's predicates.
    """

    def __init__(self, evidence: Sequence[Walks], goals: Sequence[Term], written: Sequence[Term]) -> None:
        self.evidence: Final = evidence
        self.system: Final = evidence[0].instance.system
        self.paths: Final = Paths(evidence)
        self.splicer: Final = Splicer(evidence, list_numerals(goals, self.system))
        self.remedies: Final[dict[tuple[Term, int], list[Term]]] = {}
        """The lemmas that were last chosen for a conjunct and an action.  Goals often share a conjunct."""
        self._goals, self._written = goals, written

    def is_true(self, formula: Term) -> bool:
        """Whether the formula is true in all known reachable states."""
        return all(walks.find_counterexample(formula) is None for walks in self.evidence)

    @cached_property
    def written(self) -> list[Term]:
        stronger = (self.list_stronger_forms(f) or split_universal(f) for f in self._written)
        return list(filter(self.is_true, dict.fromkeys(chain.from_iterable(stronger))))

    def list_stronger_forms(self, goal: Term) -> list[Term]:
        return list(filter(self.is_true, guess_stronger_forms(goal, self.system)))

    @cached_property
    def conjectures(self) -> Conjectures:
        return Conjectures(self.paths, self.evidence, self._goals)

    @cached_property
    def bounds(self) -> list[Term]:
        """The user's intervals, and the true claims that a variable bounds another number or a length."""
        found = [formula for formula in self.written if self._states_interval(formula)]
        roots = self.paths.roots.values()
        counters = [root.term for root in roots if all(isinstance(value, int) for _, value in root.values)]
        for path, counter in product((path for root in roots for path in root.list_descendants()), counters):
            kinds = {type(value) for _, value in path.values}
            if path.term != counter and kinds in ({int}, {tuple}):
                number = path.term if kinds == {int} else builtin("Len", path.term)
                claims = (path.quantify(builtin(order, number, counter)) for order in ("<", "<="))
                found += islice(filter(self.is_true, claims), 1)
        return found

    def _states_interval(self, formula: Term) -> bool:
        while isinstance(formula, Bind) and formula.binder is Binder.FORALL:
            formula = formula.body
        return is_builtin(formula, "\\in") and is_builtin(unfold_head(formula.args[1], self.system.own), "..")

    def find_conjectures(
        self, states: Sequence[Spliced], variables: set[Symbol], banned: set[Term]
    ) -> list[Term]:
        """True conjectures about these variables that exclude most of the states, the best first."""
        # Each instance compiles a formula anew, so a few states of one instance sift the many conjectures.
        few = spread([spliced for spliced in states if spliced.walks is states[0].walks])
        counts: dict[Term, int] = {}
        for formula, read in self.conjectures.variables.items():
            if (
                read <= variables
                and formula not in banned
                and self.splicer.select_satisfying([formula], few) != few
            ):
                counts[formula] = len(states) - len(self.splicer.select_satisfying([formula], states))
        charge(Operation.LEARNER_NODE, _NODES_PER_CONJECTURE * len(self.conjectures.variables))
        ranked = sorted(counts, key=lambda formula: -counts[formula])
        return list(islice(filter(self.is_true, ranked), _MAX_CONJECTURES))

    @cached_property
    def further_walks(self) -> list[Walks]:
        """More states, for guesses that have been fitted to the evidence."""
        return [walks.walk_further(WALK_SHARE) for walks in self.evidence]

    @cached_property
    def clauses(self) -> ClauseMiner:
        vocabulary = LiteralSet(self.paths, self.evidence, self._goals, sum_counters(self.paths))
        return ClauseMiner(vocabulary, self.evidence, self.further_walks)


def split_universal(formula: Term) -> Iterator[Term]:
    r"""``\A x : P`` and ``\A x : Q`` for ``\A x : P /\ Q``.  A needless part would need lemmas of its own."""
    if isinstance(formula, Bind) and formula.binder is Binder.FORALL and is_builtin(formula.body, "/\\"):
        bounds, body = open_bind(formula)
        yield from (forall(bounds, part) for whole in conjuncts(body) for part in split_universal(whole))
    else:
        yield formula


def spread(states: list[Spliced]) -> list[Spliced]:
    """At most half a group of the states, evenly spaced."""
    size = GROUP // 2
    return states[:: len(states) // size or 1][:size]
