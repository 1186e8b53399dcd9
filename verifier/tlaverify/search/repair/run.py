"""Repair modules: the cheapest repairs first, and none while a property is false."""

import os
from collections.abc import Callable, Mapping, Sequence, Set
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Final

from msgspec import Struct, field

from tlaverify.check.ledger.coverage import CheckOutcome, ConfiguredModel, SpecTheorem, theorems_of
from tlaverify.check.ledger.violations import (
    FIRST_STATES,
    describe_false_lemmas,
    find_violations,
    is_refutation,
    models_of,
)
from tlaverify.check.proofs.edit import ModuleEditor
from tlaverify.check.proofs.recipe import Recipe, recipe_of
from tlaverify.check.session.caching import Caches
from tlaverify.check.session.modules.find_model import resources_of
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.outcome.results import Run
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.run import run_project
from tlaverify.check.session.selection.cited import add_cited
from tlaverify.check.session.selection.find_modules import ModuleFile, ModuleFiles
from tlaverify.check.session.selection.project import open_files
from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.table.table import CellStatus, InductionTable
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.escapes import join_words
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.extends import extending
from tlaverify.models.modelcheck.results import CheckKind, Status
from tlaverify.models.states.tlc.find import toolbox_specification
from tlaverify.search.repair.assumptions import insert_assumptions, remove_unused
from tlaverify.search.repair.cases import add_cases
from tlaverify.search.repair.citations import add_citations, expand_new_definitions
from tlaverify.search.repair.generate import add_theorem, name_theorem, prove_without, write_single_proof
from tlaverify.search.repair.names import NameFollower, find_unknown_name
from tlaverify.search.repair.protected import (
    digest,
    digest_assumptions,
    find_objection,
    list_dependents,
    list_protected_names,
    loses_comment,
    read_words_outside,
)
from tlaverify.search.repair.records import FalseProperty, ModuleRepair, RefutedStep, RepairOptions
from tlaverify.search.repair.regenerate import list_doubtful_theorems, regenerate
from tlaverify.search.repair.removal import remove_theorems
from tlaverify.search.repair.statements import list_premises, name_of
from tlaverify.search.repair.table import fill_table_again, take_proof
from tlaverify.search.repair.workbench import Version, Workbench
lazy from tlaverify.induction.question.subject import Question
lazy from tlaverify.search.answers.options import InferOptions, Listener
lazy from tlaverify.search.answers.run import answer_question
lazy from tlaverify.search.repair.lemmas import repair_invariants
lazy from tlaverify.search.repair.steps import prove_open_steps, remove_needless_steps, replace_false_steps

_SEARCH_SECONDS: Final = 300.0
"""The nominal seconds that all searches for one module share: as many as ``verify infer`` has for a name."""
_SECONDS_AFTER_COUNTEREXAMPLE: Final = 30.0
"""The same once a counterexample is shown.  A person who has read it is often faster than a long search."""

type StepRefuter = Callable[[Snapshot, Set[str], InductionTable | None], RefutedStep | None]
"""Takes the ids of the unproved theorems, and their table if it is known.  It may raise FalseProperty."""


class Repairer(Struct, frozen=True, eq=False):
    """Repairs one module after the other.  The workspace then has their new texts; no file is written.

    Modules must come after those that they extend.  ``status`` may raise KeyboardInterrupt.

    texts       the texts that differ from their files.
    on_refuted  gets a counterexample at once, before any search for lemmas.
    """

    workspace: Workspace
    prover: Prover
    options: RepairOptions
    caches: Caches | None = None
    status: Callable[[str], None] = lambda _: None
    texts: dict[Path, str] = field(default_factory=dict)
    refute_step: StepRefuter = lambda *_: None
    on_refuted: Callable[[RefutedStep], None] = lambda _: None
    theorems: list[SpecTheorem] = field(default_factory=list)

    def repair(self, path: Path, text: str, roots: Sequence[Path] = ()) -> ModuleRepair:
        """Repair the module with this text.  Raises KeyboardInterrupt."""
        stored = self.caches.modules if self.caches else None
        bench = Workbench(path, roots, self.workspace, self.prover, stored, original=text, status=self.status)
        try:
            result = _ModuleRepairer(self, bench, bench.read(text)).run()
        except FalseProperty as false:
            result = ModuleRepair(path, text, text, violations=false.violations)
        self.workspace.edit(path, result.after)
        if failed := {r.id for r in (result.run.results if result.run else ()) if not r.proved}:
            made = (o for t in self.workspace.snapshot(path, roots).theorems.values() for o in t.obligations)
            result = replace(result, open=tuple(o for o in made if o.id in failed))
        self.texts[path] = result.after
        return result


