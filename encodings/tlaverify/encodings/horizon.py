r"""Instantiate facts with quantifier alternation only for the constants of the sequent.

Before: ``\A s \in S : \E n \in S : P(s, n)``, ``a \in S``, ``b \in S``.
After:  ``\E n \in S : P(a, n)``, ``\E n \in S : P(b, n)``, ``a \in S``, ``b \in S``.

A solver would instantiate the fact again for each witness n, forever.  An induction step often needs
it only for the parameters of the action and for the elements at which the invariant fails.  Each instance
follows from the fact, so a proof from the instances is a proof of the sequent.

Source: Y. Feldman, O. Padon, N. Immerman, M. Sagiv and S. Shoham, "Bounded quantifier instantiation for
checking inductive invariants", TACAS 2017.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from functools import partial
from itertools import islice
from typing import Final

from tlaverify.kernel import rules
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Symbol, Term, is_builtin, is_builtin_of

_MAX_INSTANCES: Final = 64
"""The largest number of instances of one fact; one with more stays as it is."""


def within_horizon(hypotheses: Sequence[Term], wide: bool = False) -> list[Fact]:
    """Replace each forall-exists hypothesis by its instances for the constants of the sequent.

    wide  if some variables of a hypothesis select the range of an inner quantifier, as s does in
          ``Quorums(config[s])``, the others stay bound.  So one fact can apply to the witness of another.
    """
    members: dict[Term, list[tuple[Term, Fact]]] = {}
    closed = {domain for h in hypotheses for domain in _list_closed_sets(h)}
    for h in hypotheses:
        if is_builtin(h, "\\in") and _is_constant(h.args[0]) and (_is_sort(h.args[1]) or h.args[1] in closed):
            members.setdefault(h.args[1], []).append((h.args[0], rules.assume(h)))
    out: list[Fact] = []
    for fact in map(rules.assume, hypotheses):
        for part in rules.split(fact) if needs_skolem_function(fact.term) else (fact,):
            only_ranges = wide and _has_dependent_range(part.term, members)
            found = list(islice(_instances(part, members, only_ranges), _MAX_INSTANCES + 1))
            out += found if len(found) <= _MAX_INSTANCES else [part]
    return out


def _is_constant(term: Term) -> bool:
    return isinstance(term, Apply) and term.op.kind is Kind.CONSTANT and not term.args


def _is_sort(domain: Term) -> bool:
    """Whether the set acts as a sort, like ``Server``: it mentions neither a variable nor SUBSET.

    Facts about other sets, such as subsets or messages, are needed for more terms than the constants.
    """
    return not any(s.kind is Kind.VARIABLE or s.name == "SUBSET" for s in symbols_in(domain))


def _list_closed_sets(term: Term) -> Iterator[Term | None]:
    r"""The set S of ``\A x \in S : \E y \in S : P``.  No premise stops such a fact from making new terms."""
    domains: list[Term | None] = []
    while isinstance(term, Bind) and term.binder is Binder.FORALL:
        domains += (bound.domain for bound in term.bounds)
        term = term.body
    if isinstance(term, Bind) and term.binder is Binder.EXISTS:
        yield from (bound.domain for bound in term.bounds if bound.domain in domains)


def _in_ranges(term: Term) -> set[Symbol]:
    """The bound variables on which the range of some quantifier depends."""
    bounds = (bound for part in subterms(term) if isinstance(part, Bind) for bound in part.bounds)
    return {symbol for bound in bounds if bound.domain is not None for symbol in bound.domain.free}


def _has_dependent_range(term: Term, sorts: Container[Term | None]) -> bool:
    return isinstance(term, Bind) and any(
        b.domain in sorts and b.symbol in _in_ranges(term) for b in term.bounds
    )


def _instances(
    fact: Fact, members: Mapping[Term, Sequence[tuple[Term, Fact]]], only_ranges: bool
) -> Iterator[Fact]:
    """A variable stays bound if no constant is known to be in its domain."""
    term = fact.term
    skipped: list[Term | None] = []
    while isinstance(term, Bind) and term.binder is Binder.FORALL and needs_skolem_function(term.body):
        for bound in term.bounds:
            is_chosen = not only_ranges or bound.symbol in _in_ranges(term)
            if is_chosen and bound.domain is not None and bound.domain in members:
                for value, membership in members[bound.domain]:
                    instance = rules.instantiate(fact, (*skipped, value), (membership,))
                    yield from _instances(instance, members, only_ranges)
                return
            skipped.append(None)
        term = term.body
    yield fact


def needs_skolem_function(
    formula: Term, positive: bool = True, unfold: Callable[[Term], Term] = lambda term: term
) -> bool:
    """Whether a solver needs a Skolem function to assert the formula, or its negation.

    unfold  expands the definitions at the top of a term.
    """
    formula, needs = unfold(formula), partial(needs_skolem_function, unfold=unfold)
    if isinstance(formula, Bind) and formula.binder in (Binder.FORALL, Binder.EXISTS):
        return (formula.binder is Binder.EXISTS) is positive or needs(formula.body, positive)
    if is_builtin(formula, "~"):
        return needs(formula.args[0], not positive)
    if is_builtin(formula, "=>"):
        premise, conclusion = formula.args
        return needs(premise, not positive) or needs(conclusion, positive)
    if is_builtin_of(formula, ("/\\", "\\/")):
        return any(needs(part, positive) for part in formula.args)
    differs = is_builtin(formula, "=") and any(is_builtin(side, "{}") for side in formula.args)
    return not positive and (differs or is_builtin(formula, "\\subseteq"))
