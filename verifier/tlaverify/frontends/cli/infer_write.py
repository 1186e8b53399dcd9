"""``verify infer --write``: write the proof module of a model, or update it in place."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from itertools import chain
from pathlib import Path
from typing import TYPE_CHECKING, TypeGuard

from tlaverify.check.session.module_files import edited, replace_file, require_generated, write_generated
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.workspace import Workspace
from tlaverify.frontends.cli.config import Settings, UsageProblem
from tlaverify.frontends.cli.console import Console
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import Apply, Term
from tlaverify.language.syntax.source import read_source
from tlaverify.models.modelcheck.results import CheckKind, Status
from tlaverify.models.states.tlc.find import configurations_of, toolbox_specification
from tlaverify.search.answers.answer import InferReport

if TYPE_CHECKING:
    from tlaverify.check.ledger.model import QuestionPart
    from tlaverify.frontends.cli.infer_flags import InferFlags
    from tlaverify.search.repair.workbench import Version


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
    """Whether a generated module belongs to another configuration that still exists."""
    from tlaverify.check.proofs.recipe import recipe_of

    named = recipe_of(file.read_text(encoding="utf-8", errors="replace")).values("--config")
    if not named:  # then it belongs to the module after which it is named
        return not file.stem.startswith(re.sub(r"\W", "_", model.stem))
    own = file.parent / named[0]
    return own.exists() and own.resolve() != model.resolve()


def is_generated_file(file: Path) -> bool:
    from tlaverify.check.proofs.recipe import is_generated

    return file.is_file() and is_generated(file.read_text(encoding="utf-8", errors="replace"))


def prepare_proofs(
    report: InferReport, file: Path, prover: Prover, settings: Settings, status: Callable[[str], None]
) -> tuple[InferReport, str | None]:
    """Generate and check one module with all proofs.  Returns the report that describes it, and its text.

    There is no text if the module fails, or if ``write_proofs`` would not replace the file.
    """
    if not report.proofs or (report.interrupted and file.exists()) or _must_stay(report, file):
        return report, None
    from tlaverify.check.proofs.recipe import Recipe
    from tlaverify.search.repair.generate import generate_module
    from tlaverify.search.repair.workbench import Workbench
    from tlaverify.search.repair.written import describe_written

    bench = Workbench(file, _list_roots(report, settings), Workspace(), prover, status=status)
    failed = (a.check for a in report.answers if a.selected and a.status is not Status.VIOLATED)
    unproved = {c.name for c in failed if c.kind in (CheckKind.INVARIANT, CheckKind.PROPERTY)}
    recipe = Recipe(_command(report, file), frozenset(unproved - report.proofs.keys()))
    generated = generate_module(bench, report, recipe)
    if generated is None:
        return report, None
    text = _with_question(report, generated.version)
    return describe_written(report, generated, bench, text), text


def _with_question(report: InferReport, version: Version) -> str:
    from tlaverify.check.proofs import recipe
    from tlaverify.induction.question.record import digest_question

    digests = digest_question(_list_question(report, version))
    if recipe.is_from_table(version.text):  # only the table knows its lemmas, and compares them
        digests = dict(recipe.read_digests(version.text)) | digests
    return recipe.with_question(version.text, digests)


def _list_question(report: InferReport, version: Version) -> Iterator[QuestionPart]:
    """What the module's generated theorems answer.  They may come from several runs."""
    from tlaverify.check.ledger.model import QuestionPart
    from tlaverify.induction.question.record import record_question
    from tlaverify.language.semantics.meaning import statement_digest
    from tlaverify.models.systems.read import implication, read_claim, read_system

    module = version.module
    assumed = {fact.statement: "" for fact in module.assumes if isinstance(fact.statement, Term)}
    for theorem in module.theorems:
        sides = implication(theorem.statement)
        if sides and theorem.name in version.written and theorem.name not in version.auxiliary:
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


def _must_stay(report: InferReport, file: Path) -> bool:
    """Whether a person has written or edited the file, or it has theorems for unselected checks."""
    try:
        require_generated(file)
    except UsageProblem:
        return True
    return bool(report.question.properties) and _has_other_theorems(file, report.proofs)


