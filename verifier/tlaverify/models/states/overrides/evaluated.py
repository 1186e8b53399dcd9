"""Let the evaluator call the overrides, so that it reads a model as generated code does."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from tlaverify.models.evaluate.machine import Argument, Implementation, as_truth
from tlaverify.models.evaluate.show import explicit
from tlaverify.models.evaluate.values import Result, Undefined, Unlisted, Value, boolean
from tlaverify.models.states.overrides.run import TlcRun
from tlaverify.models.states.overrides.table import CHECKS, Effect, Override
from tlaverify.models.states.problems import FAILURES


def for_evaluator(row: Override, run: TlcRun) -> Implementation:
    """The implementation of an operator for ``Interpretation.overrides``.  It has no effect on the run."""
    function = row.bound_to(run)

    def call(arguments: Sequence[Argument]) -> Result:
        if row.effect is Effect.RANDOM:
            return Undefined("a random choice")
        own = arguments[len(arguments) - len(row.parameters) :]
        try:
            given = [_convert(kind, argument) for kind, argument in zip(row.parameters, own, strict=True)]
            if row.effect in (Effect.NONE, Effect.INPUT):
                result = function(*given)
            else:
                with run.without_effects():
                    result = function(*given)
        except FAILURES as error:
            return Undefined(str(error))
        return boolean(result) if row.is_predicate else result

    return call


def _convert(kind: str, argument: Argument) -> Value | Callable[..., Any]:
    def value(*args: Value) -> Value:
        return explicit(_require(argument(*args)))

    if kind == "test":
        return lambda *args: _require(as_truth(argument(*args)))
    if kind in ("operator", "delayed"):
        return value
    return CHECKS[kind](value()) if kind in CHECKS else value()


def _require(result: Any) -> Any:
    if isinstance(result, Undefined):
        raise Unlisted(result.reason)
    return result
