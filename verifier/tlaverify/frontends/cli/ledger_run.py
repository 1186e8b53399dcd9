"""The common part of the ledger commands: find the ledgers and modules, run the proofs, and compare."""

from __future__ import annotations

import os
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path
from typing import Any

from tlaverify.check.ledger.compare import Change, changed_definitions, compare, new_module, theorem_of
from tlaverify.check.ledger.coverage import theorems_of
from tlaverify.check.ledger.files import LedgerProblem, ledger_files, read_ledger
from tlaverify.check.ledger.model import Ledger, Recorded
from tlaverify.check.ledger.models import model_assumptions
from tlaverify.check.ledger.outcomes import NEEDS_REPAIR
from tlaverify.check.ledger.record import record
from tlaverify.check.ledger.triage import NOT_TRIED, changed_obligations, triage
from tlaverify.check.ledger.violations import falsified, violation_diagnostic
from tlaverify.check.session.cited import with_cited
from tlaverify.check.session.exits import Exit, exit_code, first_of
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.find_modules import find_modules
from tlaverify.check.session.project import Project, open_project
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.results import Run
from tlaverify.check.session.run import usage_problems
from tlaverify.check.session.selectors import PathSelector, parse_selector
from tlaverify.check.session.suggestions import repair_proofs, show_behaviour, write_ledgers
from tlaverify.check.session.transcript import Transcript
from tlaverify.frontends.cli.config import Settings, UsageProblem
from tlaverify.frontends.cli.console import Console
from tlaverify.frontends.cli.ledger_models import SKIP, ModelSelection, check_models, select_models
from tlaverify.frontends.cli.prove import options_of, run_project
from tlaverify.frontends.cli.suggest_infer import without_theorems
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.sequent import Place
from tlaverify.models.modelcheck.decision import contradiction
from tlaverify.models.states.tlc.find import module_for
from tlaverify.report.document import INTERRUPTED, Document, next_steps
from tlaverify.report.json_report import run_document


@dataclass(frozen=True)
class Listed:
    """A ledger file.  If it cannot be read, ``ledger`` is None and ``problem`` says why."""

    file: Path
    ledger: Ledger | None
    problem: LedgerProblem | None = None

    @property
    def module(self) -> Path | None:
        """The path of the module's file, according to the ledger."""
        return None if self.ledger is None else (self.file.parent / self.ledger.path).resolve()


@dataclass
class LedgerRun:
    """The ledgers that a command uses, with the project and its run."""

    folder: Path
    listed: list[Listed]
    project: Project
    run: Run
    missing: list[Listed] = field(default_factory=list)
    models: ModelSelection = field(default_factory=ModelSelection)


def ledger_run(
    texts: Sequence[str], settings: Settings, console: Console, brief: bool = False, thorough: bool = False
) -> LedgerRun:
    """Read the ledgers, prove the selected modules with those that they cite, and check the TLC models.

    texts  the selected paths; if empty, the configured paths and all modules in the ledgers.
    brief  whether to print nothing of failing steps, and only the first errors of each file.
    thorough  whether all steps of a newly broken theorem get the whole portfolio.

    Raises UsageProblem if a part of a module is selected.
    """
    started = time.perf_counter()
    folder = settings.ledger_folder
    if any(not isinstance(parse_selector(text), PathSelector) for text in texts):
        raise UsageProblem("a ledger is of whole modules", "name files or folders, or nothing for all")
    listed = [_listed(file) for file in ledger_files(folder)]
    models = select_models(texts, settings)
    words = [str(module_for(Path(t))) if t.endswith(".cfg") else t for t in texts] or _everything(
        listed, settings
    )
    covering = (one.module for one in listed if texts and one.ledger and one.ledger.module in models.provers)
    words += [shown_path(str(file)) for file in covering if file is not None and file.is_file()]
    project = with_cited(open_project(words, settings.folders), words, settings.folders)
    if texts:
        read = {m.path.resolve() for m in project.modules}
        listed = [
            one
            for one in listed
            if one.module is None or one.module in read or _selected(one.module, texts, settings)
        ]
    console.diagnostics(_first_errors(project.diagnostics) if brief else project.diagnostics)
    settings, known = replace(settings, fail_fast=False), {}
    ledgers = (one.ledger for one in listed if one.ledger is not None)
    if (
        not thorough
        and settings.portfolio == "default"
        and (changed := changed_obligations(project.obligations, ledgers))
    ):
        with usage_problems(), Prover(options_of(settings, parts=True)) as prover:
            known = triage(changed, prover)
    if any(result.verdict == NOT_TRIED for result in known.values()):
        settings = replace(settings, cache=False)  # these are no verdicts to keep
    run = run_project(project, settings, console, started, silent=brief, known=known, test=True)
    try:
        if not run.interrupted:
            check_models(models, project, run, settings, console)
    except KeyboardInterrupt:
        run = replace(run, interrupted=True)
    readable = {m.path.resolve() for m in project.modules if m.info is not None}
    missing = [one for one in listed if one.module is not None and one.module not in readable]
    return LedgerRun(folder, listed, project, run, missing, models=models)