class _ModuleRepairer:
    def __init__(self, repairer: Repairer, bench: Workbench, original: Version) -> None:
        self._repairer, self._bench, self._options = repairer, bench, repairer.options
        self._original = original
        self._outside = read_words_outside(bench.path, self._options.others)
        self._notes: dict[str, None] = {}
        self._models: dict[Path, ConfiguredModel] = {}
        self._allowed: set[str] = set()
        self._untested = False
        self._mended_texts: dict[str, Version] = {}
        self._refuted: RefutedStep | None = None
        self._searched = 0.0

    def run(self) -> ModuleRepair:
        original = self._original
        unchanged = ModuleRepair(self._bench.path, original.text, original.text, errors=original.errors)
        if foreign := [error for error in original.errors if not self._is_ours(original, error)]:
            earlier = set(map(str, self._repairer.texts))  # they have their own results
            own = (
                e.code in _SYNTAX or not any(a.place.path in earlier for a in e.annotations) for e in foreign
            )
            return replace(unchanged, unreadable=any(own))
        version = self._find_best_version(original, remove=True)
        if original.errors and not original.generated and not self._is_proved(version):
            # A person's text goes only for a whole proof.
            version = self._find_best_version(original, remove=False)
        if version is None or loses_comment(original, version):
            self._note("if a name was changed, say how: verify repair --rename OLD=NEW")
            self._test_models(self._open_models(original), ())
            return replace(unchanged, notes=(*self._notes,))
        if version.marked != version.text:
            version = self._bench.read(version.marked, version.changes)
        run, theorems = self._check_whole_text(version)
        errors = tuple(d for d in run.diagnostics if d.severity == "error")
        if (run.contradictory or run.vacuous) and version.text != original.text:
            why = "rests on contradictory assumptions" if run.contradictory else "is vacuous"
            self._note(f"the repair was discarded, because its proof {why}")
            return replace(unchanged, errors=errors, notes=(*self._notes,))
        finished = self._test_models(self._models, theorems)
        self._repairer.theorems.extend(theorems)
        return replace(
            unchanged,
            after=version.text,
            changes=version.changes,
            run=run,
            errors=errors,
            notes=(*self._notes,),
            unfinished=self._untested or not finished,
            refuted=None if all(result.proved for result in run.results) else self._refuted,
        )

    def _find_best_version(self, original: Version, remove: bool) -> Version | None:
        """The best version; None if the module stays unreadable.  For ``remove`` see ``NameFollower``."""
        version, options = original, self._options
        if original.errors:
            follower = NameFollower(
                self._bench, original, options.renamed, options.digests, outside=self._outside, remove=remove
            )
            version = follower.follow(original)
        if not version.readable or any(find_unknown_name(version, e) for e in version.snapshot.refused):
            return None
        if version.text not in self._mended_texts:
            self._models = self._open_models(version)
            self._mended_texts[version.text] = self._apply_repairs(version)
        return self._mended_texts[version.text]

    def _is_proved(self, version: Version | None) -> bool:
        return version is not None and not self._bench.has_failure(version)

    def _is_ours(self, version: Version, error: Diagnostic) -> bool:
        """Whether the error is in this module, and is not one of syntax."""
        here = bool(error.annotations) and error.annotations[0].place.path == str(version.snapshot.path)
        return here and error.code not in _SYNTAX

    def _apply_repairs(self, version: Version) -> Version:
        """Apply the repairs in order, each only while steps fail.  Raises FalseProperty."""
        bench = self._bench
        protected = frozenset(list_protected_names(version, self._outside))
        baseline = version

        def run_guarded(repair: Callable[[Workbench, Version], Version]) -> Version:
            try:
                after = repair(bench, version)
            except DiagnosticError as error:
                self._note(f"a repair was discarded, because its text cannot be read: {error}")
                return version
            if after is not version and (
                objection := find_objection(baseline, after, protected, self._allowed)
            ):
                self._note(f"a repair was discarded, because {objection}")
                return version
            return after

        def prove_anew(bench: Workbench, old: Version) -> Version:
            return regenerate(
                bench, old, protected, lambda name: self._search(_strip_proofs(old, name), name, ())
            )

        table = fill_table_again(bench, self._original.text, version, self._repairer.caches)
        if table is not None and any(table.select_cells(CellStatus.COUNTEREXAMPLE)):
            self._refute_step(version, (), table)
        if proved := table and take_proof(bench, self._original.text, baseline, protected, table):
            version = baseline = proved
            if not bench.has_failure(version):
                return self._add_new_checks(version, protected)
        structural = (add_cases, expand_new_definitions)
        for repair in reversed(structural) if version.generated else structural:
            version = run_guarded(repair) if bench.list_suspects(version) else version
        asked = self._options.assumed if bench.list_suspects(version) or version.generated else ()
        version, assumptions = insert_assumptions(bench, version, asked)
        self._allowed |= digest_assumptions(version.module)
        if bench.list_suspects(version):
            self._refute(version, FIRST_STATES, [o.step for o in bench.list_suspects(version)])
            if false := describe_false_lemmas(version.module, self._models.values()):
                # A theorem states these lemmas, so no edit of its steps can succeed.
                self._notes.update(dict.fromkeys(false))
                version = run_guarded(prove_anew)
                if self._refuted is None and bench.has_failure(version):
                    self._note("correct the false lemmas, and give them to verify inductive --write")
                return remove_unused(bench, version, assumptions)
        if self._refuted is None and bench.list_suspects(version):
            version = run_guarded(partial(add_citations, until_miss=True))
        if bench.has_failure(version):
            self._refute_step(version, [o.step for o in bench.list_suspects(version)])
            version = version if self._refuted else run_guarded(add_citations)
        if bench.has_failure(version):
            is_refuted = self._refuted is not None
            self._refute(version, self._options.max_states, [o.step for o in bench.list_failures(version)])
            version = version if is_refuted else run_guarded(remove_needless_steps)
            weak = version
            if bench.has_failure(version):
                version = run_guarded(lambda b, v: repair_invariants(b, v, protected, self._search))
            # Without a new lemma, a cell with a counterexample has no proof.
            is_hopeless = is_refuted and version is weak
            for_steps = () if is_hopeless else (prove_open_steps, self._replace_false_steps)
            for search in (*for_steps, prove_anew):
                version = run_guarded(search) if bench.has_failure(version) else version
        if version.generated:
            version = run_guarded(lambda _, v: self._add_new_checks(v, protected))
        return remove_unused(bench, version, assumptions)

    def _refute_step(
        self, version: Version, failing: Sequence[str], table: InductionTable | None = None
    ) -> None:
        """Look for a counterexample to induction, and show the first one.  Raises FalseProperty."""
        doubtful = {f"{version.module.name}!{name}" for name in list_doubtful_theorems(version, failing)}
        found = self._repairer.refute_step(version.snapshot, doubtful, table)
        if found is not None and self._refuted is None:
            self._refuted = found
            self._repairer.on_refuted(found)

    def _replace_false_steps(self, bench: Workbench, version: Version) -> Version:
        """A person's text goes only if the module is proved then.  A generated one is written anew."""
        trial = version if version.generated else replace_false_steps(bench, version)
        if trial is version or trial.errors:
            return version
        run, _ = self._check_whole_text(trial)
        return trial if all(theorem.verdict == "proved" for theorem in run.theorems) else version

    def _open_models(self, version: Version) -> dict[Path, ConfiguredModel]:
        if (program := version.snapshot.program or self._bench.read_head(version).snapshot.program) is None:
            return {}
        self._bench.read(version.text)
        bench, options = self._bench, self._options
        users = list_dependents(bench.path, options.others)
        elsewhere = [f for f in users if not _is_same_file(f.parent, bench.path.parent)]
        resources = resources_of(bench.prover.options.jobs, bench.prover.options.memory)
        models, errors = models_of(
            program, bench.workspace, bench.roots, options.skipped, elsewhere, resources=resources
        )
        for file, error in errors.items():
            self._note(f"{file} is not tested: {error.message}")
            self._untested = True
        return models

    def _refute(self, version: Version, states: int, failing: Sequence[str]) -> None:
        """Raise FalseProperty if a check of a model, or a theorem with a failing step, is violated."""
        module, names = version.module, list_doubtful_theorems(version, failing)
        doubtful = [t for t in module.theorems if t.id in names]
        if false := find_violations(self._models.values(), module, doubtful, states, self._bench.status):
            raise FalseProperty(false)

    def _test_models(self, models: Mapping[Path, ConfiguredModel], theorems: Sequence[SpecTheorem]) -> bool:
        """Test the models.  Returns whether all tests are finished.  Raises FalseProperty."""
        known, finished = [*self._repairer.theorems, *theorems], True
        for model in models.values():
            for outcome in (o for o in self._test_model(model, known) if o.verdict == "unfinished"):
                self._note(f"the test is not finished: {outcome.check.name} is {outcome.finding.phrase}")
                finished = False
        return finished

    def _test_model(self, model: ConfiguredModel, known: Sequence[SpecTheorem]) -> Sequence[CheckOutcome]:
        outcomes = model.outcomes(known, self._options.max_states, self._bench.status)
        if false := [outcome for outcome in outcomes if outcome.verdict == "violated"]:
            raise FalseProperty(false)
        return outcomes

    def _list_own_models(self, recipe: Recipe) -> list[ConfiguredModel]:
        """The model for which the proof was generated, if there is one."""
        named = [self._bench.path.parent / name for name in recipe.values("--config")]
        return [model for file, model in self._models.items() if named and _is_same_file(file, named[0])]

    def _check_whole_text(self, version: Version) -> tuple[Run, list[SpecTheorem]]:
        """The ordinary run of the whole text, with its audit.  Known results are not computed again."""
        bench = self._bench
        bench.read(version.text)
        files = ModuleFiles([ModuleFile(bench.path, True, list(bench.roots))])
        project = add_cited(open_files(files, workspace=bench.workspace))
        results = bench.list_results(version)
        known = {
            o.id: results[o.id]
            for o in project.obligations
            if o.id in results and not (o.omitted or o.refused)
        }
        run = run_project(project, bench.prover.options, bench.prover.pool, known=lambda o: known.get(o.id))
        if run.interrupted:
            raise KeyboardInterrupt
        return run, theorems_of(project, run)

    def _add_new_checks(self, version: Version, protected: frozenset[str]) -> Version:
        """Add a theorem for each property of the model that has none."""
        recipe = recipe_of(version.text)
        if "--property" in recipe.words or "--spec" in recipe.words:
            return version
        for model in self._list_own_models(recipe):
            claimed = (c for c in model.checks if c.kind in (CheckKind.INVARIANT, CheckKind.PROPERTY))
            for check in (c for c in claimed if c.name not in recipe.unproved):
                if any(model.is_stated(check, version.module, t) for t in version.module.theorems):
                    continue
                self._test_model(model, ())
                if (proof := self._search(_strip_proofs(version), check.name, ())) is None:
                    self._note(f"no proof was found for {check.name}; the gate tests it in the model")
                else:
                    version = self._add_check(version, check.name, proof, protected)
        return version

    def _search(self, text: str, name: str, hints: Sequence[str], final: bool = True) -> str | None:
        """A proof of a theorem or a predicate of the module with this text, without new assumptions.

        final  whether it is a property, and no lemma.  If so, a violation raises FalseProperty.
        """
        seconds = _SECONDS_AFTER_COUNTEREXAMPLE if self._refuted else _SEARCH_SECONDS
        left = seconds * self._bench.prover.options.budget - self._searched
        began = get_seconds_spent()
        proof = self._search_within(left, text, name, hints, final) if left > 0 else None
        self._searched += get_seconds_spent() - began
        if proof is None and get_seconds_spent() - began >= left:
            self._note("the search for lemmas has spent its budget, which --budget multiplies")
        return proof

    def _search_within(
        self, seconds: float, text: str, name: str, hints: Sequence[str], final: bool
    ) -> str | None:
        bench, recipe, workspace = self._bench, recipe_of(text), Workspace()
        text = self._extend_own_model(text)
        for path, other in {**self._repairer.texts, bench.path: text}.items():
            workspace.edit(path, other)
        if (program := workspace.snapshot(bench.path, bench.roots).program) is None:
            return None
        own = (program.main.name, *program.main.all_extends)
        file = next(
            (f for f, m in self._models.items() if m.model.module.name in own and f.suffix == ".cfg"), None
        )
        question = Question(bench.path, (name,), hints=(*hints,), configuration=file)
        options = InferOptions(bench.roots, bench.prover.options.budget, 10 * FIRST_STATES, seconds=seconds)
        for asked in dict.fromkeys((replace(question, hints=(*hints, *recipe.values("--hint"))), question)):
            with suppress(DiagnosticError):  # a recorded hint may mention a name that is gone
                report = answer_question(
                    asked, bench.prover, options, Listener(bench.status, bench.status), workspace
                )
                break
        else:
            return None
        if report.interrupted:
            raise KeyboardInterrupt
        answer = next((a for a in report.answers if a.selected and a.attempt is not None), None)
        if final and answer is not None and answer.status is Status.VIOLATED and answer.violation is not None:
            finding = replace(answer.finding, status=Status.VIOLATED, violation=answer.violation)
            small = answer.violation is not answer.finding.violation
            coverage = replace(finding.coverage, model="") if small else finding.coverage
            outcome = CheckOutcome(answer.check, finding=replace(finding, coverage=coverage))
            if is_refutation(outcome):
                raise FalseProperty([outcome])
        attempt = answer.attempt if answer else None
        if answer is None or attempt is None or not attempt.proved or not attempt.problem:
            return None
        module = attempt.problem.system.module
        present = digest_assumptions(program.main)
        unasked = [f for _, f in attempt.assumptions if digest(f, module) not in present]
        if (proof := prove_without(attempt, unasked, workspace, bench.prover)) is None:
            self._note(
                f"a proof was found that needs a new assumption; to add it: {_suggest_command(unasked)}"
            )
            return None
        return write_single_proof(report, answer.check.name, proof, workspace, bench.prover)

    def _add_check(self, version: Version, name: str, proof: str, protected: Set[str]) -> Version:
        """Add the theorem for a check.  If the Toolbox's module defines the check, extend that, too."""
        for text in dict.fromkeys((version.text, self._extend_own_model(version.text))):
            base = self._bench.read(text, version.changes)
            larger = add_theorem(self._bench, base, name_theorem(name), proof, protected)
            if larger.succeeds(version):
                return larger
        self._note(f"the theorem for {name} could not be added")
        return version

    def _extend_own_model(self, text: str) -> str:
        """Extend the module of the model for which the proof was generated, so that a search can use it."""
        own = [configured.model.module for configured in self._list_own_models(recipe_of(text))]
        if not own or not toolbox_specification(Path(own[0].path)):
            return text
        extended = extending(ModuleEditor(text).tree, text, [own[0].name])
        return extended if self._bench.read(extended).readable else text

    def _note(self, text: str) -> None:
        self._notes[text] = None


_SYNTAX: Final = frozenset(
    (
        "syntax",
        "reserved-word",
        "precedence",
        "proof-structure",
        "nesting",
        "unreadable-file",
        "not-utf8",
        "missing-module",
        "cyclic-module",
        "module-name",
    )
)
"""The codes of errors that no change of a specification's definitions can cause."""


def _is_same_file(one: Path, other: Path) -> bool:
    return os.path.realpath(one) == os.path.realpath(other)


def _strip_proofs(version: Version, kept: str = "") -> str:
    """The text without its proofs, and with only the theorem ``kept``.

    The inductive invariants go, too.  Their conjuncts remain as predicates from which a search can start.
    """
    editor, stated = version.editor, [t.node for t in version.module.theorems if t.id in version.auxiliary]
    steps = (given for given in map(list_premises, stated) if any(isinstance(p, ast.Box) for p in given))
    whole = {name_of(given[0]) for given in steps}
    unit = version.units.get(kept)
    return editor.apply(remove_theorems(editor, unit if isinstance(unit, ast.Theorem) else None, whole))


def _suggest_command(formulas: Sequence[Term]) -> str:
    return join_words(["verify", "repair", *(w for f in formulas for w in ("--assume", show(f, ONE_LINE)))])
