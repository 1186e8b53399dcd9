r"""Quantifiers over large powersets: guess a single subset, and refine the guess with each model.

``\E S \in SUBSET T : P(S)`` is grounded with a single S that the solver chooses.  If S satisfies P, the
formula is true. If not, another subset may satisfy it.  So a model in which the formula is false is only a
guess.

``instances`` searches for a subset S0 that refutes the guess.  It returns a clause that excludes the guess
from all further models: if ``P(S0)`` is true, the formula is true.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from itertools import combinations, islice, product
from typing import TYPE_CHECKING, Any, Final

from tlaverify.encodings.finite.circuit import FALSE, TRUE, Lit
from tlaverify.encodings.finite.combine import TooLarge
from tlaverify.encodings.finite.environment import Env, SymbolicFrame
from tlaverify.encodings.finite.spaces import as_space
from tlaverify.encodings.finite.symbolic import Symbolic, SymbolicSet
from tlaverify.kernel.term import Bind, Binder, Symbol
from tlaverify.models.evaluate.values import Value

if TYPE_CHECKING:
    from tlaverify.encodings.finite.ground import Grounder

Domain = list[tuple[Any, Lit]]
"""The values of a bound variable, with their guards."""

_MAX_BASE_SIZE: Final = 10
"""A guess is checked against all subsets of this many elements."""
_MAX_ROWS: Final = 4_000
_MAX_LEARNED_CLAUSES: Final = 12
"""Each clause grounds the formula again for another subset, which enlarges the circuit."""


@dataclass(frozen=True, slots=True)
class Guess:
    r"""A quantifier that was grounded with a single subset.

    domains  the domains of its variables.
    bases    for a variable that ranges over a powerset, the base set.
    found    whether an instance determines the quantifier: it satisfies the body of \E, or violates the body
             of \A.
    """

    term: Bind
    env: Env
    frame: SymbolicFrame
    domains: tuple[Domain, ...]
    bases: dict[Symbol, Domain]
    found: Lit


def some_subset(grounder: Grounder, s: Symbolic) -> tuple[Domain, Domain]:
    """An unknown subset as a domain with a single element, and the base set.  Raises TooLarge."""
    space = as_space(s)
    if space is None or space.op != "SUBSET":
        raise TooLarge
    base = [(v, g) for v, g in grounder.items(space.parts[0]) if g != FALSE]
    chosen = {v: grounder.circuit.and_((g, grounder.circuit.new_input())) for v, g in base}
    return [(SymbolicSet(chosen), TRUE)], base


def instances(grounder: Grounder, true: Callable[[Lit], bool]) -> list[Lit]:
    """Return valid clauses that exclude the model described by ``true``. Raises TooLarge."""
    out: list[Lit] = []
    for guess in list(grounder.guesses):
        if not true(guess.found):
            out.extend(islice(_refuting_clauses(grounder, guess, true), _MAX_LEARNED_CLAUSES))
    return out


def _refuting_clauses(grounder: Grounder, guess: Guess, true: Callable[[Lit], bool]) -> Iterator[Lit]:
    symbols = [b.symbol for b in guess.term.bounds]
    columns = [
        _subsets(grounder, guess.bases[s], true) if s in guess.bases else [(v, g) for v, g in d if true(g)]
        for s, d in zip(symbols, guess.domains, strict=True)
    ]
    for row in islice(product(*columns), _MAX_ROWS):
        inner = {**guess.env, **dict(zip(symbols, (v for v, _ in row), strict=True))}
        body = grounder.formula(guess.term.body, inner, guess.frame)
        shown = body.fails if guess.term.binder is Binder.FORALL else body.holds
        instance = grounder.circuit.and_([shown, *(g for _, g in row)])
        if true(instance):
            yield grounder.circuit.or_((guess.found, -instance))


def _subsets(grounder: Grounder, base: Domain, true: Callable[[Lit], bool]) -> Domain:
    """The subsets of the set's elements in the model, small ones first."""
    held: list[tuple[Value, Lit]] = [(v, g) for v, g in base if true(g)][:_MAX_BASE_SIZE]
    return [
        (frozenset(v for v, _ in chosen), grounder.circuit.and_(g for _, g in chosen))
        for size in range(len(held) + 1)
        for chosen in combinations(held, size)
    ]