def _first_errors(diagnostics: Sequence[Diagnostic]) -> list[Diagnostic]:
    """The diagnostics, with only the first unknown name of each file: a renaming causes one in every step."""
    seen: set[str] = set()
    kept = []
    for diagnostic in diagnostics:
        path = diagnostic.annotations[0].place.path if diagnostic.annotations else ""
        if diagnostic.code != "unknown-identifier" or path not in seen:
            kept.append(diagnostic)
        seen |= {path} if diagnostic.code == "unknown-identifier" else set()
    return kept


def _listed(file: Path) -> Listed:
    try:
        return Listed(file, read_ledger(file))
    except LedgerProblem as problem:
        return Listed(file, None, problem)


def _selected(module: Path, texts: Sequence[str], settings: Settings) -> bool:
    """Whether the paths select the module, even if its file does not exist."""
    paths = [Path(t).resolve() for t in texts]
    if any(module == p or p in module.parents for p in paths):
        return True
    found = find_modules([parse_selector(t) for t in texts], settings.folders)
    return any(module == f.path.resolve() for f in found.files)


def _everything(listed: Sequence[Listed], settings: Settings) -> list[str]:
    """The configured paths, and the modules outside them that the ledgers list."""
    words = [str(p) for p in settings.paths or (Path(),) if p.exists()]
    tops = [Path(w).resolve() for w in words]
    for one in listed:
        module = one.module
        if module is None or not module.exists():
            continue
        if not any(t == module or t in module.parents for t in tops):
            words.append(str(module))
    return words


def recorded(work: LedgerRun) -> Iterator[Recorded]:
    """The new ledgers, one for each readable module with theorems."""
    project = work.project
    for module, run in zip(project.modules, work.run.modules, strict=True):
        if module.info is None or module.program is None or not run.theorems:
            continue
        obligations = {o.id: o for t in module.theorems for o in t.obligations}
        try:
            yield record(run, module.info, module.program, obligations, work.folder)
        except ValueError as error:
            raise UsageProblem(
                f"{module.path} cannot be named from {work.folder}: {error}", "put both on one drive"
            ) from None


def regressions(work: LedgerRun) -> list[Change]:
    """The regressions that new ledgers would record.

    A module without a ledger has none, and a module with errors keeps its ledger.  A missing confirmation is
    no regression against a ledger that was written without ``--confirm``.
    """
    kept = {module.name for module in work.run.modules if module.refused or not module.readable}
    kept -= {module.name for module in work.run.modules if module.readable and not module.refused}
    confirmed = any(o.confirmed for one in work.listed if one.ledger for o in one.ledger.obligations)
    lost = (c for c in work.models.changes() if c.code == "ledger-missing")
    return [
        c
        for c in (*_against_ledgers(work, list(recorded(work))), *lost)
        if c.regression
        and c.name.partition("!")[0] not in kept
        and (confirmed or c.code != "ledger-unconfirmed")
    ]


