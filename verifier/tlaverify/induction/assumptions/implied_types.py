r"""Read the type of a bag or of a partial function from the conjuncts that state it in two halves.

    IsABag(b) /\ BagToSet(b) \subseteq S   gives   b \in UNION {[D -> {n \in Nat : n > 0}] : D \in SUBSET S}

Unlike a guess of ``shapes.py``, the result follows from the conjuncts, so *holds* may rest on it.
"""

from collections.abc import Iterator, Sequence

from tlaverify.induction.problem.formulas import is_constant, unfold_conjuncts
from tlaverify.induction.problem.types import read_stated_type, write_partial_functions
from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_universal, is_variable
from tlaverify.kernel.term import Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.systems.unfold import unfold_head


def read_implied_types(parts: Sequence[Term], definitions: Definitions) -> dict[Symbol, Term]:
    r"""A constant set for each f with a conjunct ``f \in [DOMAIN f -> T]``, if another limits its domain.

    parts  the unfolded conjuncts of a formula.
    """
    types: dict[Symbol, Term] = {}
    for part in parts:
        if not is_builtin(part, "\\in") or not is_variable(f := part.args[0]):
            continue
        functions = unfold_head(part.args[1], definitions)
        if not is_builtin(functions, "[->]"):
            continue
        domain = builtin("DOMAIN", f)
        arguments, values = functions.args
        if unfold_head(arguments, definitions) == domain and is_constant(values, definitions):
            for domains in _list_domains(domain, parts, definitions):
                if is_constant(domains, definitions):
                    types.setdefault(f.op, write_partial_functions(domains, values))
    return types


def _list_domains(domain: Term, parts: Sequence[Term], definitions: Definitions) -> Iterator[Term]:
    """The sets of which the conjuncts make the domain an element."""

    def is_domain(term: Term | None) -> bool:
        return term is not None and unfold_head(term, definitions) == domain

    for part in parts:
        if (stated := read_stated_type(part)) and is_domain(stated[0]):
            yield stated[1]
        elif is_builtin(part, "="):
            yield from (builtin("{}", other) for own, other in (part.args, part.args[::-1]) if is_domain(own))
        elif is_universal(part) and len(part.bounds) == 1 and is_domain(part.bounds[0].domain):
            (bound,), body = open_bind(part)
            facts = filter(None, map(read_stated_type, unfold_conjuncts(body, definitions)))
            yield from (builtin("SUBSET", keys) for key, keys in facts if key == ref(bound.symbol))
