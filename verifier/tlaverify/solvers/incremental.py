"""An incremental session with Z3: one context that keeps its assertions and answers many questions.

Creating a context takes milliseconds, and assertions need not be parsed again.  So later questions cost a
fraction of the first.  But an answer may depend on everything that the context has processed before.
Therefore no answer from here proves anything: the evaluator must confirm a model, and an ``unsat`` only
suggests which query to run separately.

Use it in a worker process, where a crash of Z3 does no harm.
"""

from __future__ import annotations

import re
import weakref
from collections.abc import Iterable, Mapping, Sequence
from typing import Final

from tlaverify.kernel.verdict import Answer
from tlaverify.solvers.driver import OptionValue
from tlaverify.solvers.request import option_text
from tlaverify.solvers.sexpr import Sexpr, read
from tlaverify.solvers.z3_library import Refused, Z3Context, load_library

_ANSWERS: Final = {"sat": Answer.SAT, "unsat": Answer.UNSAT}
_INTERRUPTED: Final = "interrupted from keyboard"
_TRUE: Final = re.compile(r"\((\|[^|]*\||[^\s()|]+)\s+true\)")


class IncrementalSolver:
    """An incremental session with one context.

    budget   resource units for each question (``units_per_second`` of a driver converts them to seconds).
    logic    the SMT-LIB logic; for ``QF_FD`` Z3 has a special solver for Boolean circuits.
    options  set before anything else.

    The context is closed when nothing refers to the session any more.  All methods raise Refused for text
    that Z3 does not accept.
    """

    def __init__(
        self, budget: int, logic: str = "ALL", options: Mapping[str, OptionValue] | None = None
    ) -> None:
        self._library: Final = load_library()
        self._context: Final = self._library.run(self._open_context)
        weakref.finalize(self, self._library.later, self._context.close).atexit = False
        lines = [f"(set-option :{name} {option_text(value)})" for name, value in (options or {}).items()]
        self.add("\n".join([*lines, f"(set-option :rlimit {budget})", f"(set-logic {logic})"]))

    def _open_context(self) -> Z3Context:
        self._library.forget_options(0)
        return self._library.open()

    def _execute(self, text: str) -> str:
        return self._library.run(lambda: self._context.execute(text))

    def add(self, text: str) -> None:
        """Add declarations and assertions; they stay until the next ``pop``."""
        output = self._execute(text) if text.strip() else ""
        if output.strip():  # Z3 skips what it cannot parse, and continues
            raise Refused(output)

    def push(self) -> None:
        """Open a scope for declarations and assertions."""
        self.add("(push)")

    def pop(self) -> None:
        """Remove everything that was added since the last ``push``."""
        self.add("(pop)")

    def ask(self, assumed: Iterable[str] = ()) -> Answer:
        """Whether the assertions are satisfiable together with the literals ``assumed``.

        A literal is the name of a Boolean constant, or ``(not name)``.
        Raises KeyboardInterrupt after Ctrl-C, because Z3 catches that signal while it works.
        """
        output = self._execute(f"(check-sat-assuming ({' '.join(assumed)}))").strip()
        answer = _ANSWERS.get(output, Answer.UNKNOWN)
        if answer is Answer.UNKNOWN and _INTERRUPTED in self._execute("(get-info :reason-unknown)"):
            raise KeyboardInterrupt
        return answer

    def read_core(self) -> str:
        """The assumed literals that the last ``unsat`` has needed, as SMT-LIB text."""
        return self._execute("(get-unsat-core)")

    def read_model(self) -> str:
        """The last model, as SMT-LIB text.  Raises Refused if there is none."""
        return self._execute("(get-model)")

    def true_among(self, names: Sequence[str]) -> frozenset[str]:
        """Return the Boolean constants in ``names`` that are true in the last model."""
        output = self._execute(f"(get-value ({' '.join(names)}))") if names else ""
        return frozenset(_TRUE.findall(output))

    def values(self, terms: Sequence[str]) -> list[Sexpr]:
        """The values of the terms in the last model.  Raises Refused if there is none."""
        if not terms:
            return []
        output = read(self._execute(f"(get-value ({' '.join(terms)}))"))
        return [pair[1] for pair in output[0] if len(pair) == 2]
