"""Name the parts of an invariant, and choose the type invariant with which they are proved."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from tlaverify.infer.certify.check import (
    Checked,
    ProofChecker,
    is_about_types,
)
from tlaverify.infer.certify.proof import THEOREMS, Claim, Conjunct
from tlaverify.infer.clauses.lemma import Lemma
from tlaverify.infer.clauses.names import name_lemmas
from tlaverify.infer.clauses.statement import statement
from tlaverify.infer.learn.proof_graph import ProofGraph
from tlaverify.infer.learn.written import definition_of
from tlaverify.infer.premises.kept_types import kept_types
from tlaverify.infer.problem.fresh_names import unused_name
from tlaverify.infer.problem.problem import Problem
from tlaverify.infer.problem.types import Typing, typing_of
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.term import builtin

_KEEPS_TYPES: Final = re.compile(rf"!{THEOREMS[2]}\d*!<1>1(!<2>\d+)?\Z")


def named_parts(problem: Problem, argument: ProofGraph) -> tuple[Conjunct, ...]:
    """The type invariant, the goal and the lemmas, with names that are free in the module."""
    taken = {*problem.system.module.scope.names, name_of_goal(problem)}
    known = problem.typing.name if problem.typing.name != problem.name else ""
    types = known or unused_name("Types", taken)
    goal = name_of_goal(problem)
    if problem.plain is not None:
        goal = unused_name(f"{goal}Plainly", taken)
    known_lemmas = {x: d for x in argument.lemmas if (d := definition_of(x)) is not None and d.name in taken}
    others = [x for x in argument.lemmas if x not in known_lemmas]
    names = name_lemmas(others, (*taken, types, goal, *THEOREMS))
    names |= {x: d.name for x, d in known_lemmas.items()}

    def needs(target: Lemma | None) -> tuple[str, ...]:
        return tuple(names[x] for x in argument.needs.get(target, ()))

    def steps(target: Lemma | None) -> tuple[tuple[str, ...], ...]:
        found = argument.by_action.get(target, ())
        return tuple(tuple(goal if x is None else names[x] for x in needed) for needed in found)

    alone = tuple(() for _ in steps(None))
    return (
        Conjunct(types, problem.typing.formula, (), bool(known), alone),
        Conjunct(
            goal, problem.searched, needs(None), bool(problem.name) and problem.plain is None, steps(None)
        ),
        *(
            Conjunct(names[x], statement(x, taken), (goal, *needs(x)), x in known_lemmas, steps(x))
            for x in argument.lemmas
        ),
    )


def name_of_goal(problem: Problem) -> str:
    return problem.name or unused_name("Property", problem.system.module.scope.names)


def claim_of(problem: Problem, parts: tuple[Conjunct, ...]) -> Claim:
    """What to prove of these parts."""
    said = Conjunct(name_of_goal(problem), problem.goal, (), bool(problem.name))
    return Claim(problem.system, parts, additions=problem.additions, counted=said if problem.plain else None)


def loses_types(checked: Checked) -> bool:
    """Whether the step is unproved that steps preserve the type invariant."""
    return any(_KEEPS_TYPES.search(r.step) for r in checked.unproved)


def with_fewer_types(
    problem: Problem, parts: tuple[Conjunct, ...], checked: Checked, checker: ProofChecker
) -> Iterator[tuple[Conjunct, ...]]:
    """Weaker type invariants to try if that of ``parts`` is not proved."""
    if checked.interrupted or not any(map(is_about_types, checked.unproved)):
        return
    if typing_of(problem.system, problem.goal, "") is not None and problem.typing.name != problem.name:
        yield _with_types(problem, parts, problem.typing.only(()))  # the goal says what it needs
    needed = with_needed_types(problem, parts)
    if needed != parts:
        yield needed
    if all(map(is_about_types, checked.unproved)):
        yield _with_types(problem, parts, kept_types(problem, checker.prover))


def with_needed_types(problem: Problem, parts: tuple[Conjunct, ...]) -> tuple[Conjunct, ...]:
    """The parts with a type invariant for only those variables that the property and the lemmas mention."""
    whole = builtin("/\\", *(p.formula for p in parts[1:]))
    typing = problem.typing.only(variables_in(whole, problem.system.definitions))
    if len(typing.types) in (0, len(problem.typing.types)):
        return parts
    return _with_types(problem, parts, typing)


def _with_types(problem: Problem, parts: tuple[Conjunct, ...], typing: Typing) -> tuple[Conjunct, ...]:
    """The parts with another type invariant."""
    name = unused_name("Types", problem.system.module.scope.names)
    own = replace(parts[0], name=name, formula=typing.formula, defined=False)
    return (own, *parts[1:])
