"""Atoms: the state predicates that lemmas consist of."""

from collections.abc import Iterable, Iterator, Mapping

from msgspec import Struct

from tlaverify.induction.problem.formulas import is_constant
from tlaverify.induction.problem.type_structure import Template
from tlaverify.kernel.binders import placeholder
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Bind, Bound, Symbol, Term, ref


class Atom(Struct, frozen=True, eq=False):
    """A formula of the vocabulary.

    index  its position in the vocabulary.
    tier   the stage of the search that added it; 0 for formulas of the types and the specification.
    """

    index: int
    term: Term
    parameters: tuple[Symbol, ...]
    sorts: tuple[Term, ...]
    tier: int

    def apply(self, arguments: Iterable[Term]) -> Term:
        """The predicate applied to these arguments."""
        return substitute(self.term, dict(zip(self.parameters, arguments, strict=True)))

    @property
    def quantified(self) -> bool:
        """Whether the formula itself is quantified."""
        return isinstance(self.term, Bind)


def normalise(formula: Template) -> Template:
    """Rename the parameters to ``a0``, ``a1`` ..., without those that do not occur."""
    used = [b for b in formula.parameters if b.symbol in formula.term.free]
    names = {b.symbol: placeholder(f"a{i}") for i, b in enumerate(used)}
    term = substitute(formula.term, {old: ref(new) for old, new in names.items()})
    return Template(term, tuple(Bound(names[b.symbol], b.domain) for b in used))


def read_off(term: Term, sorts: Mapping[Symbol, Term], definitions: Definitions) -> Iterator[Template]:
    """Turn a subformula of the specification into a template. Its free variables become parameters.

    sorts  the domains of these variables.

    Yields nothing if the subformula refers to the next state, or if a domain is not constant.
    """
    if mentions_next(term, definitions):
        return
    bounds = []
    for symbol in sorted(term.free, key=lambda s: s.name):
        sort = sorts.get(symbol)
        if sort is None or not is_constant(sort, definitions):
            return
        bounds.append(Bound(symbol, sort))
    yield Template(term, tuple(bounds))
