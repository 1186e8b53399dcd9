"""An incremental session with Z3: one context that keeps its assertions and answers many questions.

Creating a context takes milliseconds, and assertions need not be parsed again.  So later questions cost a
fraction of the first.  But an answer may depend on everything that the context has processed before.
Therefore no answer from here counts as *proved*.  The evaluator must confirm a model, and an ``unsat`` at
most shows that a cell *holds* for fixed constants (ADR 090).

Use it in a worker process, where a crash of Z3 does no harm.
"""

import re
import weakref
from collections.abc import Iterable, Mapping, Sequence
from typing import Final

from tlaverify.kernel.verdict import Answer
from tlaverify.solvers.driver import OptionValue
from tlaverify.solvers.request import option_text
from tlaverify.solvers.z3_library import MAX_OPTION, Z3Context, load_library

_ANSWERS: Final = {"sat": Answer.SAT, "unsat": Answer.UNSAT}
_INTERRUPTED: Final = "interrupted from keyboard"
_VALUE: Final = re.compile(r"\((\w+)\s+(\(-\s+)?(\w+)\)")
"""``(p true)``, ``(n 7)`` or ``(n (- 7))``."""
_TRUTH_VALUES: Final = {"true": 1, "false": 0}


class IncrementalSolver:
    """An incremental session with one context.

    budget   resource units for each question (``units_per_second`` of a driver converts them to seconds).
    options  set before anything else.

    The context is closed when nothing refers to the session any more.  All methods raise Refused for text
    that Z3 does not accept.
    """

    def __init__(self, budget: int, options: Mapping[str, OptionValue]) -> None:
        self._library: Final = load_library()
        # Only the large tables of a context need the library's thread.  For a command, the switch between
        # the threads would take longer than most queries about a circuit.
        self._context: Final = self._library.run(self._open_context)
        weakref.finalize(self, self._library.later, self._context.close).atexit = False
        lines = [f"(set-option :{name} {option_text(value)})" for name, value in options.items()]
        self.add("\n".join([*lines, f"(set-option :rlimit {min(budget, MAX_OPTION)})", "(set-logic ALL)"]))

    def _open_context(self) -> Z3Context:
        self._library.forget_options(0)
        return self._library.open()

    def add(self, text: str) -> None:
        """Add declarations and assertions."""
        if text.strip():
            self._context.execute_silently(text)

    def ask(self, assumed: Iterable[str] = ()) -> Answer:
        """Whether the assertions are satisfiable together with the literals ``assumed``.

        A literal is the name of a Boolean constant, or ``(not name)``.
        Raises KeyboardInterrupt after Ctrl-C, because Z3 catches that signal while it works.
        """
        output = self._context.execute(f"(check-sat-assuming ({' '.join(assumed)}))").strip()
        answer = _ANSWERS.get(output, Answer.UNKNOWN)
        if answer is Answer.UNKNOWN and _INTERRUPTED in self._context.execute("(get-info :reason-unknown)"):
            raise KeyboardInterrupt
        return answer

    def read_core(self) -> str:
        """The assumed literals that the last ``unsat`` has needed, as SMT-LIB text."""
        return self._context.execute("(get-unsat-core)")

    def read_model(self) -> str:
        """The last model, as SMT-LIB text.  Raises Refused if there is none."""
        return self._context.execute("(get-model)")

    def read_values(self, names: Sequence[str]) -> dict[str, int]:
        """The values of Boolean and integer constants in the last model.  A Boolean is 1 or 0."""
        output = self._context.execute(f"(get-value ({' '.join(names)}))") if names else ""
        values = {}
        for name, minus, word in _VALUE.findall(output):
            number = _TRUTH_VALUES[word] if word in _TRUTH_VALUES else int(word)
            values[name] = -number if minus else number
        return values
