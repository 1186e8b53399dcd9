"""Ask the evaluator for values that generated code cannot compute.

Generated code enumerates sets.  For an infinite set it raises Undecided.  The evaluator can still find the
value of the term, because it reasons about all sufficiently large numbers at once.

The evaluator calls the overrides, so that it reads a model as generated code does.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from typing import Any, Final

from msgspec import Struct

from tlaverify.kernel.sequent import Definition, Definitions
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Kind, Symbol, Term, ref
from tlaverify.language.semantics.readings import is_project_copy
from tlaverify.models.evaluate.evaluate import Interpretation, evaluate
from tlaverify.models.evaluate.machine import Argument, Implementation, as_truth
from tlaverify.models.evaluate.rules import NATIVE
from tlaverify.models.evaluate.show import explicit
from tlaverify.models.evaluate.values import NoValue, Result, Undecided, Undefined, Unlisted, Value, boolean
from tlaverify.models.states.compile.facts import TermProperties
from tlaverify.models.states.memo import Memo
from tlaverify.models.states.overrides.run import TlcRun
from tlaverify.models.states.overrides.table import CHECKS, Effect, Override
from tlaverify.models.states.problems import FAILURES, INFINITE, OutOfSteps

_MAX_STEPS: Final = 100_000
"""The steps that the evaluator may take for one answer."""
_ITERATIONS_PER_CALL: Final = 200
"""Each call to the evaluator is charged as this many loop iterations."""
_MAX_CACHED: Final = 50_000


def has_own_rule(symbol: Symbol) -> bool:
    """Whether the evaluator has a rule for the operator, and would therefore ignore a replacement."""
    return symbol.kind is Kind.BUILTIN or (symbol.scope, symbol.name) in NATIVE


class SymbolValues:
    """The interpretation of an instance's symbols for the evaluator.

    count  called once for each unit of work (``iterations.py``).
    facts  says which of the definitions are replaced or overridden.

    ``answers`` is the number of answers that may still be asked for, None for any number.
    """

    def __init__(
        self,
        constants: Mapping[Symbol, Value],
        definitions: Definitions,
        count: Callable[[], None],
        run: TlcRun,
        facts: TermProperties,
    ) -> None:
        self.given: Final = constants
        self.run: Final = run
        self.count: Final = count
        self.answers: int | None = None
        self.usable: Final = not any(map(has_own_rule, (*constants, *facts.replaced)))
        values, visible, overrides = dict(constants), dict(definitions), {}
        for symbol in definitions:
            if (row := facts.override_of(symbol)) is not None:
                overrides[symbol] = for_evaluator(row, run)
                if row.differs or row.placeholder or is_project_copy(symbol):
                    del visible[symbol]
        for symbol in constants:
            if symbol.kind is Kind.DEFINED:
                own = Symbol(f"{symbol.name}!value", Kind.CONSTANT, scope=symbol.scope)
                values[own] = constants[symbol]
                visible[symbol] = Definition(symbol, (), ref(own))
        self.interpretation: Final = Interpretation(
            values, definitions=visible, order=run.order, overrides=overrides, first_arm=facts.like_tlc
        )
        """The meaning of all but the variables."""


class ExactTerm(Struct, dict=True):
    """A term to evaluate for given values of its variables.

    now, after  the variables in the current state and in the next state.
    bound       the bound variables.
    truth       whether the term is a formula; the answer is then Python's True or False.
    """

    term: Term
    meaning: SymbolValues
    now: Collection[Symbol]
    after: Collection[Symbol]
    bound: Collection[Symbol]
    truth: bool

    def __post_init__(self) -> None:
        self._cache = Memo[tuple[Any, ...], Any](lambda given: self._ask(*given), _MAX_CACHED)

    def __call__(self, *given: tuple[Value, ...]) -> Any:
        """Evaluate the term.

        Raises Undecided if TLA+ does not define the value, or if the evaluator cannot find it.
        """
        found = self._cache[given]
        if isinstance(found, Undefined):
            raise Undecided(found.reason)
        self.meaning.run.departures[INFINITE] = None
        return found

    def _ask(self, now: tuple[Value, ...], after: tuple[Value, ...], bound: tuple[Value, ...]) -> Any:
        if not self.meaning.usable:
            return Undefined("a set is infinite")
        if self.meaning.answers is not None:
            if not self.meaning.answers:
                raise OutOfSteps
            self.meaning.answers -= 1
        for _ in range(_ITERATIONS_PER_CALL):
            self.meaning.count()
        here = replace(
            self.meaning.interpretation,
            state=dict(zip(self.now, now, strict=True)),
            next_state=dict(zip(self.after, after, strict=True)),
            steps=_MAX_STEPS,
            bound=dict(zip(self.bound, bound, strict=True)),
        )
        found = evaluate(self.term, here)
        if self.truth:
            return as_truth(found)
        try:
            return found if isinstance(found, Undefined) else explicit(found)
        except ValueError:
            return Undefined("a set is infinite")


def or_evaluator(find: Callable[[], Any], ask: Callable[[], Any], like_tlc: bool = False) -> Any:
    """The result of ``find``; if that raises Undecided, the result of ``ask``.

    like_tlc  whether an undefined value is an error even if the result does not depend on it.
    """
    try:
        return find()
    except Undecided as first:
        if like_tlc and isinstance(first, NoValue):
            raise
        try:
            return ask()
        except Undecided:
            if isinstance(first, NoValue):
                raise first from None
            raise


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
