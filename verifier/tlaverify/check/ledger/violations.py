"""Find behaviours that violate theorems, and report violations in a few lines."""

import textwrap
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

from tlaverify.check.ledger.causes import Causes
from tlaverify.check.ledger.coverage import CheckOutcome, ConfiguredModel
from tlaverify.check.ledger.pieces import first_line, mark_head
from tlaverify.check.proofs.digests import find_generated
from tlaverify.check.proofs.recipe import is_from_table
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.selection.folders import is_inside
from tlaverify.explain.layout import Layout
from tlaverify.explain.render.text import action_text, changes
from tlaverify.explain.render.trace_text import ValueNames, fields_of, loop_phrase
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError, Illustration
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, is_builtin
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.files import named_path
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.program import ModuleInfo, Program, TheoremUnit
from tlaverify.models.modelcheck.exploration import Exploration
from tlaverify.models.modelcheck.fairness import may_exclude
from tlaverify.models.modelcheck.instances import check_small_instances
from tlaverify.models.modelcheck.model import check_of
from tlaverify.models.modelcheck.resources import ONE_PROCESS, Resources
from tlaverify.models.modelcheck.results import Check, CheckKind, Finding, Status
from tlaverify.models.states.tlc.find import configurations_of
from tlaverify.models.systems.read import claims, implication, read_claim, read_system
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.traces.trace import Trace
lazy from tlaverify.explain.render.picture import picture_of

FIRST_STATES: Final = 2_000
"""A repair explores so many before the whole portfolio runs on the steps that the first passes leave.

They cost less than one false step.
"""
SMALL_STATES: Final = 10_000
"""The theorem has failed the gate already; this search only looks for a better message."""
_LEMMA_STATES: Final = 200
"""Few, because most lemmas still hold, and one about all numbers is slow to evaluate."""
_MAX_STEP_LINES: Final = 10
_WIDTH: Final = 104


def find_violation(
    module: ModuleInfo, theorem: TheoremUnit, models: Iterable[ConfiguredModel], states: int = SMALL_STATES
) -> CheckOutcome | None:
    """A trace that violates F in the theorem ``Spec => F``; None if none is found.  See ``is_refutation``.

    models  their constants are tried after those of the small instances.
    states  the number of states to explore in each instance.

    A generated lemma is not a property.  If it is false, its proof needs repair, so the result is None.
    """
    auxiliary = theorem.name in find_generated(module.node, module.source.text).auxiliary
    if auxiliary or (sides := implication(theorem.statement)) is None:
        return None
    claim, names = read_claim(module, theorem), NamesAt(module.scope)
    try:
        system = read_system(module, theorem.id)
    except DiagnosticError:
        return None
    if claim is not None:
        check = Check(CheckKind.INVARIANT, show(claim.invariant, ONE_LINE, names=names), claim.invariant)
    else:
        check = check_of(module, show(sides[1], ONE_LINE, names=names), sides[1], temporal=True)
    findings = _findings(system, [check], models, states)
    return next((CheckOutcome(check, f) for _, f in findings if f.status is Status.VIOLATED), None)


def is_refutation(outcome: CheckOutcome) -> bool:
    """Whether a violation refutes ``Spec => F``.  A finite trace may not, unless Spec is machine closed."""
    violation = outcome.finding.violation
    return violation is None or not may_exclude(violation.trace)


