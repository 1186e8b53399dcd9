"""Rename labels and variables that several parts of an algorithm share.

Example: label a in the processes p and q       gives       a_ in p, a in q
"""

from collections import Counter
from typing import Final

from tlaverify.kernel.reachable import reachable
from tlaverify.language.syntax.pluscal.expressions import Expression, expression_of
from tlaverify.language.syntax.pluscal.tree import Algorithm, Block, Statement, Unit, statements_in

_GLOBAL, _LABEL, _PROCEDURE, _PROCESS, _OF_PROCESS, _OF_PROCEDURE, _PARAMETER = range(7)
_VARIABLES: Final = frozenset({_GLOBAL, _OF_PROCESS, _OF_PROCEDURE, _PARAMETER})


def rename(algorithm: Algorithm) -> list[tuple[str, str, str]]:
    """Make the names distinct, and close ``unit.called`` transitively.

    Returns the process or procedure, the old name and the new name of all that was renamed.
    """
    names = _Names(algorithm)
    for unit in algorithm.units:
        names.rename_unit(unit)
    names.rename_block(algorithm.body, "")
    _close_calls(algorithm)
    return names.changes()


def _close_calls(algorithm: Algorithm) -> None:
    """Add the procedures that are called indirectly."""
    called = {unit.name: unit.called for unit in algorithm.procedures}
    for unit in algorithm.procedures:
        reached = set(reachable(unit.called, lambda name: called.get(name, ())))
        unit.called = called[unit.name] = [name for name in called if name in reached]
    for unit in algorithm.processes:
        unit.called = list(reachable(unit.called, lambda name: called.get(name, ())))


class _Names:
    """The new name of each name in each context: a procedure, a process, or "" for the algorithm."""

    def __init__(self, algorithm: Algorithm) -> None:
        self._new: dict[tuple[int, str, str], str] = {}  # by kind, context and old name
        self._first_kind: dict[tuple[str, str], int] = {}
        self._add(_GLOBAL, "", "pc")
        if algorithm.procedures:
            self._add(_GLOBAL, "", "stack")
        self._add(_GLOBAL, "", *(d.name for d in algorithm.variables))
        for unit in algorithm.procedures:
            self._add(_PROCEDURE, "", unit.name)
            self._add(_OF_PROCEDURE, unit.name, *(d.name for d in unit.variables))
            self._add(_PARAMETER, unit.name, *(d.name for d in unit.parameters))
            self._add_labels(unit.name, unit.body)
        for unit in algorithm.processes:
            self._add(_PROCESS, "", unit.name)
            self._add(_OF_PROCESS, unit.name, *(d.name for d in unit.variables))
            self._add_labels(unit.name, unit.body)
        self._add_labels("", algorithm.body)
        self._disambiguate()

    def _add(self, kind: int, context: str, *names: str) -> None:
        for name in names:
            self._new[kind, context, name] = name
            self._first_kind.setdefault((context, name), kind)

    def _add_labels(self, context: str, block: Block) -> None:
        self._add(_LABEL, context, *(s.label for s in statements_in(block) if s.label))

    def _disambiguate(self) -> None:
        """Append ``_`` and a growing prefix of the context to a name until it is unique."""
        used = Counter(self._new.values())
        for kind, context, name in sorted(self._new, key=lambda key: key[0]):
            new, more = name, iter(f"_{context}")
            while kind != _GLOBAL and used[new] > 1:
                used[new] -= 1
                new += next(more, str(kind))
                used[new] += 1
            self._new[kind, context, name] = new

    def changes(self) -> list[tuple[str, str, str]]:
        return [(context, name, new) for (_, context, name), new in self._new.items() if name != new]

    def _get(self, kind: int, context: str, name: str) -> str:
        return self._new.get((kind, context, name), name)

    def _variable(self, context: str, name: str) -> str:
        kind = self._first_kind.get((context, name))
        return self._new[kind, context, name] if kind in _VARIABLES else name

    def rename_unit(self, unit: Unit) -> None:
        """Rename the unit and everything in it."""
        context = unit.name
        for declaration in (*unit.variables, *unit.parameters):
            declaration.name = self._variable(context, declaration.name)
            self._rename_in(declaration.value, context)
        self.rename_block(unit.body, context)
        unit.minus[:] = [self._get(_LABEL, context, label) for label in unit.minus]
        unit.plus[:] = [self._get(_LABEL, context, label) for label in unit.plus]
        unit.called = [self._get(_PROCEDURE, "", name) for name in unit.called]
        unit.name = self._get(_PROCEDURE if unit.identity is None else _PROCESS, "", context)

    def _rename_in(self, expression: Expression, context: str) -> None:
        new = {name: self._variable(context, name) for name in set(expression.words)}
        if given := {name: expression_of(other) for name, other in new.items() if name != other}:
            expression.replace(given)

    def rename_block(self, block: Block, context: str) -> None:
        """Rename everything in these statements."""
        for statement in statements_in(block):
            self._rename_statement(statement, context)

    def _rename_statement(self, statement: Statement, context: str) -> None:
        names = statement.names
        if statement.label:
            statement.label = self._get(_LABEL, context, statement.label)
        if statement.kind == "assignment":
            names[:] = [self._variable(context, name) for name in names]
        elif statement.kind == "goto":
            names[:] = [self._get(_LABEL, context, name) for name in names]
        elif statement.kind == "callGoto":
            names[:] = self._get(_PROCEDURE, "", names[0]), self._get(_LABEL, context, names[1])
        elif statement.kind != "with":
            names[:] = [self._get(_PROCEDURE, "", name) for name in names]
        for value in statement.values:
            self._rename_in(value, context)
