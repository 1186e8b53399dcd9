r"""Decide whether the ASSUMEs give a collection a type, which the model's value must not narrow (ADR 067).

    ASSUME \A s \in Steps : s \in -3..3    Steps = {1, 2}    does not suggest ``Steps \subseteq Nat``

A type can be written in countless ways.  So each ASSUME about the constant counts as one, unless it has a
form that is known to leave the elements open.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from tlaverify.kernel.mentions import reached, reached_subterms, symbols_in
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.term import Apply, Kind, Num, Str, Symbol, Term, builtin, is_builtin, is_builtin_of, ref
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts

_SIZES: Final = ("Cardinality", "IsFiniteSet", "Len")
_STANDARD_SETS: Final = ("Nat", "Int", "Real", "STRING", "BOOLEAN")


def has_stated_type(system: TransitionSystem, constant: Symbol) -> bool:
    """Whether an ASSUME, also of an instantiated module, may allow elements that the model does not have."""
    instantiated = (fact.statement for fact in system.module.instantiated_assumes)
    assumed = (*system.assumed, *(formula for formula in instantiated if isinstance(formula, Term)))
    parts = [part for formula in assumed for part in all_conjuncts(formula, system.own)]
    return any(_may_give_type(part, constant, parts, system) for part in parts)


def _may_give_type(part: Term, constant: Symbol, parts: Sequence[Term], system: TransitionSystem) -> bool:
    texts = [*reached([part], system.own)]
    if not any(_reads_elements(text, ref(constant)) for text in texts):
        return False
    if is_builtin_of(part, ("\\in", "\\subseteq")) and constant not in symbols_in(part.args[0], system.own):
        # This is the type of the left side.  But ``T \subseteq S`` passes the negative numbers of T on to S.
        left = {symbol for symbol in symbols_in(part.args[0], system.own) if symbol.kind is Kind.CONSTANT}
        others = [other for other in parts if other != part and left & symbols_in(other, system.own).keys()]
        return any(_is_negative(term) for term in reached_subterms(others, system.own))
    # ``\A Q, R \in Quorum : Q \cap R # {}`` names nothing that a type could be made of.
    return any(value != ref(constant) for text in texts for value in _list_named_values(text))


def _reads_elements(term: Term, constant: Term) -> bool:
    """Whether the term uses more of the constant than its size, its domain, or what it does not contain."""
    if isinstance(term, Apply) and term.op.name in _SIZES and term.args == (constant,):
        return False
    if is_builtin(term, "=") and builtin("DOMAIN", constant) in term.args:
        return False
    if is_builtin(term, "=") and is_builtin(term.args[0], "\\cap") and term.args[1] == builtin("{}"):
        return any(side != constant and _reads_elements(side, constant) for side in term.args[0].args)
    if is_builtin(term, "~") and is_builtin(term.args[0], "\\in") and term.args[0].args[1] == constant:
        return _reads_elements(term.args[0].args[0], constant)
    return term == constant or any(_reads_elements(child, constant) for child in children(term))


def _list_named_values(term: Term) -> Iterator[Term]:
    """The literals, standard sets and constants in the term, apart from selectors as in ``e[1]``."""
    is_constant = isinstance(term, Apply) and term.op.kind is Kind.CONSTANT
    if is_constant or isinstance(term, Num | Str) or is_builtin_of(term, _STANDARD_SETS):
        yield term
    is_selection = is_builtin(term, "APPLY") and isinstance(term.args[1], Num | Str)
    for child in [*children(term)][: 1 if is_selection else None]:
        yield from _list_named_values(child)


def _is_negative(term: Term) -> bool:
    """Whether the term may bring negative numbers into a type."""
    return is_builtin_of(term, ("Int", "-.", "-")) or (isinstance(term, Num) and term.value < 0)
