"""Guess that a CHOOSE of a least or a greatest element has a witness, and why."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from tlaverify.induction.assumptions.missing_assumptions import IS_FINITE
from tlaverify.induction.graph.cells import deduplicate
from tlaverify.induction.graph.facts.writer import FactWriter, OperatorFacts
from tlaverify.induction.problem.choices import ChoiceOperator, choose_extremum
from tlaverify.induction.problem.finiteness import find_cardinality, is_known_finite
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.binders import forall, fresh, instantiate
from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.rewrite import beta, expand_call, replace_terms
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
    step: Term | str
    conclusion: Term
    definitions: str = ""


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
    candidates, best, operator = writer.refer("T"), writer.refer("x"), writer.operator
    extremum = choose_extremum(candidates, measure, least)
    words: dict[str, Term | str] = {
        "CANDIDATES": choice.candidates,
        "EXTREMUM": extremum,
        "MEASURE": beta(measure, (writer.refer("i"),)),
        "IS_EXTREME": instantiate(extremum, [best]),
        "IS_WITNESS": replace_terms(choice.accepts(best), {choice.candidates: candidates}),
        "HAS_WITNESS": replace_terms(choice.accepts(choice.site.term), {choice.candidates: candidates}),
    }
    # Nothing would say that a folded operator of the state keeps its value in a step.
    folded = operator if operator is not None and operator.level is Level.CONSTANT else None
    for reason in _list_reasons(writer, choice, measure, least, holds):
        claim = choice.accepts(choice.site.term)
        yield writer.write(
            "choice",
            [*reason.given, choice.has_candidate],
            claim,
            words
            | {"REASON": reason.step, "BOUNDED": reason.conclusion, "UNFOLDED_SETS": reason.definitions},
            rules={},
            folded=folded,
        )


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
        yield finite._replace(given=[*given, are_numbers], definitions="")
    if least:
        yield _Reason(types, builtin("TRUE"), forall(each, builtin("\\in", number, builtin("Nat"))))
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
        claims.append(
            Apply(IS_FINITE, (whole,))
        )  # each set is named, because the encoder looks one level deep
        sets += _list_operands(whole)
        if not _list_operands(whole):
            given += _state_finite(whole, holds)
            if claims[-1] in given and not is_known_finite(whole, system):
                unknown.append(whole)
    is_finite = Apply(IS_FINITE, (writer.refer("T"),))
    return _Reason(given, conjunction(claims), is_finite, ", ".join(deduplicate(names))), unknown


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
