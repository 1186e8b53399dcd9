"""Tell why the proof of an invariant fails: the table decides the cells of the changed actions (ADR 118).

A diagnosis is advice.  It never makes a theorem count as proved.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Final, TypeAlias, assert_never

from tlaverify.api.induction import inductive
from tlaverify.api.job import Job
from tlaverify.check.ledger.causes import Causes, find_causes
from tlaverify.check.ledger.coverage import CheckOutcome
from tlaverify.check.ledger.files import LedgerProblem, ledger_file, read_ledger
from tlaverify.check.ledger.record import relative_path
from tlaverify.check.ledger.violations import first_line, mark_change, violation_diagnostic
from tlaverify.check.proofs.recipe import auxiliary_theorems
from tlaverify.check.session.results import covers
from tlaverify.check.session.snapshot import Snapshot
from tlaverify.explain.layout import enumerated
from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.table.columns import list_columns, with_finer_actions
from tlaverify.induction.table.table import Cell, CellStatus, InductionTable
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Obligation, Sequent
from tlaverify.kernel.term import Apply, Level, Term, builtin, is_builtin
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.meaning import obligation_digest
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit
from tlaverify.models.modelcheck.instances import evaluate_assumptions
from tlaverify.models.modelcheck.results import Check, CheckKind, Coverage, Finding, Status, Violation
from tlaverify.models.systems.read import Claim, implication, read_claim, read_system
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.traces.towards import search_towards
from tlaverify.report.inductive.words import cell_details, cell_headline, command

_TABLE_SECONDS: Final = 15.0
"""Nominal seconds.  The proof has failed already, and the user waits only for the reason."""
_WIDTH: Final = 96
_GUIDED_STATES: Final = 2_000
"""Each search takes a second or two."""


@dataclass(frozen=True, slots=True)
class PropertyFalse:
    """A behaviour violates the invariant of a theorem."""

    outcome: CheckOutcome


@dataclass(frozen=True, slots=True)
class NotPreserved:
    """A cell has a counterexample to induction.  No trace was found in so many ``states`` near it."""

    table: InductionTable
    cell: Cell
    states: int


@dataclass(frozen=True, slots=True)
class Stale:
    """These columns still preserve the invariant, and nothing else has changed."""

    invariant: str
    columns: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Unexplained:
    """``cell`` is the first that is open; None if there is no table."""

    cell: Cell | None = None


Diagnosis: TypeAlias = PropertyFalse | NotPreserved | Stale | Unexplained


def diagnose_regression(
    snapshot: Snapshot, unproved: Container[str], ledgers: Path, explored: int, job: Job
) -> Diagnostic | None:
    """What the gate would say about the invariants that the module's ledger lists as proved.

    unproved  the ids of the theorems that are not proved now.
    explored  as for ``report_diagnosis``.

    It is None if the specification is as the ledger has it.  Raises KeyboardInterrupt.
    """
    if (program := snapshot.program) is None:
        return None
    module = program.main
    try:
        old = read_ledger(ledger_file(ledgers, module.name, relative_path(snapshot.path, ledgers)))
    except (LedgerProblem, ValueError):
        return None
    lost = {line.theorem for line in old.theorems if line.verdict == "proved" and line.theorem in unproved}
    claims = list_claims(module, (t for t in module.theorems if f"{module.name}!{t.id}" in lost))
    causes = find_causes(old, program)
    if not (claims and causes.has_any):
        return None
    obligations = [o for t in snapshot.theorems.values() if t.id in unproved for o in t.obligations]
    found = diagnose(module, claims, obligations, causes, replace(job, roots=snapshot.roots))
    return None if found is None else report_diagnosis(found, claims[0], causes, explored)


def list_claims(module: ModuleInfo, theorems: Iterable[TheoremUnit]) -> list[Claim]:
    """The invariants that the theorems claim for the first specification.  Generated lemmas claim none."""
    auxiliary = auxiliary_theorems(module.node, module.source.text)
    claims = [*filter(None, (read_claim(module, t) for t in theorems if t.name not in auxiliary))]
    return [claim for claim in claims if claim.specification == claims[0].specification]


def diagnose(
    module: ModuleInfo, doubtful: Sequence[Claim], obligations: Sequence[Obligation], causes: Causes, job: Job
) -> Diagnosis | None:
    """None if the proofs have no step of the form ``Inv /\\ [Next]_v => Inv'``.  Raises KeyboardInterrupt.

    doubtful     ``list_claims`` for the module's unproved theorems.
    obligations  those of all its unproved theorems.
    """
    try:
        system = read_system(module, doubtful[0].theorem.id)
    except DiagnosticError:
        return None
    if not (parts := _list_inductive_parts(system, obligations)):
        return None
    claimed = [part for claim in doubtful for part in conjuncts(claim.invariant)]
    is_known = causes.proved and not causes.assumptions
    only = _select_columns(system, [*parts, *claimed], causes.definitions) if is_known else ()
    if only:  # only actions have changed, so an invariant still implies the properties that it did
        others = (
            claim for claim in doubtful if not _is_implied(system, claim, parts, obligations, causes.proved)
        )
        claimed = [part for claim in others for part in conjuncts(claim.invariant) if part not in parts]
        only = () if claimed else only
    rows = [*dict.fromkeys((*parts, *claimed))]
    unproved = [*dict.fromkeys(obligation.step.split("!")[1] for obligation in obligations)]
    table = _fill_table(system, doubtful[0], rows, job, only=only, unproved=unproved)
    if table is None:
        return Unexplained()
    if cell := next(table.select_cells(CellStatus.COUNTEREXAMPLE), None):
        return _search_trace(system, doubtful, table, cell)
    asked = [cell for cell in table.cells if not only or cell.column.name in only]
    if cell := min((c for c in asked if c.is_open), key=lambda cell: cell.was_skipped, default=None):
        return Unexplained(cell)
    return Unexplained() if table.objection or table.false_names else Stale(table.title, only)


def _list_inductive_parts(system: TransitionSystem, obligations: Iterable[Obligation]) -> list[Term]:
    statements = {h.statement: None for obligation in obligations for h in obligation.hypotheses}
    return [*dict.fromkeys(part for statement in statements for part in _read_consecution(system, statement))]


def _is_implied(
    system: TransitionSystem,
    claim: Claim,
    rows: Container[Term],
    obligations: Sequence[Obligation],
    proved: Container[str],
) -> bool:
    """Whether the claim's proof derives it from the table's rows, by steps that are as they were proved."""
    own = [o for o in obligations if covers(f"{system.module.name}!{claim.theorem.id}", o.step)]
    if any(o.level <= Level.STATE and obligation_digest(o) not in proved for o in own):
        return False
    for hypothesis in (h for obligation in own for h in obligation.hypotheses):
        fact = _without_always(hypothesis.statement)
        sides = fact.args if isinstance(fact, Term) and is_builtin(fact, "<=>") else implication(fact)
        if sides and sides[1] == claim.invariant and all(part in rows for part in conjuncts(sides[0])):
            return True
    return False


def _without_always(statement: Term | Sequent) -> Term | Sequent:
    """PTL sees each step as ``[]`` of its statement."""
    while isinstance(statement, Term) and is_builtin(statement, "[]"):
        statement = statement.args[0]
    return statement


def _read_consecution(system: TransitionSystem, statement: Term | Sequent) -> Iterator[Term]:
    r"""The conjuncts of P and Q if the statement is ``P /\ [Next]_v => Q'``."""
    if (sides := implication(_without_always(statement))) is None or not is_builtin(sides[1], "'"):
        return
    premises = list(conjuncts(sides[0]))
    if system.next in premises or builtin("[]_", system.next, system.subscript) in premises:
        for part in (*premises, *conjuncts(sides[1].args[0])):
            if level_of(part, system.definitions) is Level.STATE:
                yield part


