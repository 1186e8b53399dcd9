"""Turn what is known about a candidate into an ``InductionTable``.  That is possible at any time."""

import os
from collections.abc import Iterator, Mapping

from msgspec import Struct, field

from tlaverify.check.ledger.model import QuestionPart
from tlaverify.check.proofs.recipe import Recipe
from tlaverify.check.session.vacuity.consistency import UNDECIDED
from tlaverify.check.session.vacuity.finding import summarise
from tlaverify.induction.assumptions.missing_assumptions import guess_assumptions
from tlaverify.induction.assumptions.shapes import list_assigned, list_typed
from tlaverify.induction.finite.constants import FixedConstants
from tlaverify.induction.problem.additions import SWITCH
from tlaverify.induction.problem.problem import list_guesses, name_switches
from tlaverify.induction.question.record import digest_question, record_question
from tlaverify.induction.table.certificate import TableCertificate, list_assumed, list_unused_assumptions
from tlaverify.induction.table.filling import Filling
from tlaverify.induction.table.progress import TableProgress
from tlaverify.induction.table.reading import list_left_out, list_properties
from tlaverify.induction.table.start import starts_from_candidate
from tlaverify.induction.table.table import (
    Answered,
    AnswerScope,
    CheckedCandidate,
    ConjunctRow,
    InductionTable,
    InvarianceClaim,
    ModelOutcome,
    Unanswered,
)
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.term import conjunction
from tlaverify.models.modelcheck.decision import ModelAnswer, contradiction
from tlaverify.models.states.constants.sizes import list_fixed_sizes
from tlaverify.models.systems.initialisers import list_initialisers


class TableFindings(Struct):
    """What follows the work on the cells.

    certificate  None unless the cells are decided, and their last checks have ended.
    violated     by their names, the conjuncts that are false in a reachable state.
    in_model     the result of exploring the TLC model; None if that has not been done.
    unproved     the states of the theorems that would be layers if they were proved.
    """

    certificate: TableCertificate | None = None
    violated: dict[str, ModelAnswer] = field(default_factory=dict)
    in_model: ModelOutcome | None = None
    unproved: Mapping[str, str] = field(default_factory=dict)
    interrupted: bool = False

    @property
    def is_answered(self) -> bool:
        return self.certificate is not None and self.certificate.is_granted and not self.interrupted


def summarise_table(filling: Filling, progress: TableProgress, found: TableFindings) -> InductionTable:
    cells = filling.cells
    options = filling.options
    certificate = found.certificate
    in_model = found.in_model or (certificate.in_model if certificate else ModelOutcome())
    is_proved = not cells.table.graph.list_open_cells()
    needs_advice = not (found.is_answered or options.fixed_constants)
    warnings = (*_list_warnings(filling, found), *in_model.warnings, *progress.view.list_defects())
    warnings += (*cells.proof.warnings, *_list_unproved_theorems(filling, found))
    warnings += tuple(contradiction(a.check) for a in in_model.violated if a.decision.contradictory)
    if needs_advice:
        refuting = [refutation.counterexample.constants for refutation in cells.fixed.refuted.values()]
        warnings += filling.context.constants.offer_withheld(refuting)
    scope = _describe_scope(filling, with_unsaid=needs_advice and not found.interrupted)
    rows = tuple(
        ConjunctRow(
            conjunct.name,
            cells.texts[conjunct.name],
            conjunct.defined,
            progress.view.build_row(conjunct.name, found.interrupted),
            found.violated.get(conjunct.name),
        )
        for conjunct in cells.candidate.conjuncts
        if conjunct.name not in cells.candidate.proved
    )
    ending: Answered | Unanswered = Unanswered(
        certificate.objection if certificate else "", found.interrupted
    )
    if certificate and found.is_answered:
        proof = _write_file(filling) if is_proved and not in_model.violated else None
        ending = Answered(proof, summarise(certificate.findings))
    return InductionTable(
        filling.context.question,
        filling.context.subject,
        candidate=_describe_candidate(filling),
        scope=scope,
        record=_record_question(filling),
        columns=progress.view.columns,
        rows=rows,
        ending=ending,
        in_model=in_model,
        draft=_write_file(filling) if options.wants_proof and not is_proved else None,
        mended=progress.view.list_mended(),
        warnings=warnings,
        asked=progress.asked,
    )


