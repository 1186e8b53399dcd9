r"""Conjecture the shape of a call stack at each label, as for the procedures of PlusCal.

    \A p \in Proc : \/ pc[p] \in {"start", "work"} /\ stack[p] = <<>>
                    \/ pc[p] = "take" /\ Len(stack[p]) = 1 /\ stack[p][1].pc = "work"

A stack is a sequence of records with a field that is named after a variable of labels. Clauses would need
one lemma for each label, depth and field.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import product
from typing import Final

from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.type_structure import Template, TypeStructure
from tlaverify.kernel.binders import forall, fresh
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import substitute, subterms
from tlaverify.kernel.term import Bound, Num, Str, Term, builtin, conjunction, disjunction, is_builtin, ref
from tlaverify.models.evaluate.values import FiniteFunction, Value, pairs
from tlaverify.models.states.problems import NotExplored
from tlaverify.search.infer.clauses.statement import state_one_of
from tlaverify.search.infer.samples.sample import Sample

_MAX_SHAPES: Final = 60
"""Each shape of a stack becomes part of a formula, which must stay small enough to prove."""

Shape = tuple[tuple[tuple[str, str], ...], ...]
"""For each frame, the fields that name its procedure and its return label, with their values."""


def guess_call_stacks(problem: Problem, samples: Sequence[Sample]) -> Iterator[Term]:
    """Yield a conjecture for each stack in the state. It holds in the samples."""
    definitions = problem.system.definitions
    structure = TypeStructure(definitions)
    parts = structure.list_state_parts(problem.typing.types)
    for (stack, type_), (control, _) in product(parts, parts):
        name = variables_in(control.term, definitions)[0].name
        domains = [b.domain for b in stack.parameters]
        is_stack = is_builtin(structure.unfold(type_), "Seq") and Str(name) in subterms(type_)
        if is_stack and domains == [b.domain for b in control.parameters]:
            process = pick_unused_name("p", problem.system.module.scope.names)
            bounds = tuple(Bound(fresh(process), domain) for domain in domains)
            with suppress(NotExplored):
                yield from _guess_stack(
                    _rebind(control, bounds), _rebind(stack, bounds), name, bounds, samples
                )


def _rebind(part: Template, bounds: Sequence[Bound]) -> Term:
    return substitute(
        part.term, {a.symbol: ref(b.symbol) for a, b in zip(part.parameters, bounds, strict=True)}
    )


def _guess_stack(
    control: Term, stack: Term, name: str, bounds: tuple[Bound, ...], samples: Sequence[Sample]
) -> Iterator[Term]:
    shapes: dict[str, set[Shape]] = {}
    for sample in samples:
        both = sample.instance.function(builtin("<<>>", control, stack), [b.symbol for b in bounds])
        rows = list(product(*(sample.list_elements(b.domain) for b in bounds if b.domain is not None)))
        for label, frames in {sample.instance.call(both, s, *row) for s in sample.states for row in rows}:
            if not isinstance(label, str) or not isinstance(frames, tuple):
                return
            shapes.setdefault(label, set()).add(tuple(_read_fields(frame, name) for frame in frames))
    labels: dict[tuple[Shape, ...], list[Term]] = {}
    for label, own in sorted(shapes.items()):
        labels.setdefault(tuple(sorted(own)), []).append(Str(label))
    if sum(map(len, labels)) <= _MAX_SHAPES:
        cases = (
            builtin("/\\", state_one_of(control, at), disjunction([_has_shape(stack, s) for s in own]))
            for own, at in labels.items()
        )
        yield forall(bounds, disjunction(list(cases)))


def _read_fields(frame: Value, name: str) -> tuple[tuple[str, str], ...]:
    fields = pairs(frame) if isinstance(frame, FiniteFunction) else {}
    return tuple((key, value) for key in ("procedure", name) if isinstance(value := fields.get(key), str))


def _has_shape(stack: Term, shape: Shape) -> Term:
    if not shape:
        return builtin("=", stack, builtin("<<>>"))
    fields = (
        builtin("=", builtin("APPLY", builtin("APPLY", stack, Num(depth)), Str(key)), Str(value))
        for depth, frame in enumerate(shape, 1)
        for key, value in frame
    )
    return conjunction([builtin("=", builtin("Len", stack), Num(len(shape))), *fields])