def _select_columns(
    system: TransitionSystem, invariants: Sequence[Term], changed: Container[str]
) -> tuple[str, ...]:
    """The names of the changed actions; none if every cell may be affected."""

    def has_changed(*terms: Term) -> bool:
        used = (symbol for term in terms for symbol in symbols_in(term, system.own))
        return any(symbol.name.rpartition("!")[2] in changed for symbol in used)

    columns = list_columns(with_finer_actions(system, system.definitions))
    named = {symbol for c in columns if c.action for symbol in symbols_in(c.action.closed, system.own)}
    # A change of Next itself can give an old action other arguments, and one of Spec another Init.
    around = (s for s in symbols_in(system.specification, system.own) if s not in named)
    if has_changed(system.init, system.subscript, *invariants, *system.assumed):
        return ()
    if any(symbol.name.rpartition("!")[2] in changed for symbol in around):
        return ()
    return tuple(c.name for c in columns if c.action and has_changed(c.action.closed))


def _fill_table(
    system: TransitionSystem,
    claim: Claim,
    invariants: Sequence[Term],
    job: Job,
    *,
    only: Sequence[str],
    unproved: Sequence[str],
) -> InductionTable | None:
    names = NamesAt(system.module.scope)
    texts = {show(part, ONE_LINE, names=names): part for part in invariants}
    named = [text for text, part in texts.items() if isinstance(part, Apply) and text.isidentifier()]
    deadline, is_late = get_seconds_spent() + _TABLE_SECONDS * job.options.budget, False

    def report(line: str) -> None:
        nonlocal is_late
        job.on_progress(line)
        if not is_late and (is_late := get_seconds_spent() > deadline):
            raise KeyboardInterrupt

    result = inductive(
        Path(system.module.path),
        named,
        [text for text in texts if text not in named],
        specification=system.name if system.name.isidentifier() else claim.theorem.id,
        only=[f"/{name}" for name in only],
        fail_fast=True,
        may_guess=False,
        unproved=unproved,
        job=replace(job, on_progress=report),
    )
    if result.interrupted and not is_late:
        raise KeyboardInterrupt
    return result.table


