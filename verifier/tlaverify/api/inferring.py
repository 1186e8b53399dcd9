"""Check a TLC model and prove its invariants, as ``verify infer`` does."""

from collections.abc import Sequence
from pathlib import Path

from msgspec import Struct

from tlaverify.api.job import Job, Module
from tlaverify.check.session.modules.find_model import resources_of
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.induction.question.subject import Question
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.models.modelcheck.results import Status
from tlaverify.models.states.tlc.record import NO_OVERRIDES, ModelRecord
from tlaverify.search.answers.answer import CheckAnswer, Conclusion, InferReport
from tlaverify.search.answers.options import InferOptions, Listener
from tlaverify.search.answers.run import answer_question
from tlaverify.solvers.schedule.options import REFUTER


class InferResult(Struct, frozen=True):
    """``report`` is None if the input cannot be read, or its assumptions are contradictory."""

    question: Question
    report: InferReport | None
    diagnostics: tuple[Diagnostic, ...] = ()

    @property
    def answers(self) -> dict[str, CheckAnswer]:
        """The answers by the names of the checks. ``attempt.proof`` is the text of an invariant's proof."""
        return {answer.check.name: answer for answer in self.report.answers} if self.report else {}

    @property
    def holds(self) -> bool:
        """Whether all selected properties are proved, and all other selected checks are settled."""
        return self.report is not None and self.report.conclusion is Conclusion.HOLDS

    @property
    def expected(self) -> CheckAnswer | None:
        """The answer to the check that the model must violate; None if the question has no such check."""
        if self.report is None or self.question.properties or (model := self.report.subject.model) is None:
            return None
        return next((a for a in self.report.answers if a.selected and model.must_violate(a.check)), None)

    @property
    def fails_as_expected(self) -> bool:
        """Whether that check is violated in the model itself, and not only for other constants."""
        answer, model = self.expected, self.report.subject.model if self.report else None
        if answer is None or model is None:
            return False
        return answer.finding.status is Status.VIOLATED and answer.finding.coverage.model == model.name

    @property
    def interrupted(self) -> bool:
        return self.report is not None and self.report.interrupted


def infer(
    module: Module,
    *properties: str,
    specification: str = "",
    types: str = "",
    assume: Sequence[str] = (),
    hints: Sequence[str] = (),
    configuration: Path | None = None,
    overrides: ModelRecord = NO_OVERRIDES,
    max_states: int | None = None,
    job: Job | None = None,
) -> InferResult:
    """Explore the TLC model, and search for proofs of the invariants. No file is written.

    The arguments are those of ``verify infer``. Without ``properties``, all checks of the configuration are
    answered, or else the first theorem without a proof.
    """
    job = job or Job()
    path, workspace = job.workspace(module)
    question = Question(
        file=path,
        properties=properties,
        specification=specification,
        typing=types,
        assumed=tuple(assume),
        hints=tuple(hints),
        configuration=configuration,
        overrides=overrides,
    )
    settings = InferOptions(
        tuple(job.roots),
        job.options.budget,
        max_states,
        cache=job.cache,
        resources=resources_of(job.options.jobs, job.options.memory),
    )
    with job.open_prover(replace(job.options, refuter=REFUTER)) as prover:
        return infer_question(question, prover, settings, Listener(job.report, job.report), workspace)


def infer_question(
    question: Question, prover: Prover, settings: InferOptions, listener: Listener, workspace: Workspace
) -> InferResult:
    """Like ``infer``, with the caller's workers, and with a callback for each kind of event."""
    try:
        settings = replace(settings, roots=question.list_roots(settings.roots))
        report = answer_question(question, prover, settings, listener, workspace)
    except DiagnosticError as error:
        return InferResult(question, None, tuple(error.diagnostics))
    report = replace(report, warnings=(*report.warnings, *prover.pool.take_warnings()))
    return InferResult(question, report, report.warnings)