def describe_false_lemmas(module: ModuleInfo, models: Iterable[ConfiguredModel]) -> list[str]:
    """A sentence for each conjunct that a person gave to ``verify inductive``, and that is false now."""
    text, names = module.source.text, NamesAt(module.scope)
    auxiliary = find_generated(module.node, text).auxiliary
    whole = [claim.theorem for claim in claims(module) if claim.theorem.name in auxiliary]
    if not whole or not is_from_table(text):
        return []
    stated = (implication(theorem.statement) for theorem in module.theorems if theorem.name in auxiliary)
    preserved = [sides[1].args[0] for sides in stated if sides and is_builtin(sides[1], "'")]
    found: dict[str, str] = {}
    with suppress(DiagnosticError):
        system = read_system(module, whole[-1].id)
        rows = (row for last in preserved[-1:] for row in conjuncts(unfold_head(last, system.own)))
        checks = [Check(CheckKind.INVARIANT, show(row, ONE_LINE, names=names), row) for row in rows]
        for check, finding in _findings(system, checks, models, _LEMMA_STATES):
            if finding.status is Status.VIOLATED and finding.violation is not None:
                steps = ", ".join(map(action_text, finding.violation.trace.actions))
                found.setdefault(check.name, f"after {steps}" if steps else "in an initial state")
    return [f"the lemma {name} is now false {when}" for name, when in found.items()]


def _findings(
    system: TransitionSystem, checks: Sequence[Check], models: Iterable[ConfiguredModel], states: int
) -> Iterator[tuple[Check, Finding]]:
    with suppress(DiagnosticError):
        yield from zip(checks, check_small_instances(system, checks, states), strict=True)
    module = system.module
    for model in (m.model for m in models if m.model.module.name in (module.name, *module.all_extends)):
        program = replace(model.program, modules={**model.program.modules, module.name: module}, main=module)
        exploration = Exploration(replace(model, program=program), system, checks)
        # With a gap, a violation refutes no theorem.
        if covered := [check for check in checks if not exploration.proof(check, system.assumed).gap]:
            exploration.explore(states)
            yield from ((check, exploration.finding(check)) for check in covered)


def models_of(
    program: Program,
    workspace: Workspace,
    roots: Sequence[Path],
    skipped: Sequence[Path] = (),
    dependents: Iterable[Path] = (),
    *,
    resources: Resources = ONE_PROCESS,
) -> tuple[dict[Path, ConfiguredModel], dict[Path, Diagnostic]]:
    """The TLC models of the main module and of those that it extends, and the errors of unreadable ones.

    skipped     configurations, or folders with them, to leave out.
    dependents  modules that use the main one.  Their models are included.
    """
    modules = (program.modules.get(name) for name in (program.main.name, *program.main.all_extends))
    files = (*(Path(m.path) for m in modules if m is not None and not m.library), *dependents)
    roots = (*roots, Path(program.main.path).parent)
    models, errors = {}, {}
    for file in {named_path(c): c for module in files for c in configurations_of(module)}.values():
        if is_inside(file, skipped):
            continue
        try:
            models[file] = ConfiguredModel(workspace, file, roots, resources)
        except DiagnosticError as error:
            errors[file] = error.diagnostics[0]
    return models, errors


def find_violations(
    models: Collection[ConfiguredModel],
    module: ModuleInfo,
    doubtful: Sequence[TheoremUnit],
    states: int,
    status: Callable[[str], None],
) -> list[CheckOutcome]:
    """Violations of the models' checks, or else of one of the module's unproved theorems ``doubtful``.

    states  the number of states to explore in each model.  With more than ``FIRST_STATES``, small instances
            are also explored for the theorems that a model checks.
    status  is called with a line about the progress.
    """
    for model in models:
        if false := [o for o in model.outcomes((), states, status) if o.verdict == "violated"]:
            return false
    thorough = states > FIRST_STATES
    for theorem in doubtful:
        if thorough or not any(m.is_stated(c, module, theorem) for m in models for c in m.checks):
            status(f"looking for a behaviour that violates {theorem.id}")
            outcome = find_violation(module, theorem, models, min(states, SMALL_STATES))
            if outcome is not None and is_refutation(outcome):
                return [outcome]
    return []


