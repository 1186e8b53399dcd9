"""Decide which checks of a TLC model a theorem covers, and test the others in the model (ADR 038)."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property, lru_cache
from pathlib import Path
from typing import Final

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.hypotheses import module_assumption
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import expand_call, map_children
from tlaverify.kernel.term import Apply, Kind, Term, builtin, is_builtin
from tlaverify.modelcheck.checker import ModelChecker
from tlaverify.modelcheck.instances import AssumptionValues, evaluate_assumptions
from tlaverify.modelcheck.model import FiniteModel, TlcModel, find_model
from tlaverify.modelcheck.reduction import without_large_symmetry
from tlaverify.modelcheck.results import (
    ASSERTIONS,
    ASSUMPTIONS,
    DEADLOCK,
    EVALUATION,
    INITIAL,
    Check,
    CheckKind,
    Coverage,
    Finding,
    Status,
)
from tlaverify.semantics.printing import ONE_LINE, show
from tlaverify.semantics.program import ModuleInfo, Program, TheoremUnit
from tlaverify.semantics.readings import two_readings
from tlaverify.session.certificate import Conjecture, mismatch
from tlaverify.session.project import Project
from tlaverify.session.results import Run, TheoremRun
from tlaverify.session.workspace import Workspace
from tlaverify.states.problems import NotExplored
from tlaverify.states.tlc.find import module_for
from tlaverify.systems.read import implication, read_claim, read_system, system_of
from tlaverify.systems.system import TransitionSystem
from tlaverify.systems.unfold import all_conjuncts, unfold_head

MAX_STATES: Final = 1_000_000
_FIRST_STATES: Final = 5_000
"""After a violation, the other checks are still tested in this many states."""
_MAX_CACHED: Final = 512
_COMPLETE: Final = (Status.TRUE_IN_ALL, Status.WITNESSED, Status.WITHIN_CONSTRAINT)


@dataclass(frozen=True, slots=True)
class SpecTheorem:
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


@dataclass(frozen=True, slots=True)
class CheckOutcome:
    """What is known of one check of a model.

    theorem   the proved theorem that covers the check; None if the check was tested.
    finding   the result of the test; None if there was none.
    obstacle  why a proved theorem with the check's statement does not cover it.
    """

    check: Check
    theorem: SpecTheorem | None = None
    finding: Finding | None = None
    obstacle: str = ""

    @property
    def verdict(self) -> str:
        """``proved``, ``tested`` (in all states of the model), ``violated`` or ``unfinished``."""
        if self.theorem is not None:
            return "proved"
        status = None if self.finding is None else self.finding.status
        return "violated" if status is Status.VIOLATED else "tested" if status in _COMPLETE else "unfinished"


class ConfiguredModel:
    """The model of the TLC configuration in ``file``.  The constructor raises DiagnosticError.

    checks  what the configuration asks for.  A module without variables only has its ASSUMEs.
    """

    def __init__(self, workspace: Workspace, file: Path, roots: Sequence[Path]) -> None:
        model = find_model(workspace, file if file.suffix == ".tla" else module_for(file), roots, file)
        assert model is not None
        self.file: Final = file
        self.model: Final[TlcModel] = model
        self.system: Final = _system_of(model)
        self.checks: Final = (*model.checks(self.system), *[ASSUMPTIONS] * (not self.system.variables))
        self._explorers: dict[tuple[Check, ...], ModelChecker] = {}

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
            for stated, vocabulary in _consequences(module, theorem) if vocabulary == wanted
            for given in self._premises(module, theorem)
        )

    def _premises(self, module: ModuleInfo, theorem: TheoremUnit) -> Iterator[Term]:
        """The specification; for INIT and NEXT also with the theorem's subscript, which allows more steps."""
        yield self.system.specification
        if not self.model.configuration.named("specification") and read_claim(module, theorem):
            subscript = self._translated(read_system(module, theorem.id).subscript, module)
            yield replace(self.system, subscript=subscript).formula

    def cover(self, theorems: Iterable[SpecTheorem]) -> list[CheckOutcome]:
        """For each check, the first proved theorem that covers it.  Nothing is explored."""
        proved = [t for t in theorems if t.run.verdict == "proved"]
        outcomes = []
        for check in self.checks:
            stating = [t for t in proved if self.is_stated(check, t.module, t.unit)]
            obstacles = [self._obstacle(check, t) for t in stating]
            if "" in obstacles:
                outcomes.append(CheckOutcome(check, stating[obstacles.index("")]))
            else:
                why = f"{stating[0].id} does not cover it: {obstacles[0]}" if stating else ""
                outcomes.append(CheckOutcome(check, obstacle=why))
        return outcomes

    def _obstacle(self, check: Check, theorem: SpecTheorem) -> str:
        """Why a proved theorem that states the check says nothing about this model; empty if it does."""
        if isinstance(finite := self._finite, DiagnosticError):
            return finite.diagnostics[0].message
        modules = self.model.program.modules.values()
        if any(any(two_readings(Program({m.name: m}, m))) for m in modules if not m.library):
            return "TLC reads the specification differently"
        stated = {a.place: a.statement for a in theorem.module.assumes if not a.library}
        assumed: list[Term] = []
        for used in theorem.run.dependencies.named(("assume", "axiom")):
            statement = None if used.place is None else stated.get(used.place)
            if not isinstance(statement, Term):
                return f"it rests on {used.name}, which the model does not have"
            assumed.append(own := self._translated(statement, theorem.module))
            if mismatch(Conjecture(self.model.module, own), replace(theorem.module, assumes=()), statement):
                return f"{used.name} means something else in the model"
        if replaced := finite.replaced_in([*filter(None, [check.formula]), *assumed]):
            return f"the model replaces {', '.join(replaced)}"
        for formula in assumed:
            values = evaluate_assumptions(finite.instance, [module_assumption(formula)])
            if values != AssumptionValues():
                how = "false" if values.false else "not known"
                return f"it assumes {show(formula, ONE_LINE)}, which is {how} for the model's constants"
        return ""

    def _translated(self, term: Term, module: ModuleInfo) -> Term:
        """The term of another module, without the definitions that the model's module lacks."""
        term = map_children(term, lambda part: self._translated(part, module))
        if not isinstance(term, Apply) or term.op in self.model.module.definitions:
            return term
        definition = module.definitions.get(term.op)
        if definition is None or definition.recursive or term.op.scope == "FiniteSets":
            return term
        return self._translated(expand_call(definition, term.args), module)

    def outcomes(
        self, theorems: Iterable[SpecTheorem], max_states: int = MAX_STATES,
        status: Callable[[str], None] = lambda _: None, until_violated: bool = False,
    ) -> list[CheckOutcome]:
        """Cover the checks, and test the others.  Errors of the model come after them.

        status  is called with a line about the progress.  For ``until_violated`` see ``test``.
        """
        covered = self.cover(theorems)
        found = self.test([o.check for o in covered if o.theorem is None], max_states, status, until_violated)
        outcomes = [replace(o, finding=found.pop(o.check, None)) for o in covered]
        return outcomes + [CheckOutcome(check, finding=finding) for check, finding in found.items()]

    def test(
        self, checks: Sequence[Check], max_states: int, status: Callable[[str], None] = lambda _: None,
        until_violated: bool = False,
    ) -> dict[Check, Finding]:
        """Explore the model for these checks.  A later call for the same checks resumes the exploration.

        until_violated  whether to stop soon after the first violation.

        The result also has a false ASSUME, and an expression without a value.
        """
        coverage = Coverage(self.model.name)

        def not_checked(reason: str) -> dict[Check, Finding]:
            return dict.fromkeys(checks, Finding(Status.NOT_CHECKED, coverage, reason=reason))

        if isinstance(finite := self._finite, DiagnosticError):
            return not_checked(finite.diagnostics[0].message)
        if (values := self._assumptions).false:
            false = Finding(Status.VIOLATED, coverage, None, values.false, values.place)
            return not_checked("an ASSUME is false") | {ASSUMPTIONS: false}
        if not self.system.variables:
            if unknown := " and ".join((*values.undecided, *values.about_run)):
                return not_checked(f"it is not known whether {unknown}")
            return not_checked("there are no states") | {ASSUMPTIONS: Finding(Status.TRUE_IN_ALL, coverage)}
        if not checks:  # theorems cover them all, but say nothing if there is no behaviour
            empty = Finding(Status.NOT_CHECKED, coverage, reason="the model has no initial state")
            with suppress(NotExplored):
                return {INITIAL: empty} if next(finite.instance.initial(), None) is None else {}
            return {}
        if (key := tuple(checks)) not in self._explorers:
            self._explorers[key] = ModelChecker(
                finite,
                key,
                values.undecided,
                progress=lambda n: status(f"exploring the model in {self.file.name}: {n} states"),
            )
        explorer, limit = self._explorers[key], 0
        while True:
            limit = min(max_states, max(_FIRST_STATES, 4 * limit)) if until_violated else max_states
            explorer.explore(limit)
            found = {check: explorer.finding(check) for check in (*checks, EVALUATION, ASSERTIONS)}
            violated = any(f.status is Status.VIOLATED for f in found.values())
            if violated or limit == max_states or not explorer.needs_states:
                break
        if explorer.coverage.complete and not explorer.coverage.states:
            return not_checked("the model has no initial state")
        return {c: f for c, f in found.items() if c in checks or f.status is Status.VIOLATED}

    @cached_property
    def _finite(self) -> FiniteModel | DiagnosticError:
        try:
            return without_large_symmetry(self.model.finite(self.system))
        except DiagnosticError as error:
            return error

    @cached_property
    def _assumptions(self) -> AssumptionValues:
        assert isinstance(self._finite, FiniteModel)
        instance = self._finite.instance
        return evaluate_assumptions(instance, (a.hypothesis for a in instance.system.assumptions))


def _system_of(model: TlcModel) -> TransitionSystem:
    if not model.module.variables:
        return system_of(model.module, builtin("TRUE"), builtin("FALSE"))
    return model.system() if model.specified else read_system(model.module)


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
