r"""Ground quantifiers.

A small domain is expanded.  For a large or infinite one, ``\E x \in S : P(x)`` becomes
``P(w) \/ P(t1) \/ ... \/ P(tn)``, where the *witness* w is an unknown element of S, and the t are some
elements.  For the right value of w, this has the quantifier's truth value, so no real model is lost.  With a
wrong w, a model may take a true quantifier for false.  ``list_refinements`` then finds further instances.
"""

from collections.abc import Iterator, Sequence
from itertools import combinations, islice, product
from math import inf, prod
from typing import Final

from msgspec import Struct

from tlaverify.encodings.finite.circuit import FALSE, TRUE, Assignment, Lit
from tlaverify.encodings.finite.combine import MAX_ELEMENTS, SETS, as_function
from tlaverify.encodings.finite.construct import MAX_COMBINATIONS, construct
from tlaverify.encodings.finite.elements import pick_witness
from tlaverify.encodings.finite.environment import Env, SymbolicFrame, bind_row
from tlaverify.encodings.finite.spaces import as_space, estimate_size
from tlaverify.encodings.finite.symbolic import (
    NEVER,
    Elements,
    Space,
    Symbolic,
    SymbolicInt,
    Ternary,
    TooLarge,
    decode,
    negate,
    or_undefined,
    two_valued,
)
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import Bind, Binder, Symbol, is_builtin
from tlaverify.models.evaluate.binders import membership_guards
from tlaverify.models.evaluate.lazy import INT, NAT
from tlaverify.models.evaluate.values import Value
lazy from tlaverify.encodings.finite.ground import Grounder

_MAX_EXPANDED: Final = 256
"""With an SMT solver at hand, a larger powerset or set of functions gets a witness."""
_MAX_BASE_SIZE: Final = 10
"""A model is checked against all subsets of this many elements."""
_MAX_ROWS: Final = 4_000
_MAX_REFINEMENTS: Final = 12
"""Each grounds the formula again for another subset, which enlarges the circuit."""

_Domain = list[tuple[Symbolic, Ternary]]


class Witnessed(Struct, frozen=True):
    r"""A quantifier that was grounded with a witness.

    found  whether an instance satisfies the body of \E, or violates the body of \A.
    """

    term: Bind
    env: Env
    frame: SymbolicFrame
    domains: Sequence[Symbolic]
    found: Lit


def ground_domains(grounder: Grounder, term: Bind, env: Env, frame: SymbolicFrame) -> list[Symbolic]:
    """The set for each bound variable.  Without one, an exact grounder knows nothing of its values."""
    guards = membership_guards(term)
    everything = None if grounder.has_integers else frozenset(grounder.everything)
    domains = [bound.domain or guards.get(bound.symbol) for bound in term.bounds]
    if everything is None and None in domains:
        grounder.give_up(term)
    return [or_undefined(everything if d is None else grounder.value(d, env, frame)) for d in domains]


def ground_quantifier(grounder: Grounder, term: Bind, env: Env, frame: SymbolicFrame) -> Ternary:
    domains = ground_domains(grounder, term, env, frame)
    large = [_is_large(grounder, domain) for domain in domains]
    if any(large):  # the witnesses of several powersets belong together
        large = [
            own or _find_base(grounder, domain) is not None
            for own, domain in zip(large, domains, strict=True)
        ]
    columns: list[_Domain] = []
    conditions = []
    for index, (bound, domain) in enumerate(zip(term.bounds, domains, strict=True)):
        if large[index]:
            largest = _find_largest_solution(grounder, term, domains, index, (env, frame))
            others = _list_instances(grounder, domain) if largest is None else [largest]
            columns.append(
                [(v, grounder.member(v, domain)) for v in (pick_witness(grounder, domain), *others)]
            )
        else:
            elements, defined = grounder.list_elements(domain)
            conditions.append(defined)
            columns.append(
                [(v, two_valued(g)) for v, g in keep_relevant(grounder, term, bound.symbol, elements)]
            )
    if prod(map(len, columns)) > MAX_COMBINATIONS:
        raise TooLarge
    parts: list[Ternary] = []
    for row in product(*columns):
        parts.append(_ground_instance(grounder, term, row, env, frame))
        if parts[-1].holds == TRUE:
            break
    found = grounder.combine.cases([(grounder.circuit.and_(conditions), grounder.combine.any_of(parts))])
    if any(large):
        grounder.witnessed.append(Witnessed(term, env, frame, domains, -found.fails))
    return negate(found) if term.binder is Binder.FORALL else found


def _ground_instance(
    grounder: Grounder, term: Bind, row: Sequence[tuple[Symbolic, Ternary]], env: Env, frame: SymbolicFrame
) -> Ternary:
    r"""That the values are in their domains, and satisfy the body of \E or violate the body of \A."""
    guards = [guard for _, guard in row]
    if NEVER in guards:
        return NEVER
    body = grounder.formula(term.body, bind_row(term, [value for value, _ in row], env), frame)
    shown = negate(body) if term.binder is Binder.FORALL else body
    return NEVER if shown == NEVER else grounder.combine.all_of([*guards, shown])


def keep_relevant(grounder: Grounder, term: Bind, x: Symbol, elements: Elements) -> Elements:
    """The elements without those that violate a condition on x alone, such as ``m.type = "1a"``."""
    body = term.body
    if term.binder is Binder.FORALL:
        if not is_builtin(body, "=>"):
            return elements
        body = body.args[0]
    for condition in conjuncts(body):
        if condition.free == {x} and not grounder.dependencies.of(condition).mask:
            elements = [
                (v, g) for v, g in elements if grounder.formula(condition, {x: v}, grounder.nowhere) != NEVER
            ]
    return elements