def violation_diagnostic(
    outcome: CheckOutcome, causes: Causes, hints: tuple[str, ...] = (), known: bool = True
) -> Diagnostic:
    """The violation with its behaviour, in at most 22 lines.  It stands at the last changed action in it.

    known  whether the check held before.
    """
    check, finding = outcome.check, outcome.finding
    if outcome.must_fail and outcome.decision.passed:
        message = f"{finding.coverage.model} must violate `{check.name}`, but does not"
        return Diagnostic("violated", message, hints=("if it should pass now, remove expect_violation",))
    now = "now " if known else ""
    if (violation := finding.violation) is None:
        places = () if finding.place is None else (Annotation(finding.place),)
        return Diagnostic("violated", f"{finding.reason} in {finding.coverage.model}", places, hints=hints)
    trace, steps = violation.trace, len(violation.trace.actions)
    when = f"after {plural(steps, 'step')}" if steps else "in an initial state"
    when = when if trace.loop is None else f"in a behaviour that {loop_phrase(trace)}"
    what = f"the property {check.name} is {now}false" if check.formula else f"there is {now}{trace.fault}"
    if check.formula is None and check.kind is not CheckKind.DEADLOCK:
        what = trace.fault or f"the check `{check.name}` {now}fails"
    whole = Illustration("\n".join(_trace_lines(trace)), picture_of(trace))
    notes = [
        *causes.describe_assumptions()[:1],
        whole.note,
        *filter(None, [violation.cause, finding.hiding, outcome.obstacle]),
    ]
    annotation = Annotation(violation.place) if violation.place else _culprit(trace, causes)
    if not finding.coverage.model and trace.instance.constants:
        hints = (*hints, "if these constants are not intended, exclude them with an ASSUME")
    message = f"{what}, {when} of {finding.coverage.model or 'a small instance'}"
    return Diagnostic("violated", message, (annotation,), notes=tuple(notes), hints=hints, illustration=whole)


def _culprit(trace: Trace, causes: Causes) -> Annotation:
    system = trace.instance.system
    actions = {action.name: action for action in system.actions}
    taken = [actions[a.name] for a in reversed(trace.actions) if a.name in actions]
    terms = *(action.formula for action in taken), system.init, trace.goal, system.next
    if found := mark_change(system, terms, causes):
        return found
    return Annotation(first_line(taken[0].place), "the last step") if taken else Annotation(system.place)


def mark_change(system: TransitionSystem, terms: Iterable[Term], causes: Causes) -> Annotation | None:
    """The first changed definition that the terms use, or else a changed ASSUME."""
    used = (symbol.name for term in terms for symbol in symbols_in(term, system.definitions))
    assumed = map(mark_head, filter(None, causes.assumptions.values()))
    return next(filter(None, (*map(causes.definitions.get, used), *assumed)), None)


def _trace_lines(trace: Trace) -> Iterator[str]:
    """One line for each step with its changes; only the actions if the behaviour is long."""
    layout, named = Layout(ONE_LINE, fields_of(trace)), ValueNames(trace)

    def cut(text: str) -> str:
        return text if len(text) <= _WIDTH else f"{text[: _WIDTH - 4]} ..."

    for title, values in (("constants", trace.instance.constants), ("initial state", trace.states[0])):
        if values:
            yield cut(f"{title}: " + ", ".join(f"{n} = {layout.flat(v)}" for n, v in named(values)))
    steps = [f"{number}. {action_text(action)}" for number, action in enumerate(trace.actions, 1)]
    if len(steps) > _MAX_STEP_LINES:
        lines = textwrap.wrap("  ".join(s.replace(" ", "\0") for s in steps), _WIDTH, break_long_words=False)
        if len(lines) > _MAX_STEP_LINES:
            lines[_MAX_STEP_LINES - 3 : -2] = ["..."]
        yield from (line.replace("\0", " ") for line in lines)
        return
    for step, before, after in zip(steps, trace.states, trace.states[1:], strict=False):
        parts = [
            line.partition("   (was")[0].strip() for line in changes(layout, named(before), named(after))
        ]
        text = "".join(f"{' ' if p[0] in '+-' else ', '}{p}" for p in parts if not p.startswith("unchanged:"))
        yield cut(f"{step}:{text.removeprefix(',')}".removesuffix(":"))
