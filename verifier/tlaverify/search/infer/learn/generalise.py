r"""Generalise literals about single elements to a lemma about all elements.

A lemma about one label is then widened to all labels at which it holds:

    pc[p] = "write" => lock = p   becomes   pc[p] \in {"read", "write", "release"} => lock = p

Without this step, mutual exclusion of n labels needs a lemma for each of their pairs.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from itertools import islice, permutations
from math import inf
from typing import Any, Final

from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.shapes import is_declared
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Str, Term, builtin, is_builtin
from tlaverify.search.infer.clauses.lemma import Guard, Lemma, Literal
from tlaverify.search.infer.grammar.vocabulary import AtomTable
from tlaverify.search.infer.learn.cover import NoMoreCovers, Refute
from tlaverify.search.infer.samples.atoms import Atom
from tlaverify.search.infer.samples.sample import Sample, list_ones

_MAX_VARIABLES: Final = 5
_MAX_RELATED: Final = 12
"""For each constant relation, at most this many tuples of a lemma's elements are tried as its arguments.

The ground instances of a lemma grow exponentially with its variables.
"""

_REFUTATIONS_PER_NODE: Final = 50
"""For the meter: looking through so many takes as long as one node."""


class Generaliser:
    """Makes the most general lemmas that hold in all samples.

    samples  a list to which the search may add samples; it must then call ``forget``.
    model    the states of the user's model. Atoms are evaluated there only for lemmas that pass all samples.
    """

    def __init__(self, samples: Sequence[Sample], model: Sample | None = None) -> None:
        self._samples, self._model = samples, model
        self.refuted_by_model = 0
        self._known: dict[tuple[Any, ...], Lemma | None] = {}

    def forget(self) -> None:
        """Discard all results, because there are new samples or atoms."""
        self._known.clear()

    def holds(self, lemma: Lemma) -> bool:
        """Whether the lemma is true in all known states."""
        if not all(lemma.holds_in(s) for s in self._samples):
            return False
        if self._model is None:
            return True
        self._model.extend(x.atom for x in lemma.literals)
        self.refuted_by_model += not (holds := lemma.holds_in(self._model))
        return holds

    def build_lemma(self, sample: Sample, row: int, cover: tuple[int, ...]) -> Lemma | None:
        """Generalise the cube that ``cover`` selects from ``row``. Returns None if a sample refutes it.

        First, each element becomes a variable.  Guards, and literals about constants such as
        ``<<a, b>> \\in Link``, state all relations between the elements.  Then it is generalised while it
        stays true in all samples: relations are dropped, and new variables replace single occurrences.
        """
        ground = sample, cover, row & sum(1 << bit for bit in cover)
        if ground not in self._known:
            first = _build_most_specific(sample, row, cover)
            if first.key not in self._known:
                self._known[first.key] = self._generalise(first) if self.holds(first) else None
            self._known[ground] = self._known[first.key]
        return self._known[ground]

    def find_refutation(self, sample: Sample, row: int, chosen: Sequence[int], others: int) -> int | None:
        """Find a sampled counterexample to a clause. Return the atoms on which it agrees with ``row``.

        chosen  the atoms of the clause.  The clause says that they never all have their values in ``row``,
                for any elements that satisfy the same guards and constant relations.
        others  the atoms to compare, as far as they are about the same elements.

        None if the clause is true.
        """
        elements, named = _list_elements(sample, chosen), sample.collect_elements(chosen)
        clause = _build_most_specific(sample, row, chosen)
        for known in self._samples:
            found = clause.find_violation(known)
            if found is None:
                continue
            values, state = found
            to = dict(zip(elements, values, strict=True))
            alike = sum(1 << bit for bit in chosen)
            for bit in (bit for bit in list_ones(others) if sample.named[bit] <= named):
                atom, own = sample.ground[bit]
                places = tuple(to[element] for element in zip(own, atom.sorts, strict=True))
                column = known.columns[known.index[atom.index, places]]
                if (column >> state & 1) == (row >> bit & 1):
                    alike |= 1 << bit
            return alike
        return None

    def _generalise(self, lemma: Lemma) -> Lemma:
        for literal in lemma.literals:
            if literal.atom in self._samples[0].relations:
                rest = Lemma(lemma.sorts, lemma.guards, [x for x in lemma.literals if x != literal])
                if len(rest.sorts) == len(lemma.sorts) and self.holds(rest):
                    lemma = rest
        for guard in lemma.guards:
            wider = Lemma(lemma.sorts, [g for g in lemma.guards if g != guard], lemma.literals)
            if len(wider.sorts) == len(lemma.sorts) and self.holds(wider):
                lemma = wider
        for guard in (g for g in lemma.guards if g.relation == "<"):  # processes are often numbered
            guards = [replace(g, relation="#") if g == guard else g for g in lemma.guards]
            if self.holds(wider := Lemma(lemma.sorts, guards, lemma.literals)):
                lemma = wider
        while len(lemma.sorts) < _MAX_VARIABLES:
            split = next((x for x in _list_splits(lemma) if self.holds(x)), None)
            if split is None:
                break
            lemma = split
        return lemma


def _list_elements(sample: Sample, cover: Iterable[int]) -> list[tuple[Any, Term]]:
    """The elements that the atoms mention, with their sorts."""
    ground = (sample.ground[bit] for bit in cover)
    return list(dict.fromkeys(e for atom, values in ground for e in zip(values, atom.sorts, strict=True)))


def _build_most_specific(sample: Sample, row: int, cover: Sequence[int]) -> Lemma:
    """The lemma with a variable for each element, and with all guards that the elements satisfy."""
    elements = _list_elements(sample, cover)
    literals = []
    for bit in cover:
        atom, values = sample.ground[bit]
        places = tuple(elements.index(e) for e in zip(values, atom.sorts, strict=True))
        literals.append(Literal(atom, places, bool(row >> bit & 1)))
    for atom in sample.relations:
        ways = permutations(range(len(elements)), len(atom.sorts))
        for chosen in islice(ways, _MAX_RELATED):
            if all(elements[i][1] == sort for i, sort in zip(chosen, atom.sorts, strict=True)):
                bit = sample.index[atom.index, tuple(elements[i][0] for i in chosen)]
                literals.append(Literal(atom, chosen, bool(row >> bit & 1)))
    guards = []
    for i, j in permutations(range(len(elements)), 2):
        (a, sort), (b, other) = elements[i], elements[j]
        if i < j and sort == other:
            if isinstance(a, int):
                guards.append(Guard("<", i, j) if a < b else Guard("<", j, i))
            else:
                guards.append(Guard("#", i, j))
        may_contain = isinstance(b, frozenset) and not isinstance(a, frozenset)
        if may_contain and any(a in s for s in sample.list_elements(other)):
            guards.append(Guard("\\in" if a in b else "\\notin", i, j))
    return Lemma([sort for _, sort in elements], guards, literals)


def _list_splits(lemma: Lemma) -> Iterable[Lemma]:
    """The variants of the lemma in which a new variable replaces one occurrence of a repeated variable."""
    places: defaultdict[int, list[tuple[int, int]]] = defaultdict(list)
    for k, literal in enumerate(lemma.literals):
        for i, variable in enumerate(literal.variables):
            places[variable].append((k, i))
    new = len(lemma.sorts)
    for variable, found in places.items():
        if len(found) < 2:
            continue
        for k, i in found:
            variables = list(lemma.literals[k].variables)
            variables[i] = new
            literals = list(lemma.literals)
            literals[k] = replace(literals[k], variables=tuple(variables))
            yield Lemma((*lemma.sorts, lemma.sorts[variable]), lemma.guards, literals)


def make_refuter(
    generaliser: Generaliser, sample: Sample, row: int, usable: int, limit: float = inf
) -> Refute:
    """Refute a clause in any sample and for any elements. Each refutation is reused for later clauses.

    A clause can be true of some elements only because one of them is special, such as the least number.
    Other elements then refute it, and each refutation also rules out similar clauses of ``usable`` atoms.

    limit  after this many refutations, the search for covers ends.
    """
    known: list[int] = []

    def refute(chosen: tuple[int, ...]) -> int | None:
        if len(known) >= limit:
            raise NoMoreCovers
        charge(Operation.LEARNER_NODE, len(known) // _REFUTATIONS_PER_NODE)
        bits = sum(1 << bit for bit in chosen)
        alike = next((a for a in reversed(known) if not bits & ~a), None)
        if alike is None:
            alike = generaliser.find_refutation(sample, row, chosen, usable)
            if alike is not None:
                known.append(alike)
        return alike

    return refute


def widen_labels(lemma: Lemma, table: AtomTable, holds: Callable[[Lemma], bool]) -> Lemma:
    """Widen each premise that compares a part of the state with a label. ``holds`` tests a lemma."""

    def occurs(atom: Atom) -> bool:
        return not holds(Lemma(atom.sorts, (), [Literal(atom, tuple(range(len(atom.sorts))), True)]))

    alone = len(lemma.literals) == 1
    for n, literal in enumerate(lemma.literals):
        if not literal.positive or (compared := _split_comparison(literal.atom)) is None:
            continue
        labels = []
        for atom in table.atoms:
            other = _split_comparison(atom) if atom.sorts == literal.atom.sorts else None
            if other is None or other[0] != compared[0]:
                continue
            if atom is literal.atom or (holds(_replace_atom(lemma, n, atom)) and (alone or occurs(atom))):
                labels.append(other[1])
        if len(labels) > 1:
            term = builtin("\\in", compared[0], builtin("{}", *labels))
            lemma = _replace_atom(lemma, n, table.adopt(replace(literal.atom, term=term)))
    return lemma


def _replace_atom(lemma: Lemma, n: int, atom: Atom) -> Lemma:
    literals = [replace(x, atom=atom) if i == n else x for i, x in enumerate(lemma.literals)]
    return Lemma(lemma.sorts, lemma.guards, literals)


def _split_comparison(atom: Atom) -> tuple[Term, Term] | None:
    """The two sides of an equation with a label: a string or a declared constant. None for other atoms."""
    if not is_builtin(atom.term, "="):
        return None
    subject, label = atom.term.args
    constant = is_declared(label) and not label.args
    return (subject, label) if isinstance(label, Str) or constant else None
