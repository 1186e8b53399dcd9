"""Ground recursive operators, and the folds of the library without their recursion."""

from collections.abc import Sequence
from typing import Final, NamedTuple

from tlaverify.encodings.finite.circuit import Lit
from tlaverify.encodings.finite.combine import as_function
from tlaverify.encodings.finite.construct import construct, list_distinct
from tlaverify.encodings.finite.entries import list_domain, look_up
from tlaverify.encodings.finite.environment import PRIME, Env, SymbolicClosure, SymbolicFrame, SymbolicThunk
from tlaverify.encodings.finite.sequences import as_sequence
from tlaverify.encodings.finite.symbolic import (
    Choice,
    Elements,
    ListedFunction,
    Symbolic,
    SymbolicFunction,
    or_undefined,
    split,
)
from tlaverify.kernel.binders import fresh
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.term import Apply, Bind, Binder, Lambda, Symbol, Term, is_builtin, is_builtin_of, ref
from tlaverify.models.evaluate.values import Value
lazy from tlaverify.encodings.finite.ground import Grounder

_ABOUT_NEXT_STATE: Final = ("'", "UNCHANGED", "[]_", "<<>>_", "ENABLED", "\\cdot")
_MAX_SPLIT: Final = 256
"""A recursion ends only on concrete arguments, so it is grounded for up to so many of their values."""
_COMMUTATIVE: Final = ("+", "*", "\\cup", "\\cap", "/\\", "\\/")
_MAX_PERMUTED: Final = 4
"""A fold whose order matters is grounded for all orders of so many elements."""


def call_recursive(
    grounder: Grounder, operator: SymbolicClosure, arguments: Env, frame: SymbolicFrame
) -> Symbolic | None:
    """The value of a call.  Its arguments are evaluated first, or no two calls would share a result."""
    combine = grounder.combine
    columns: dict[Symbol, Sequence[tuple[Lit, Symbolic]]] = {}
    room = float(_MAX_SPLIT)
    for param in (param for param in operator.params if not param.arity):
        if _may_prime_argument(grounder, operator) or any(
            isinstance(a, SymbolicThunk) and a.mask & PRIME for a in arguments.values()
        ):
            break  # the body may read an argument in the other state
        argument = or_undefined(grounder.value(ref(param), arguments, frame))
        count = combine.count_alternatives(argument)
        is_split = count <= room and not isinstance(argument, SymbolicFunction)
        columns[param] = combine.alternatives(argument) if is_split else split(argument)
        room /= max(1, len(columns[param]))
    if grounder.depth >= grounder.limits.depth:
        grounder.cut(f"recursions end within {grounder.limits.depth} calls")
        return None
    # A recursion on concrete arguments is real, and may be deep.  Only the limit on formulas ends it.
    is_speculative = grounder.depth > 0 or not all(map(_is_concrete, columns.values()))
    grounder.depth += is_speculative
    try:
        cases = []
        for guard, row in combine.pair_up([*columns.values()]):
            env = {**operator.env, **arguments, **dict(zip(columns, row, strict=True))}
            cases.append((guard, grounder.value(operator.term, env, frame)))
        return combine.merge(cases)
    finally:
        grounder.depth -= is_speculative


def _may_prime_argument(grounder: Grounder, operator: SymbolicClosure) -> bool:
    """A circuit that only proposes counterexamples may overlook the primes on terms such as ``x'``."""
    if not operator.mask & PRIME:
        return False
    terms = reached_subterms([operator.term], grounder.definitions)
    return grounder.has_integers or any(is_builtin_of(t, _ABOUT_NEXT_STATE) and t.free for t in terms)


def _is_concrete(cases: Sequence[tuple[Lit, Symbolic]]) -> bool:
    return len(cases) == 1 and isinstance(cases[0][1], Value)


class _Fold(NamedTuple):
    """The positions of a fold's arguments.  The first is its operator, which takes the sum ``at`` 0 or 1."""

    at: int
    base: int
    over: int
    mapped: int | None = None


SET_FOLDS: Final = {
    ("Apalache", "ApaFoldSet"): _Fold(at=0, base=1, over=2),
    ("Folds", "MapThenFoldSet"): _Fold(at=1, base=1, over=4, mapped=2),
}
SEQUENCE_FOLDS: Final = {
    ("Apalache", "ApaFoldSeqLeft"): _Fold(at=0, base=1, over=2),
    ("SequencesExt", "FoldLeft"): _Fold(at=0, base=1, over=2),
    ("SequencesExt", "FoldRight"): _Fold(at=1, base=2, over=1),
}


BAG_SUM: Final = ("Bags", "BagCardinality")
"""Its definition is a function on all subsets of the domain."""


