"""Expand definitions only at the top of a term, so that the names below are kept."""

from collections.abc import Iterator
from typing import TypeGuard

from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.rewrite import conjuncts, expand_call
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_call, is_choose, is_universal, is_variable
from tlaverify.kernel.term import Apply, Bind, Bound, Let, Term, is_builtin, is_builtin_of
from tlaverify.language.semantics.unfold import CannotUnfold, without_let
from tlaverify.models.systems.patterns import bound_patterns


def unfold_call(term: Term, definitions: Definitions) -> Term | None:
    """The body of the definition that the term applies, with its arguments; None for a recursive one."""
    if isinstance(term, Apply) and (definition := definitions.get(term.op)) and not definition.recursive:
        return expand_call(definition, term.args)
    return None


def unfold_head(term: Term, definitions: Definitions) -> Term:
    """Expand definitions and LETs at the top of the term until a built-in operator is reached.

    Spec   becomes   Init /\\ [][Next]_vars
    """
    while True:
        if isinstance(term, Let):
            try:
                term = without_let(term)
            except CannotUnfold:
                return term
        elif is_call(term) and (body := unfold_call(term, definitions)) is not None:
            term = body
        else:
            return term


def all_conjuncts(formula: Term, definitions: Definitions) -> Iterator[Term]:
    """The parts of nested conjunctions; definitions that are conjunctions are expanded, others are not."""
    for part in conjuncts(unfold_head(formula, definitions)):
        inner = unfold_head(part, definitions)
        if is_builtin(inner, "/\\") and inner is not part:
            yield from all_conjuncts(inner, definitions)
        else:
            yield part


def universal_conjuncts(
    formula: Term, definitions: Definitions, around: tuple[Bound, ...] = ()
) -> Iterator[tuple[Term, tuple[Bound, ...]]]:
    r"""The unfolded parts under ``/\`` and ``\A``, each with the variables that are bound around it."""
    inner = unfold_head(formula, definitions)
    if is_universal(inner):
        bounds, body = open_bind(bound_patterns(inner))
        yield from universal_conjuncts(body, definitions, (*around, *bounds))
    elif is_builtin(inner, "/\\"):
        for part in inner.args:
            yield from universal_conjuncts(part, definitions, around)
    else:
        yield inner, around


def is_fairness(formula: Term, definitions: Definitions) -> bool:
    """Whether the formula consists of WF and SF, of any actions."""
    return all(is_builtin_of(part, ("WF_", "SF_")) for part, _ in universal_conjuncts(formula, definitions))


def components(term: Term, definitions: Definitions, keep_names: bool = False) -> Iterator[Term]:
    """The parts of nested tuples, with definitions expanded: the variables of ``vars``.

    keep_names  whether a part that is no variable stays as it is written.
    """
    inner = unfold_head(term, definitions)
    if is_builtin(inner, "<<>>"):
        for part in inner.args:
            yield from components(part, definitions, keep_names)
    elif keep_names and not is_variable(inner):
        yield term
    else:
        yield inner


def is_unbounded_choice(term: Term | None) -> TypeGuard[Bind]:
    r"""Whether the term is a CHOOSE without a set, as in ``None == CHOOSE v : v \notin S``."""
    return is_choose(term) and term.bounds[0].domain is None
