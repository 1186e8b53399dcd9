"""The action of one step of a trace or a counterexample."""

from msgspec import Struct

from tlaverify.models.evaluate.values import Value


class ActionTaken(Struct, frozen=True):
    """An action with its arguments, such as ``Phase2b(a2)``, and its existential witnesses."""

    name: str
    arguments: tuple[Value | None, ...] = ()
    witnesses: tuple[tuple[str, Value], ...] = ()
