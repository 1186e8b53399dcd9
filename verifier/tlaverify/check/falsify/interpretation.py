"""Small interpretations, and the truth of formulas and of ASSUME/PROVE rules in them."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.check.falsify.draw import Lookup
from tlaverify.kernel.sequent import Definitions, New, Sequent
from tlaverify.kernel.term import Apply, Level, Symbol, Term
from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.evaluate import Interpretation
from tlaverify.models.evaluate.frames import Env, Frame
from tlaverify.models.evaluate.kleene import any_of, negate
from tlaverify.models.evaluate.lasso import LassoMachine, always
from tlaverify.models.evaluate.values import FALSE, Result, Truth, Undefined, Value, to_text
from tlaverify.models.evaluate.work import Work

DISABLED: Final = 0
"""A NEW ACTION is FALSE in every step from a state in which its variable has this value."""


class SmallInterpretation(Struct, frozen=True):
    """Values for the constants, and a behaviour in which ``states[loop]`` follows the last state.

    Each NEW STATE, ACTION or TEMPORAL symbol has a variable of its own.  If the symbol is an action or takes
    arguments, ``constants`` has a table for it, whose first arguments are the values of this variable.
    """

    constants: Mapping[Symbol, Value | Lookup]
    states: Sequence[dict[Symbol, Value]]
    loop: int

    def lines(self) -> Iterator[str]:
        """The interpretation as text."""
        for symbol, meaning in self.constants.items():
            if not isinstance(meaning, Lookup):
                yield f"{_name(symbol)} = {to_text(meaning)}"
                continue
            for args, result in meaning.results.items():
                shown = ", ".join(map(to_text, args)) or "..."
                yield f"{_name(symbol)}({shown}) = {to_text(result)}"
        if self.states[0]:
            for number, state in enumerate(self.states, 1):
                yield f"state {number}: " + ", ".join(f"{s.name} = {to_text(v)}" for s, v in state.items())
            stutters = self.loop == len(self.states) - 1
            yield "then stuttering" if stutters else f"then back to state {self.loop + 1}"


def _name(symbol: Symbol) -> str:
    """The name in the text, without the number of a Skolem constant."""
    return symbol.name.partition("!")[0]


def needs_table(symbol: Symbol) -> bool:
    """Whether the meaning of a declared symbol is a table."""
    return bool(symbol.arity) or symbol.level is Level.ACTION


class ClaimMachine(LassoMachine):
    """A machine that knows the meaning of NEW symbols of all levels."""

    def __init__(
        self, constants: Mapping[Symbol, Value | Lookup], definitions: Definitions, work: Work
    ) -> None:
        # In ascending order, CHOOSE may pick different elements from a finite set and from an equal set that
        # is written as a subset of Int.  In descending order, the second choice is Undefined.
        super().__init__(Interpretation(constants, definitions=definitions, descending=True), work)
        self._rigid: Final = Frame({}, None)

    def _defined(self, term: Apply, env: Env, frame: Frame) -> Result:
        # A frame caches the values of definitions.  Those of constant level need only one frame.
        constant = not term.args and term.op.level is Level.CONSTANT
        return super()._defined(term, env, self._rigid if constant else frame)

    def _constant(self, term: Apply, env: Env, frame: Frame) -> Result:
        if term.op in env:  # a NEW constant of a rule
            return self._bound(term, env, frame)
        return super()._constant(term, env, frame)

    def _variable(self, term: Apply, env: Env, frame: Frame) -> Result:
        symbol = term.op
        now = self._read(symbol, frame)
        if isinstance(now, Undefined) or not needs_table(symbol):
            return now
        own: tuple[Value, ...] = (now,)
        if symbol.level is Level.ACTION:
            if now == DISABLED:
                return FALSE
            then = self._read(symbol, frame.following)
            if isinstance(then, Undefined):
                return then
            own = (now, then)
        args = self._values(term.args, env, frame)
        if isinstance(args, Undefined):
            return args
        result: Result = self.constants[symbol]((*own, *args))
        return result

    def _read(self, symbol: Symbol, frame: Frame | None) -> Result:
        found = None if frame is None else frame.state.get(symbol)
        return Undefined(f"{symbol.name} has no value in this state") if found is None else found

    def obeys(self, rule: Sequent, frame: Frame) -> bool:
        """Whether a rule is known to hold in every state, which implies each of its possible readings."""
        return always(frame, lambda later: self._follows(rule.context, rule.goal, {}, later)) is True

    def _follows(self, context: Sequence[New | Term | Sequent], goal: Term, env: Env, frame: Frame) -> Truth:
        """TRUE only if the goal follows.  Assumptions and declarations that cannot be evaluated are left out.

        That is safe: the rule gets stronger without an assumption, and a symbol without a value is Undefined.
        """
        if not context:
            return self.truth(goal, env, frame)
        first, rest = context[0], context[1:]
        if isinstance(first, Term):
            held = self.truth(first, env, frame)
            return True if held is False else any_of((negate(held), self._follows(rest, goal, env, frame)))
        if isinstance(first, Sequent):
            return self._follows(rest, goal, env, frame)
        if first.symbol.arity or first.symbol.level is not Level.CONSTANT:
            if first.symbol in self.constants or first.symbol in frame.state:
                return Undefined(f"{first.symbol.name} is declared twice")
            return self._follows(rest, goal, env, frame)

        def test(value: Value) -> Truth:
            return self._follows(rest, goal, {**env, first.symbol: value}, frame)

        if first.domain is None:
            return compare.for_every_value(test, self.work)
        domain = self.value(first.domain, env, frame)
        return domain if isinstance(domain, Undefined) else compare.for_all(domain, test, self.work)
