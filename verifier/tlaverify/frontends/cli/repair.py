"""``verify repair [PATH...]``: mend the proofs that fail after a change of a specification."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Final

from tlaverify.api.documents.repair import hand_over, repair_document, repair_exit
from tlaverify.api.job import Job
from tlaverify.api.repairing import refute_step
from tlaverify.api.settings import Settings
from tlaverify.check.ledger.causes import Causes
from tlaverify.check.ledger.files import definition_digests
from tlaverify.check.ledger.violations import violation_diagnostic
from tlaverify.check.session.exits import Exit, first_of
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.module_files import diff_lines, edited, replace_file
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.outcome.results import failing
from tlaverify.check.session.outcome.transcribe import checked
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.selection.find_modules import ModuleFile, find_modules
from tlaverify.check.session.selection.selectors import PathSelector
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.config import read_settings
from tlaverify.frontends.cli.diagnoses import list_diagnoses
from tlaverify.frontends.cli.flags import SearchFlags, option, switch
from tlaverify.frontends.cli.output.console import Console, open_console
from tlaverify.frontends.cli.output.reply import asked_for, reply
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.kernel.words import plural
from tlaverify.language.syntax.source import read_source
from tlaverify.models.modelcheck.decision import contradiction
from tlaverify.report.diagnostics import source_lines
from tlaverify.report.failures import failure
from tlaverify.search.repair.protected import list_dependents, read_code
from tlaverify.search.repair.records import ModuleRepair, RefutedStep, RepairOptions
from tlaverify.search.repair.run import Repairer

_MAX_SHOWN: Final = 3
"""The number of open steps, and of errors, that are shown in full for one module."""
_THEOREM: Final = re.compile(r"\b(?:THEOREM|LEMMA|PROPOSITION|COROLLARY)\b")


@dataclass(frozen=True, slots=True)
class RepairFlags(SearchFlags):
    """The flags of ``verify repair``."""

    UNLISTED = ("keywords", "fail_fast")

    write: bool = switch("Change the files (default: print a diff).")
    rename: list[str] | None = option("OLD=NEW", "A renaming to follow; may be repeated.")
    assume: list[str] | None = option("FORMULA", "An assumption that a repair may add; may be repeated.")
    max_states: int | None = option("N", "Explore this many states of a model.")


def verify_repair(selectors: Sequence[str], flags: RepairFlags) -> int:
    """Repair failing proofs with small edits in place; show a trace if a property is false.

    The exit code is 0 after a full repair, 10 if a property is false, 11 if a step stays open.
    """
    settings = read_settings(flags.settings())
    rename, assume, write = flags.rename or (), flags.assume or (), flags.write
    if bad := [pair for pair in rename if not re.fullmatch(r"\w+=\w+", pair)]:
        raise UsageProblem(f"--rename {bad[0]}: expected two names", "--rename OLD=NEW")
    console = open_console(settings, "text", "json")
    every = (
        [f.path for f in find_modules([], settings.folders).files] if settings.paths or not selectors else []
    )
    files = _proof_files(selectors, settings, every)
    asked_for(shown_path(file.path) for file in files)
    options = RepairOptions(
        dict(pair.split("=") for pair in rename),
        tuple(assume),
        definition_digests(settings.ledger_folder),
        tuple(every),
        settings.state_limit,
        skipped=settings.skip_models,
    )
    proving = replace(settings.make_options(), fail_fast=False)
    caches = settings.open_caches(replace(proving, parts=True), console.diagnostics)  # those of verify check
    results: list[tuple[ModuleRepair, bytes]] = []
    refuted: dict[int, RefutedStep] = {}

    def show_counterexample(found: RefutedStep) -> None:
        refuted[len(results)] = found
        console.status()
        note = replace(found.diagnostic, severity="note")  # the search may still succeed
        console.lines([*console.rendered([note]), "searching for lemmas that exclude this step"])

    with Prover(proving, None if caches is None else caches.outcomes) as prover:
        job = Job(proving, on_progress=console.status)
        repairer = Repairer(
            Workspace(),
            prover,
            options,
            caches,
            console.status,
            refute_step=partial(refute_step, settings.ledger_folder, job),
            on_refuted=show_counterexample,
        )
        try:
            for file in files:
                results.append(_repair_file(repairer, file))
        except KeyboardInterrupt:
            for number in range(len(results), len(files)):
                left = ModuleRepair(files[number].path, "", "", interrupted=True, refuted=refuted.get(number))
                results.append((left, b""))
        finally:
            console.status()
    if caches is not None:
        caches.outcomes.checkpoint()
    shown: set[str] = set()
    repairs, written = [result for result, _ in results], list[ModuleRepair]()
    code = first_of(map(repair_exit, repairs)) if repairs else Exit.NOTHING
    write = write and code is not Exit.INTERRUPTED  # the modules that were left may need the old names
    try:
        for file, (result, before) in zip(files, results, strict=True):
            _print(result, console, write, shown)
            if result.run and not (result.violations or result.refuted or console.machine):
                console.lines(console.rendered([*list_diagnoses(result.run, file.roots, settings, console)]))
            if write and result.after != result.before:
                replace_file(result.path, before, edited(before, result.after))
                written.append(result)
                console.text(f"written to {shown_path(result.path)}")
    finally:
        if console.machine:
            reply(repair_document(repairs, written))
    console.lines(_summary(repairs, write, settings))
    return code


def _proof_files(selectors: Sequence[str], settings: Settings, every: Sequence[Path]) -> list[ModuleFile]:
    """The selected modules with theorems, and those that depend on named files; each after those it uses."""
    found = {
        f.path.resolve(): f for f in find_modules([*map(PathSelector, selectors)], settings.folders).files
    }
    for file in list(found.values()):
        if not file.path.is_file():
            raise UsageProblem(f"there is no file or folder {file.path}")
        if file.path in map(Path, selectors):
            for other in list_dependents(file.path, every):
                found.setdefault(other.resolve(), ModuleFile(other, True, file.roots))
    files = [f for f in found.values() if _THEOREM.search(read_code(f.path))]
    paths = [f.path for f in files]
    return sorted(files, key=lambda f: -len(list_dependents(f.path, paths)))


def _repair_file(repairer: Repairer, file: ModuleFile) -> tuple[ModuleRepair, bytes]:
    try:
        before = file.path.read_bytes()
        text = read_source(file.path).text
    except OSError as error:
        raise UsageProblem(f"cannot read {file.path}: {error.strerror}") from None
    except DiagnosticError as error:
        return ModuleRepair(file.path, "", "", errors=error.diagnostics, unreadable=True), b""
    return repairer.repair(file.path, text, file.roots), before


def _open_steps(result: ModuleRepair) -> list[Diagnostic]:
    theorems = () if result.run is None else result.run.theorems
    pairs = ((t, r) for t in theorems for r in failing(t.results))
    return [d for t, r in pairs if (d := failure(checked(t.outline, r))) is not None]


def _print(result: ModuleRepair, console: Console, write: bool, shown: set[str]) -> None:
    """Print the violations that are not in ``shown``, the changes, and what stays open."""

    def lines(path: str) -> Sequence[str]:
        return result.after.split("\n") if path == str(result.path) else source_lines(path)

    for violation in result.violations:
        diagnostic = violation_diagnostic(violation, Causes(), known=False)
        if diagnostic.message not in shown:
            shown.add(diagnostic.message)
            console.lines(console.rendered([diagnostic]))
            if violation.decision.contradictory:
                console.diagnostics([contradiction(violation.check)])
    if result.changes:
        console.lines([f"{shown_path(result.path)}:", *(f"  {c}" for c in dict.fromkeys(result.changes))])
    if not write and result.after != result.before:
        console.lines(["", *diff_lines(result.path, result.before, result.after), ""])
    open_steps = [] if result.refuted else _open_steps(result)  # the counterexample explains them
    for found in (list({d.message: d for d in reversed(result.errors)}.values()), open_steps):
        console.lines(console.rendered(found[:_MAX_SHOWN], source=lines if result.run else source_lines))
        if rest := found[_MAX_SHOWN:]:
            console.text(f"and {len(rest)} more, at lines {', '.join(_line(d.annotations) for d in rest)}")
    console.lines(f"note: {note}" for note in result.notes)


def _line(annotations: Sequence[Annotation]) -> str:
    return str(annotations[0].place.line) if annotations else "?"


def _summary(results: Sequence[ModuleRepair], write: bool, settings: Settings) -> Iterator[str]:
    changed = [r for r in results if r.after != r.before]
    if not results:
        yield "nothing to repair: no module has a theorem"
    for result in results:
        name = shown_path(result.path)
        theorems = () if result.run is None else result.run.theorems
        if result.interrupted:
            yield f"{name}: not repaired, because the run was interrupted"
        elif result.violations:
            yield f"{name}: not repaired, because a property is false"
        elif result.run is None:
            yield f"{name}: not repaired, because it has errors"
        elif not result.proved:
            left = [t.outline.name for t in theorems if t.verdict != "proved"]
            mended = "partly repaired" if result in changed else "not repaired"
            yield f"{name}: {mended}; not proved: {', '.join(left) or 'the parts with errors'}"
        elif result in changed:
            yield f"{name}: repaired, {plural(len(theorems), 'theorem')} proved"
        if step := hand_over(result):
            yield from (f"next: {step.text}:", f"  {step.command}")
    if results and not changed and all(r.proved for r in results):
        yield f"nothing to repair: all proofs in {plural(len(results), 'module')} hold"
    if changed and not write:
        yield "hint: verify repair --write makes these changes"
    elif changed and all(r.proved for r in results) and any(settings.ledger_folder.glob("*.json")):
        yield "hint: if the change was intended, run verify ledger update"
