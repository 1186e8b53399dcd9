r"""Give a name to each set that a formula counts.

Before: ``Cardinality({m \in sent[r - 1] : m.val = 0})``
After:  ``Cardinality(Counted(sent, r - 1, 0))``

While the name stays folded, equal arguments give equal sizes, and no solver has to compare elements.
"""

from collections.abc import Container, Iterable, Sequence
from typing import Final, TypeGuard

from tlaverify.induction.problem.finiteness import CARDINALITY, IS_FINITE
from tlaverify.induction.tactics.notation import Notation, find_module_name
from tlaverify.kernel.binders import abstract_subterms, instantiate
from tlaverify.kernel.rewrite import map_children, replace_terms, subterms
from tlaverify.kernel.shapes import is_filter
from tlaverify.kernel.term import (
    Apply,
    Kind,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)

VARIANTS: Final = "Variants"
"""The constructors of this module stay folded, and get a theorem."""


class SetNames:
    """``symbols`` has the names of the sets."""

    def __init__(self, notation: Notation) -> None:
        self._notation, self._system = notation, notation.system
        self.symbols: Final[set[Symbol]] = set()
        self._hidden: Final[dict[Term, Term]] = {}

    def hide(self, term: Term) -> Term:
        """An equal term with named sets.  Only the definitions that lead to such a set are expanded."""
        if term not in self._hidden:
            self._hidden[term] = self._hide(term)
        return self._hidden[term]

    def _hide(self, term: Term) -> Term:
        if is_size(term):
            return Apply(term.op, (self.name_set(term.args[0]),))
        if is_builtin_of(term, ("\\in", "\\notin")) and (test := self._open_membership(*term.args)):
            return self.hide(test if is_builtin(term, "\\in") else negation(test))
        if (body := self._notation.expand_call(term)) is not None:
            return term if self.hide(body) == body else self.hide(body)
        return map_children(term, self.hide)

    def _open_membership(self, member: Term, family: Term) -> Term | None:
        r"""``votes \in Majority`` as a condition on the size of votes, if the family is defined by one."""
        family = self._notation.unfold(family)
        if not is_filter(family):
            return None
        domain = family.bounds[0].domain
        if not is_builtin(domain, "SUBSET") or CARDINALITY not in self._notation.list_symbols([family]):
            return None
        return conjunction([builtin("\\in", member, domain), instantiate(family, [member])])

    def name_set(self, members: Term) -> Term:
        if self._notation.is_constant(members):
            return members
        members = self.expand(members)
        if is_variable(members):
            return members
        scalars = {scalar for part in subterms(members) for scalar in _list_scalars(part)}
        operator, arguments = abstract_subterms(members, lambda part: part in scalars or is_variable(part))
        symbol = self._notation.define("Counted", operator, arguments)
        self.symbols.add(symbol)
        return Apply(symbol, arguments)

    def is_named(self, term: Term) -> TypeGuard[Apply]:
        return isinstance(term, Apply) and term.op in self.symbols

    def expand(self, term: Term) -> Term:
        """The term with all variables in view, and with primes only on these."""
        if is_builtin(term, "'"):
            return self.prime(term.args[0])
        is_kept = isinstance(term, Apply) and find_module_name(term.op) == VARIANTS
        is_kept = is_kept or self.is_named(term) or self._notation.is_constant(term)
        if not is_kept and (body := self._notation.expand_call(term)) is not None:
            return self.expand(body)
        return map_children(term, self.expand)

    def prime(self, term: Term, unchanged: Container[Term] = ()) -> Term:
        changed = (variable for variable in map(ref, self._system.variables) if variable not in unchanged)
        return replace_terms(self.expand(term), {variable: builtin("'", variable) for variable in changed})


def is_size(term: Term) -> TypeGuard[Apply]:
    return isinstance(term, Apply) and term.op in (CARDINALITY, IS_FINITE) and bool(term.args)


def is_variable(term: Term) -> bool:
    """Whether the term is a bound variable, or a variable of this state or the next."""
    if is_builtin(term, "'"):
        return is_variable(term.args[0])
    return isinstance(term, Apply) and not term.op.arity and term.op.kind in (Kind.VARIABLE, Kind.BOUND)


def _list_scalars(term: Term) -> Iterable[Term]:
    """The operands that select elements: a round, a value, a bound.  Tags and fields belong to the shape."""
    operands: Sequence[Term] = ()
    if is_builtin_of(term, ("=", "<", "<=", "..", "REC", "<<>>", "{}")):
        operands = term.args
    elif is_builtin(term, "APPLY") and not isinstance(term.args[1], Num):
        operands = term.args[1:]
    return (operand for operand in operands if not isinstance(operand, Str))
