"""Split the next-state relation into the columns of a table, name them, and select cells.

Every step of the relation is a step of some column.  A result for fixed constants relies on that.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Literal

from msgspec import Struct

from tlaverify.induction.graph.cells import CellKey
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.mentions import mentions_next, symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_call
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Term, builtin, conjunction, is_builtin, ref
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.systems.actions import disjuncts
from tlaverify.models.systems.system import Action, TransitionSystem
from tlaverify.models.systems.unfold import unfold_head


class Column(Struct, frozen=True):
    """The initial predicate, an action, or the stuttering step. Names are unique in a table."""

    name: str
    kind: Literal["init", "action", "stuttering"]
    action: Action | None = None


@lru_cache(16)  # most parts of a table ask for them
def list_columns(system: TransitionSystem) -> tuple[Column, ...]:
    """Init, the actions and the stuttering step.  Equal names get their arguments, or else numbers."""
    plain = [_name_action(action) for action in system.actions]
    calls = [_show_call(action) or name for action, name in zip(system.actions, plain, strict=True)]
    names = [
        c if plain.count(n) > 1 and calls.count(c) == 1 else n for n, c in zip(plain, calls, strict=True)
    ]
    total, seen, actions = Counter(["Init", "stuttering", *names]), Counter[str](), []
    for name, action in zip(names, system.actions, strict=True):
        seen[name] += 1
        actions.append(Column(f"{name}#{seen[name]}" if total[name] > 1 else name, "action", action))
    return Column("Init", "init"), *actions, Column("stuttering", "stuttering")


def select_cells(
    rows: Sequence[str], columns: Sequence[Column], only: Sequence[str], added: str = ""
) -> list[CellKey]:
    """The cells that match a ``ROW``, ``COLUMN`` or ``ROW/COLUMN``; all if there is no pattern.

    added  the row of added types.  All its cells are selected, because every other cell assumes it.

    A name also matches its numbered parts.  Raises DiagnosticError if a pattern matches nothing.
    """
    keys = [CellKey(name, number) for name in rows for number in range(len(columns))]

    def matches(key: CellKey, pattern: str) -> bool:
        column = columns[key.column].name
        row_names = {key.conjunct, re.sub(r"(_\d+)+$", "", key.conjunct)}
        column_names = {column, re.sub(r"[#(].*", "", column)}
        row, slash, action = pattern.partition("/")
        if slash:
            return row in {"", *row_names} and action in {"", *column_names}
        return pattern in row_names | column_names

    for pattern in only:
        if not any(matches(key, pattern) for key in keys):
            hints = f"the rows are {', '.join(rows)}", f"the columns are {', '.join(c.name for c in columns)}"
            raise DiagnosticError([Diagnostic("usage", f"--only {pattern} matches no cell", hints=hints)])
    return [key for key in keys if not only or key.conjunct == added or any(matches(key, p) for p in only)]


def _name_action(action: Action) -> str:
    r"""``Ask == \E n \in Nat : Put("ask", n)`` is called Ask, as Put is only a helper."""
    parameters = [ref(bound.symbol) for bound in action.parameters]
    is_helper = isinstance(action.formula, Apply) and any(a not in parameters for a in action.formula.args)
    return action.wrapper if action.wrapper and is_helper else action.name


def _show_call(action: Action) -> str:
    call = action.formula
    return show(call, ONE_LINE) if is_call(call) else ""


def with_finer_actions(system: TransitionSystem, definitions: Definitions) -> TransitionSystem:
    """Also split through conjunctions, IF and CASE.  Only these definitions are expanded.

    If the guards of a CASE overlap, the parts allow more steps than Next, so nobody may explore them.
    """
    actions = system.actions
    used = symbols_in(system.next, system.definitions)
    if any(symbol in system.definitions and symbol not in definitions for symbol in used):
        actions = disjuncts(system.next, definitions, system.place)
    finer = tuple(part for action in actions for part in _split(action, definitions, len(actions) == 1))
    return system if finer == system.actions else replace(system, actions=finer)


def list_parts(action: Action, system: TransitionSystem) -> list[Action]:
    """The columns for one of the system's actions."""
    return _split(action, system.definitions, len(system.actions) == 1)


def _split(action: Action, definitions: Definitions, is_only: bool) -> list[Action]:
    """An action with a name stays whole, unless it is the only one.  Any other is split into named parts."""
    if not is_only and _show_call(action):
        return [action]
    for branches in _list_branchings(unfold_head(action.formula, definitions), definitions):
        parts = []
        for before, step, after in branches:
            inner = disjuncts(step, definitions, action.place) if step else ()
            for part in (
                p for a in inner for p in _split(a, definitions, is_only and len(inner) == len(branches) == 1)
            ):
                name = action.name if part.name == "Next" else _name_action(part)
                parts.append(
                    replace(
                        action, name=name, wrapper="", formula=conjunction([*before, part.closed, *after])
                    )
                )
            if step is None:
                parts.append(replace(action, formula=conjunction([*before, *after])))
        if len({part.name for part in parts}) > 1:
            return parts
    return [action]


_Branch = tuple[Sequence[Term], Term | None, Sequence[Term]]
"""A conjunction with the one conjunct to split further, if any."""


def _list_branchings(formula: Term, definitions: Definitions) -> Iterator[list[_Branch]]:
    if is_builtin(formula, "/\\"):
        parts = list(conjuncts(formula))
        for index, part in enumerate(parts):
            if mentions_next(part, definitions):
                yield [(parts[:index], part, parts[index + 1 :])]
    elif is_builtin(formula, "IF"):
        condition, then, otherwise = formula.args
        yield [([condition], then, ()), ([builtin("~", condition)], otherwise, ())]
    elif is_builtin(formula, "CASE"):
        arms = list(zip(formula.args[::2], formula.args[1::2], strict=False))
        none = [builtin("~", guard) for guard, _ in arms]
        # Without OTHER, the formula may be true although no guard is.
        last: _Branch = (none, formula.args[-1], ()) if len(formula.args) % 2 else (none, None, [formula])
        yield [*(([guard], arm, ()) for guard, arm in arms), last]
