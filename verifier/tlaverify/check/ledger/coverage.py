"""Decide which checks of a TLC model a theorem covers, and test all of them in the model."""

import os
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import cached_property, lru_cache, partial
from pathlib import Path
from typing import Final

from msgspec import Struct

from tlaverify.check.audit.citations import LINK
from tlaverify.check.audit.dependencies import Dependency
from tlaverify.check.session.certificate import Conjecture, mismatch
from tlaverify.check.session.modules.find_model import find_model
from tlaverify.check.session.modules.formulas import read_expressions
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.outcome.judgement import Grade, Judgement
from tlaverify.check.session.outcome.results import Run, TheoremRun
from tlaverify.check.session.selection.project import Project
from tlaverify.kernel.diagnostic import Diagnostic, error_at, warn_of
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import expand_call, map_children
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Level, Term, builtin, is_builtin
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit
from tlaverify.models.modelcheck.checkpoints import CheckpointFile, UnusableCheckpoint
from tlaverify.models.modelcheck.decision import Decision, Proof, decide
from tlaverify.models.modelcheck.exploration import MAX_STATES, Exploration, ExplorationListener
from tlaverify.models.modelcheck.model import TlcModel
from tlaverify.models.modelcheck.resources import ONE_PROCESS, Resources
from tlaverify.models.modelcheck.results import (
    ASSERTIONS,
    ASSUMPTIONS,
    DEADLOCK,
    EVALUATION,
    Check,
    CheckKind,
    Finding,
    Status,
)
from tlaverify.models.modelcheck.specifications import note_rivals, require_one_specification
from tlaverify.models.modelcheck.warnings import question_warnings
from tlaverify.models.states.tlc.find import is_guessed, module_for
from tlaverify.models.states.tlc.record import NO_OVERRIDES, ModelRecord
from tlaverify.models.systems.read import implication, read_claim, read_system
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head

_MAX_CACHED: Final = 512
_GRADES: Final = {
    "proved": Grade.PROVED,
    "tested": Grade.HOLDS,
    "violated as expected": Grade.HOLDS,
    "bounded": Grade.BOUNDED,
    "sampled": Grade.SAMPLED,
    "unfinished": Grade.OPEN,
    "violated": Grade.VIOLATED,
}


class SpecTheorem(Struct, frozen=True):
    """A theorem ``Spec => F`` of a run, with its module and its results."""

    module: ModuleInfo
    unit: TheoremUnit
    run: TheoremRun

    @property
    def id(self) -> str:
        return self.run.outline.id


def theorems_of(project: Project, run: Run) -> list[SpecTheorem]:
    """The theorems of the form ``A => B`` in the project's modules, proved or not."""
    found = []
    for module, results in zip(project.modules, run.modules, strict=True):
        runs = {t.outline.id: t for t in results.theorems}
        info = module.info
        if info is None and module.record is not None and runs:  # its results came from the cache
            program = project.workspace().snapshot(module.path, module.roots).program
            info = None if program is None else program.main
        for unit in () if info is None else info.theorems:
            if info and implication(unit.statement) and (own := runs.get(f"{module.name}!{unit.id}")):
                found.append(SpecTheorem(info, unit, own))
    return found


