"""Recognise and build the forms of terms that all packages meet."""

from collections.abc import Iterable, Sequence
from typing import TypeGuard

from tlaverify.kernel.sequent import New
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Term,
    builtin,
    conjunction,
    is_builtin,
    ref,
)


def is_universal(term: object) -> TypeGuard[Bind]:
    return isinstance(term, Bind) and term.binder is Binder.FORALL


def is_existential(term: object) -> TypeGuard[Bind]:
    return isinstance(term, Bind) and term.binder is Binder.EXISTS


def is_quantified(term: object) -> TypeGuard[Bind]:
    return isinstance(term, Bind) and term.binder in (Binder.FORALL, Binder.EXISTS)


def is_choose(term: object) -> TypeGuard[Bind]:
    return isinstance(term, Bind) and term.binder is Binder.CHOOSE


def is_filter(term: object) -> TypeGuard[Bind]:
    r"""Whether it is ``{x \in S : P}``."""
    return isinstance(term, Bind) and term.binder is Binder.FILTER


def is_image(term: object) -> TypeGuard[Bind]:
    r"""Whether it is ``{e : x \in S}``."""
    return isinstance(term, Bind) and term.binder is Binder.MAP


def is_function(term: object) -> TypeGuard[Bind]:
    r"""Whether it is ``[x \in S |-> e]``."""
    return isinstance(term, Bind) and term.binder is Binder.FUNCTION


def is_variable(term: object) -> TypeGuard[Apply]:
    """Whether the term is a VARIABLE of the module."""
    return isinstance(term, Apply) and term.op.kind is Kind.VARIABLE


def is_declared(term: object) -> TypeGuard[Apply]:
    """Whether it is a declared constant, or a call of one."""
    return isinstance(term, Apply) and term.op.kind is Kind.CONSTANT


def is_call(term: object) -> TypeGuard[Apply]:
    """Whether it applies a definition, with or without arguments."""
    return isinstance(term, Apply) and term.op.kind is Kind.DEFINED


def without_prime(term: Term) -> Term:
    """e for ``e'``; any other term as it is."""
    return term.args[0] if is_builtin(term, "'") else term


def split_arms(args: tuple[Term, ...]) -> tuple[tuple[Term, ...], tuple[Term, ...]]:
    """The tests and the values of a CASE.  IF is a CASE with one arm and OTHER."""
    return args[:-1:2], (*args[1::2], *args[len(args) // 2 * 2 :])


def build_implication(given: Sequence[Term], conclusion: Term) -> Term:
    """``a /\\ b => c``."""
    return builtin("=>", conjunction(given), conclusion) if given else conclusion


def list_memberships(bounds: Iterable[Bound | New]) -> list[Term]:
    r"""``x \in S`` for each of the variables that has a domain."""
    return [builtin("\\in", ref(b.symbol), b.domain) for b in bounds if b.domain is not None]
