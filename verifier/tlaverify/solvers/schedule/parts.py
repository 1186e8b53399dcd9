"""Localise a failure to actions of the next-state relation and to conjuncts of the goal.

Inv /\\ Next => Inv'   with Next == Pick \\/ Drop
gives   Inv /\\ Pick => Inv'   and   Inv /\\ Drop => Inv'
"""

from collections.abc import Callable, Iterator
from typing import Final

from tlaverify.kernel.hypotheses import restate
from tlaverify.kernel.levels import Levels
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.shapes import is_call
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Level, Term, builtin, is_builtin
from tlaverify.language.semantics.printing import show
from tlaverify.models.systems.actions import disjuncts
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.solvers.schedule.result import Parts

_MAX_CASES: Final = 16
"""The largest number of cases that are tried."""
_MAX_NAME_CHARS: Final = 40
_STUTTERING: Final = "stuttering"


_Cases = list[tuple[str, Obligation]]


def parts_of(obligation: Obligation, proved: Callable[[Obligation], bool]) -> tuple[Parts, ...]:
    """The cases of an unproved obligation, by action and by conjunct.  Empty if no case can be proved.

    proved  tells whether an obligation can be proved with a small budget.
    """
    if obligation.level is Level.TEMPORAL:
        return ()
    out = []
    for cases in (_actions(obligation), _conjuncts(obligation)):
        parts = _try_cases(cases, proved)
        if parts.holds:
            out.append(replace(parts, uncited=_find_uncited_cases(parts, cases, obligation, proved)))
    return tuple(out)


def _find_uncited_cases(
    parts: Parts, cases: _Cases, obligation: Obligation, proved: Callable[[Obligation], bool]
) -> tuple[str, ...]:
    """The open cases that can be proved once their definition may be expanded."""
    hidden = {s.name: s for s in obligation.definitions if s not in obligation.visible}

    def holds(name: str) -> bool:
        visible = obligation.visible | {hidden[name]}
        return all(proved(replace(case, visible=visible)) for own, case in cases if own == name)

    return tuple(name for name in parts.open if name in hidden and holds(name))


def _try_cases(cases: _Cases, proved: Callable[[Obligation], bool]) -> Parts:
    """Try each case.  Of several cases with one name, all must hold."""
    if not 1 < len(cases) <= _MAX_CASES:
        return Parts((), ())
    holds: dict[str, bool] = {}
    for name, case in cases:
        holds[name] = holds.get(name, True) and proved(case)
    return Parts(tuple(n for n in holds if holds[n]), tuple(n for n in holds if not holds[n]))


def _actions(obligation: Obligation) -> _Cases:
    """One case for each action of the next-state relation that is assumed last."""
    visible = {s: d for s, d in obligation.definitions.items() if s in obligation.visible}
    levels = Levels()
    every = [part for term in list_stated(obligation) for part in conjuncts(term) if isinstance(part, Apply)]
    for assumed in reversed(every):
        relation = assumed.args[0] if is_builtin(assumed, "[]_") else assumed
        if levels.of(relation) is not Level.ACTION:
            continue
        if any(_is_case_of(fact, assumed, obligation) for fact in every):
            return []  # the step is about this case only
        actions = disjuncts(relation, visible, obligation.place)
        cases = [(_name(a.formula, a.name), a.closed) for a in actions]
        if is_builtin(assumed, "[]_"):
            cases.append((_STUTTERING, builtin("UNCHANGED", assumed.args[1])))
        if len(cases) > 1:
            return [(name, _with_case(obligation, assumed, case)) for name, case in cases]
    return []


def _is_case_of(fact: Term, assumed: Apply, obligation: Obligation) -> bool:
    """Whether ``fact`` restricts the next-state relation ``assumed`` to one action or to stuttering steps."""
    if is_builtin(assumed, "[]_") and fact == builtin("UNCHANGED", assumed.args[1]):
        return True
    actions = {s: d for s, d in obligation.definitions.items() if s.level is Level.ACTION}
    named = actions.keys() & symbols_in(fact)
    if not named or not named.isdisjoint(symbols_in(assumed)):
        return False
    return named.issubset(symbols_in(assumed, actions))


def _with_case(obligation: Obligation, assumed: Term, case: Term) -> Obligation:
    """The obligation with ``case`` in place of the assumption ``assumed``."""

    def put(term: Term) -> Term:
        if term == assumed:
            return case
        if is_builtin(term, "/\\"):
            return builtin("/\\", *map(put, term.args))
        return term

    def put_in_goal(term: Term) -> Term:
        if is_builtin(term, "=>"):
            return builtin("=>", put(term.args[0]), put_in_goal(term.args[1]))
        return term

    facts = tuple(
        restate(h, put(h.statement)) if isinstance(h.statement, Term) else h for h in obligation.hypotheses
    )
    return replace(obligation, hypotheses=facts, goal=put_in_goal(obligation.goal))


def _conjuncts(obligation: Obligation) -> _Cases:
    """One case for each conjunct of the goal; the definition that the goal names is expanded."""
    visible = {s: d for s, d in obligation.definitions.items() if s in obligation.visible}

    def parts(goal: Term) -> Iterator[tuple[str, Term]]:
        if is_builtin(goal, "=>"):
            yield from ((name, builtin("=>", goal.args[0], part)) for name, part in parts(goal.args[1]))
        elif is_builtin(goal, "'"):
            yield from ((name, builtin("'", part)) for name, part in parts(goal.args[0]))
        else:
            yield from ((_name(part), part) for part in conjuncts(unfold_head(goal, visible)))

    return [(name, replace(obligation, goal=part)) for name, part in parts(obligation.goal)]


def _name(term: Term, name: str = "") -> str:
    """The name of a defined formula, else its text, shortened if it is long."""
    if is_call(term):
        return name or term.op.name
    text = " ".join(show(term).split())
    return text if len(text) <= _MAX_NAME_CHARS else f"{text[: _MAX_NAME_CHARS - 3]}..."


def list_stated(obligation: Obligation) -> list[Term]:
    """The assumed formulas: first the hypotheses, then the antecedents of the goal."""
    terms = [h.statement for h in obligation.hypotheses if isinstance(h.statement, Term)]
    goal = obligation.goal
    while is_builtin(goal, "=>"):
        terms.append(goal.args[0])
        goal = goal.args[1]
    return terms
