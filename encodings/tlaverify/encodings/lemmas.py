"""Instances of the theorems in the library's modules ``Implicit...``, which need no citation.

The searches in ``laws``, ``cardinality`` and ``sums`` choose the instances.  The kernel's rules make them, so
a wrong choice gives a useless fact, never a false one.
"""

import sys
from collections.abc import Mapping, Sequence
from functools import cache, lru_cache
from typing import Final

from tlaverify.kernel import rules
from tlaverify.kernel.binders import forall, free_variables
from tlaverify.kernel.declarations import declared_in
from tlaverify.kernel.instantiation import NotInstantiable, instantiate_schema
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.sequent import Definitions, Sequent
from tlaverify.kernel.term import Bound, Lambda, Let, Symbol, Term, builtin, ref
from tlaverify.kernel.work import at_most
from tlaverify.obligations.expand import Expander
from tlaverify.obligations.prepare import Wording
from tlaverify.obligations.recursion import with_known_forms
from tlaverify.obligations.temporal.local import local_formula
lazy from tlaverify.language.semantics.load import KnownModules, load_module

_MODULES: Final = "ImplicitLemmas", "ImplicitSums"
"""The modules whose lemmas have no triggers, and are asked for by name."""


class Lemmas:
    """Makes instances for one sequent.  They follow from the valid formulas in ``stated``.

    notation  how the sequent writes the operators of the library.
    """

    def __init__(self, notation: Wording | None = None) -> None:
        self.stated: set[Term] = set()
        self.notation: Final = notation or Wording()

    def instance(self, name: str, *values: Term) -> Fact:
        """A lemma with first-order values for its NEW symbols, in order.  Its operators come first.

        The values may have fresh free variables.
        """
        module = next(module for module in _MODULES if name in read_statements(module))
        operators = tuple(v for v in values if isinstance(v, Lambda))
        return self._state(_formula(module, name, operators), operators, values)

    def instantiate_law(self, module: str, name: str, values: Sequence[Term]) -> Fact:
        """Like ``instance``, in the sequent's notation.

        Raises NotInstantiable, also if the instance has no first-order form in that notation.
        """
        operators = tuple(v for v in values if isinstance(v, Lambda))
        visible = self.list_visible(module)
        formula = with_known_forms(_expanded_formula(module, name, operators, visible), self.notation.forms)
        if any(isinstance(part, Lambda | Let) for part in subterms(formula)):
            raise NotInstantiable(f"`{name}` has no first-order form here")
        return self._state(formula, operators, values)

    def _state(self, formula: Term, operators: tuple[Term, ...], values: Sequence[Term]) -> Fact:
        self.stated.add(formula)
        return _instantiate(formula, (*map(ref, _list_variables(operators)), *values[len(operators) :]))

    def list_visible(self, module: str) -> frozenset[Symbol]:
        """The definitions that the module's laws expand: its own, and those that the sequent expands."""
        return frozenset(s for s in _load(module)[1] if s.scope == module or s in self.notation.visible)


def expand_definitions(module: str, visible: frozenset[Symbol], term: Term) -> Term:
    """A term of a library module, with the ``visible`` definitions and each LET expanded."""
    return Expander(_load(module)[1], visible).expand(term)


def read_statements(module: str) -> Mapping[str, Sequent]:
    """The theorems of a library module, by name."""
    return _load(module)[0]


@lru_cache(1024)  # the steps of a proof speak of the same sets
def _instantiate(formula: Term, values: tuple[Term, ...]) -> Fact:
    with at_most(sys.maxsize, "instantiate a lemma"):  # the caller's budget must not depend on what is cached
        return rules.instantiate(rules.assume(formula), values)


@lru_cache(256)
def _formula(module: str, name: str, operators: tuple[Term, ...]) -> Term:
    """The lemma for these operators, and for all values of their free variables."""
    with at_most(sys.maxsize, "state a lemma"):  # the caller's budget must not depend on what is cached
        lemma = read_statements(module)[name]
        values = dict(zip(declared_in(lemma), operators, strict=False))
        formula = local_formula(instantiate_schema(lemma, values, {}))
        assert formula is not None, f"an operator of {name} has no value"
        return forall((Bound(variable, None) for variable in _list_variables(operators)), formula)


@lru_cache(256)
def _expanded_formula(
    module: str, name: str, operators: tuple[Term, ...], visible: frozenset[Symbol]
) -> Term:
    return expand_definitions(module, visible, _formula(module, name, operators))


def _list_variables(operators: tuple[Term, ...]) -> tuple[Symbol, ...]:
    variables = free_variables(builtin("<<>>", *operators))
    if not all(variable.rigid and not variable.arity for variable in variables):
        raise NotInstantiable("an operator has a parameter that is no value")
    return variables


@cache
def _load(module: str) -> tuple[Mapping[str, Sequent], Definitions]:
    with at_most(sys.maxsize, "read the lemmas"):  # the caller's budget must not depend on what is cached
        main = load_module(module, known=_known_modules()).main
        stated = {theorem.id: theorem.statement for theorem in main.theorems}
    return {n: s if isinstance(s, Sequent) else Sequent((), s) for n, s in stated.items()}, main.definitions


@cache
def _known_modules() -> KnownModules:
    """The modules of laws extend the same few standard modules."""
    return KnownModules()
