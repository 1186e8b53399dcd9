r"""Split the actions into cases without choices, so that a random walk need not guess how a step is enabled.

Before: ``Guard /\ \E m \in sent : IF m.ok THEN A ELSE B``
After:  ``Guard, m.ok, A`` and ``Guard, ~m.ok, B``, each with the parameter ``m \in sent``
"""

from collections.abc import Iterator
from typing import Final

from msgspec import Struct

from tlaverify.induction.problem.formulas import is_constant
from tlaverify.kernel.binders import forall, open_bind
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_existential, is_universal
from tlaverify.kernel.term import Bound, Term, builtin, is_builtin, negation
from tlaverify.models.systems.patterns import bound_patterns
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head, universal_conjuncts

_MAX_CASES: Final = 12
"""Of one action.  Independent choices multiply, and the circuit can make the remaining ones."""


class GuardedCase(Struct, frozen=True):
    """A conjunction that implies the action with this index.  A domain may mention earlier parameters."""

    action: int
    parameters: tuple[Bound, ...]
    parts: tuple[Term, ...]


def split_actions(system: TransitionSystem) -> list[GuardedCase]:
    return [
        case
        for number, action in enumerate(system.actions)
        for case in _split(GuardedCase(number, (), ()), [action.closed], _MAX_CASES, system.definitions)
    ]


def _split(done: GuardedCase, todo: list[Term], room: int, definitions: Definitions) -> Iterator[GuardedCase]:
    parameters = list(done.parameters)
    parts = list(done.parts)
    while todo:
        part = todo.pop(0)
        head = unfold_head(part, definitions)
        if is_builtin(head, "/\\"):
            todo[:0] = head.args
        elif is_universal(head) and len(separate := split_universal(head, definitions)) > 1:
            todo[:0] = separate
        elif not mentions_next(head, definitions):
            parts.append(part)
        elif opened := _open_choice(head, definitions):
            parameters += opened[0]
            todo.insert(0, opened[1])
        elif 1 < len(branches := _list_branches(head, definitions)) <= room:
            begun = GuardedCase(done.action, tuple(parameters), tuple(parts))
            for branch in branches:
                yield from _split(begun, [branch, *todo], room // len(branches), definitions)
            return
        else:
            parts.append(part)
    yield GuardedCase(done.action, tuple(parameters), tuple(parts))


def split_universal(formula: Term, definitions: Definitions) -> list[Term]:
    """Each conjunct under its own quantifiers.  A constant set is taken not to be empty."""
    parts = []
    for body, bounds in universal_conjuncts(formula, definitions):
        used = body.free.union(*(bound.domain.free for bound in bounds if bound.domain))
        needed = (
            b for b in bounds if b.symbol in used or not (b.domain and is_constant(b.domain, definitions))
        )
        parts.append(forall(needed, body))
    return parts


def _open_choice(formula: Term, definitions: Definitions) -> tuple[tuple[Bound, ...], Term] | None:
    if not is_existential(formula):
        return None
    bounds, body = open_bind(bound_patterns(formula))
    is_plain = all(bound.domain and not mentions_next(bound.domain, definitions) for bound in bounds)
    return (bounds, body) if is_plain else None


def _list_branches(formula: Term, definitions: Definitions) -> tuple[Term, ...]:
    if is_builtin(formula, "\\/"):
        return formula.args
    if is_builtin(formula, "IF") and not mentions_next(formula.args[0], definitions):
        test, then, otherwise = formula.args
        return builtin("/\\", test, then), builtin("/\\", negation(test), otherwise)
    return ()