def _list_warnings(filling: Filling, found: TableFindings) -> Iterator[Diagnostic]:
    """Those about the subject, and those of the certificate."""
    yield from filling.context.subject.warnings
    if (certificate := found.certificate) is None:
        return
    system = filling.decider.system
    yield from (
        one.describe(system.name, system.place) for one in certificate.findings if one.code == UNDECIDED
    )
    if found.in_model is not None:
        yield from certificate.in_model.warnings


def _list_unproved_theorems(filling: Filling, found: TableFindings) -> Iterator[Diagnostic]:
    for name, state in {**found.unproved, **filling.cells.theorems.unproved}.items():
        yield Diagnostic("not-used", f"the theorem {name} is not used, as it is {state}", severity="note")


def _describe_candidate(filling: Filling) -> CheckedCandidate:
    system = filling.decider.system
    candidate = filling.cells.candidate
    builder = filling.cells.table.builder
    names = [name for name, _ in filling.given]
    definitions = {name: row.definition for name, row in builder.graph.rows.items()}
    goal = builder.scope.print_operand(candidate.formula)
    whole = conjunction([conjunct.formula for conjunct in candidate.conjuncts])
    typed = list_typed(system, whole) | list_assigned(system, whole)
    return CheckedCandidate(
        title=" /\\ ".join(names),
        invariants=tuple(names[: len(names) - len(filling.context.question.lemmas)]),
        properties=tuple(list_properties(filling.context, filling.given)),
        claim=InvarianceClaim(builder.scope.specification, goal, definitions),
        added_types=candidate.added,
        narrower_types=builder.scope.print_line(conjunction(left)) if (left := filling.left_types) else "",
        untyped=tuple(variable.name for variable in system.variables if variable not in typed),
        step_only=starts_from_candidate(system, [candidate.formula]),
    )


def _describe_scope(filling: Filling, with_unsaid: bool) -> AnswerScope:
    cells = filling.cells
    system = filling.decider.system
    subject = filling.context.subject
    constants = filling.decider.constants
    assumptions = list(cells.problem.list_assumptions(list_unused_assumptions(filling)))
    unsaid = guess_assumptions(cells.problem) if with_unsaid else ()
    write = cells.table.builder.scope.print_line
    return AnswerScope(
        assumptions=tuple((name, write(formula)) for name, formula in assumptions),
        layers=tuple((layer.theorem, write(layer.formula)) for layer in filling.layers),
        guesses=list_guesses(assumptions),
        switches=name_switches(assumptions),
        fixed_sizes=list_fixed_sizes(system, (formula for _, formula in assumptions)),
        constants=constants
        if cells.table.graph.list_open_cells() or constants.is_given
        else FixedConstants(),
        only_model=filling.options.fixed_constants,
        initialisers=() if subject.initialiser else list_initialisers(system),
        unsaid=tuple(map(write, unsaid)),
        left_out=tuple(list_left_out(filling.context.question, subject)),
    )


def _record_question(filling: Filling) -> tuple[QuestionPart, ...]:
    system = filling.decider.system
    added = filling.additions.assumed
    origins = {f.hypothesis.statement: added.get(f.hypothesis.name, "ASSUME") for f in system.assumptions}
    origins |= dict.fromkeys(filling.context.switches, SWITCH)
    constants = filling.decider.constants.record() if filling.options.fixed_constants else None
    assumptions = {formula: origins[formula] for formula in list_assumed(filling)}
    return record_question(filling.context.subject, system, filling.given, assumptions, constants)


def _write_file(filling: Filling) -> str:
    question = filling.context.question
    path = filling.trials.path
    given = (
        *(("--invariant", name) for name in question.properties),
        *(("--lemma", text) for text in question.lemmas),
        *(("--assume", text) for text in question.assumed),
        ("--spec", question.specification),
        ("--config", question.configuration and os.path.relpath(question.configuration, path.parent)),
    )
    flags = [*(str(word) for pair in given if pair[1] for word in pair), *question.overrides.flags()]
    file = os.path.relpath(question.file, path.parent)
    command = ("verify", "inductive", file, *flags, "--write", path.name)
    return filling.cells.proof.write_file(
        Recipe(command, question=digest_question(_record_question(filling)))
    )
