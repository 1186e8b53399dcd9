"""The action of one step of a trace or a counterexample."""

from __future__ import annotations

from dataclasses import dataclass

from tlaverify.models.evaluate.values import Value


@dataclass(frozen=True, slots=True)
class ActionTaken:
    """An action with its arguments, such as ``Phase2b(a2)``, and its existential witnesses."""

    name: str
    arguments: tuple[Value | None, ...] = ()
    witnesses: tuple[tuple[str, Value], ...] = ()
