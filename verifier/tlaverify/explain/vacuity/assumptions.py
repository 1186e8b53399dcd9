"""Read the assumptions of a module for the check of vacuity (``vacuity.check``)."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import islice, product
from typing import Final

from tlaverify.explain.counterexample.finite_search import as_formula
from tlaverify.explain.vacuity.sets import EMPTY
from tlaverify.kernel.binders import instantiate, open_bind
from tlaverify.kernel.hypotheses import restate
from tlaverify.kernel.mentions import reached_subterms, symbols_in
from tlaverify.kernel.sequent import Definitions, Hypothesis
from tlaverify.kernel.shapes import is_choose, is_declared, is_filter, is_universal
from tlaverify.kernel.term import Apply, Bind, Kind, Num, Symbol, Term, builtin, conjunction, is_builtin, ref
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.sorts import Sorts
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head, universal_conjuncts
from tlaverify.obligations.replace import terms_of

_MAX_INSTANCES: Final = 64
"""Of one formula.  That covers three variables without a domain."""
_INFINITE: Final = ("Nat", "Int", "Real", "STRING", "Seq")
_SEQUENCES: Final = (builtin("<<>>"), builtin("<<>>", Num(1)))
_BY_SHAPE: Final[Mapping[str, Sequence[Term]]] = {
    "integer": (Num(0), Num(1), builtin("-.", Num(1))),
    "set": (EMPTY, builtin("{}", Num(1)), builtin("Nat")),
    "function": _SEQUENCES,
    "tuple": _SEQUENCES,
    "Boolean": (builtin("TRUE"), builtin("FALSE")),
}
_OF_ANY_SHAPE: Final = (EMPTY, Num(1), builtin("{}", Num(1)), builtin("<<>>"))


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


def is_infinite_claim(fact: Hypothesis, definitions: Definitions) -> bool:
    r"""Whether the fact says something of infinitely many values, like ``\A s \in Seq(Node) : ...``."""
    formula = as_formula(fact.statement)
    if formula is None:
        return True
    domains = [bound.domain for _, around in universal_conjuncts(formula, definitions) for bound in around]
    used = (symbol for domain in domains if domain is not None for symbol in symbols_in(domain, definitions))
    return None in domains or any(s.kind is Kind.BUILTIN and s.name in _INFINITE for s in used)


def with_boundary_cases(fact: Hypothesis, definitions: Definitions) -> Hypothesis:
    r"""Add instances for the values that people forget.  A solver tries only terms that the query has.

    ``\A Q \in SUBSET S : P(Q)``  gains  ``{} \in SUBSET S => P({})``  and  ``S \in SUBSET S => P(S)``.
    """
    formula = as_formula(fact.statement)
    if formula is None:
        return fact
    parts = all_conjuncts(formula, definitions)
    cases = [case for part in parts for case in islice(_instantiate(part, definitions), _MAX_INSTANCES)]
    return restate(fact, conjunction([formula, *cases])) if cases else fact


def _instantiate(formula: Term, definitions: Definitions) -> Iterator[Term]:
    """The instances of the universal quantifiers that the formula asserts, also under a condition."""
    whole = unfold_head(formula, definitions)
    if is_builtin(whole, "=>"):
        yield from (builtin("=>", whole.args[0], case) for case in _instantiate(whole.args[1], definitions))
    elif is_builtin(whole, "/\\"):
        yield from (case for part in whole.args for case in _instantiate(part, definitions))
    if not is_universal(whole):
        return
    # A variable with the value None stays bound.
    for values in product(*(own or [None] for own in _list_boundaries(whole, definitions))):
        if any(value is not None for value in values):
            pairs = zip(values, whole.bounds, strict=True)
            guards = [
                builtin("\\in", v, b.domain) for v, b in pairs if v is not None and b.domain is not None
            ]
            body = instantiate(whole, values)
            cases = [*_instantiate(body, definitions)]
            for case in cases if is_universal(unfold_head(body, definitions)) and cases else [body, *cases]:
                yield builtin("=>", conjunction(guards), case)


def _list_boundaries(quantified: Bind, definitions: Definitions) -> Iterator[Sequence[Term | None]]:
    """The values for each variable.  Its domain suggests them, or else its uses do."""
    bounds, body = open_bind(quantified, lambda bound: Symbol(bound.name, Kind.CONSTANT, scope="boundary"))
    sorts = Sorts(definitions)
    if any(bound.domain is None for bound in bounds):
        sorts.analyse([body])
    for bound in bounds:
        if bound.domain is None:
            yield _BY_SHAPE.get(sorts.of(bound.symbol).shape, _OF_ANY_SHAPE)
        else:
            yield _list_boundary(bound.domain, definitions)


def _list_boundary(domain: Term, definitions: Definitions) -> Sequence[Term]:
    whole = unfold_head(domain, definitions)
    if is_builtin(whole, "SUBSET"):
        return [EMPTY, whole.args[0]]
    if is_builtin(whole, "\\"):
        return _list_boundary(whole.args[0], definitions)
    if is_filter(whole) and (base := whole.bounds[0].domain) is not None:
        return _list_boundary(base, definitions)
    if is_builtin(whole, "Seq"):
        return [builtin("<<>>")]
    if is_builtin(whole, ".."):
        return whole.args
    if is_builtin(whole, "Nat"):
        return [Num(0), Num(1)]
    return _BY_SHAPE["integer"] if is_builtin(whole, "Int") else []


def states_emptiness(fact: Hypothesis, members: Term, definitions: Definitions) -> bool:
    """Whether the fact has the conjunct ``members = {}``."""
    if not isinstance(fact.statement, Term):
        return False
    parts = (unfold_head(part, definitions) for part in all_conjuncts(fact.statement, definitions))
    sides = (
        {unfold_head(side, definitions) for side in part.args} for part in parts if is_builtin(part, "=")
    )
    return {unfold_head(members, definitions), EMPTY} in sides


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
