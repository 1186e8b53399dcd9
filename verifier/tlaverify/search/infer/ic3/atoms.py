r"""Fill the vocabulary: from the types, from the text, with comparisons of numbers, and with quantifiers.

Most lemmas about quorums are a guard that is *widened* by one literal.  From ``\A n \in Q : Voted(n, b)``
comes ``\A n \in Q : Voted(n, b) \/ ~Left(n, b)``, which says that the quorum can still vote.
"""

from collections.abc import Iterator, Sequence
from itertools import combinations, islice, product
from typing import Final

from tlaverify.kernel.binders import free_variables
from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.term import Apply, Symbol, Term, builtin, is_builtin, is_builtin_of, negation, ref
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.infer.ic3.cases import GuardedCase
from tlaverify.search.infer.ic3.layout import PartForm, PartLayout
from tlaverify.search.infer.ic3.numbers import add_number_atoms
from tlaverify.search.infer.ic3.regions import add_regions
from tlaverify.search.infer.ic3.sorts import NAT, RangeSorts
from tlaverify.search.infer.ic3.text_atoms import TextAtoms
from tlaverify.search.infer.ic3.vocabulary import (
    COMPARISON_COST,
    PART_COST,
    PLAIN_COST,
    SIDE_COST,
    CubeLiteral,
    Predicate,
    PredicateRole,
    PredicateVocabulary,
    QuantifiedCube,
)

_TEXT_COST: Final = 115
_QUANTIFIED_COST: Final = 170
"""A quantifier is harder for the prover than two more variables, and it more often fits by accident."""
_COUNTER_COST: Final = 200
"""For ``counter = i``.  A comparison says as much, and generalises better."""
_MAX_PARTS: Final = 6
"""The comparisons in one atom.  A longer guard may stay true, too, but the prover seldom follows why."""
_MAX_WIDENED: Final = 400
"""For one quantifier.  The cheapest literals come first."""


def collect_atoms(
    system: TransitionSystem,
    sorts: RangeSorts,
    layouts: Sequence[PartLayout],
    cases: Sequence[GuardedCase],
    goals: Sequence[Term],
) -> PredicateVocabulary:
    """``goals`` includes the hints.  Raises one of TOO_LARGE."""
    text = TextAtoms(sorts)
    for goal in goals:
        text.read_formula(goal, is_claim=True)
    for case in cases:
        text.read_case(case)
    parts = [part for layout in layouts for part in layout.walk()]
    vocabulary = PredicateVocabulary(sorts)
    _add_latches(vocabulary, parts)
    _add_sides(vocabulary, system)
    _add_equations(vocabulary, parts)
    add_number_atoms(vocabulary, parts, text, system, goals)
    for formula in map(sorts.generalise_heads, text.formulas):
        cost = _TEXT_COST if sorts.reads_state(formula) else SIDE_COST
        if (count := _count_parts(formula, system)) <= _MAX_PARTS:
            vocabulary.add_atom(formula, cost + PART_COST * max(0, count - 1))
    _add_projections(vocabulary, parts)
    _add_absences(vocabulary, parts)
    _add_widened(vocabulary, text.searches)
    add_regions(vocabulary, parts, cases)
    for sort in sorts.used:  # looking up a type may have added one
        vocabulary.add_distinct(sort)
    return vocabulary


def _count_parts(formula: Term, system: TransitionSystem) -> int:
    return sum(
        is_builtin_of(term, ("\\in", "=", "<", "<=")) for term in reached_subterms([formula], system.own)
    )


def _list_value_sorts(sorts: RangeSorts, part: PartLayout) -> list[Term]:
    """The sorts whose elements a single value may be."""
    return sorts.list_variable_sorts(part.patterns) if part.form is PartForm.SCALAR else []


def _add_latches(vocabulary: PredicateVocabulary, parts: Sequence[PartLayout]) -> None:
    sorts = vocabulary.sorts
    for part in parts:
        is_counter = not {NAT, builtin("Int")}.isdisjoint(_list_value_sorts(sorts, part))
        # The value of a constant function mostly brings further variables into a lemma.
        is_constant = not variables_in(part.path, sorts.definitions) and not part.path.free
        tests = part.list_tests()
        if (
            part.patterns == (builtin("TRUE"), builtin("FALSE"))
            and part.form is PartForm.SCALAR
            and not part.exists
        ):
            tests = [part.path]
        for pattern, test in zip(part.patterns, tests, strict=False):
            cost = SIDE_COST if is_constant else PLAIN_COST
            vocabulary.add_atom(
                test, _COUNTER_COST if is_counter and pattern.free else cost, PredicateRole.LATCH
            )


def _add_sides(vocabulary: PredicateVocabulary, system: TransitionSystem) -> None:
    """What tells the elements of the sorts apart in an instance, unless they are numbers."""
    sorts = vocabulary.sorts
    constants = [ref(c) for c in system.constants if not c.arity and sorts.is_fixed(ref(c))]
    for sort in sorts.used:
        vocabulary.add_distinct(sort)
    for sort in sorts.used:
        one = sorts.make_variable(sort)
        members = set() if sorts.is_number(sort) else set(sorts.list_members(sort))
        sides = [builtin("=", one, c) for c in constants if members & {*sorts.list_members(builtin("{}", c))}]
        if base := sorts.find_member_sort(sort):
            sides.append(builtin("\\in", sorts.make_variable(base), one))
        for other in sorts.used:
            if other != sort and not members.isdisjoint(sorts.list_members(other)):
                sides += builtin("=", one, sorts.make_variable(other)), builtin("\\in", one, other)
        for side in sides:
            vocabulary.add_atom(side, SIDE_COST)


