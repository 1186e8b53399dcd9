"""The proof tree as lines of text, with a verdict for each step."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.check.audit.dependencies import OpenFact
from tlaverify.check.session.outcome.results import (
    MAY_BE_VACUOUS,
    ModuleRun,
    Run,
    StepFigures,
    Summary,
    TheoremRun,
)
from tlaverify.check.session.outcome.transcribe import depth_of, step_title
from tlaverify.check.session.outcome.transcript import CheckedModule, CheckTable, Transcript
from tlaverify.check.session.selection.project import SelectedModule
from tlaverify.kernel.escapes import Escaped, as_inert, as_one_line
from tlaverify.kernel.words import plural
from tlaverify.report.diagnostics import cut_text, paint_text

COLOURS = {
    "proved": "32",
    "refuted": "31",
    "unknown": "33",
    "omitted": "35",
    "error": "31",
    "partial": "36",
    "conditional": "33",
}
"""ANSI colours of the verdicts."""


_DIM: Final = "2"
_MAX_MODULES: Final = 10


class Line(Struct, frozen=True):
    """``proved     <1>2 CASE      3 obligations``: a verdict, an indented name, figures.

    column  the width of the column of verdicts.
    """

    verdict: str
    depth: int
    name: str
    figures: str = ""
    column: int = 8

    def text(self, width: int | None = None, colour: bool = False) -> str:
        """The line, cut to ``width`` columns if given."""
        body = f"{'  ' * self.depth}{as_inert(as_one_line(self.name))}"
        if width is not None:
            body = cut_text(body, max(8, width - self.column - 3))
        figures = f"  {as_inert(self.figures)}" if self.figures else ""
        if width is not None and self.column + 3 + len(body) + len(figures) > width:
            figures = ""
        verdict = self.verdict.ljust(self.column)
        if self.verdict in COLOURS:
            verdict = paint_text(verdict, COLOURS[self.verdict], colour)
        return Escaped(f"  {verdict} {body}{paint_text(figures, _DIM, colour)}")


def theorem_lines(theorem: TheoremRun, failing_only: bool = False) -> Iterator[Line]:
    """The theorem and each checked step, or only the steps that lead to something unproved."""
    column = max(8, len(theorem.verdict))
    for step in theorem.outline.walk():
        figures, depth = theorem.steps.get(step.id), depth_of(step)
        if figures is None and depth:
            continue
        verdict = figures.verdict if figures and depth else theorem.verdict
        if verdict != "proved" or not failing_only:
            yield Line(verdict, depth, step_title(step), _figures(figures, depth), column)


def _figures(figures: StepFigures | None, depth: int) -> str:
    if figures is None:
        return ""
    parts = []
    if not depth or figures.obligations != 1:
        parts.append(plural(figures.obligations, "obligation"))
    if figures.solver_s >= (0.01 if not depth else 0.1):
        parts.append(f"{figures.solver_s:.2f} s")
    return ", ".join(parts)


def should_fold(modules: Iterable[ModuleRun | CheckedModule | SelectedModule]) -> bool:
    """Whether the run has enough modules that each module's proved theorems should share one line."""
    return sum(bool(m.theorems) for m in modules) > _MAX_MODULES


def summary_line(figures: Summary, modules: Iterable[ModuleRun | CheckedModule]) -> str:
    """The result of a run in one line; ``modules`` are the selected ones."""
    cited = f"; cited: {_count_proved(figures.cited)}" if figures.cited else ""
    doubt = "".join(f"; {bound}" for bound in figures.bounds)
    doubt += MAY_BE_VACUOUS if figures.may_be_vacuous else ""
    return f"{_count_proved(figures)} {_where(figures, modules)}{cited}{doubt}"


def _count_proved(figures: Summary) -> str:
    counts = ", ".join(
        f"{n} {verdict}" for verdict, n in figures.verdicts.items() if n and verdict != "proved"
    )
    parts = []
    if figures.theorems > figures.partial:
        parts.append(_share(figures.theorems_proved, figures.theorems - figures.partial, "theorem"))
    if figures.steps:
        parts.append(_share(figures.steps_proved, figures.steps, "step"))
    parts.append(_share(figures.verdicts["proved"], figures.obligations, "obligation"))
    head = " and ".join(filter(None, [", ".join(parts[:-1]), parts[-1]])) + " proved"
    if figures.conditional:
        counts = ", ".join(filter(None, [counts, f"{plural(figures.conditional, 'theorem')} conditional"]))
    if figures.partial:
        head += f", in a part of {plural(figures.partial, 'theorem')}"
    return f"{head} ({counts})" if counts else head


def _where(figures: Summary, modules: Iterable[ModuleRun | CheckedModule]) -> str:
    unread = sum(not m.readable for m in modules)
    unreadable = f", {unread} of which could not be read" if unread else ""
    where = plural(figures.modules, "module")
    return f"in {where}{unreadable}, {figures.wall_s:.1f} s (solvers {figures.solver_s:.1f} s)"


def _share(part: int, whole: int, noun: str) -> str:
    return f"{part} of {plural(whole, noun)}" if part != whole else plural(whole, noun)


def rests_on_lines(run: Run, folded: bool = False) -> Iterator[str]:
    """List the unproved facts that theorems depend on, except facts of the package library.

    One line for each theorem that has any, or, if ``folded``, for each module.
    """
    for module in run.modules:
        dependencies: dict[str, dict[str, None]] = {}
        for theorem in module.theorems:
            if theorem.verdict in ("proved", "conditional"):
                rests = rests_on(theorem.dependencies.assumed, theorem.open)
                name = module.name if folded else theorem.outline.id
                dependencies.setdefault(name, {}).update(dict.fromkeys(rests))
        yield from (f"{name} rests on {', '.join(rests)}" for name, rests in dependencies.items() if rests)


def rests_on(trusted: Iterable[str], open_facts: Iterable[OpenFact]) -> tuple[str, ...]:
    """The dependencies of a theorem, open ones first with their state: ``I!Bad (refuted)``, ``NatN``."""
    states = {fact.name: fact.state for fact in open_facts}
    named = (f"{name} ({state})" for name, state in states.items())
    return (*named, *(fact for fact in trusted if fact not in states))


def models_line(tables: Sequence[CheckTable]) -> str:
    """The result of the TLC models in one line."""
    rows = [row for table in tables for row in table.rows]
    counts = Counter(
        row.status if row.judgement.passes and row.status in ("sampled", "bounded") else row.effect
        for row in rows
    )
    words = {
        "holds": "passed",
        "sampled": "only sampled",
        "bounded": "only to a depth",
        "violated": "violated",
        "open": "unfinished",
    }
    parts = [f"{counts[effect]} {word}" for effect, word in words.items() if counts[effect]]
    line = f"{plural(len(tables), 'model')}, {plural(counts.total(), 'check')}"
    line += f": {', '.join(parts)}" if parts else ""
    line += MAY_BE_VACUOUS if any(row.judgement.doubts for row in rows) else ""
    unread = sum(not table.rows for table in tables)
    return f"{line}; {plural(unread, 'model')} not checked" if unread else line


def result_lines(run: Transcript) -> list[str]:
    """One line about the proofs and one about the models, as far as the run has them."""
    proofs = [summary_line(run.summary, run.modules)] if run.obligations or not run.models else []
    return [*proofs, models_line(run.models)] if run.models else proofs