class CheckOutcome(Struct, frozen=True):
    """What is known of one check of a model.

    finding   what the states have shown.
    stating   a proved theorem that states the check, if possible one that covers the model; else None.
    proof     what that theorem is worth for the model.
    must_fail  whether the model's record expects a violation.
    """

    check: Check
    finding: Finding
    stating: SpecTheorem | None = None
    proof: Proof | None = None
    must_fail: bool = False

    @property
    def decision(self) -> Decision:
        return decide(self.finding, self.proof)

    @property
    def theorem(self) -> SpecTheorem | None:
        """The theorem that covers the check; None if the verdict is not ``proved``."""
        return self.stating if self.decision.covered else None

    @property
    def obstacle(self) -> str:
        """Why a proved theorem with the check's statement does not cover it; else empty."""
        if self.stating is None or self.proof is None:
            return ""
        why = self.decision.explanation or self.proof.gap
        return f"{self.stating.id} does not cover it: {why}" if why else ""

    @property
    def verdict(self) -> str:
        """``proved``, ``tested`` (in all states of the model), ``violated`` or ``unfinished``.

        A check that must fail is ``violated as expected``.  If it holds, the expectation is ``violated``.
        Only a simulation gives ``sampled``, and only a symbolic search ``bounded``.  The gate runs neither.
        """
        decision = self.decision
        if self.must_fail and decision.passed:
            return "violated"
        if self.must_fail and decision.status is Status.VIOLATED and not decision.contradictory:
            return "violated as expected"
        if decision.status in (Status.SAMPLED, Status.BOUNDED) and not self.must_fail:
            return str(decision.status.value)
        if decision.passed:
            return "proved" if decision.covered else "tested"
        return "violated" if decision.status is Status.VIOLATED else "unfinished"

    @property
    def judgement(self) -> Judgement:
        coverage = self.finding.coverage
        grade = Grade.DEFECT if self.decision.contradictory else _GRADES[self.verdict]
        question = f"{self.check.name} in {coverage.model or 'a small instance'}"
        if grade is Grade.PROVED and self.theorem is not None:
            return replace(self.theorem.run.judgement, question=question)
        depth = (self.finding.reason,) if grade is Grade.BOUNDED else ()
        return Judgement(grade, question, bounds=(*depth, *coverage.list_bounds()))


