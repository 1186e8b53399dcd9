"""Ways to split an open step into smaller ones, for a person to choose: by its goal, or by a fact.

Before: ``<1>2. Inv'`` where ``Inv == TypeOK /\\ Safe``.
After:  its proof has the open steps ``<2>1. TypeOK'`` and ``<2>2. Safe'``.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from itertools import islice
from typing import Final

from tlaverify.kernel.binders import instantiate
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Hypothesis, Obligation, Sequent
from tlaverify.kernel.term import Bind, Binder, Level, Term, builtin, is_builtin
from tlaverify.proof_search.problem import Subgoal, closed
from tlaverify.proof_search.shapes import head_unfolded, peeled
from tlaverify.proofs.draft import StepsProof
from tlaverify.semantics.levels import level_of
from tlaverify.semantics.printing import show

_MAX_FACTS: Final = 6
"""The largest number of facts that are offered, the most recent first."""
_LONG: Final = 40


@dataclass(frozen=True, slots=True)
class Decomposition:
    """A way to split a goal: its title for the user, and the function that makes the steps."""

    title: str
    steps: Callable[[Subgoal], StepsProof]


def decompositions(obligation: Obligation) -> Iterator[Decomposition]:
    """The ways to split the goal by its outermost operator, then those by a fact; no solver is used.

    Definitions are expanded to find these operators.
    """
    if level_of(obligation.goal, obligation.definitions) is not Level.TEMPORAL:
        yield from _of_goal(obligation)
        yield from islice(_of_facts(obligation), _MAX_FACTS)


def _of_goal(obligation: Obligation) -> Iterator[Decomposition]:
    shown = head_unfolded(obligation.goal, obligation.definitions)
    if is_builtin(shown, "=>") or _binds(shown, Binder.FORALL):
        yield Decomposition("Assume what the goal assumes", _assumed)
    elif is_builtin(shown, "/\\"):
        yield Decomposition("Prove each conjunct of the goal by itself", partial(_each, shown.args))
    elif is_builtin(shown, "<=>"):
        a, b = shown.args
        both = builtin("=>", a, b), builtin("=>", b, a)
        yield Decomposition("Prove both directions of the goal", partial(_each, both))
    elif is_builtin(shown, "\\/"):
        for part in shown.args:
            title = f"Prove {_short(part, obligation)}, should the rest of the goal be false"
            yield Decomposition(title, partial(_one_of, shown.args, part))
    elif isinstance(shown, Bind) and shown.binder is Binder.EXISTS and len(shown.bounds) == 1:
        (bound,) = shown.bounds
        for value in _members(obligation, bound.domain):
            title = f"Prove that {_short(value, obligation)} is a witness"
            formula = instantiate(shown, (value,))
            yield Decomposition(title, partial(_each, (formula,)))


def _of_facts(obligation: Obligation) -> Iterator[Decomposition]:
    """The ways to use a fact, cited or not, that is a disjunction, an implication or existential."""
    assumed = (fact for fact in obligation.around if fact.is_assumption)
    for fact in reversed((*assumed, *obligation.hypotheses, *obligation.hidden)):
        if not isinstance(fact.statement, Term):
            continue
        for part in conjuncts(fact.statement):
            name = _called(fact, part, obligation)
            shown = head_unfolded(part, obligation.definitions)
            if is_builtin(shown, "\\/"):
                yield Decomposition(f"Use {name}: a case for each disjunct", partial(_cases, shown.args))
            elif is_builtin(shown, "=>"):
                yield Decomposition(f"Use {name}: prove what it assumes", partial(_each, shown.args))
            elif _binds(shown, Binder.EXISTS):
                yield Decomposition(f"Use {name}: pick what exists", partial(_picked, shown))


def _called(fact: Hypothesis, part: Term, obligation: Obligation) -> str:
    return fact.name or _short(part, obligation)


def _short(term: Term, obligation: Obligation) -> str:
    """The term on one line, cut off if it is long."""
    text = " ".join(show(term, names=obligation.names).split())
    return text if len(text) <= _LONG else f"{text[: _LONG - 3]}..."


def _binds(term: Term, binder: Binder) -> bool:
    return isinstance(term, Bind) and term.binder is binder


def _members(obligation: Obligation, domain: Term | None) -> Iterator[Term]:
    """The terms that are elements of the domain by a hypothesis."""
    for fact in obligation.hypotheses:
        if is_builtin(fact.statement, "\\in") and fact.statement.args[1] == domain:
            yield fact.statement.args[0]


def _assumed(problem: Subgoal) -> StepsProof:
    sequent = peeled(problem.obligation.goal, problem.obligation.definitions, problem.taken)
    return closed(problem.step("", sequent, keyword="SUFFICES"))


def _each(goals: tuple[Term, ...], problem: Subgoal) -> StepsProof:
    return closed(*(problem.step(n, goal) for n, goal in enumerate(goals, 1)))


def _cases(disjuncts: tuple[Term, ...], problem: Subgoal) -> StepsProof:
    return closed(*(problem.step(n, part, keyword="CASE") for n, part in enumerate(disjuncts, 1)))


def _one_of(disjuncts: tuple[Term, ...], part: Term, problem: Subgoal) -> StepsProof:
    others = tuple(builtin("~", other) for other in disjuncts if other is not part)
    return closed(problem.step("", Sequent(others, part), keyword="SUFFICES"))


def _picked(formula: Term, problem: Subgoal) -> StepsProof:
    assert isinstance(formula, Bind)
    return closed(problem.pick(formula, [problem.free(b.symbol.name.split("$")[0]) for b in formula.bounds]))
