"""Refuse algorithms that can be parsed, but have no meaning."""

from collections.abc import Iterable

from tlaverify.kernel.words import plural
from tlaverify.language.syntax.ast import NOWHERE, Span
from tlaverify.language.syntax.pluscal.parse import NotPlusCal
from tlaverify.language.syntax.pluscal.tree import Algorithm, Block, Statement, Unit, statements_in


def validate(algorithm: Algorithm) -> None:
    """Check an algorithm whose macros are expanded and whose labels are complete.  Raises NotPlusCal."""
    shared = [(d.name, d.origin) for d in algorithm.variables]
    _require_distinct(shared)
    _require_distinct((unit.name, unit.origin) for unit in algorithm.units)
    reserved = {"pc": True, "stack": bool(algorithm.procedures), "self": bool(algorithm.processes)}
    for unit in algorithm.units:
        declared = (*unit.parameters, *unit.variables)
        _require_distinct([*shared, *((d.name, d.origin) for d in declared)])
        for declaration in declared:
            if reserved.get(declaration.name):
                raise NotPlusCal(f"the name {declaration.name} is reserved", declaration.origin, "rename it")
            if unit.identity is None and declaration.sign != "=":
                raise NotPlusCal("a variable of a procedure is initialised with =", declaration.origin)
        _check_body(unit.body, unit, algorithm)
    if not algorithm.processes:
        _check_body(algorithm.body, None, algorithm)


def _require_distinct(names: Iterable[tuple[str, Span]]) -> None:
    seen = set()
    for name, origin in names:
        if name in seen:
            raise NotPlusCal(f"{name} is declared twice", origin, "rename one of the two")
        seen.add(name)


def _check_body(body: Block, unit: Unit | None, algorithm: Algorithm) -> None:
    if not body:
        raise NotPlusCal("the body has no statement", unit.origin if unit else NOWHERE)
    _require_distinct((s.label, s.label_origin) for s in statements_in(body) if s.label)
    labels = {"Done", *(s.label for s in statements_in(body))}
    for statement in statements_in(body):
        kind, origin = statement.kind, statement.origin
        if kind in ("goto", "callGoto") and statement.names[-1] not in labels:
            hint = "a goto stays in its own process or procedure"
            raise NotPlusCal(f"there is no label {statement.names[-1]}", origin, hint)
        if kind == "either" and len(statement.blocks) < 2:
            raise NotPlusCal("this either has no or", origin, "write `or skip` to make it optional")
        if kind in ("return", "callReturn") and unit not in algorithm.procedures:
            raise NotPlusCal("return is outside a procedure", origin)
        if kind.startswith("call"):
            _check_call(statement, algorithm)
        if kind == "with" and (inner := next((s for s in statements_in(*statement.blocks) if s.label), None)):
            hint = "a label, a loop, a second assignment to a variable, and what follows a jump begin a step"
            raise NotPlusCal("a new step cannot begin inside with", inner.label_origin, hint)


def _check_call(call: Statement, algorithm: Algorithm) -> None:
    name = call.names[0]
    called = next((unit for unit in algorithm.procedures if unit.name == name), None)
    if called is None:
        raise NotPlusCal(f"there is no procedure {name}", call.origin)
    if len(called.parameters) != len(call.values):
        raise NotPlusCal(f"{name} takes {plural(len(called.parameters), 'argument')}", call.origin)
