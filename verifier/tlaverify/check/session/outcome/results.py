"""The results of a run, by module, theorem, step and obligation, as every report shows them."""

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property

from msgspec import Struct, field

from tlaverify.check.audit.dependencies import Dependencies, OpenFact
from tlaverify.check.session.outcome.judgement import Grade, Judgement, grade_of, gravest
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.premise import UNEXAMINED, PremiseFindings
from tlaverify.kernel.verdict import Error, Omitted, Proved, Refuted, Unknown, Verdict, word, worst
from tlaverify.obligations.step_outline import StepOutline
from tlaverify.solvers.schedule.result import Result

VERDICTS = ("proved", "refuted", "unknown", "omitted", "error")
"""The possible verdicts of an obligation, as words."""
MAY_BE_VACUOUS = "; vacuity is not ruled out"
"""The end of a summary if a judgement has a doubt."""


def reason(verdict: Verdict) -> str:
    """The reason why an obligation is not proved; empty for a proved one."""
    match verdict:
        case Unknown() | Omitted() | Error():
            return verdict.reason
        case Refuted():
            return "a counterexample was found and checked"
        case Proved():
            return ""


def rank(verdict: str) -> int:
    """The severity of a verdict: error > refuted > unknown > omitted > proved."""
    return ("proved", "omitted", "unknown", "refuted", "error").index(verdict)


def covers(step: str, item: str) -> bool:
    """Whether ``item``, a step or an obligation, is the step or theorem ``step`` or belongs to it.

    >>> covers("M!T!<1>2", "M!T!<1>2!<2>1/goal"), covers("M!T!<1>2", "M!T!<1>21")
    (True, False)
    """
    return item.startswith(step) and (len(item) == len(step) or item[len(step)] in "!/")


def list_enclosing(step: str, theorem: str) -> Iterator[str]:
    """The step, its enclosing steps, and its theorem, from the inside out."""
    while covers(theorem, step):
        yield step
        if step == theorem:
            return
        step = step.rpartition("!")[0]


class StepFigures(Struct, frozen=True):
    """The combined result of a step and everything below it.

    verdict      the worst verdict of its obligations; ``partial`` if some were not selected.
    obligations  how many were checked.
    """

    verdict: str
    obligations: int
    solver_s: float


class TheoremRun(Struct, frozen=True, dict=True):
    """A theorem with the results of its selected obligations.

    left_out    for each obligation that was not selected, the step that it belongs to.
    dependencies  its dependencies, direct ones and those of the theorems that it cites.
    premise     what is known of its premise.  That matters only if the theorem has a proof.
    """

    outline: StepOutline
    results: tuple[Result, ...]
    left_out: tuple[str, ...] = ()
    dependencies: Dependencies = field(default_factory=Dependencies)
    premise: PremiseFindings = UNEXAMINED

    @property
    def partial(self) -> bool:
        """Whether only some of its obligations were checked."""
        return bool(self.left_out)

    @property
    def total(self) -> int:
        """The number of its obligations, selected or not."""
        return len(self.results) + len(self.left_out)

    @cached_property
    def verdict(self) -> str:
        """``partial``, or the worst verdict of its obligations; ``omitted`` if it has none.

        ``conditional`` if all its own steps are proved, but it depends on something unproved.
        """
        if self.partial:
            return "partial"
        verdict = worst([r.verdict for r in self.results])
        own = "omitted" if verdict is None else word(verdict)
        return "conditional" if own == "proved" and self.open else own

    @cached_property
    def judgement(self) -> Judgement:
        grades = [grade_of(result.verdict) for result in self.results]
        grades += (Grade.CONTRADICTORY if fact.state == "contradictory" else Grade.OPEN for fact in self.open)
        if self.partial or not self.results:
            grades.append(Grade.SKIPPED)
        if (grade := gravest(grades)) is not Grade.PROVED:
            return Judgement(grade, self.outline.id)
        return Judgement(grade, self.outline.id, bounds=self.premise.bounds, doubts=self.premise.doubts)

    @property
    def open(self) -> tuple[OpenFact, ...]:
        """The unproved theorems that it depends on.

        If the theorem is ``partial``, those that were not checked are left out, because that is expected.
        """
        open_facts = self.dependencies.open
        return tuple(f for f in open_facts if f.state != "not checked") if self.partial else open_facts

    @cached_property
    def steps(self) -> dict[str, StepFigures]:
        """The combined results of the theorem and of each checked step, by id."""
        by_step: dict[str, list[Result]] = {}
        for result in self.results:
            for name in list_enclosing(result.step, self.outline.id):
                by_step.setdefault(name, []).append(result)
        cut = {name for step in self.left_out for name in list_enclosing(step, self.outline.id)}
        return {name: _figures(results, name in cut) for name, results in by_step.items()}


