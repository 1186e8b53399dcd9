"""``verify infer --write``: write the proof module of a model, and keep what the user has added to it."""

import os
import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from itertools import chain
from pathlib import Path
from typing import TypeGuard

from tlaverify.api.settings import Settings
from tlaverify.check.proofs.digests import collect_generated, is_proof_file
from tlaverify.check.proofs.recipe import Recipe, is_from_table, is_generated, recipe_of, with_question
from tlaverify.check.session.module_files import write_generated
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.output.console import Console
from tlaverify.induction.question.subject import Question, read_subject
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.escapes import quote_path
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Term
from tlaverify.kernel.text_files import read_text
from tlaverify.language.semantics.meaning import statement_digest
from tlaverify.language.syntax.source import source_of
from tlaverify.models.modelcheck.results import CheckKind, Status
from tlaverify.models.states.tlc.find import configurations_of, toolbox_specification
from tlaverify.models.systems.read import implication, read_claim, read_system
from tlaverify.search.answers.answer import InferReport, OpenAttempt
lazy from tlaverify.check.ledger.model import QuestionPart
lazy from tlaverify.frontends.cli.infer.flags import InferFlags
lazy from tlaverify.induction.question.record import digest_question, record_question
lazy from tlaverify.induction.table.written.proof_file import ProofFile, read_proof_file
lazy from tlaverify.induction.table.written.target import ProofTarget
lazy from tlaverify.search.repair.generate import generate_module
lazy from tlaverify.search.repair.workbench import Version, Workbench
lazy from tlaverify.search.repair.written import describe_written


def proof_file(module: Path, flags: InferFlags) -> Path | None:
    """The file to write.  The default is ``QueueProof.tla`` beside ``Queue.cfg``, unless that is taken.

    The proof for a Toolbox model is named after the user's specification.  Raises UsageProblem if all names
    are taken.
    """
    if flags.write is None or not flags.write.is_dir():
        return flags.write
    model = flags.config or next(configurations_of(module), module)
    stem = re.sub(r"\W", "_", model.stem)
    stems = filter(None, (toolbox_specification(model.with_suffix(".tla")), stem, f"{stem}Model"))
    files = [model.with_name(f"{name}Proof.tla") for name in stems]
    earlier = (file for file in files if is_generated_file(file) and not _is_for_other_model(file, model))
    free = (file for file in files if not file.exists())
    if (chosen := next(chain(earlier, free), None)) is None:
        raise UsageProblem(f"{files[-1]} exists, and is not this model's proof; name a file: --write FILE")
    return chosen


def _is_for_other_model(file: Path, model: Path) -> bool:
    """Whether a generated module belongs to a table, or to another configuration that still exists."""
    text = read_text(file)
    if is_from_table(text):
        return True
    named = recipe_of(text).values("--config")
    if not named:  # then it belongs to the module after which it is named
        return not file.stem.startswith(re.sub(r"\W", "_", model.stem))
    own = file.parent / named[0]
    return own.exists() and own.resolve() != model.resolve()


def is_generated_file(file: Path) -> bool:
    return file.is_file() and is_generated(read_text(file))


def read_target(file: Path) -> ProofTarget:
    """Raises UsageProblem if the file is somebody else's."""
    if is_from_table((target := ProofTarget.read(file)).text):
        raise UsageProblem(f"{file} is not replaced: it has the proof of a table", "name another file")
    return target


def with_earlier_checks(question: Question, target: ProofTarget, settings: Settings) -> Question:
    """The file is written as a whole, so a question about some checks also asks for those that it has."""
    earlier = recipe_of(target.text)
    if not (question.properties and earlier.words):
        return question
    hints = tuple(dict.fromkeys((*earlier.values("--hint"), *question.hints)))
    if "--property" in earlier.words:
        proved = [name for name in earlier.values("--property") if name not in earlier.unproved]
        properties = tuple(dict.fromkeys((*proved, *question.properties)))
        if {*proved} <= {*question.properties}:
            return question
        return replace(question, properties=properties, hints=hints)
    whole = replace(question, properties=(), hints=hints)
    with suppress(DiagnosticError):
        subject = read_subject(whole, Workspace(), whole.list_roots(settings.roots))
        if {*question.properties} <= {check.name for check in subject.checks}:
            return whole
    return question


def prepare_proofs(
    report: InferReport, file: Path, prover: Prover, settings: Settings, status: Callable[[str], None]
) -> tuple[InferReport, str | None]:
    """Generate and check one module with all proofs.  Returns the report that describes it, and its text.

    There is no text if the module fails, or if the run was interrupted and the file exists.
    """
    if not report.proofs or (report.interrupted and file.exists()):
        return report, None
    bench = Workbench(file, _list_roots(report, settings), Workspace(), prover, status=status)
    failed = (a.check for a in report.answers if a.selected and a.status is not Status.VIOLATED)
    unproved = {c.name for c in failed if c.kind in (CheckKind.INVARIANT, CheckKind.PROPERTY)}
    recipe = Recipe(_command(report, file), frozenset(unproved - report.proofs.keys()))
    generated = generate_module(bench, report, recipe)
    if generated is None:
        return report, None
    text = with_question(generated.version.text, digest_question(_list_question(report, generated.version)))
    return describe_written(report, generated, bench, text), text