def _search_trace(
    system: TransitionSystem, doubtful: Sequence[Claim], table: InductionTable, cell: Cell
) -> PropertyFalse | NotPreserved:
    assert cell.refutation is not None
    found, goal = cell.refutation.counterexample, builtin("/\\", *(claim.invariant for claim in doubtful))
    count = 0
    for search in search_towards(system, goal, found.constants, found.state, _GUIDED_STATES):
        if (trace := search.trace) is None:
            count += len(search.reached.states) if search.reached else 0
            continue
        instance, last = trace.instance, tuple(trace.states[-1].values())
        assumed = evaluate_assumptions(instance, (fact.hypothesis for fact in system.assumptions))
        if not (assumed.false or assumed.undecided):
            invariants = (claim.invariant for claim in doubtful)
            false = next(one for one in invariants if not instance.call(instance.predicate(one), last))
            check = Check(
                CheckKind.INVARIANT, show(false, ONE_LINE, names=NamesAt(system.module.scope)), false
            )
            violation = Violation(replace(trace, goal=false), shortest=False)
            return PropertyFalse(CheckOutcome(check, Finding(Status.VIOLATED, Coverage(), violation)))
    return NotPreserved(table, cell, count)


def report_diagnosis(diagnosis: Diagnosis, claim: Claim, causes: Causes, explored: int) -> Diagnostic:
    """An error for a trace or a counterexample, and otherwise a note.  All commands share these words.

    explored  the number of states of each small instance in which the caller has found no violation.
    """
    match diagnosis:
        case PropertyFalse(outcome):
            return violation_diagnostic(outcome, causes, known=causes.has_any)
        case NotPreserved():
            return _report_counterexample(diagnosis, causes, explored)
        case Stale(invariant, columns):
            kept = f"preserved by {enumerated(columns)}" if columns else "inductive"
            message = f"{invariant} is still {kept}, so only the proof is stale"
        case Unexplained(cell):
            message = cell_headline(cell) if cell else "it is not known whether the invariant is inductive"
        case _:
            assert_never(diagnosis)
    return Diagnostic("ledger-unproved", message, (Annotation(first_line(claim.theorem.place)),), "note")


def _report_counterexample(diagnosis: NotPreserved, causes: Causes, explored: int) -> Diagnostic:
    table, cell = diagnosis.table, diagnosis.cell
    system, action = table.subject.system, cell.column.action
    invariants = (check.formula for check in table.subject.checks if check.formula)
    place = mark_change(system, (action.closed if action else system.init, *invariants), causes)
    place = place or Annotation(first_line(action.place if action else system.place))
    verb = "implies" if cell.column.kind == "init" else "preserves"
    message = f"{cell.column.name} no longer {verb} {cell.conjunct}; this may be a bug"
    lines = [cell_headline(cell), *filter(None, cell_details(cell, _WIDTH))]
    searched = f"no trace was found in {plural(diagnosis.states, 'state')} on the way there"
    if explored:
        searched += f", nor in up to {explored} states of each small instance"
    notes = *causes.describe_assumptions(), "\n".join(lines), searched
    hint = f"{command(table)} shows the whole table; if the change is right, add a lemma there"
    return Diagnostic("ledger-unproved", message, (place,), notes=notes, hints=(hint,))