def _figures(results: list[Result], partial: bool) -> StepFigures:
    verdict = "partial" if partial else max((word(r.verdict) for r in results), key=rank)
    return StepFigures(verdict, len(results), sum(r.solver_seconds for r in results))


class ModuleRun(Struct, frozen=True):
    """A module that was selected; ``readable`` is false if its text has errors."""

    name: str
    path: str
    theorems: tuple[TheoremRun, ...] = ()
    readable: bool = True

    @property
    def refused(self) -> bool:
        """Whether a proof in it could not be read, so that some steps were not checked."""
        verdicts = (r.verdict for t in self.theorems for r in t.results)
        return any(isinstance(v, Error) and v.reported for v in verdicts)


class Summary(Struct, frozen=True):
    """The counts at the end of a report.  The verdicts count obligations.

    ``steps_proved`` and ``theorems_proved`` count steps and theorems.  ``partial`` counts theorems of which
    only a part was selected; partial steps are not counted.  ``conditional`` counts theorems that are proved
    only if something unproved holds.  ``may_be_vacuous``: the check of vacuity has left a doubt.
    ``bounds`` are those of the theorems' judgements.  ``cited`` has the counts for the theorems that were not
    selected, but cited.  Of the other figures, only ``solver_s`` includes them.
    """

    modules: int
    partial: int
    theorems: int
    theorems_proved: int
    steps: int
    steps_proved: int
    obligations: int
    verdicts: dict[str, int]
    wall_s: float
    solver_s: float
    conditional: int = 0
    may_be_vacuous: bool = False
    bounds: tuple[str, ...] = ()
    cited: Summary | None = None


class Run(Struct, frozen=True):
    """The results of everything that was selected.

    partial      the selection left out a theorem, a step or a module.
    diagnostics  errors and warnings about the input, without those for unproved obligations.
    interrupted  Ctrl-C stopped the run; unfinished obligations are unknown.
    tested       the ids of the proved theorems that could be tested; None if no test was requested.
    cited        the theorems that were not selected, but on which the selected ones rest.
    """

    modules: tuple[ModuleRun, ...]
    diagnostics: tuple[Diagnostic, ...] = ()
    partial: bool = False
    wall_s: float = 0.0
    interrupted: bool = False
    stopped: bool = False
    tested: tuple[str, ...] | None = None
    cited: tuple[ModuleRun, ...] = ()

    @property
    def theorems(self) -> tuple[TheoremRun, ...]:
        return tuple(t for m in self.modules for t in m.theorems)

    @property
    def results(self) -> tuple[Result, ...]:
        return tuple(r for t in self.theorems for r in t.results)

    @property
    def contradictory(self) -> bool:
        """Whether a theorem was proved from contradictory assumptions."""
        return any(fact.state == "contradictory" for t in self.theorems for fact in t.open)

    @property
    def vacuous(self) -> bool:
        """Whether a theorem is only about empty sets, or about a specification that lacks behaviours."""
        return any(fact.state == "vacuous" for t in self.theorems for fact in t.open)

    def summary(self) -> Summary:
        """The counts at the end of every report."""
        results = self.results
        cited = Run(self.cited).summary() if self.cited else None
        steps = [
            figures.verdict
            for theorem in self.theorems
            for name, figures in theorem.steps.items()
            if name != theorem.outline.id and figures.verdict != "partial"
        ]
        return Summary(
            modules=len(self.modules),
            partial=sum(t.partial for t in self.theorems),
            theorems=len(self.theorems),
            theorems_proved=sum(t.verdict == "proved" for t in self.theorems),
            conditional=sum(t.verdict == "conditional" for t in self.theorems),
            may_be_vacuous=any(theorem.judgement.doubts for theorem in self.theorems),
            bounds=tuple(dict.fromkeys(b for theorem in self.theorems for b in theorem.judgement.bounds)),
            steps=len(steps),
            steps_proved=steps.count("proved"),
            obligations=len(results),
            verdicts=count_verdicts(results),
            wall_s=self.wall_s,
            solver_s=sum(r.solver_seconds for r in results) + (cited.solver_s if cited else 0.0),
            cited=cited,
        )


def count_verdicts(results: Iterable[Result]) -> dict[str, int]:
    """The number of results for each of ``VERDICTS``."""
    out = dict.fromkeys(VERDICTS, 0)
    for result in results:
        out[word(result.verdict)] += 1
    return out


def failing(results: Sequence[Result]) -> tuple[Result, ...]:
    """The results that are neither proved nor omitted."""
    return tuple(r for r in results if not isinstance(r.verdict, Proved | Omitted))