def changes(work: LedgerRun) -> list[Change]:
    """All differences from the ledgers; those that make the check fail come first."""
    out: list[Change] = []
    for one in work.listed:
        if one.problem is not None:
            where = Place(str(one.file), 1, 1, 1, 1)
            hints = (one.problem.hint,)
            message = f"the ledger {shown_path(str(one.file))} {one.problem}"
            out.append(Change("ledger", one.file.stem, message, (), where, hints=hints))
    out += work.models.changes()
    if not work.listed and not work.models.listed:
        out = [c for c in out if c.code != "ledger-model"]
        nothing = () if work.project.unreadable or work.models else without_theorems(work.project.modules)
        out.append(_none(work.folder, tuple(nothing) or (write_ledgers(),)))
    found = list(recorded(work))
    out += _against_ledgers(work, found)
    known = {one.file.stem for one in work.listed if one.problem is not None}
    for now in found:
        if _ledger_of(work, now) is None and now.ledger.module not in known:
            out += _new_module(work, now)
    if any(c.regression for c in out):  # ledger update would refuse, so no change may advise it
        out = [replace(c, hints=()) if c.restated else c for c in out]
    return sorted(out, key=lambda c: (not c.regression, not c.fails))


def _new_module(work: LedgerRun, now: Recorded) -> list[Change]:
    """The changes of a module without a ledger.  Ledgers that were not selected may know its assumptions."""
    others = [ledger for file in ledger_files(work.folder) if (ledger := _listed(file).ledger) is not None]
    models = [ledger for _, ledger in work.models.listed.values()]
    if not others and not models:  # that is an error of its own
        return new_module(now, [now.ledger], ())
    return new_module(now, others, (stated for ledger in models for stated in model_assumptions(ledger)))


def _ledger_of(work: LedgerRun, now: Recorded) -> Ledger | None:
    file = (work.folder / now.ledger.path).resolve()
    return next((one.ledger for one in reversed(work.listed) if one.module == file), None)


def _against_ledgers(work: LedgerRun, found: Sequence[Recorded]) -> list[Change]:
    out: list[Change] = []
    for one in work.missing:
        if one.ledger is not None and one.module is not None:
            how = "cannot be read" if one.module.exists() else "is gone"
            message = f"module {one.ledger.module} {how}: {shown_path(str(one.module))}"
            count = len(one.ledger.theorems)
            notes = (f"{shown_path(str(one.file))} lists {count} theorem{'s' if count != 1 else ''} of it",)
            name_errors = (
                d for d in work.project.diagnostics if d.code in ("unknown-identifier", "redefinition")
            )
            places = [a.place for d in name_errors for a in d.annotations[:1]]
            place = next((p for p in places if Path(p.path).resolve() == one.module), None)
            hints = (
                () if place is None else (f"{NEEDS_REPAIR}: {repair_proofs(shown_path(str(one.module)))}",)
            )
            out.append(Change("ledger-missing", one.ledger.module, message, notes, place, hints=hints))
    for now in found:
        if (before := _ledger_of(work, now)) is not None:
            out.extend(compare(before, now))
    seen = {(now.ledger.module, (work.folder / now.ledger.path).resolve()) for now in found}
    for one in work.listed:
        if one.ledger is not None and one not in work.missing and (one.ledger.module, one.module) not in seen:
            message = f"module {one.ledger.module} has no theorem any more, or another name"
            out.append(Change("ledger-missing", one.ledger.module, message))
    return out


def _none(folder: Path, hints: tuple[str, ...]) -> Change:
    shown = shown_path(str(folder))
    return Change("ledger", shown, f"there is no ledger in {shown}", hints=hints)


def open_theorems(work: LedgerRun) -> list[str]:
    """The theorems of the run that are unproved, or proved only under a condition."""
    return [t.outline.id for m in work.run.modules for t in m.theorems if t.verdict != "proved"]


def exit_of(work: LedgerRun, found: Sequence[Change], strict: bool = False) -> Exit:
    """The exit code.  It is 13 instead of 4 if a listed module cannot be found or read.

    strict  whether unproved theorems make the check fail even if the ledgers list them as unproved.

    An error or a proof from contradictory assumptions makes the check fail even if it is listed.
    """
    listed = {one.ledger.module for one in work.listed if one.ledger is not None}
    lost = any(c.code in ("ledger", "ledger-missing") for c in found) or any(
        m.refused and m.name in listed for m in work.run.modules
    )
    plain = exit_code(work.run, work.project)
    if plain is Exit.NOTHING and work.models.recorded and not work.project.unmatched:
        plain = Exit.PROVED
    if lost and plain in (Exit.UNREADABLE, Exit.NOTHING):
        plain = Exit.REGRESSED
    fails = any(c.fails for c in found)
    defective = work.run.contradictory or work.run.summary().verdicts["error"]
    listed_as_open = not (fails or strict or defective)
    if listed_as_open and plain in (Exit.FAILED, Exit.INCOMPLETE):
        plain = Exit.PROVED
    return first_of([plain, *([Exit.REGRESSED] if fails else []), models_exit(work)])


