"""cvc5 in this process: the wheel's InputParser reads the SMT-LIB text; each query gets a fresh solver."""

import time
from typing import Any

lazy import cvc5

from tlaverify.kernel.verdict import Answer, Cause, Outcome
from tlaverify.solvers.driver import Driver
from tlaverify.solvers.request import Engine, Request, names_of, reason_text

_ALLOWED = frozenset(
    {
        "set-logic",
        "set-option",
        "set-info",
        "assert",
        "declare-const",
        "declare-fun",
        "declare-sort",
        "declare-datatype",
        "declare-datatypes",
        "define-const",
        "define-fun",
        "define-fun-rec",
        "define-funs-rec",
        "define-sort",
    }
)


class Cvc5Engine(Engine):
    """Runs queries with the cvc5 wheel.

    The wheel's parser raises an exception at the first error.  The outcome is an ERROR if the script contains
    a command other than a declaration, a definition or an assertion, or if a command prints anything.  (cvc5
    holds Python's global interpreter lock while it works, so only the parent process can stop it.)
    """

    def __init__(self, driver: Driver) -> None:
        super().__init__(driver)
        self.version = str(cvc5.__version__)

    def _solve(self, request: Request) -> Outcome:
        started = time.perf_counter()
        try:
            return self._ask(request, started)
        except MemoryError:
            return self.unknown(Cause.MEMORY, seconds=time.perf_counter() - started)
        except Exception as problem:  # the wheel's exceptions have no common base class
            return self._refused(str(problem), time.perf_counter() - started)

    def _ask(self, request: Request, started: float) -> Outcome:
        solver = cvc5.Solver(cvc5.TermManager())
        self._configure(solver, request)
        text = request.text if "(set-logic" in request.text else f"(set-logic ALL)\n{request.text}"
        parser = cvc5.InputParser(solver)
        parser.setStringInput(cvc5.InputLanguage.SMT_LIB_2_6, text, "query")
        names = parser.getSymbolManager()
        while not (command := parser.nextCommand()).isNull():
            name = str(command.getCommandName())
            if name not in _ALLOWED:
                raise RuntimeError(f"the query contains the command {name}")
            output = str(command.invoke(solver, names)).strip()
            if output:
                raise RuntimeError(output)
        answered = solver.checkSat()
        seconds = time.perf_counter() - started
        resources = int(solver.getStatistics()["resource::resourceUnitsUsed"]["value"])
        answer, cause, reason = self._read(answered)
        core: tuple[str, ...] = ()
        if answer is Answer.UNSAT and request.core:
            parser.setStringInput(cvc5.InputLanguage.SMT_LIB_2_6, "(get-unsat-core)", "command")
            core = names_of(str(parser.nextCommand().invoke(solver, parser.getSymbolManager())))
        return self._outcome(
            answer, reason=reason, resources=resources, seconds=seconds, core=core, cause=cause
        )

    def _configure(self, solver: Any, request: Request) -> None:
        for name, value in self._list_options(request):
            solver.setOption(name, value)
        if request.budget:
            solver.setOption("rlimit", str(request.budget))
        if request.timeout is not None:
            solver.setOption("tlimit-per", str(max(1, round(request.timeout * 1000))))
        if request.core:
            solver.setOption("produce-unsat-cores", "true")

    def _read(self, answered: Any) -> tuple[Answer, Cause, str]:
        if answered.isUnsat():
            return Answer.UNSAT, Cause.NONE, ""
        if answered.isSat():
            return Answer.SAT, Cause.NONE, ""
        reason = str(answered.getUnknownExplanation()).rpartition(".")[2]
        cause = self._driver.cause(reason)
        return Answer.UNKNOWN, cause, reason_text(cause, reason)