def write_proofs(
    report: InferReport, text: str | None, file: Path, prover: Prover, settings: Settings, console: Console
) -> str | None:
    """Write the text from ``prepare_proofs``.  Returns the file's path, or None.  Raises UsageProblem.

    A generated module that has been edited, or has theorems for checks that are not selected, is repaired in
    place, and gets the theorems that it lacks.  An interrupted run replaces no module.
    """
    proofs = report.proofs
    if not proofs:
        console.text(f"{file} is not written, because the property is not proved")
        return None
    if report.interrupted and file.exists():
        console.text(f"{file} is not replaced, because the run was interrupted")
        return None
    if text is None and _must_stay(report, file) and is_generated_file(file):
        return _update(report, file, _list_roots(report, settings), prover, settings, console=console)
    require_generated(file)
    if text is None:
        console.text(f"{file} is not written, because the proofs fail when combined; --property selects one")
        return None
    if file.is_file():
        from tlaverify.check.proofs.recipe import describe_changed_question
        from tlaverify.induction.table.earlier_proof import require_same_assumptions

        earlier = read_source(file).text
        require_same_assumptions(file, earlier, text)
        console.lines(describe_changed_question(earlier, text))
    write_generated(file, text)
    console.text(
        f"written to {file}" + (f", with theorems for {', '.join(proofs)}" if len(proofs) > 1 else "")
    )
    return str(file)


def write_partial_proofs(report: InferReport, file: Path, console: Console) -> None:
    """Write each unfinished proof to a module of its own, so that no finished proof is replaced."""
    for answer in report.answers:
        if answer.attempt is not None and answer.attempt.partial and answer.status is not Status.VIOLATED:
            name = re.sub(r"\W", "_", f"{file.stem}_{answer.check.name}")
            head, _, rest = answer.attempt.partial.partition("\n")
            own = file.with_name(f"{name}.tla")
            try:
                write_generated(own, f"{head.replace(f'MODULE {file.stem}', f'MODULE {name}')}\n{rest}")
            except UsageProblem as problem:  # the user may have gone on with an earlier one
                console.text(f"the unfinished proof of {answer.check.name} is not saved: {problem}")
                continue
            console.text(f"the unfinished proof of {answer.check.name} is in {own}; next: verify prove {own}")


def _has_other_theorems(file: Path, proofs: Iterable[str]) -> bool:
    """Whether the generated module in ``file`` has theorems for checks without a new proof."""
    from tlaverify.check.proofs.edit import ModuleEditor
    from tlaverify.check.proofs.recipe import THEOREMS, auxiliary_theorems, listed_after
    from tlaverify.search.repair.generate import name_theorem

    text = read_source(file).text if file.is_file() else ""
    others = listed_after(THEOREMS, text) - set(map(name_theorem, proofs))
    return bool(others and others - auxiliary_theorems(ModuleEditor(text).tree, text))


def _note_assumptions(report: InferReport, version: Version, console: Console) -> None:
    """Name the theorems that assume more in the written module than the table has said."""
    from tlaverify.search.repair.written import find_unreported_assumptions

    for name in report.proofs:
        if gained := find_unreported_assumptions(report, name, version):
            console.text(
                f"note: in {version.module.name}, the proof of {name} also assumes {', '.join(gained)}"
            )


def _update(
    report: InferReport,
    file: Path,
    roots: tuple[Path, ...],
    prover: Prover,
    settings: Settings,
    console: Console,
) -> str | None:
    from tlaverify.check.ledger.files import definition_digests
    from tlaverify.check.proofs.recipe import describe_changed_question
    from tlaverify.search.repair.generate import find_theorem, write_single_proof
    from tlaverify.search.repair.run import Repairer, RepairOptions
    from tlaverify.search.repair.workbench import Workbench

    before = file.read_bytes()
    options = RepairOptions(
        assumed=report.question.assumed,
        digests=definition_digests(settings.ledger_folder),
        proofs={
            name: write_single_proof(report, name, attempt, Workspace(), prover)
            for name, attempt in report.proofs.items()
        },
        max_states=0,
        skipped=settings.skip_models,
    )
    result = Repairer(Workspace(), prover, options, status=console.status).repair(
        file, read_source(file).text, roots
    )
    console.status()
    # The repair explores no states, because this run has just done that.
    console.lines([f"note: {note}" for note in result.notes if "no state was explored" not in note])
    if not result.proved:
        console.text(f"{file} is not written, because its other theorems stay unproved: verify repair {file}")
        return None
    version = Workbench(file, roots, Workspace(), prover).read(result.after)
    if missing := [n for n in report.proofs if find_theorem(version, report, n) is None]:
        console.text(f"{file} is not written, because no theorem could be added for {', '.join(missing)}")
        return None
    _note_assumptions(report, version, console)
    after = _with_question(report, version)
    if after != result.before:
        replace_file(file, before, edited(before, after))
    console.lines(describe_changed_question(result.before, after))
    console.lines(
        [
            f"{'updated' if after != result.before else 'unchanged:'} {file}",
            *(f"  {c}" for c in result.changes),
        ]
    )
    return str(file)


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