def add_values(grounder: Grounder, bag: ListedFunction) -> Symbolic | None:
    """The sum of a function's values.  If they are numbers, the order does not matter."""
    keys, defined = list_distinct(grounder, list_domain(bag.entries))
    total: Symbolic = 0
    for key, guard in keys:
        added = grounder.combine.merge([(guard, look_up(grounder, bag.entries, key)), (-guard, 0)])
        total = or_undefined(construct(grounder, "+", [total, or_undefined(added)]))
    return grounder.combine.restrict(total, defined)


def ground_fold(grounder: Grounder, term: Apply, env: Env, frame: SymbolicFrame) -> Symbolic | None:
    """The value of a fold; None if its definition must decide."""
    name = term.op.scope, term.op.name
    fold = SET_FOLDS.get(name) or SEQUENCE_FOLDS[name]
    params = grounder.definitions[term.op].params
    arguments = grounder.pass_arguments(params, term.args, env)
    over = or_undefined(grounder.value(term.args[fold.over], env, frame))
    total, element = fresh("total"), fresh("element")
    operand: Term = ref(element) if fold.mapped is None else Apply(params[fold.mapped], (ref(element),))
    step = Apply(params[0], (operand, ref(total)) if fold.at else (ref(total), operand))
    if any(isinstance(a, SymbolicClosure) and a.mask & PRIME for a in arguments.values()):
        return None  # the operator may prime its argument

    def add_up(elements: Elements, defined: Lit) -> Symbolic:
        so_far = or_undefined(grounder.value(term.args[fold.base], env, frame))
        for item, guard in elements:
            grown = grounder.value(step, {**arguments, total: so_far, element: item}, frame)
            so_far = or_undefined(grounder.combine.merge([(guard, grown), (-guard, so_far)]))
        return or_undefined(grounder.combine.restrict(so_far, defined))

    if name in SEQUENCE_FOLDS:
        cases = []
        for guard, case in split(over):
            if (f := as_function(case)) is not None:
                sequence = as_sequence(grounder, f)
                items = list(zip(sequence.items, sequence.there, strict=True))
                cases.append((guard, add_up(items[::-1] if fold.at else items, sequence.exact)))
        return or_undefined(grounder.combine.merge(cases))
    if fold.mapped is not None and not _chooses_an_element(term.args[3]):
        return None
    elements, defined = list_distinct(grounder, over)
    marker = SymbolicThunk(ref(total), {}, 0)
    operators = _list_accumulators(grounder, step, {**arguments, total: marker, element: Choice({})}, marker)
    depends_on_order = len(operators) > 1 or None in operators
    if depends_on_order and grounder.is_exact and len(elements) <= _MAX_PERMUTED:
        return None
    if depends_on_order and len(elements) > 1 and grounder.has_integers:
        if not all(isinstance(element, Value) for element, _ in elements):  # they cannot be sorted
            grounder.cut(f"{term.op.name} takes unknown elements in the order of the text")
        elif grounder.is_exact:
            grounder.cut(f"{term.op.name} takes the elements in TLC's order")
    return add_up(elements[::-1] if bool(fold.at) != grounder.descending else elements, defined)


def _chooses_an_element(term: Term) -> bool:
    r"""Whether it is ``LAMBDA s : CHOOSE x \in s : TRUE``."""
    if not isinstance(term, Lambda) or not isinstance(choice := term.body, Bind):
        return False
    is_from_argument = choice.bounds[0].domain == ref(term.params[0])
    return choice.binder is Binder.CHOOSE and is_from_argument and is_builtin(choice.body, "TRUE")


def _list_accumulators(grounder: Grounder, term: Term, env: Env, total: SymbolicThunk) -> set[str | None]:
    """The commutative operators with which the term adds something to ``total``; None for any other use.

    With only one such operator, the order of a fold does not matter.
    """

    def reads(part: Term, where: Env) -> bool:
        thunks = (t for symbol in part.free if isinstance(t := where.get(symbol), SymbolicThunk))
        return any(
            t is total or (isinstance(t, SymbolicClosure) and t.recursive) or reads(t.term, t.env)
            for t in thunks
        )

    term, env = grounder.unfold(term, env)
    if term is total.term:
        return set()
    if is_builtin(term, "IF") and not reads(term.args[0], env):
        return {*_list_accumulators(grounder, arm, env, total) for arm in term.args[1:]}
    if is_builtin_of(term, _COMMUTATIVE):
        reading = [operand for operand in term.args if reads(operand, env)]
        if len(reading) == 1:
            return {term.op.name} | _list_accumulators(grounder, reading[0], env, total)
    return {None}
