"""Evaluate temporal formulas on a lasso: a behaviour that consists of a prefix and a cycle that repeats.

The frames of a lasso are linked by ``following``, and the last one leads back into the cycle.  So a frame
stands for the suffix of the behaviour that begins there.  Source: "Specifying Systems", section 16.2.4.
"""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Final

from tlaverify.kernel.term import Apply, Kind, Symbol, Term, builtin
from tlaverify.models.evaluate.frames import Env, Frame
from tlaverify.models.evaluate.kleene import all_of, any_of, negate
from tlaverify.models.evaluate.machine import Machine
from tlaverify.models.evaluate.rules import from_truth
from tlaverify.models.evaluate.values import Result, Truth, Undefined, Value

_Test = Callable[[Frame], Truth]
_ENDLESS: Final = Undefined("the rest of the behaviour is not known")


def link_lasso(states: Sequence[Mapping[Symbol, Value]], loop: int) -> list[Frame]:
    """The frames of the behaviour in which ``states[loop]`` follows the last state."""
    frames = [Frame(dict(state), None) for state in states]
    for frame, following in zip(frames, [*frames[1:], frames[loop]], strict=True):
        frame.following = following
    return frames


def _future(frame: Frame) -> tuple[list[Frame], list[Frame]] | None:
    """All frames from this one on, and those of the cycle; None if the frames do not form a lasso."""
    seen: dict[Frame, int] = {}
    while frame not in seen:
        seen[frame] = len(seen)
        if frame.following is None:
            return None
        frame = frame.following
    frames = list(seen)
    return frames, frames[seen[frame] :]


def always(frame: Frame, test: _Test) -> Truth:
    """Whether the test holds in this frame and in all later ones."""
    future = _future(frame)
    return _ENDLESS if future is None else all_of(map(test, future[0]))


class LassoMachine(Machine):
    r"""A machine that also evaluates ``[]``, ``<>``, ``~>``, WF and SF.  ``-+->`` and ``\EE`` are Undefined.

    candidates  states to try as next states if the search of ``enabled`` cannot decide an ENABLED.
    """

    candidates: Sequence[dict[Symbol, Value]] = ()

    def _apply(self, term: Apply, env: Env, frame: Frame) -> Result:
        rule = _RULES.get(term.op.name)
        if rule is None or term.op.kind is not Kind.BUILTIN:
            return Machine._apply(self, term, env, frame)
        return from_truth(rule(self, term.args, env, frame))

    def _always(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Truth:
        return always(frame, lambda later: self.truth(args[0], env, later))

    def _eventually(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Truth:
        future = _future(frame)
        return _ENDLESS if future is None else any_of(self.truth(args[0], env, later) for later in future[0])

    def _leads_to(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Truth:
        return self._always((builtin("=>", args[0], builtin("<>", args[1])),), env, frame)

    def _fair(self, args: tuple[Term, ...], env: Env, frame: Frame, combine: Callable[..., Truth]) -> Truth:
        """Whether the cycle takes the step if it is enabled in all (WF) or in any (SF) of its states."""
        future = _future(frame)
        if future is None:
            return _ENDLESS
        step, cycle = builtin("<<>>_", args[1], args[0]), future[1]
        taken = any_of(self.truth(step, env, later) for later in cycle)
        if taken is True:
            return True
        possible = combine(self._possible((step,), env, later) for later in cycle)
        return any_of((taken, negate(possible)))

    def _possible(self, args: tuple[Term, ...], env: Env, frame: Frame) -> Truth:
        found = self._enabled(args, env, frame)
        if not isinstance(found, Undefined):
            return bool(found)
        steps = (Frame(frame.state, Frame(state, None)) for state in self.candidates)
        return True if any(self.truth(args[0], env, step) is True for step in steps) else found


_RULES: Final[dict[str, Callable[[LassoMachine, tuple[Term, ...], Env, Frame], Truth]]] = {
    "[]": LassoMachine._always,
    "<>": LassoMachine._eventually,
    "~>": LassoMachine._leads_to,
    "WF_": partial(LassoMachine._fair, combine=all_of),
    "SF_": partial(LassoMachine._fair, combine=any_of),
    "ENABLED": LassoMachine._possible,
}
