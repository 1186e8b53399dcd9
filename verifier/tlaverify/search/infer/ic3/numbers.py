"""Atoms that order the stored numbers, and the text's offsets, counts and sums, without naming values.

Only numbers of one *kind* are compared.  A ticket and the number of a process are both integers, but a lemma
that relates them holds by accident.  Two kinds merge where the text compares or assigns them.
"""

from collections.abc import Iterator, Sequence
from itertools import combinations, permutations
from typing import Final

from tlaverify.induction.problem.formulas import list_constants
from tlaverify.induction.problem.types import INDICES
from tlaverify.kernel.binders import free_variables
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.rewrite import children, subterms
from tlaverify.kernel.shapes import is_declared
from tlaverify.kernel.term import Apply, Num, Symbol, Term, builtin, is_builtin, is_builtin_of
from tlaverify.models.systems.numerals import numerals_in
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.infer.ic3.layout import PartForm, PartLayout
from tlaverify.search.infer.ic3.sorts import RangeSorts
from tlaverify.search.infer.ic3.text_atoms import TextAtoms
from tlaverify.search.infer.ic3.vocabulary import (
    COMPARISON_COST,
    PART_COST,
    SIDE_COST,
    PredicateRole,
    PredicateVocabulary,
)

_PIN_COST: Final = 300
_COMPUTED_COST: Final = 2 * PART_COST
"""Among few small numbers, ``x <= y + 1`` often holds by accident."""
_PINNED: Final = (builtin("-.", Num(1)), *map(Num, range(17)))
"""No circuit has larger numbers, apart from those that a constant or a numeral names."""


class NumberKinds:
    """A kind is a class of sorts, numeric constants, and operators such as Cardinality."""

    def __init__(self, sorts: RangeSorts, text: TextAtoms) -> None:
        self._sorts: Final = sorts
        self._parents: Final[dict[Term, Term]] = {}
        numeric = [sort for sort in sorts.used if sort != INDICES and sorts.is_number(sort)]
        for pair in combinations(numeric, 2):  # such as 0..Max and 1..Max, or Nat and Int
            one, other = ({*list_constants(sort, sorts.definitions)} for sort in pair)
            if one == other:
                self._merge(pair)
        for sides in text.related:
            self._merge([source for side in sides for source in self._list_sources(side)])
        for entry in (
            term for formula in text.formulas for term in subterms(formula) if is_builtin(term, "APPLY")
        ):
            keys = (key for type_ in sorts.list_types(entry.args[0]) for key in sorts.list_keys(type_))
            if not is_builtin(entry.args[1], "<<>>"):
                self._merge(
                    [source for term in (entry.args[1], *keys) for source in self._list_sources(term)]
                )

    def _find_root(self, source: Term) -> Term:
        while source in self._parents:
            source = self._parents[source]
        return source

    def _merge(self, sources: Sequence[Term]) -> None:
        roots = list(dict.fromkeys(map(self._find_root, sources)))
        self._parents.update((root, roots[0]) for root in roots[1:])

    def _list_sources(self, term: Term) -> Iterator[Term]:
        """What gives a number its kind; nothing for a numeral, or for a value that is no number."""
        sorts = self._sorts
        head = unfold_head(term, sorts.definitions)
        if types := sorts.list_types(head):
            patterns = (
                pattern
                for type_ in types
                if not sorts.is_structure(type_)
                for pattern in sorts.list_patterns(type_)
            )
            yield from filter(sorts.is_number, sorts.list_variable_sorts(patterns))
        elif is_builtin(head, "Len"):
            yield INDICES
        elif is_builtin_of(head, ("+", "-", "*", "\\div", "%", "IF")):
            for part in head.args[1:] if is_builtin(head, "IF") else head.args:
                yield from self._list_sources(part)
        elif is_declared(head):
            yield from [head] if sorts.is_number(builtin("{}", head)) else []
        elif isinstance(term, Apply) and term.op in sorts.definitions and term.args:
            yield Apply(term.op, tuple(Num(0) for _ in term.args))

    def are_comparable(self, one: Term, other: Term) -> bool:
        kinds = set(map(self._find_root, self._list_sources(one)))
        return not kinds.isdisjoint(map(self._find_root, self._list_sources(other)))


def add_number_atoms(
    vocabulary: PredicateVocabulary,
    parts: Sequence[PartLayout],
    text: TextAtoms,
    system: TransitionSystem,
    goals: Sequence[Term],
) -> None:
    sorts = vocabulary.sorts
    numerals = numerals_in(system, [system.init, system.next, *goals])
    queues = _find_queues(system, goals)
    kinds = NumberKinds(sorts, text)
    numeric = list(filter(sorts.is_number, sorts.used))
    known = (sorts.generalise_heads(term) for term in text.numbers if term.free <= sorts.of.keys())
    computed = [term for term in known if not sorts.list_types(term)]
    limits = [term for term in computed if sorts.is_fixed(term) and not isinstance(term, Num)]
    sequences = (part.path for part in parts if part.form is PartForm.SEQUENCE)
    lengths = [builtin("Len", one) for one in sequences if queues.isdisjoint(system.find_variables(one))]
    for sort in numeric:
        one = sorts.make_variable(sort)
        for other in (*map(sorts.make_variable, numeric), *limits):
            if kinds.are_comparable(one, other):
                vocabulary.add_atom(builtin("<=", one, other), SIDE_COST)
                vocabulary.add_atom(builtin("=", one, other), SIDE_COST)
        for numeral in numerals if lengths or sort != INDICES or not queues else ():
            vocabulary.add_atom(builtin("=", one, numeral), SIDE_COST + PART_COST)
        for pin in _PINNED:
            vocabulary.add_atom(builtin("=", one, pin), _PIN_COST, PredicateRole.PIN)

    scalars = [part for part in parts if part.form is PartForm.SCALAR]
    stored = [
        part.path for part in scalars if any(map(sorts.is_number, sorts.list_variable_sorts(part.patterns)))
    ]
    stored += lengths
    # A stored number is compared with a variable only if such variables select a message or an entry.
    keys = (pattern for part in parts if part.path not in stored for pattern in part.patterns)
    selecting = {sorts.of[variable] for key in keys for variable in free_variables(key)}
    variables = [sorts.make_variable(sort) for sort in numeric if sort in selecting]
    measures = [term for term in computed if sorts.reads_state(term) and not is_builtin(term, "Len")]
    for term in (*stored, *measures):
        others = [sorts.rename(other) for other in (*stored, *measures, *limits, *variables)]
        for other in (*(other for other in others if kinds.are_comparable(term, other)), *numerals):
            offsets = sum(_is_computed(side) for side in (term, other))
            for pair in permutations((term, other)) if term != other else ():
                vocabulary.add_atom(builtin("<=", *pair), COMPARISON_COST + _COMPUTED_COST * offsets)


def _find_queues(system: TransitionSystem, goals: Sequence[Term]) -> set[Symbol]:
    """The variables whose sequences lose their heads, and whose lengths nothing reads.

    Each step shifts their entries, so a lemma about one length or position needs another about the next.
    """
    terms = reached_subterms([system.next, *goals], system.own)
    calls = [term for term in terms if is_builtin_of(term, ("Tail", "Len"))]
    shifted = system.find_variables(*(call for call in calls if is_builtin(call, "Tail")))
    return shifted - system.find_variables(*(call for call in calls if is_builtin(call, "Len")))


def _is_computed(term: Term) -> bool:
    return any(children(term)) and not is_builtin_of(term, ("APPLY", "Len"))
