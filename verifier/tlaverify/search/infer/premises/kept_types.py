"""Find the largest part of a type invariant that all steps preserve.

Types that are read off the states of small instances may be too narrow.  One such type makes the proof of the
whole type invariant fail, although the property may not need it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final

from tlaverify.check.session.prove import Prover
from tlaverify.kernel.binders import bind, fresh
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Binder, Bound, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.systems.houdini import houdini
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.systems.verification_conditions import induction
from tlaverify.search.infer.problem.dependencies import dependencies_of
from tlaverify.search.infer.problem.fresh_names import unused_name
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.infer.problem.types import Typing
from tlaverify.solvers.schedule.portfolio import probing

_MAX_BUDGET_SHARE: Final = 0.3
"""The part of the prover's budget for each query."""


def kept_types(problem: Problem, prover: Prover) -> Typing:
    """Weaken the types until they are inductive.

    Nat becomes Int, and a type that still fails is dropped. A function keeps its domain.
    """
    given = problem.typing
    wider = given.wider(problem.system.definitions, below=True).types

    def strongest(kept: list[tuple[Symbol, Term]]) -> Typing:
        return given.with_types(
            {v: t for v in given.types for t in (wider[v], given.types[v]) if (v, t) in kept}
        )

    def failing(kept: list[tuple[Symbol, Term]]) -> list[tuple[Symbol, Term]]:
        tried = strongest(kept)
        return [(v, tried.types[v]) for v in _lost(problem, tried, prover)]

    typing = strongest(houdini([*given.types.items(), *wider.items()], failing))
    dropped = {v: t for v, t in problem.typing.types.items() if v not in typing.types}
    facts = list(_domains(problem, dropped))
    formula = builtin("/\\", typing.formula, *facts)
    steps = unproved(induction(problem.system, formula), prover) if facts else []
    single = [_about(step, fact, str(i)) for step in steps for i, fact in enumerate(facts)]
    open_ = {o.id.rpartition("/")[2] for o in unproved(single, prover)}
    kept = [fact for i, fact in enumerate(facts) if str(i) not in open_]
    return replace(typing, formula=builtin("/\\", typing.formula, *kept)) if kept else typing


def with_inductive(problem: Problem, facts: Sequence[Term], prover: Prover) -> Typing | None:
    """Strengthen the types by the inductive facts. Returns None if the result is not inductive."""
    typing = problem.typing

    def failing(kept: list[Term]) -> list[Term]:
        steps = unproved(induction(problem.system, typing.with_frozen(tuple(kept)).formula), prover)
        if not steps or unproved([_about(step, typing.formula, "types") for step in steps], prover):
            return kept if steps else []
        return [f for f in kept if unproved([_about(step, f, "fact") for step in steps], prover)] or kept

    inductive = houdini(facts, failing)
    return typing.with_frozen(tuple(inductive)) if inductive else None


def _domains(problem: Problem, types: Mapping[Symbol, Term]) -> Iterator[Term]:
    r"""``f = [x \in S |-> f[x]]`` for ``f \in [S -> T]``."""
    for variable, type_ in types.items():
        found = unfold_head(type_, problem.system.definitions)
        if is_builtin(found, "[->]"):
            argument = fresh(unused_name("x", problem.system.module.scope.names))
            value = builtin("APPLY", ref(variable), ref(argument))
            yield builtin("=", ref(variable), bind(Binder.FUNCTION, (Bound(argument, found.args[0]),), value))


def _lost(problem: Problem, typing: Typing, prover: Prover) -> set[Symbol]:
    """The variables whose type fails initiation or consecution."""
    steps = induction(problem.system, typing.formula)
    failed, actions = (
        unproved(steps, prover),
        dict(zip((o.id for o in steps[1:]), problem.system.actions, strict=False)),
    )
    assigned = dependencies_of(problem.system).assigned
    parts = [
        (variable, _about(step, builtin("\\in", ref(variable), type_), variable.name))
        for step in failed
        for variable, type_ in typing.types.items()
        if step.id not in actions or variable in (assigned[actions[step.id].closed] or typing.types)
    ]
    open_ = {o.id for o in unproved([o for _, o in parts], prover)}
    return {variable for variable, o in parts if o.id in open_}


def _about(step: Obligation, formula: Term, name: str) -> Obligation:
    """The same step with ``formula`` as its goal."""
    goal = builtin("'", formula) if is_builtin(step.goal, "'") else formula
    return replace(step, id=f"{step.id}/{name}", goal=goal)


def unproved(obligations: Sequence[Obligation], prover: Prover) -> list[Obligation]:
    """The obligations that a short attempt does not prove."""
    budget = _MAX_BUDGET_SHARE * prover.options.budget
    options = replace(prover.options, budget=budget, refuter="", parts=False)
    options = probing(options)
    return [o for o, holds in zip(obligations, prover.proved(obligations, options), strict=True) if not holds]
