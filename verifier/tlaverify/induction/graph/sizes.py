"""Choose the theorems about finite sets and operators that a cell cites."""

from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache
from typing import Final

from tlaverify.induction.graph.cells import INIT, CellKey
from tlaverify.induction.graph.facts.operators import OPERATORS, find_uses, needs_theorems
from tlaverify.induction.problem.choices import ChoiceOperator
from tlaverify.induction.problem.finiteness import list_counted_sets
from tlaverify.induction.problem.folds import FoldCall
from tlaverify.induction.problem.formulas import uses_operator
from tlaverify.kernel.mentions import reached_subterms, symbols_in, variables_in
from tlaverify.kernel.rewrite import all_subterms
from tlaverify.kernel.term import Apply, Bind, Num, Term, conjunction, is_builtin, is_builtin_of
from tlaverify.models.systems.system import TransitionSystem


class SizeFacts:
    """``formulas`` has the rows of a graph by their names.

    matter  whether the proof may need facts about finite sets.  Assuming that a set is finite needs none.
    """

    def __init__(self, system: TransitionSystem, formulas: Mapping[str, Term]) -> None:
        self._system: Final = system
        definitions = system.definitions
        self._with_operators: Final = {
            name for name, f in formulas.items() if _needs_operator_facts(f, system)
        }
        equations = (t for t in all_subterms(system.assumed) if is_builtin(t, "="))
        pairs = [t for t in equations if Num(2) in t.args and mentions_sizes(t, system)]
        counted = symbols_in(conjunction(pairs), definitions)
        used = symbols_in(conjunction([system.next, *formulas.values()]), definitions) if pairs else ()
        self._assumes_two: Final = bool(pairs)
        self._uses_pair: Final = any(c in counted and c in used for c in system.constants)
        self._assumes_sizes: Final = any(any(list_counted_sets(f, definitions)) for f in system.assumed)
        self._formulas: Final = formulas
        self.matter: Final = self.occur_in((system.init, system.next, *formulas.values()))

    def occur_in(self, terms: Iterable[Term]) -> bool:
        """Like ``matter``, for a step about these terms."""
        return self._assumes_sizes or any(mentions_sizes(term, self._system) for term in terms)

    def are_counted_in(self, terms: Iterable[Term]) -> bool:
        """Whether the terms themselves mention cardinalities, finiteness or a sum over a set."""
        return any(
            _mentions_finite_sets(term, self._system) or _has_sum(term, self._system) for term in terms
        )

    def are_quantified_in(self, terms: Iterable[Term]) -> bool:
        """Whether the terms count a set that depends on a bound variable."""
        return any(isinstance(use, Bind) for term in terms for use in find_uses(term, self._system).values())

    def concern(self, conjunct: str) -> bool:
        """Whether the conjunct itself is about sizes."""
        return conjunct in self._formulas and _mentions_finite_sets(self._formulas[conjunct], self._system)

    def list_plain(self, key: CellKey) -> tuple[str, ...]:
        """The facts that are as cheap as an ASSUME, and that let the encodings without counts use one."""
        return ("TwoElements",) if self._uses_pair and key.column != INIT else ()

    def choose_first(self, key: CellKey, premises: Iterable[str] = ()) -> tuple[str, ...]:
        """The facts to begin with.  A set of two may also matter through another ASSUME."""
        facts = ("TwoElements",) if self._assumes_two and key.column != INIT else ()
        if self._with_operators & {key.conjunct, *premises}:
            return (*facts, OPERATORS)
        return facts

    def list_triggered(self, formulas: Iterable[Term]) -> Iterator[tuple[str, ...]]:
        """The groups of theorems that a failed step may need, by the shapes of the terms in its formulas.

        Names without ``FS_`` are theorems of ``laws/Counting.tla``, of which the proof gets a copy.
        """
        terms = list(reached_subterms(formulas, self._system.own))
        if any(_compares_sizes(term, self._system) for term in terms):
            yield ("SizesOfSubsets",)
        if any(_says_finite(term, self._system) for term in terms):
            yield "FS_EmptySet", "FS_AddElement", "FS_RemoveElement", "FS_Subset"
            yield "FS_EmptySet", "FS_Singleton", "FS_Union", "FS_Difference"


def _needs_operator_facts(formula: Term, system: TransitionSystem) -> bool:
    """The encoder knows the usual choices without bound variables."""
    uses = find_uses(formula, system).items()
    has_fold = any(isinstance(use, FoldCall) and needs_theorems(site, use, system) for site, use in uses)
    return has_fold or any(site.scope and isinstance(use, ChoiceOperator) for site, use in uses)


@lru_cache(512)  # each proposal asks for the same actions and assumptions
def mentions_sizes(term: Term, system: TransitionSystem) -> bool:
    """Whether the term mentions cardinalities, finiteness or an operator whose facts may need it."""
    return _mentions_finite_sets(term, system) or bool(find_uses(term, system))


def _has_sum(term: Term, system: TransitionSystem) -> bool:
    folds = (use for use in find_uses(term, system).values() if isinstance(use, FoldCall))
    return any(fold.over == "set" and fold.summand is not None for fold in folds)


def _mentions_finite_sets(term: Term, system: TransitionSystem) -> bool:
    return uses_operator(term, system.definitions, {"Cardinality", "IsFiniteSet"})


def _compares_sizes(term: Term, system: TransitionSystem) -> bool:
    """Whether the term compares two sizes, as in ``2 * Cardinality(votes) > Cardinality(Node)``."""
    return is_builtin_of(term, ("<", "<=")) and all(any(list_counted_sets(a, system.own)) for a in term.args)


def _says_finite(term: Term, system: TransitionSystem) -> bool:
    is_finite = isinstance(term, Apply) and term.op.name == "IsFiniteSet"
    return is_finite and bool(variables_in(term, system.definitions))
