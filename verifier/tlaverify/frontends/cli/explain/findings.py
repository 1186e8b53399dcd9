"""Print each finding of ``verify explain`` at once, so that the quick ones come first."""

from collections.abc import Callable, Iterable, Sequence
from typing import Final

from tlaverify.api.advice import infer_hints
from tlaverify.api.explaining import Findings
from tlaverify.check.session.advice.explanation import Explanation
from tlaverify.check.session.outcome.results import reason
from tlaverify.check.session.selection.project import Project
from tlaverify.explain.citations.missing import MissingCitations
from tlaverify.explain.citations.premises import MissingPremises
from tlaverify.explain.claim import ClaimSearch
from tlaverify.explain.render.text import short_lines
from tlaverify.frontends.cli.output.console import Console
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.words import plural
from tlaverify.report.explanations import advice_lines, found_lines, heading, proved_line
from tlaverify.solvers.schedule.result import Result

_SCREEN: Final = 34
"""After this many lines, only the headlines and hints of the first failure are printed."""


class ShownFindings(Findings):
    """``export`` is called with the first explanation that has a counterexample.

    verbose  whether to print more than one screen, and the proved obligations beside unproved ones.
    """

    def __init__(
        self,
        console: Console,
        project: Project,
        width: int,
        export: Callable[[Explanation], None],
        *,
        verbose: bool,
    ) -> None:
        super().__init__(console.status)
        self._console, self._project, self._width = console, project, width
        self._export: Callable[[Explanation], None] | None = export
        self._hinted = False
        self._verbose = verbose
        self._proved: list[str] = []
        self._failures = self._printed = self._left_out = 0

    def settled(self, obligation: Obligation, result: Result, claim: ClaimSearch | None) -> None:
        if not result.proved:
            self._print([f"{obligation.id}: {reason(result.verdict)}"])
        elif not self._console.quiet:
            self._proved.append(proved_line(obligation))
        self._print(() if claim is None else claim.lines(self._width))

    def failed(self, obligation: Obligation) -> None:
        self._hinted = False
        self._failures += 1
        self._print(("", *heading(obligation)))

    def citation(self, missing: MissingCitations | MissingPremises) -> None:
        self._hinted = isinstance(missing, MissingCitations)
        self._print((f"hint: {missing.advice()}", ""))

    def refuted(self, explanation: Explanation) -> None:
        if self._export is not None and explanation.counterexample is not None:
            self._console.status()
            self._export(explanation)
            self._export = None
        lines = found_lines(explanation, self._width)
        if not self._verbose and explanation.reading is not None and self._printed + len(lines) > _SCREEN:
            short = short_lines(explanation.reading, self._width)
            self._left_out += max(0, len(lines) - len(short))
            lines = short
        self._print(lines)

    def explained(self, explanation: Explanation) -> None:
        self._print(advice_lines(explanation, self._width, hinted=self._hinted))

    def finished(self, explanations: Sequence[Explanation]) -> None:
        broken = [e.obligation.step for e in explanations if e.reading is not None and e.reading.lacks_lemmas]
        false = any(e.claim is not None and e.claim.trace is not None for e in explanations)
        self._print(self._proved if self._verbose or not explanations else ())
        self._console.lines(() if false else infer_hints(self._project.modules, broken))
        if self._left_out:
            failures = f"{self._failures} obligations are not proved; " if self._failures > 1 else ""
            self._console.text(f"{failures}-v shows {plural(self._left_out, 'more line')}")

    def _print(self, lines: Iterable[str]) -> None:
        self._console.status()
        for line in lines:
            is_headline = self._failures == 1 and line[:1].strip() and self._printed < _SCREEN + 4
            if self._verbose or self._printed < _SCREEN or is_headline:
                self._printed += 1
                self._console.text(line)
            else:
                self._left_out += 1
