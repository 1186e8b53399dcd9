"""Ground the constructors of sets and functions."""

from collections.abc import Sequence
from itertools import product
from math import prod
from typing import Final

from tlaverify.encodings.finite.circuit import FALSE, Lit
from tlaverify.encodings.finite.combine import make_function
from tlaverify.encodings.finite.construct import MAX_COMBINATIONS, list_if_small
from tlaverify.encodings.finite.environment import Env, SymbolicFrame, bind_row
from tlaverify.encodings.finite.quantifiers import ground_domains
from tlaverify.encodings.finite.spaces import as_space
from tlaverify.encodings.finite.symbolic import (
    Elements,
    Entry,
    ListedFunction,
    RecursiveFunction,
    Space,
    Symbolic,
    TooLarge,
    or_undefined,
)
from tlaverify.kernel.rewrite import children, conjuncts
from tlaverify.kernel.term import Apply, Bind, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.evaluate.values import Value
lazy from tlaverify.encodings.finite.ground import Grounder

_WELL_DEFINED: Final = "each recursive function is well defined"


def ground_filter(grounder: Grounder, term: Bind, env: Env, frame: SymbolicFrame) -> Symbolic | None:
    x, (base,) = term.bounds[0].symbol, ground_domains(grounder, term, env, frame)
    space = Space("filter", (base,), lambda element: grounder.formula(term.body, {**env, x: element}, frame))
    for part in conjuncts(term.body):
        if is_builtin(part, "<=") and _is_size_of(part.args[0], x) and x not in part.args[1].free:
            limit = grounder.value(part.args[1], env, frame)
            is_length = is_builtin(part.args[0], "Len")
            # Cardinality says nothing about an infinite set.
            is_finite = is_length or any(_is_call(p, "IsFiniteSet", x) for p in conjuncts(term.body))
            over = as_space(grounder, base)
            if isinstance(limit, int) and is_finite and over and (over.op == "Seq") == is_length:
                space.most = max(0, limit) if over.op in ("Seq", "SUBSET") else None
    return list_if_small(grounder, space)


def _is_size_of(term: Term, x: Symbol) -> bool:
    return term == builtin("Len", ref(x)) or _is_call(term, "Cardinality", x)


def _is_call(term: Term, name: str, x: Symbol) -> bool:
    is_operator = isinstance(term, Apply) and (term.op.scope, term.op.name) == ("FiniteSets", name)
    return is_operator and tuple(children(term)) == (ref(x),)


def list_images(grounder: Grounder, term: Bind, env: Env, frame: SymbolicFrame) -> tuple[Elements, Lit]:
    r"""The values of e in ``{e : x \in S}``, and the condition that they are all."""
    columns = [grounder.list_elements(domain) for domain in ground_domains(grounder, term, env, frame)]
    images: Elements = []
    for row, guard in list_rows(grounder, [elements for elements, _ in columns]):
        images.append((or_undefined(grounder.value(term.body, bind_row(term, row, env), frame)), guard))
    return images, grounder.circuit.and_(defined for _, defined in columns)


def ground_image(grounder: Grounder, term: Bind, env: Env, frame: SymbolicFrame) -> Symbolic | None:
    images, defined = list_images(grounder, term, env, frame)
    return grounder.combine.restrict(grounder.combine.make_set(images), defined)


def ground_function(
    grounder: Grounder, term: Bind, env: Env, frame: SymbolicFrame, itself: Symbol | None = None
) -> Symbolic | None:
    """``[x \\in S |-> e]``.  In a recursive definition, e calls the function ``itself``."""
    domains = ground_domains(grounder, term, env, frame)
    if grounder.combine.has_entries and itself is None and len(domains) == 1:
        elements, is_whole = grounder.list_elements(domains[0])
        if not all(isinstance(element, Value) for element, _ in elements):
            return grounder.combine.restrict(_ground_entries(grounder, term, elements, env, frame), is_whole)
    columns = [grounder.list_keys(domain) for domain in domains]
    rows = list_rows(grounder, [list(keys.items()) for keys, _ in columns])
    arguments: dict[Value, tuple[Value, ...]] = {row[0] if len(row) == 1 else row: row for row, _ in rows}
    domain = dict(zip(arguments, (guard for _, guard in rows), strict=True))
    table: dict[Value, Symbolic | None] = {}

    def compute(key: Value) -> Symbolic:
        if key not in table:
            table[key] = None
            table[key] = or_undefined(grounder.value(term.body, bind_row(term, arguments[key], env), frame))
        if table[key] is None:  # then the equation may have no solution, and TLA+ says nothing of any value
            grounder.cut(_WELL_DEFINED)
        return or_undefined(table[key])

    if itself is not None:
        if _is_used_whole(itself, term.body):  # ``compute`` would not see such a cycle
            grounder.cut(_WELL_DEFINED)
        env = {**env, itself: RecursiveFunction(domain, compute)}
    made = make_function({key: compute(key) for key in domain}, domain)
    return grounder.combine.restrict(made, grounder.circuit.and_(defined for _, defined in columns))


def _ground_entries(
    grounder: Grounder, term: Bind, keys: Elements, env: Env, frame: SymbolicFrame
) -> ListedFunction:
    guards: dict[Symbolic, list[Lit]] = {}
    for key, guard in keys:  # a union of two domains has their common keys twice
        guards.setdefault(key, []).append(guard)
    entries = []
    for key, own in guards.items():
        value = grounder.value(term.body, bind_row(term, [key], env), frame)
        entries.append(Entry(key, or_undefined(value), grounder.circuit.or_(own)))
    return ListedFunction(entries)


def _is_used_whole(function: Symbol, term: Term) -> bool:
    """Whether the term does anything with the function but apply it."""
    if is_builtin(term, "APPLY") and term.args[0] == ref(function):
        return any(_is_used_whole(function, argument) for argument in term.args[1:])
    return term == ref(function) or any(_is_used_whole(function, child) for child in children(term))


def list_rows[T](
    grounder: Grounder, columns: Sequence[Sequence[tuple[T, Lit]]]
) -> list[tuple[tuple[T, ...], Lit]]:
    if prod(map(len, columns)) > MAX_COMBINATIONS:
        raise TooLarge
    rows = (
        (tuple(v for v, _ in row), grounder.circuit.and_([g for _, g in row])) for row in product(*columns)
    )
    return [(row, guard) for row, guard in rows if guard != FALSE]
