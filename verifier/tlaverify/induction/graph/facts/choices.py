"""Guess that a CHOOSE of a least or a greatest element has a witness, and why."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import NamedTuple

from tlaverify.check.proofs.draft import ByProof, DraftStep
from tlaverify.induction.graph.cells import deduplicate
from tlaverify.induction.graph.facts.writer import FactWriter, OperatorFacts
from tlaverify.induction.problem.choices import ChoiceOperator, choose_extremum
from tlaverify.induction.problem.finiteness import IS_FINITE, find_cardinality, is_known_finite
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.binders import forall, fresh, instantiate
from tlaverify.kernel.mentions import symbols_in, variables_in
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
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.systems.unfold import unfold_head


class _Reason(NamedTuple):
    """Why the set T has an extremum: ``given`` implies the ``step``, which implies the ``conclusion``.

    definitions  those that the step expands; by default, all.
    """

    given: list[Term]
    step: str
    conclusion: Term
    definitions: tuple[str, ...] = ()


def guess_choice_facts(
    writer: FactWriter, choice: ChoiceOperator, holds: Callable[[Term], bool]
) -> Iterator[OperatorFacts]:
    """That the CHOOSE has a witness if it has a candidate, because the least or the greatest one is."""
    system = writer.problem.system
    for measure, least in choice.list_orders(system.definitions):
        extremum = choose_extremum(choice.candidates, measure, least)
        if holds(builtin("=>", choice.has_candidate, choice.accepts(extremum))):
            break
    else:
        return
    # Nothing would say that a folded operator of the state keeps its value in a step.
    operator = writer.operator
    folded = operator if operator is not None and operator.level is Level.CONSTANT else None
    for name in "Txin":
        writer.refer(name)
    for reason in _list_reasons(writer, choice, measure, least, holds):
        prove = partial(_prove_by_extremum, writer, choice, (measure, least), reason)
        given = [*reason.given, choice.has_candidate]
        yield writer.write(given, choice.accepts(choice.site.term), prove, rules={}, folded=folded)


def _prove_by_extremum(
    writer: FactWriter,
    choice: ChoiceOperator,
    order: tuple[Lambda, bool],
    reason: _Reason,
    helpers: tuple[str, ...],
) -> list[DraftStep]:
    """The extremum x of the candidates T is a witness.  It needs no law: the encoder knows that it exists."""
    (candidates, best, each), write = map(writer.refer, "Txi"), writer.print
    extremum, named = choose_extremum(candidates, *order), {choice.candidates: candidates}
    t, x, i = map(write, (candidates, best, each))
    are_numbers = rf"{t} # {{}} /\ \A {i} \in {t} : {write(beta(order[0], (each,)))} \in Int"
    is_witness, has_witness = (replace_terms(choice.accepts(e), named) for e in (best, choice.site.term))
    unfolding = (writer.names["Facts"], *(writer.list_definitions([choice.site.term]) or helpers))
    if choice.candidates not in subterms(choice.site.term):  # the operator builds the set in its own body
        unfolding += (t,)
    return [
        DraftStep("", f"DEFINE {t} == {write(choice.candidates)}"),
        DraftStep("", f"DEFINE {x} == {write(extremum)}"),
        DraftStep("1", reason.step, ByProof((), reason.definitions or helpers)),
        DraftStep("2", write(reason.conclusion), ByProof(("<1>1",), helpers)),
        DraftStep("3", are_numbers, ByProof((), helpers)),
        DraftStep("", f"HIDE DEF {t}"),
        DraftStep("4", rf"{x} \in {t} /\ {write(instantiate(extremum, [best]))}", ByProof(("<1>2", "<1>3"))),
        DraftStep("", f"HIDE DEF {x}"),
        DraftStep("5", write(is_witness), ByProof(("<1>3", "<1>4"), (t, *helpers))),
        DraftStep("6", write(has_witness), ByProof(("<1>5",), deduplicate(unfolding))),
        DraftStep("", "QED", ByProof(("<1>6",), (t,))),
    ]


def _list_reasons(
    writer: FactWriter, choice: ChoiceOperator, measure: Lambda, least: bool, holds: Callable[[Term], bool]
) -> Iterator[_Reason]:
    """The reasons whose hypotheses a cell is most likely to have come first."""
    candidates, element, limit = writer.refer("T"), fresh("e"), writer.refer("n")
    each, number = [Bound(element, candidates)], beta(measure, (ref(element),))
    types, system = writer.list_hypotheses([choice.site.term]), writer.problem.system
    every = [Bound(element, choice.candidates)]
    are_numbers = forall(every, builtin("\\in", number, builtin("Int")))

    def bound_by(upper: Term, given: list[Term]) -> _Reason:
        step = f"PICK {writer.print(limit)} \\in Int : {writer.print(builtin('=', limit, upper))}"
        return _Reason(given, step, forall(each, builtin("<=", number, limit)))

    finite, unknown = _derive_finiteness(writer, choice, are_numbers, holds)
    has_finite_sets = find_cardinality(system) is not None
    limits = [bound_by(upper, types) for upper in choice.list_limits(system.definitions, types)]
    if has_finite_sets and not unknown:
        yield finite  # it needs no types, so it also serves the proof of the types themselves
    if not least and choice.list_limits(system.definitions, ()):
        yield limits.pop(0)
    if has_finite_sets and unknown and not _has_infinite_types(writer.problem, unknown):
        given = writer.list_hypotheses(unknown, finite=True)
        yield finite._replace(given=[*given, are_numbers], definitions=())
    if least:
        yield _Reason(types, "TRUE", forall(each, builtin("\\in", number, builtin("Nat"))))
    else:
        yield from limits
        for counter in map(ref, system.variables):
            given = [builtin("\\in", counter, builtin("Int")), forall(every, builtin("<=", number, counter))]
            if holds(conjunction(given)):
                yield bound_by(counter, [*given, are_numbers])
    if has_finite_sets and unknown:
        yield finite


def _has_infinite_types(problem: Problem, sets: Sequence[Term]) -> bool:
    read = variables_in(conjunction(sets), problem.system.definitions)
    types = conjunction([type_ for variable, type_ in problem.typing.types.items() if variable in read])
    return any(symbol.name in ("Nat", "Int") for symbol in symbols_in(types, problem.system.own))


def _derive_finiteness(
    writer: FactWriter, choice: ChoiceOperator, are_numbers: Term, holds: Callable[[Term], bool]
) -> tuple[_Reason, list[Term]]:
    """That the candidates are computed from finite sets.  Also returns those that need a lemma for that."""
    system, given, unknown = writer.problem.system, [are_numbers], list[Term]()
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
            if claims[-1] in given and not is_known_finite(whole, system):
                unknown.append(whole)
    is_finite = Apply(IS_FINITE, (writer.refer("T"),))
    return _Reason(given, writer.print(conjunction(claims)), is_finite, deduplicate(names)), unknown


def _list_operands(whole: Term) -> Sequence[Term]:
    """Sets such that this one is finite if they all are."""
    if isinstance(whole, Bind) and whole.binder in (Binder.FILTER, Binder.MAP):
        return [bound.domain for bound in whole.bounds if bound.domain]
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
