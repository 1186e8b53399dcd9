"""Guess that a CHOOSE of a least or a greatest element has a witness, and why."""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Final, NamedTuple

from tlaverify.check.proofs.draft import ByProof, DraftStep
from tlaverify.induction.graph.cells import by, deduplicate
from tlaverify.induction.graph.facts.writer import FactWriter, OperatorFacts
from tlaverify.induction.problem.choices import ChoiceOperator, choose_extremum
from tlaverify.induction.problem.finiteness import IS_FINITE, find_cardinality
from tlaverify.kernel.binders import forall, fresh, instantiate
from tlaverify.kernel.rewrite import beta, expand_call, replace_terms, subterms
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Lambda,
    Level,
    Num,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.systems.unfold import unfold_head

_MAX_LIMITS: Final = 3
"""Each limit is a further case for the cells."""


class _Finiteness(NamedTuple):
    """If ``given`` is true, then so is each of the ``claims``.  The first is about the candidates.

    definitions  those that lead from one set to the next.
    """

    given: Term
    claims: list[Term]
    definitions: tuple[str, ...]


def guess_choice_facts(
    writer: FactWriter, choice: ChoiceOperator, holds: Callable[[Term], bool]
) -> Iterator[OperatorFacts]:
    """That the CHOOSE has a witness if it has a candidate, because the least or the greatest one is.

    The candidates must be finite or bounded.  Only a cell knows which follows from its premises, so the
    theorem has all these conditions as alternatives.  The first guess assumes no types.
    """
    system = writer.problem.system
    for measure, least in choice.list_orders(system.definitions):
        # The bound variable lets a walk evaluate the extremum once, and not for each element.
        best = Bound(fresh("best"), builtin("{}", choose_extremum(choice.candidates, measure, least)))
        if holds(builtin("=>", choice.has_candidate, forall([best], choice.accepts(ref(best.symbol))))):
            break
    else:
        return
    # Nothing would say that a folded operator of the state keeps its value in a step.
    operator = writer.operator
    folded = operator if operator is not None and operator.level is Level.CONSTANT else None
    for name in "Txn":
        writer.refer(name)
    finite = _derive_finiteness(writer, choice, holds) if find_cardinality(system) else None
    limits = {} if least else _find_limits(writer, choice, measure, holds)
    bounded = [*limits.values()]
    if least:
        bounded.append(_compare_all(choice.candidates, measure, "\\in", builtin("Nat")))
    are_numbers = _compare_all(choice.candidates, measure, "\\in", builtin("Int"))
    # The condition of the CHOOSE may need types, and the encoder does not know every finite set.
    for types in dict.fromkeys([(), tuple(writer.list_hypotheses([choice.site.term]))]):
        for finiteness in [finite, None] if finite else [None]:
            conditions = [*bounded, finiteness.given] if finiteness else bounded
            given = [*types, are_numbers, disjunction(conditions), choice.has_candidate]
            prove = partial(
                _prove_by_extremum, writer, choice, (measure, least), limits=limits, finiteness=finiteness
            )
            if conditions:
                yield writer.write(given, choice.accepts(choice.site.term), prove, rules={}, folded=folded)


def _compare_all(candidates: Term, measure: Lambda, relation: str, other: Term) -> Term:
    element = fresh("e")
    return forall([Bound(element, candidates)], builtin(relation, beta(measure, (ref(element),)), other))


def _find_limits(
    writer: FactWriter, choice: ChoiceOperator, measure: Lambda, holds: Callable[[Term], bool]
) -> dict[Term, Term]:
    """Terms that no candidate exceeds in the walks, each with the formula that says so."""
    system, types = writer.problem.system, writer.list_hypotheses([choice.site.term])
    limits: dict[Term, Term] = {}
    for limit in (*choice.list_limits(system.definitions, types), *map(ref, system.variables)):
        is_limit = conjunction(
            [builtin("\\in", limit, builtin("Int")), _compare_all(choice.candidates, measure, "<=", limit)]
        )
        if len(limits) < _MAX_LIMITS and holds(is_limit):
            limits[limit] = is_limit
    return limits