def _is_large(grounder: Grounder, domain: Symbolic) -> bool:
    if isinstance(domain, SETS) or (grounder.limits.numbers and domain in (NAT, INT)):
        return False
    if grounder.has_integers:
        space = as_space(grounder, domain)
        is_exponential = space is not None and space.op in ("SUBSET", "[->]")
        return estimate_size(grounder, domain) > (_MAX_EXPANDED if is_exponential else MAX_ELEMENTS)
    base = _find_base(grounder, domain)
    return base is not None and 2 ** len(grounder.list_elements(base)[0]) > MAX_ELEMENTS


def _find_base(grounder: Grounder, domain: Symbolic) -> Symbolic | None:
    """S for ``SUBSET S``."""
    space = as_space(grounder, domain)
    return space.parts[0] if space is not None and space.op == "SUBSET" else None


def _list_instances(grounder: Grounder, domain: Symbolic) -> list[Symbolic]:
    """The values that decide most quantifiers: the whole and the empty set, or small numbers and the ends."""
    if (base := _find_base(grounder, domain)) is not None:
        return [base, frozenset()] if estimate_size(grounder, base) <= MAX_ELEMENTS else [frozenset()]
    numbers: list[Symbolic] = [n for n in grounder.integers if grounder.member(n, domain).holds != FALSE]
    ends = domain.parts if isinstance(domain, Space) and domain.op == ".." else ()
    return [*dict.fromkeys((*numbers, *ends))]


def _find_largest_solution(
    grounder: Grounder, term: Bind, domains: Sequence[Symbolic], index: int, where: tuple[Env, SymbolicFrame]
) -> Symbolic | None:
    r"""For ``\E A \in SUBSET S : v = F(A)``, the set of all x for which ``F({x})`` is a part of v.

    Apalache's users write types so.  If F distributes over unions, this set is a solution whenever one
    exists.
    """
    env, frame = where
    symbols, bases = [bound.symbol for bound in term.bounds], [_find_base(grounder, d) for d in domains]
    base = bases[index]
    if not is_builtin(term.body, "=") or None in bases:
        return None
    if base is None or estimate_size(grounder, base) == inf:
        return None
    given, built = sorted(term.body.args, key=lambda side: not side.free.isdisjoint(symbols))
    if not given.free.isdisjoint(symbols):
        return None
    whole, chosen = grounder.value(given, env, frame), []
    for element, guard in grounder.list_elements(base)[0]:
        inner: Env = {**env, **dict.fromkeys(symbols, frozenset())}
        inner[symbols[index]] = or_undefined(grounder.combine.make_set([(element, TRUE)]))
        fits = _is_part(grounder, or_undefined(grounder.value(built, inner, frame)), or_undefined(whole))
        chosen.append((element, grounder.circuit.and_((guard, fits))))
    grounder.witnesses.append(or_undefined(grounder.combine.make_set(chosen)))
    return grounder.witnesses[-1]


def _is_part(grounder: Grounder, part: Symbolic, whole: Symbolic) -> Lit:
    """Inclusion of sets, also inside functions."""
    if (f := as_function(part)) is None:
        return -grounder.relations.subset(part, whole).fails
    others = {key: or_undefined(construct(grounder, "APPLY", [whole, key])) for key in f.items}
    return grounder.circuit.and_([_is_part(grounder, f.items[key], other) for key, other in others.items()])


def list_refinements(grounder: Grounder, model: Assignment) -> list[Lit]:
    """Literals that are false in the model, but true whenever all witnesses are right.  Raises TooLarge."""
    doubtful = [quantifier for quantifier in grounder.witnessed if not model.holds(quantifier.found)]
    return [lit for q in doubtful for lit in islice(_refute_witness(grounder, q, model), _MAX_REFINEMENTS)]


def _refute_witness(grounder: Grounder, quantifier: Witnessed, model: Assignment) -> Iterator[Lit]:
    columns = [_list_present(grounder, domain, model) for domain in quantifier.domains]
    decoded = {unknown: decode(unknown, model) for column in columns for unknown in column}
    harmless = set()  # a state has hundreds of unknown numbers, but a small model has few different ones
    for chosen in islice(product(*columns), _MAX_ROWS):
        if (values := tuple(decoded[unknown] for unknown in chosen)) in harmless:
            continue
        row = [(v, grounder.member(v, domain)) for v, domain in zip(chosen, quantifier.domains, strict=True)]
        instance = _ground_instance(grounder, quantifier.term, row, quantifier.env, quantifier.frame).holds
        if model.holds(instance):
            yield grounder.circuit.or_((quantifier.found, -instance))
        else:
            harmless.add(values)


def _list_present(grounder: Grounder, domain: Symbolic, model: Assignment) -> list[Symbolic]:
    """The elements of a domain in the model; for a powerset, small ones first."""
    if (base := _find_base(grounder, domain)) is not None:
        present = [v for v in _list_present(grounder, base, model) if isinstance(v, Value)][:_MAX_BASE_SIZE]
        return [frozenset(own) for size in range(len(present) + 1) for own in combinations(present, size)]
    if _is_large(grounder, domain):
        elements = (element for element, guard in grounder.sparse_elements if model.holds(guard))
        return [*map(SymbolicInt, grounder.circuit.integer_inputs), *elements]
    return [element for element, guard in grounder.list_elements(domain)[0] if model.holds(guard)]