def _add_equations(vocabulary: PredicateVocabulary, parts: Sequence[PartLayout]) -> None:
    """Two stored values of one sort may be equal."""
    sorts = vocabulary.sorts
    values = [(part.path, sort) for part in parts for sort in _list_value_sorts(sorts, part)]
    for number, (path, sort) in enumerate(values):
        for other, own in values[number:]:
            if own == sort and (other != path or path.free):
                vocabulary.add_atom(builtin("=", path, sorts.rename(other)), COMPARISON_COST)


def _add_projections(vocabulary: PredicateVocabulary, parts: Sequence[PartLayout]) -> None:
    """That a set has no element with certain fields.  In a lemma's conclusion, it has one."""
    for test in (test for part in parts if part.form is not PartForm.SCALAR for test in part.list_tests()):
        if (number := vocabulary.add_atom(test, PLAIN_COST, PredicateRole.LATCH)) is not None:
            sorts = vocabulary.predicates[number].sorts
            variables = tuple(range(len(sorts)))
            for count in range(1, len(sorts) + 1):
                for hidden in combinations(variables, count):
                    vocabulary.add_clause(
                        QuantifiedCube(sorts, (CubeLiteral(number, variables),)), hidden, _QUANTIFIED_COST
                    )


def _add_absences(vocabulary: PredicateVocabulary, parts: Sequence[PartLayout]) -> None:
    """That a sequence has no entry of some kind.  In a lemma's conclusion, it has one."""
    for sequence in (part for part in parts if part.form is PartForm.SEQUENCE):
        entries = (part for part in sequence.parts[0].walk() if part.form is PartForm.SCALAR)
        for test in (test for part in entries for test in part.list_tests()):
            if (number := vocabulary.add_atom(test, PLAIN_COST, PredicateRole.LATCH)) is not None:
                variables = free_variables(test)
                literal = CubeLiteral(number, tuple(range(len(variables))))
                hidden = [n for n, variable in enumerate(variables) if variable not in sequence.path.free]
                cube = QuantifiedCube(vocabulary.predicates[number].sorts, (literal,))
                vocabulary.add_clause(cube, hidden, _QUANTIFIED_COST)


def _add_widened(vocabulary: PredicateVocabulary, searches: Sequence[tuple[Apply, list[Term]]]) -> None:
    sorts = vocabulary.sorts
    numbered = enumerate(vocabulary.predicates)
    atoms = [(n, p) for n, p in numbered if p.term is not None and variables_in(p.term, sorts.definitions)]
    atoms.sort(key=lambda pair: pair[1].cost)
    bases = {sort: sorts.find_member_sort(sort) for sort in sorts.used}
    members = [(sorts.make_variable(base), sorts.make_variable(sort)) for sort, base in bases.items() if base]
    members = [pair for pair in members if not sorts.is_powerset(sorts.of[pair[1].op])]
    selections: list[tuple[Apply, list[Term]]] = [
        (member, [builtin("\\in", member, quorum)]) for member, quorum in members
    ]
    for variable, conditions in searches:
        constant = [one for one in conditions if not variables_in(one, sorts.definitions)]
        if constant and constant != conditions:
            selections.append((variable, constant))
    seen = set()
    for is_selection, found in ((False, searches), (True, selections)):
        for variable, conditions in found:
            cube = _read_cube(vocabulary, variable.op, conditions)
            if cube is None or (cube, is_selection) in seen:
                continue
            seen.add((cube, is_selection))
            for longer in islice(_extend(cube, atoms, is_selection), _MAX_WIDENED):
                own = [vocabulary.predicates[literal.predicate].cost for literal in longer.literals]
                parts = sum(PART_COST + max(0, cost - PLAIN_COST) for cost in own)
                vocabulary.add_clause(longer, [0], _QUANTIFIED_COST - PART_COST + parts)


def _read_cube(
    vocabulary: PredicateVocabulary, first: Symbol, conditions: Sequence[Term]
) -> QuantifiedCube | None:
    """The conditions as a cube, in which this variable has the index 0."""
    variables = list(dict.fromkeys([first, *(v for one in conditions for v in free_variables(one))]))
    literals = []
    for condition in conditions:
        if (number := vocabulary.add_atom(condition, _TEXT_COST + PART_COST)) is None:
            return None
        own = free_variables(
            vocabulary.sorts.require_entries(negation(condition) if is_builtin(condition, "~") else condition)
        )
        literals.append(CubeLiteral(number, tuple(map(variables.index, own))))
    return QuantifiedCube(tuple(vocabulary.sorts.of[variable] for variable in variables), tuple(literals))


def _extend(
    cube: QuantifiedCube, atoms: Sequence[tuple[int, Predicate]], has_own_variables: bool
) -> Iterator[QuantifiedCube]:
    """The cube with one more literal about its first variable.  Its other arguments are new or old."""
    taken = {literal.variables: literal.predicate for literal in cube.literals}
    for number, predicate in atoms:
        if has_own_variables:
            for place in (n for n, sort in enumerate(predicate.sorts) if sort == cube.sorts[0]):
                new = [*range(len(cube.sorts), len(cube.sorts) + len(predicate.sorts) - 1)]
                literal = CubeLiteral(number, (*new[:place], 0, *new[place:]))
                sorts = (*cube.sorts, *predicate.sorts[:place], *predicate.sorts[place + 1 :])
                yield QuantifiedCube(sorts, (*cube.literals, literal))
            continue
        columns = ([v for v, own in enumerate(cube.sorts) if own == sort] for sort in predicate.sorts)
        for row in product(*columns):
            if 0 in row and taken.get(row) not in (number, predicate.opposite):
                yield QuantifiedCube(cube.sorts, (*cube.literals, CubeLiteral(number, row)))
