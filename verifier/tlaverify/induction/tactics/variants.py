"""Messages as the users of Apalache write them: variants, in sets that are generated from records."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import permutations
from typing import TypeGuard

from msgspec import Struct

from tlaverify.check.proofs.draft import ByProof
from tlaverify.induction.tactics.notation import Notation, find_module_name
from tlaverify.induction.tactics.sets import VARIANTS
from tlaverify.kernel.binders import bind, forall, fresh, open_bind
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.shapes import is_existential, is_function
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    ref,
)


class GeneratedType(Struct, frozen=True):
    r"""``\E A \in SUBSET U, ... : variable = value``, where each element of A adds its own message."""

    sets: tuple[Bound, ...]
    universes: tuple[Term, ...]
    variable: Term
    value: Term

    def build(self, sets: Iterable[Term]) -> Term:
        return substitute(self.value, {bound.symbol: own for bound, own in zip(self.sets, sets, strict=True)})

    def state_bounds(self, notation: Notation) -> Iterator[Term]:
        """The variable's domains and its largest value.  For A, a solver would invent ever more elements."""
        for scope, entry, largest in _list_entries(self.variable, self.build(self.universes), notation):
            if is_explicit_function(largest):
                (bound,), _ = open_bind(largest)
                itself = bind(Binder.FUNCTION, [bound], builtin("APPLY", entry, ref(bound.symbol)))
                yield forall(scope, builtin("=", entry, itself))
            else:
                yield forall(scope, builtin("\\subseteq", entry, largest))

    def guess_witnesses(self, notation: Notation) -> Iterator[Term]:
        """For each set, all elements whose messages the variable has."""
        for own, universe in zip(self.sets, self.universes, strict=True):
            element = fresh("e")
            alone = (builtin("{}", ref(element)) if other == own else builtin("{}") for other in self.sets)
            *_, (scope, entry, messages) = _list_entries(self.variable, self.build(alone), notation)
            is_sent = forall(scope, builtin("\\subseteq", messages, entry))
            yield bind(Binder.FILTER, [Bound(element, universe)], is_sent)


def read_generated(formula: Term, notation: Notation) -> GeneratedType | None:
    sets, universes = [], []
    while is_existential(formula):
        bounds, formula = open_bind(formula)
        for bound in bounds:
            family = bound.domain and notation.unfold(bound.domain)
            if not is_builtin(family, "SUBSET") or not notation.is_constant(family):
                return None
            sets.append(bound)
            universes.append(family.args[0])
    system = notation.system
    for variable, value in permutations(formula.args if sets and is_builtin(formula, "=") else (), 2):
        if variable in set(map(ref, system.variables)) and not variables_in(value, system.own):
            return GeneratedType(tuple(sets), tuple(universes), variable, value)
    return None


def is_explicit_function(term: Term) -> TypeGuard[Bind]:
    return is_function(term) and len(term.bounds) == 1


def _list_entries(
    entry: Term, value: Term, notation: Notation
) -> Iterator[tuple[Sequence[Bound], Term, Term]]:
    """v, ``v[x]``, ``v[x][y]`` and so on, each with its variables and with that part of the value."""
    scope: tuple[Bound, ...] = ()
    while is_explicit_function(function := notation.unfold(value)):
        yield scope, entry, function
        (bound,), value = open_bind(function)
        scope, entry = (*scope, bound), builtin("APPLY", entry, ref(bound.symbol))
    yield scope, entry, value


def list_variant_symbols(notation: Notation) -> list[Symbol]:
    """The constructor and the test of variants, if the module has both.  The accessors are easy to unfold."""
    symbols = {s.name: s for s in notation.system.module.definitions if find_module_name(s) == VARIANTS}
    found = [symbols[name] for name in ("Variant", "VariantTag") if name in symbols]
    return found if len(notation.builder.scope.name_symbols(found)) == 2 else []


def add_variant_lemmas(notation: Notation) -> list[str]:
    """State what a variant consists of, so that no step needs the CHOOSE that reads its tag."""
    if not (symbols := list_variant_symbols(notation)):
        return []
    tag, value = fresh("tag"), fresh("content")
    variant = Apply(symbols[0], (ref(tag), ref(value)))
    parts = [
        builtin("=", Apply(symbols[1], (variant,)), ref(tag)),
        builtin("=", builtin("APPLY", variant, ref(tag)), ref(value)),
        builtin("=", builtin("DOMAIN", variant), builtin("{}", ref(tag))),
    ]
    claim = forall([Bound(tag, None), Bound(value, None)], conjunction(parts))
    proof = ByProof((), notation.list_definitions([claim]))
    return [notation.add_lemma("VariantParts", notation.print(claim), proof)]