class ConfiguredModel:
    """The model of the TLC configuration in ``file``.  The constructor raises DiagnosticError.

    checks  what the configuration asks for.  A module without variables only has its ASSUMEs.
    guessed  the module's file, if that is a guess; else None.

    For ``reach`` see ``api.check_request.ModelTask``.  ``explorer`` begins another kind of exploration, such
    as a simulation.
    """

    def __init__(
        self,
        workspace: Workspace,
        file: Path,
        roots: Sequence[Path],
        resources: Resources = ONE_PROCESS,
        *,
        overrides: ModelRecord = NO_OVERRIDES,
        reach: Sequence[str] = (),
        explorer: Callable[[TlcModel, TransitionSystem, Sequence[Check]], Exploration] | None = None,
    ) -> None:
        module = overrides.module or module_for(file)
        self.guessed: Final = module if overrides.module is None and is_guessed(file) else None
        model = find_model(workspace, module, roots, file, overrides)
        assert model is not None
        if reach:
            model = replace(model, record=replace(model.record, expect_violation=""))
            # A target need not respect the reductions, which could then hide its witness.
            sections = {**model.configuration.others, "symmetry": (), "view": ()}
            model = replace(model, configuration=replace(model.configuration, others=sections))
        self._explorer = explorer or partial(Exploration, resources=resources)
        self._only_reaches = bool(reach)
        self.file: Final = file
        self.model: Final[TlcModel] = model
        self.system: Final = model.system()
        checks = (
            _targets(workspace, model, (module.parent, *roots), reach) if reach else model.checks(self.system)
        )
        if self.system.variables and not model.specified:
            require_one_specification(model.module, checks)
        # Without any check, nothing would say whether the exploration has finished.
        self.checks: Final = (checks or (EVALUATION,)) if self.system.variables else (*checks, ASSUMPTIONS)
        if (expected := model.record.expect_violation) and not any(map(model.must_violate, self.checks)):
            raise error_at("configuration", f"this model has no check {expected} to violate", model.place)

    @property
    def is_opened(self) -> bool:
        """Whether the exploration has begun.  Beginning it evaluates the ASSUMEs, which may take long."""
        return "exploration" in vars(self)

    @cached_property
    def exploration(self) -> Exploration:
        return self._explorer(self.model, self.system, self.checks)

    def resume(self, file: CheckpointFile, listener: ExplorationListener) -> tuple[Diagnostic, ...]:
        """Use and keep checkpoints in the file.  Returns what to say about the one that was there."""
        self.exploration.listener = listener
        try:
            self.exploration.resume(file)
        except UnusableCheckpoint as why:
            file.remove()
            del self.exploration
            self.exploration.resume(file)
            message = f"the checkpoint of {self.model.name} was not used, because {why}"
            return (warn_of("checkpoint", message),)
        states = self.exploration.coverage.states
        message = f"{self.model.name} was resumed from a checkpoint with {states} states"
        return (Diagnostic("checkpoint", message, severity="note"),) if states else ()

    @property
    def warnings(self) -> tuple[Diagnostic, ...]:
        """The warnings about the model, as far as it has been explored."""
        is_default = self.system.variables and not self.model.specified
        return (
            *(note_rivals(self.system, self.checks) if is_default else ()),
            *question_warnings(self.model, self.system, self.checks),
            *self.exploration.warnings,
        )

    @property
    def files(self) -> set[str]:
        """The real paths of the user's modules in the model."""
        return {os.path.realpath(m.path) for m in self.model.program.modules.values() if not m.library}

    def formula(self, check: Check) -> Term | None:
        """The temporal formula that the check claims of the specification; None if it has none."""
        if check == DEADLOCK:
            return builtin("[]", builtin("ENABLED", self.system.next))
        if check.kind is CheckKind.INVARIANT and check.formula is not None:
            return builtin("[]", check.formula)
        return check.formula if check.kind is CheckKind.PROPERTY else None

    def is_stated(self, check: Check, module: ModuleInfo, theorem: TheoremUnit) -> bool:
        """Whether the theorem's statement implies the check, whatever its module assumes."""
        if (formula := self.formula(check)) is None:
            return False
        wanted, bare = _vocabulary(formula, self.model.module), replace(module, assumes=())
        return any(
            mismatch(Conjecture(self.model.module, builtin("=>", given, formula)), bare, stated) is None
            for stated, vocabulary in _consequences(module, theorem)
            if vocabulary == wanted
            for given in self._premises(module, theorem)
        )

    def _premises(self, module: ModuleInfo, theorem: TheoremUnit) -> Iterator[Term]:
        """The specification; for INIT and NEXT also with the theorem's subscript, which allows more steps."""
        yield self.system.specification
        if not self.model.configuration.named("specification") and read_claim(module, theorem):
            subscript = self._translate_term(read_system(module, theorem.id).subscript, module)
            yield replace(self.system, subscript=subscript).formula

    def _proofs(self, theorems: Iterable[SpecTheorem]) -> dict[Check, tuple[SpecTheorem, Proof]]:
        """For each check that proved theorems state, the first that covers the model, or else the first."""
        proved = [t for t in theorems if t.run.verdict == "proved"]
        found = {}
        for check in self.checks:
            stating = [(t, self._proof(check, t)) for t in proved if self.is_stated(check, t.module, t.unit)]
            if stating:
                found[check] = min(stating, key=lambda pair: bool(pair[1].gap))
        return found

    def _proof(self, check: Check, theorem: SpecTheorem) -> Proof:
        """Express the theorem's assumptions in the model's module, and let the exploration judge them."""
        stated = {a.place: a.statement for a in theorem.module.assumes if not a.library}
        assumed: list[Term] = []
        dependencies = theorem.run.dependencies
        facts = list(dependencies.named(("assume", "axiom")))
        if dependencies.named((LINK,)) and any(fact.place not in stated for fact in facts):
            # A linked proof has its own copies of this module's assumptions, so all of these count.
            facts = [fact for fact in facts if fact.kind == "axiom"]
            facts += (Dependency("assume", "an assumption", (), place) for place in stated)
        for used in facts:
            statement = None if used.place is None else stated.get(used.place)
            if not isinstance(statement, Term):
                return Proof(f"it rests on {used.name}, which the model does not have")
            assumed.append(own := self._translate_term(statement, theorem.module))
            if mismatch(Conjecture(self.model.module, own), replace(theorem.module, assumes=()), statement):
                return Proof(f"{used.name} means something else in the model")
        return self.exploration.proof(check, assumed)

    def _translate_term(self, term: Term, module: ModuleInfo) -> Term:
        """The term of another module, without the definitions that the model's module lacks."""
        term = map_children(term, lambda part: self._translate_term(part, module))
        if not isinstance(term, Apply) or term.op in self.model.module.definitions:
            return term
        definition = module.definitions.get(term.op)
        if definition is None or definition.recursive or term.op.scope == "FiniteSets":
            return term
        return self._translate_term(expand_call(definition, term.args), module)

    def outcomes(
        self,
        theorems: Iterable[SpecTheorem],
        max_states: int | None = MAX_STATES,
        status: Callable[[str], None] = lambda _: None,
        *,
        fail_fast: bool = True,
        violated: Callable[[Check, Finding], None] = lambda *_: None,
    ) -> list[CheckOutcome]:
        """Explore the model.  Problems of the model come after the checks.

        status  is called with a line about the progress; ``violated`` with each violation, at once.
        fail_fast  whether to end soon after the first violation.

        A later call resumes the exploration.
        """
        exploration, proofs = self.exploration, self._proofs(theorems)
        exploration.listener = ExplorationListener(violated, status)
        if self._only_reaches:
            exploration.reach(max_states or MAX_STATES)
            return self._outcomes({})
        record = self.model.record
        is_only_check = len(record.selected) == 1 and not record.deadlock
        ends_early = is_only_check if record.expect_violation else fail_fast
        exploration.finish(
            max_states, {c: proof for c, (_, proof) in proofs.items()}, until_violated=ends_early
        )
        return self._outcomes(proofs)

    def outcomes_so_far(self) -> list[CheckOutcome]:
        """What the states have shown before an interruption."""
        return self._outcomes({})

    def _outcomes(self, proofs: Mapping[Check, tuple[SpecTheorem, Proof]]) -> list[CheckOutcome]:
        exploration = self.exploration
        checks = dict.fromkeys((*self.checks, *exploration.problems()))
        findings = {check: exploration.finding(check) for check in checks} | exploration.problems()
        outcomes = [CheckOutcome(check, findings[check], *proofs.get(check, ())) for check in checks]
        outcomes = [replace(o, must_fail=self.model.must_violate(o.check)) for o in outcomes]
        if any(o.verdict == "violated as expected" for o in outcomes) and not self.model.record.properties:
            # The violation has ended the exploration, and nobody has asked for the remaining assertions.
            return [o for o in outcomes if (o.check, o.verdict) != (ASSERTIONS, "unfinished")]
        return outcomes


