"""Read the assumptions of a module for the check of vacuity (``session.vacuity``)."""

from collections.abc import Iterator, Sequence
from itertools import islice, product
from typing import Final

from tlaverify.kernel.binders import instantiate
from tlaverify.kernel.hypotheses import restate
from tlaverify.kernel.mentions import reached_subterms, symbols_in
from tlaverify.kernel.sequent import Definitions, Hypothesis
from tlaverify.kernel.shapes import is_choose, is_declared, is_universal
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Kind,
    Num,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.sorts import Sorts
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head
from tlaverify.obligations.replace import terms_of

EMPTY: Final = builtin("{}")
_MAX_INSTANCES: Final = 27
"""Of one formula.  That covers three variables without a domain."""


def list_constants(facts: Sequence[Hypothesis], definitions: Definitions) -> list[Symbol]:
    """The declared constants that the facts mention, directly or through definitions."""
    used = (s for term in terms_of(h.statement for h in facts) for s in symbols_in(term, definitions))
    return [s for s in dict.fromkeys(used) if s.kind is Kind.CONSTANT]


def list_sets(facts: Sequence[Hypothesis], definitions: Definitions) -> list[Symbol]:
    """The constants that the facts use as sets."""
    sorts = Sorts(definitions)
    sorts.analyse(h.statement for h in facts if isinstance(h.statement, Term))
    return [c for c in list_constants(facts, definitions) if not c.arity and sorts.of(c).shape == "set"]


def depends_on_choice(terms: Sequence[Term], definitions: Definitions) -> bool:
    """Whether the terms use CHOOSE.  An assumption may say what is chosen, and the evaluator ignores that."""
    # The standard modules choose only what is unique, such as a cardinality.
    choosing = {s: own for s, own in definitions.items() if s.scope not in ("FiniteSets", "Sequences")}
    return any(is_choose(t) for t in reached_subterms(terms, choosing))


def with_boundary_cases(fact: Hypothesis, definitions: Definitions) -> Hypothesis:
    r"""Add instances for the values that people forget.  A solver tries only terms that the query has.

    ``\A Q \in SUBSET S : P(Q)``  gains  ``{} \in SUBSET S => P({})``  and  ``S \in SUBSET S => P(S)``.
    """
    if not isinstance(fact.statement, Term):
        return fact
    parts = all_conjuncts(fact.statement, definitions)
    cases = (case for part in parts for case in islice(_instantiate(part, definitions), _MAX_INSTANCES))
    return restate(fact, conjunction([fact.statement, *cases]))


def _instantiate(formula: Term, definitions: Definitions) -> Iterator[Term]:
    whole = unfold_head(formula, definitions)
    if not is_universal(whole):
        return
    # A variable with the value None stays bound.
    for values in product(*(_list_boundary(b.domain, definitions) or [None] for b in whole.bounds)):
        if any(value is not None for value in values):
            pairs = zip(values, whole.bounds, strict=True)
            guards = [
                builtin("\\in", v, b.domain) for v, b in pairs if v is not None and b.domain is not None
            ]
            body = instantiate(whole, values)
            for case in [*_instantiate(body, definitions)] or [body]:
                yield builtin("=>", conjunction(guards), case)


def _list_boundary(domain: Term | None, definitions: Definitions) -> list[Term | None]:
    if domain is None:
        return [EMPTY, Num(1), builtin("{}", Num(1))]
    whole = unfold_head(domain, definitions)
    if is_builtin(whole, "SUBSET"):
        return [EMPTY, whole.args[0]]
    if is_builtin(whole, "Seq"):
        return [builtin("<<>>")]
    if is_builtin(whole, ".."):
        return [*whole.args]
    return [Num(0), Num(1)] if is_builtin_of(whole, ("Nat", "Int")) else []


def without_fixed_values(fact: Hypothesis, definitions: Definitions) -> Hypothesis:
    """Drop the conjuncts that plainly fix a constant or its size: ``F = 0``, ``Faulty = {}``, ``Up = Node``.

    A set that is empty only because of these is meant to be empty.
    """
    if not isinstance(fact.statement, Term):
        return fact
    parts = all_conjuncts(fact.statement, definitions)
    kept = [part for part in parts if not _fixes_value(unfold_head(part, definitions), definitions)]
    return restate(fact, conjunction(kept))


def _fixes_value(formula: Term, definitions: Definitions) -> bool:
    def is_constant(term: Term) -> bool:
        if isinstance(term, Apply) and term.op.name == "Cardinality":
            term = term.args[0]
        return is_declared(term) and not term.args

    def is_value(term: Term) -> bool:
        return is_constant(term) or all(s.kind is not Kind.CONSTANT for s in symbols_in(term, definitions))

    if is_builtin(formula, "~"):  # ~N, or ~\E x \in S : TRUE
        inner = formula.args[0]
        return inner.body == builtin("TRUE") if isinstance(inner, Bind) else is_constant(inner)
    if isinstance(formula, Bind):  # \A x \in S : FALSE, or \A x : x \notin S
        first, body = formula.bounds[0], formula.body
        inner = body.args[0] if is_builtin(body, "~") and first.domain is None else body
        is_outside = inner is not body and is_builtin(inner, "\\in") and inner.args[0] == ref(first.symbol)
        return is_outside or body == builtin("FALSE")
    if is_builtin(formula, "="):
        return any(map(is_constant, formula.args)) and all(map(is_value, formula.args))
    if isinstance(formula, Apply) and len(formula.args) == 2 and is_constant(formula.args[0]):
        least = {"\\subseteq": EMPTY, "<=": Num(0), "<": Num(1)}.get(formula.op.name)
        meaning = Interpretation({}, definitions=definitions)
        return least is not None and truth(builtin("=", formula.args[1], least), meaning) is True
    return is_constant(formula)
