"""An external solver that reads SMT-LIB text from standard input; one process for each query."""

import subprocess
import sys
import tempfile
import time
from typing import IO

from tlaverify.kernel.memory import limit_address_space, resident
from tlaverify.kernel.verdict import Answer, Cause, Outcome
from tlaverify.solvers.driver import Driver
from tlaverify.solvers.request import Engine, Request

_MAX_OUTPUT_BYTES = 1 << 20
"""The number of bytes of a solver's output that are kept."""

_POLL = 0.05


class CommandEngine(Engine):
    """Runs queries with a program that reads SMT-LIB from standard input.

    The program must print exactly one of the driver's three answers and exit with code 0.  Other output is
    UNKNOWN if the driver lists it as a reason, else an ERROR: a program that prints ``(error ...)`` and then
    ``unsat`` has dropped a part of the query.  It gives no unsat cores.
    """

    def __init__(self, driver: Driver) -> None:
        super().__init__(driver)
        self.version = read_version(driver)

    def _solve(self, request: Request) -> Outcome:
        started = time.perf_counter()
        with tempfile.TemporaryFile() as script, tempfile.TemporaryFile() as output:
            script.write(self._script(request).encode())
            script.seek(0)
            try:
                process = subprocess.Popen(
                    self._command(request), stdin=script, stdout=output, stderr=subprocess.DEVNULL
                )
            except OSError as problem:
                return self._error(f"cannot be started: {problem}")
            try:
                stopped = self._wait(process, request, output, started)
            finally:
                if process.poll() is None:
                    process.kill()
                process.wait()
            seconds = time.perf_counter() - started
            if stopped is not None:
                return self.unknown(stopped, "printed without end", seconds)
            output.seek(0)
            answer = output.read(_MAX_OUTPUT_BYTES).decode("utf-8", "replace").strip()
        return self._read(answer, process.returncode, seconds)

    def _script(self, request: Request) -> str:
        options = "".join(f"(set-option :{name} {value})\n" for name, value in self._list_options(request))
        return f"{options}{request.text}\n(check-sat)\n(exit)\n"

    def _command(self, request: Request) -> list[str]:
        values = {"budget": request.budget, "seed": request.seed, "memory": request.memory}
        words = []
        for word in self._driver.command:
            for name, value in values.items():
                word = word.replace(f"{{{name}}}", str(value))
            words.append(sys.executable if word == "{python}" else word)
        return words

    def _wait(
        self, process: subprocess.Popen[bytes], request: Request, output: IO[bytes], started: float
    ) -> Cause | None:
        """Wait for the solver's process.  Returns None if it exits by itself, else why it was stopped."""
        if request.memory:
            limit_address_space(process.pid, request.memory)
        while True:
            try:
                process.wait(_POLL)
                return None
            except subprocess.TimeoutExpired:
                pass
            if request.timeout is not None and time.perf_counter() - started > request.timeout:
                return Cause.TIMEOUT
            if request.memory and (resident(process.pid) or 0) > request.memory:
                return Cause.MEMORY
            if output.seek(0, 2) > _MAX_OUTPUT_BYTES:
                return Cause.NONE

    def _read(self, output: str, code: int, seconds: float) -> Outcome:
        if code < 0:
            return self._error(f"crashed (signal {-code})", seconds)
        answer = self._driver.answer(output)
        if answer is None:
            cause = self._driver.cause(output)
            if cause is not Cause.NONE and "error" not in output and "sat" not in output.split():
                return self.unknown(cause, output, seconds)
            return self._error(output or f"ended with code {code} and no answer", seconds)
        if code != 0:
            return self._error(f"answered {output} but ended with code {code}", seconds)
        reason = "no reason given" if answer is Answer.UNKNOWN else ""
        return self._outcome(answer, reason=reason, seconds=seconds)


def read_version(driver: Driver) -> str:
    """The first line that ``version_command`` prints; without one, the driver's version."""
    if driver.version or not driver.version_command:
        return driver.version or "unknown"
    try:
        done = subprocess.run(
            driver.version_command, stdin=subprocess.DEVNULL, capture_output=True, timeout=20, check=True
        )
    except OSError, subprocess.SubprocessError:
        return "unknown"
    lines = done.stdout.decode("utf-8", "replace").splitlines()
    return lines[0].strip() if lines else "unknown"