def _list_question(report: InferReport, version: Version) -> Iterator[QuestionPart]:
    """What the theorems answer in a module that has just been generated."""
    module = version.module
    assumed = {fact.statement: "" for fact in module.assumes if isinstance(fact.statement, Term)}
    cited = collect_generated(theorem.node for theorem in module.theorems).cited
    for theorem in module.theorems:
        sides = implication(theorem.statement)
        if sides and theorem.name and theorem.name not in cited:
            with suppress(DiagnosticError):  # it is about no specification
                system, name = read_system(module, theorem.id), theorem.id.removesuffix("Holds")
                claim, properties = read_claim(module, theorem), [(name, sides[1])]
                if claim:  # the table gives an invariant the same name and digest
                    parts = conjuncts(claim.invariant)
                    properties = [(p.op.name if _is_name(p) else name, p) for p in parts]
                yield from record_question(report.subject, system, properties, assumed)
                for formula in () if claim else system.fairness:
                    yield QuestionPart("fairness", statement_digest(formula, system.definitions.get))


def _is_name(term: Term) -> TypeGuard[Apply]:
    return isinstance(term, Apply) and not term.args


def _list_roots(report: InferReport, settings: Settings) -> tuple[Path, ...]:
    return Path(report.subject.program.main.path).parent, report.question.file.parent, *settings.roots


def write_proofs(
    report: InferReport,
    text: str | None,
    target: ProofTarget,
    prover: Prover,
    settings: Settings,
    console: Console,
) -> str | None:
    """Write the text from ``prepare_proofs``.  Returns the file's path, or None.  Raises UsageProblem."""
    proofs, file = report.proofs, target.path
    if not proofs:
        console.text(f"{file} is not written, because the property is not proved")
        return None
    if report.interrupted and file.exists():
        console.text(f"{file} is not replaced, because the run was interrupted")
        return None
    if text is None:
        advice = "raise --budget, or select one with --property"
        console.text(f"{file} is not written, because the proofs fail when combined; {advice}")
        return None
    earlier = read_proof_file(source_of(file, target.text)) if is_proof_file(target.text) else ProofFile()
    text, moved = earlier.write_after(source_of(file, text))
    if any(piece.code.strip() and not piece.is_generated for piece in earlier.pieces):
        bench = Workbench(file, _list_roots(report, settings), Workspace(), prover, status=console.status)
        version = bench.read(text)
        is_broken = not version.readable or version.errors or bench.has_failure(version)
        console.status()
        if is_broken:
            repair = f"verify repair {quote_path(file)}"
            console.text(f"{file} is not written, because your own text in it would fail: {repair}")
            return None
    if text == target.text:
        console.text(f"unchanged: {file}")
        return str(file)
    console.lines(target.replace(text))
    console.lines(
        f"note: {name} is generated anew; your version is kept below the line ====" for name in moved
    )
    console.text(
        f"written to {file}" + (f", with theorems for {', '.join(proofs)}" if len(proofs) > 1 else "")
    )
    return str(file)


def write_partial_proofs(report: InferReport, file: Path, console: Console) -> None:
    """Write each unfinished proof to a module of its own, so that no finished proof is replaced."""
    for answer in report.answers:
        attempt = answer.attempt
        if isinstance(attempt, OpenAttempt) and attempt.partial and answer.status is not Status.VIOLATED:
            name = re.sub(r"\W", "_", f"{file.stem}_{answer.check.name}")
            head, _, rest = attempt.partial.partition("\n")
            own = file.with_name(f"{name}.tla")
            try:
                write_generated(own, f"{head.replace(f'MODULE {file.stem}', f'MODULE {name}')}\n{rest}")
            except UsageProblem as problem:  # the user may have gone on with an earlier one
                console.text(f"the unfinished proof of {answer.check.name} is not saved: {problem}")
                continue
            prove = f"verify prove {quote_path(own)}"
            console.text(f"the unfinished proof of {answer.check.name} is in {own}; next: {prove}")


def _command(report: InferReport, file: Path) -> tuple[str, ...]:
    """The command that writes the module again, in its folder."""

    def near(path: Path | str) -> str:
        return Path(os.path.relpath(path, file.parent)).as_posix()

    question, model = report.question, report.subject.model
    given = (
        ("config", model and near(model.place.path)),
        *(("property", name) for name in question.properties),
        ("spec", question.specification),
        ("types", question.typing),
        *(("assume", f) for f in question.assumed),
        *(("hint", f) for f in question.hints),
        ("write", file.name),
    )
    words = (word for flag, value in given if value for word in (f"--{flag}", value))
    return "verify", "infer", near(question.file), *question.overrides.flags(), *words