def _targets(
    workspace: Workspace, model: TlcModel, roots: Sequence[Path], texts: Sequence[str]
) -> tuple[Check, ...]:
    """The checks for ``--reach``.  Raises DiagnosticError."""
    given = [("--reach", text) for text in texts]
    _, terms = read_expressions(workspace, Path(model.module.path), (*model.record.include, *roots), given)
    if any(level_of(term, model.module.definitions) is Level.TEMPORAL for term in terms):
        raise error_at("usage", "--reach takes a state predicate or an action")
    return tuple(Check(CheckKind.POSSIBLE, text, term) for text, term in zip(texts, terms, strict=True))


@lru_cache(maxsize=_MAX_CACHED)
def _consequences(module: ModuleInfo, theorem: TheoremUnit) -> list[tuple[Term, frozenset[str]]]:
    """``Spec => F`` for each conjunct F of the theorem's conclusion, with the vocabulary of F."""
    if (sides := implication(theorem.statement)) is None:
        return []
    parts = [sides[1], *all_conjuncts(sides[1], module.definitions)]
    if (claim := read_claim(module, theorem)) is not None:
        parts += (builtin("[]", p) for p in _conjuncts_at_all_depths(claim.invariant, module))
    return [(builtin("=>", sides[0], part), _vocabulary(part, module)) for part in dict.fromkeys(parts)]


@lru_cache(maxsize=_MAX_CACHED)
def _vocabulary(formula: Term, module: ModuleInfo) -> frozenset[str]:
    """The declared and built-in operators under a formula.  Formulas that differ in them are not compared."""
    symbols = symbols_in(formula, module.definitions)
    return frozenset(s.name for s in symbols if s.kind not in (Kind.DEFINED, Kind.BOUND))


def _conjuncts_at_all_depths(formula: Term, module: ModuleInfo) -> Iterator[Term]:
    yield formula
    if is_builtin(inner := unfold_head(formula, module.definitions), "/\\"):
        for part in inner.args:
            yield from _conjuncts_at_all_depths(part, module)
