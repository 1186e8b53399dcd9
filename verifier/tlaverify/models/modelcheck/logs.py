"""Trace validation: find the line of a log that no step matches, and the conjunct that rejects it.

Source: H. Cirstea, M. Kuppe, B. Loillier and S. Merz, "Validating traces of distributed programs against TLA+
specifications" (2024).
"""

from collections import Counter
from contextlib import suppress
from pathlib import Path
from textwrap import shorten
from typing import Final

from tlaverify.kernel.sequent import Place
from tlaverify.kernel.shapes import is_call
from tlaverify.kernel.term import Apply, Term, is_builtin
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.evaluate.enabled import FalseConjunct, false_conjuncts
from tlaverify.models.evaluate.frames import Env, Frame
from tlaverify.models.evaluate.machine import Machine
from tlaverify.models.evaluate.show import show_value
from tlaverify.models.evaluate.values import Function, Result, Undefined
from tlaverify.models.evaluate.work import OutOfFuel, Work
from tlaverify.models.states.compile.facts import NOTHING
from tlaverify.models.states.explore import State
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored

_MAX_CHARS: Final = 200


def rejected_line(instance: Instance, state: State) -> tuple[Place, str] | None:
    """For a state without steps, the line that its actions read, and a sentence on why none matches.

    None if they read no particular line, as when the file is a table and not a log.
    """
    reader, branches = _LogReader(instance), list[FalseConjunct]()
    with suppress(OutOfFuel, RecursionError):
        branches += false_conjuncts(reader, instance.system.next, instance.by_variable(state))
    for place, count in reader.lines.most_common(1):
        if 2 * count > reader.lines.total():
            sentence = f"no step matches line {place.line} of {Path(place.path).name}"
            # Most actions stop at once, at the name of the event.  The one that gets furthest was meant.
            if closest := max(branches, key=lambda branch: branch.satisfied, default=None):
                sentence += f"; the closest one {_describe(instance, closest)}"
            return place, sentence
    return None


def _describe(instance: Instance, false: FalseConjunct) -> str:
    reader, values = _LogReader(instance), []
    atom = false.term.args[0] if is_builtin(false.term, "~") else false.term
    with suppress(OutOfFuel, RecursionError):
        for operand in atom.args if isinstance(atom, Apply) else ():
            value, text = reader.value(operand, false.env, false.frame), show(operand, ONE_LINE)
            if not isinstance(value, Undefined) and show_value(value) != text:
                values.append(shorten(f"{text} is {show_value(value)}", _MAX_CHARS))
    need = f"needs `{shorten(show(false.term, ONE_LINE), _MAX_CHARS)}`"
    return f"{need}, but {' and '.join(values)}" if values else need


class _LogReader(Machine):
    """An evaluator that counts how often it reads a field of each line."""

    def __init__(self, instance: Instance) -> None:
        super().__init__(instance.interpretation, Work(order=instance.order))
        self._instance = instance
        self.lines: Final = Counter[Place]()

    def value(self, term: Term, env: Env, frame: Frame) -> Result:
        instance = self._instance
        is_name = is_call(term) and not term.args
        if is_name and instance.reads(term) == NOTHING and instance.is_trackable(term):
            with suppress(NotExplored):  # filtering the log again would touch every line
                return instance.value(term)
        found = super().value(term, env, frame)
        if isinstance(found, Function | tuple) and (known := instance.run.files.lines.get(id(found))):
            self.lines[known[1]] += 1
        return found
