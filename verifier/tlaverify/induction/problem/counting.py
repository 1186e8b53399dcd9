r"""Restate "at most one element" without cardinalities, which are hard for the search and the solvers.

Cardinality({p \in Proc : pc[p] = "cs"}) <= 1
becomes   \A x, y \in Proc : pc[x] = "cs" /\ pc[y] = "cs" => x = y
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from tlaverify.induction.problem.finiteness import CARDINALITY
from tlaverify.induction.problem.formulas import is_filter, is_quantified
from tlaverify.kernel.binders import forall, fresh, instantiate
from tlaverify.kernel.mentions import reached_subterms, symbols_in, variables_in
from tlaverify.kernel.rewrite import map_parts
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Apply, Bound, Num, Symbol, Term, builtin, is_builtin, is_builtin_of, ref
from tlaverify.models.systems.unfold import unfold_head


def eliminate_counting(formula: Term, definitions: Mapping[Symbol, Definition]) -> Term | None:
    """Replace each ``Cardinality(S) <= 1`` in the formula.

    The new formula implies the old one; for finite sets they are equivalent.  None if there is no such
    comparison in a positive position.
    """
    found = _rewrite(formula, definitions)
    return None if found == formula else found


def counts_state(formula: Term, definitions: Mapping[Symbol, Definition]) -> bool:
    """Whether the formula mentions the cardinality of a set in the state."""
    return any(variables_in(s, definitions) for s in list_counted_sets(formula, definitions))


def list_counted_sets(formula: Term, definitions: Mapping[Symbol, Definition]) -> Iterator[Term]:
    """The sets whose cardinality the formula mentions, directly or through definitions."""
    terms = reached_subterms([formula], definitions)
    return (term.args[0] for term in terms if isinstance(term, Apply) and term.op == CARDINALITY)


def _rewrite(term: Term, definitions: Mapping[Symbol, Definition]) -> Term:
    if CARDINALITY not in symbols_in(term, definitions):
        return term
    found = unfold_head(term, definitions)
    if is_quantified(found):
        out = map_parts(found, lambda body: _rewrite(body, definitions))
        return term if out == found else out
    if not isinstance(found, Apply):
        return term
    args = found.args
    if is_builtin_of(found, ("/\\", "\\/")):
        new = tuple(_rewrite(a, definitions) for a in args)
    elif is_builtin(found, "=>"):
        new = (args[0], _rewrite(args[1], definitions))
    else:
        counted = _find_counted_set(found)
        return term if counted is None else _state_uniqueness(counted, unfold_head(counted, definitions))
    return term if new == args else builtin(found.op.name, *new)


def _find_counted_set(term: Apply) -> Term | None:
    """The set S if the comparison means that S has at most one element."""
    if len(term.args) != 2:
        return None
    left, right = term.args
    if not isinstance(left, Apply) or left.op != CARDINALITY:
        return None
    few = {"<=": Num(1), "<": Num(2), "\\in": builtin("..", Num(0), Num(1))}.get(term.op.name)
    listed = term.op.name == "\\in" and right == builtin("{}", Num(0), Num(1))
    return left.args[0] if listed or (few is not None and right == few) else None


def _state_uniqueness(s: Term, inside: Term) -> Term:
    """The formula "any two elements of s are equal".  ``inside`` is the definition of s, if it has a name."""
    s = inside if is_filter(inside) else s
    one, two = fresh("x"), fresh("y")
    claim = builtin("=", ref(one), ref(two))
    if is_filter(s) and len(s.bounds) == 1 and s.bounds[0].domain:
        both = builtin("/\\", *(instantiate(s, (ref(x),)) for x in (one, two)))
        s, claim = s.bounds[0].domain, builtin("=>", both, claim)
    return forall([Bound(one, s), Bound(two, s)], claim)