def models_exit(work: LedgerRun) -> Exit:
    """The exit code for the checks of the models.  No ledger excuses a violation or an unfinished test."""
    if violated := [o for _, outcomes in work.models.with_verdict("violated") for o in outcomes]:
        return Exit.INTERNAL if any(o.decision.contradictory for o in violated) else Exit.FAILED
    return Exit.INCOMPLETE if any(work.models.with_verdict("unfinished")) else Exit.PROVED


def violations(work: LedgerRun, found: Sequence[Change]) -> tuple[list[Diagnostic], list[str]]:
    """The false properties with their behaviours, and the modules whose proofs they make hopeless.

    A newly unproved theorem that no model checks is explored in small instances.
    """
    shown: list[Diagnostic] = []
    files: set[str] = set()
    for now, outcomes in work.models.with_verdict("violated"):
        old = work.models.listed.get(now.model.file.resolve())
        changed = [] if old is None else changed_definitions(old[1], now.ledger)
        places = {n.partition("!")[2]: now.places[n] for n in changed if n in now.places}
        held = set() if old is None else {c.check for c in old[1].checks if c.verdict != "violated"}
        hints = (show_behaviour(now.name), SKIP) if old is None else (show_behaviour(now.name),)
        shown += (violation_diagnostic(o, places, hints, o.check.name in held) for o in outcomes)
        shown += (contradiction(o.check) for o in outcomes if o.decision.contradictory)
        files |= now.model.files
    false = [m.name for m in work.project.modules if files & {os.path.realpath(f) for f in m.files}]
    lost = {theorem_of(c.name) for c in found if c.regression}
    doubtful = [t for t in theorems_of(work.project, work.run) if t.id in lost and t.run.verdict != "proved"]
    ledgers = {(work.folder / now.ledger.path).resolve(): now for now in recorded(work)} if doubtful else {}
    models = [now.model for now in work.models.recorded.values()]
    for theorem in doubtful:
        if theorem.module.name not in false and (outcome := falsified(theorem.module, theorem.unit, models)):
            own = ledgers[Path(theorem.module.path).resolve()]
            before = _ledger_of(work, own)
            changed = [] if before is None else changed_definitions(before, own.ledger)
            places = {n.partition("!")[2]: own.places[n] for n in changed if n in own.places}
            shown.append(violation_diagnostic(outcome, places, known=bool(changed)))
            false.append(theorem.module.name)
    return shown, false


def repair_commands(work: LedgerRun) -> dict[str, str]:
    """The command that repairs each module, by its name.  Of several with one name, a broken one counts."""
    modules = sorted(work.run.modules, key=lambda m: any(t.verdict != "proved" for t in m.theorems))
    return {module.name: repair_proofs(shown_path(str(module.path))) for module in modules}


def ledger_document(
    schema: str,
    work: LedgerRun,
    transcript: Transcript,
    failing: Sequence[Diagnostic],
    own: Mapping[str, Any],
) -> Document:
    """The document of the run, with the models and the keys ``own``.  ``failing`` give the next steps."""
    checked = run_document(transcript, lambda: {o.id: o for o in work.project.obligations})
    models = work.models
    checks = {m.name: [asdict(c) for c in m.ledger.checks] for m in models.recorded.values()}
    left = [
        (shown_path(str(real)), models.unreadable[real].message if real in models.unreadable else INTERRUPTED)
        for real in models.files
        if real not in models.recorded
    ]
    left += [
        (f"{model.name}:{outcome.check.name}", "the test is unfinished")
        for model, outcomes in models.with_verdict("unfinished")
        for outcome in outcomes
    ]
    return replace(
        checked,
        schema=schema,
        body={**checked.body, "models": checks, **own},
        diagnostics=(*checked.diagnostics, *models.warnings()),
        next=(*next_steps(hint for d in failing for hint in d.hints), *checked.next),
        not_checked=(*checked.not_checked, *left),
    )
