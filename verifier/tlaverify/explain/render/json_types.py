"""The shapes of counterexamples and traces in JSON.  They are dictionaries, because caches store them."""

from typing import Annotated, Any, Literal, NotRequired, TypedDict

ItfTrace = TypedDict(
    "ItfTrace",
    {"#meta": dict, "params": list[str], "vars": list[str], "states": list[dict], "loop": NotRequired[int]},  # type: ignore[type-arg]
)
type Itf = Annotated[dict[str, Any], ItfTrace]
"""A trace in Apalache's Informal Trace Format."""


class ActionObject(TypedDict):
    name: str
    arguments: list[str | None]
    witnesses: dict[str, str]


class FalseFormula(TypedDict):
    formula: str
    holds: bool | None
    state: Literal["before", "after"]
    values: dict[str, str]
    parts: dict[str, str]
    note: str
    culprit: str | None
    alternatives: list[FalseFormula]


class CounterexampleObject(TypedDict):
    """Values, as TLA+ text, that make the hypotheses true and the goal false.

    next_state  empty if there is no step.
    false       the path from the goal to its smallest false part.
    """

    not_inductive: bool
    headline: str
    assumed: list[str]
    constants: dict[str, str]
    operators: dict[str, str]
    state: dict[str, str]
    action: ActionObject | None
    next_state: dict[str, str]
    changed: list[str]
    false: list[FalseFormula]
    undecided_assumptions: list[str]
    itf: Itf
