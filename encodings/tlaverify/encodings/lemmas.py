"""Instances of the theorems in the library modules ImplicitLemmas and ImplicitSums, which need no citation.

The searches in ``cardinality``, ``extrema`` and others choose the instances.  The kernel's rules make
them, so a wrong choice gives a useless fact, never a false one.
"""

import sys
from collections.abc import Mapping
from functools import cache, lru_cache
from typing import Final

from tlaverify.kernel import rules
from tlaverify.kernel.declarations import declared_in
from tlaverify.kernel.instantiation import instantiate_schema
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.sequent import Sequent
from tlaverify.kernel.term import Lambda, Term
from tlaverify.kernel.work import at_most
from tlaverify.obligations.temporal.local import local_formula
lazy from tlaverify.language.semantics.load import load_module

_MODULES: Final = "ImplicitLemmas", "ImplicitSums"


class Lemmas:
    """Makes instances for one sequent.  They follow from the valid formulas in ``stated``."""

    def __init__(self) -> None:
        self.stated: set[Term] = set()

    def instance(self, name: str, *values: Term) -> Fact:
        """A lemma with closed first-order values for its NEW symbols, in order.  Its operators come first."""
        operators = tuple(v for v in values if isinstance(v, Lambda))
        formula = _formula(name, operators)
        self.stated.add(formula)
        return _instantiate(formula, values[len(operators) :])


@lru_cache(1024)  # the steps of a proof speak of the same sets
def _instantiate(formula: Term, values: tuple[Term, ...]) -> Fact:
    with at_most(sys.maxsize, "instantiate a lemma"):  # the caller's budget must not depend on what is cached
        return rules.instantiate(rules.assume(formula), values)


@lru_cache(256)
def _formula(name: str, operators: tuple[Term, ...]) -> Term:
    with at_most(sys.maxsize, "state a lemma"):  # the caller's budget must not depend on what is cached
        lemma = next(_statements(module)[name] for module in _MODULES if name in _statements(module))
        values = dict(zip(declared_in(lemma), operators, strict=False))
        formula = local_formula(instantiate_schema(lemma, values, {}))
    assert formula is not None, f"an operator of {name} has no value"
    return formula


@cache
def _statements(module: str) -> Mapping[str, Sequent]:
    theorems = load_module(module).main.theorems
    stated = {theorem.id: theorem.statement for theorem in theorems}
    return {name: s if isinstance(s, Sequent) else Sequent((), s) for name, s in stated.items()}