def _prove_by_extremum(
    writer: FactWriter,
    choice: ChoiceOperator,
    order: tuple[Lambda, bool],
    helpers: tuple[str, ...],
    *,
    limits: dict[Term, Term],
    finiteness: _Finiteness | None,
) -> list[DraftStep]:
    """The extremum x of the candidates T is a witness.  It needs no law: the encoder knows that it exists."""
    (candidates, best, bound), write = map(writer.refer, "Txn"), writer.print
    (measure, least), named = order, {choice.candidates: candidates}
    extremum = choose_extremum(candidates, *order)
    t, x, n = map(write, (candidates, best, bound))
    steps = [DraftStep("", f"DEFINE {t} == {write(choice.candidates)}")]
    steps.append(DraftStep("", f"DEFINE {x} == {write(extremum)}"))

    reasons = [_compare_all(candidates, measure, "\\in", builtin("Nat"))] if least else []
    if limits:  # a solver would not find the limit as the witness of a quantifier
        first: Term = Num(0)  # the first limit that holds
        for limit, is_limit in reversed(limits.items()):
            first = builtin("IF", is_limit, limit, first)
        steps.append(DraftStep("1", rf"PICK {n} \in Int : {n} = {write(first)}", ByProof((), helpers)))
        reasons.append(_compare_all(candidates, measure, "<=", bound))
    if finiteness:
        claim = builtin("=>", finiteness.given, conjunction(finiteness.claims))
        steps.append(DraftStep("2", write(claim), ByProof((), finiteness.definitions)))
        reasons.append(Apply(IS_FINITE, (candidates,)))
    shown = tuple(f"<1>{step.label}" for step in steps if step.label)

    are_numbers = write(_compare_all(candidates, measure, "\\in", builtin("Int")))
    is_witness, has_witness = (replace_terms(choice.accepts(e), named) for e in (best, choice.site.term))
    unfolding = (writer.names["Facts"], *(writer.list_definitions([choice.site.term]) or helpers))
    if choice.candidates not in subterms(choice.site.term):  # the operator builds the set in its own body
        unfolding += (t,)
    return [
        *steps,
        DraftStep("3", write(disjunction(reasons)), ByProof(shown, helpers)),
        DraftStep("4", rf"{t} # {{}} /\ {are_numbers}", ByProof((), helpers)),
        DraftStep("", f"HIDE DEF {t}"),
        DraftStep("5", rf"{x} \in {t} /\ {write(instantiate(extremum, [best]))}", ByProof(("<1>3", "<1>4"))),
        DraftStep("", f"HIDE DEF {x}"),
        DraftStep("6", write(is_witness), ByProof(("<1>4", "<1>5"), (t, *helpers))),
        DraftStep("7", write(has_witness), by("<1>6", unfold=unfolding)),
        DraftStep("", "QED", ByProof(("<1>7",), (t,))),
    ]


def _derive_finiteness(
    writer: FactWriter, choice: ChoiceOperator, holds: Callable[[Term], bool]
) -> _Finiteness:
    """That the candidates are finite if the sets from which they are computed are."""
    system, given = writer.problem.system, list[Term]()
    sets, claims, names = [choice.candidates], list[Term](), [writer.names["Facts"]]
    for written in sets:  # grows during the iteration
        whole = unfold_head(written, {})
        while isinstance(whole, Apply) and whole.op in system.own and not system.own[whole.op].recursive:
            names.append(writer.name_symbol(whole.op))
            whole = unfold_head(expand_call(system.own[whole.op], whole.args), {})
        # Each set is named, because the encoder looks one level deep.
        claims.append(Apply(IS_FINITE, (whole,)))
        sets += _list_operands(whole)
        if not _list_operands(whole):
            given += _state_finite(whole, holds)
    return _Finiteness(conjunction(given), claims, deduplicate(names))


def _list_operands(whole: Term) -> Sequence[Term]:
    """Sets such that this one is finite if they all are."""
    if isinstance(whole, Bind) and whole.binder in (Binder.FILTER, Binder.MAP) and len(whole.bounds) == 1:
        return whole.domains
    if is_builtin_of(whole, ("\\", "\\cap")):
        return whole.args[:1]
    return whole.args if is_builtin(whole, "\\cup") else ()


def _state_finite(source: Term, holds: Callable[[Term], bool]) -> list[Term]:
    """Conditions that make the set finite.  If possible, they follow from types without a lemma."""
    if is_builtin(source, "{}"):
        return []
    if is_builtin(source, ".."):
        return [builtin("\\in", end, builtin("Int")) for end in source.args]
    if is_builtin(source, "DOMAIN"):
        length = builtin("Len", *source.args)
        if holds(is_sequence := builtin("=", source, builtin("..", Num(1), length))):
            return [builtin("\\in", length, builtin("Nat")), is_sequence]
    return [Apply(IS_FINITE, (source,))]
