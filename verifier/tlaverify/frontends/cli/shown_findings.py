"""Print each finding of ``verify explain`` at once, so that the quick ones come first."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from typing import TYPE_CHECKING

from tlaverify.api.explaining import Findings
from tlaverify.api.suggest_infer import infer_hints
from tlaverify.check.session.explanation import Explanation
from tlaverify.check.session.project import Project
from tlaverify.check.session.results import reason
from tlaverify.frontends.cli.console import Console
from tlaverify.kernel.sequent import Obligation
from tlaverify.report.explanations import advice_lines, found_lines, heading
from tlaverify.solvers.schedule.result import Result

if TYPE_CHECKING:
    from tlaverify.explain.citations.missing import MissingCitations
    from tlaverify.explain.claim import ClaimSearch


class ShownFindings(Findings):
    """``export`` is called with the first explanation that has a counterexample."""

    def __init__(
        self,
        console: Console,
        project: Project,
        width: int,
        quiet: bool,
        export: Callable[[Explanation], None],
    ) -> None:
        super().__init__(console.status)
        self._console, self._project, self._width, self._quiet = console, project, width, quiet
        self._export: Callable[[Explanation], None] | None = export
        self._hinted = False

    def settled(self, obligation: Obligation, result: Result, claim: ClaimSearch | None) -> None:
        if not (result.proved and self._quiet):
            self._print([f"{obligation.id}: {'proved' if result.proved else reason(result.verdict)}"])
        self._print(() if claim is None else claim.lines(self._width))

    def failed(self, obligation: Obligation) -> None:
        self._hinted = False
        self._print(("", *heading(obligation)))

    def citation(self, missing: MissingCitations) -> None:
        self._hinted = True
        self._print((f"hint: {missing.advice()}", ""))

    def refuted(self, explanation: Explanation) -> None:
        if self._export is not None and explanation.counterexample is not None:
            self._console.status()
            self._export(explanation)
            self._export = None
        self._print(found_lines(explanation, self._width))

    def explained(self, explanation: Explanation) -> None:
        self._print(advice_lines(explanation, self._width, hinted=self._hinted))

    def finished(self, explanations: Sequence[Explanation]) -> None:
        broken = [e.obligation.step for e in explanations if e.reading is not None and e.reading.lacks_lemmas]
        false = any(e.claim is not None and e.claim.trace is not None for e in explanations)
        self._print(() if false else infer_hints(self._project.modules, broken))

    def _print(self, lines: Iterable[str]) -> None:
        self._console.status()
        self._console.lines(lines)
