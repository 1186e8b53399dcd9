"""The answer of ``verify inductive``: a table of conjuncts and actions."""

from collections.abc import Iterator, Mapping
from enum import Enum
from typing import Final

from msgspec import Struct

from tlaverify.check.ledger.model import QuestionPart
from tlaverify.check.session.outcome.judgement import Grade, Judgement
from tlaverify.explain.refute import Refutation
from tlaverify.induction.finite.constants import FixedConstants
from tlaverify.induction.graph.cells import deduplicate
from tlaverify.induction.question.subject import Question, Subject
from tlaverify.induction.table.columns import Column
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.premise import HAS_EXAMPLE, UNEXAMINED, PremiseFindings
from tlaverify.kernel.term import Term
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.modelcheck.decision import ModelAnswer

NOT_REACHED: Final = "not reached"
"""The reason of a cell that no solver had tried when the run was interrupted."""
NOT_TRIED: Final = "not tried"
"""The reason of a cell whose proof was skipped: another has a counterexample, or the user chose others."""
NOT_FINITE: Final = "a set is not known to be finite; add this to the invariant: "
"""Begins a part of an open cell.  The formula follows."""


class CellStatus(Enum):
    """The answers in a cell. The values are their names in JSON."""

    PROVED = "proved"
    HOLDS = "holds"
    """It holds for the fixed constants, and nothing was cut or guessed."""
    BOUNDED = "bounded"
    """It has no counterexample for the fixed constants within some bounds."""
    COUNTEREXAMPLE = "counterexample"
    UNKNOWN = "unknown"


type LiveCells = dict[str, list[CellStatus | None]]
"""The rows of an unfinished table, by conjunct.  None marks a cell that is not reached yet."""


class Cell(Struct, frozen=True):
    """Whether Init implies a conjunct, or an action preserves it in all states that satisfy the candidate.

    formula     the statement of the cell as TLA+ text.
    premises    the names of the conjuncts that the proof assumes before the step.
    refutation  a state or a step that the evaluator has confirmed.
    reason      why the cell is not proved; empty if it is, or if the question needs no proof.
    bounds      those of a BOUNDED cell, in words.
    reads       the variables that the conjunct or the action reads.
    is_new      whether the last round had no counterexample here.
    lemma       for an open cell, the name of the LEMMA that states it in the proof module.
    parts       for the first open cells, the lemmas that would close them, and which theorems were tried.
    """

    conjunct: str
    column: Column
    status: CellStatus
    formula: str
    premises: tuple[str, ...] = ()
    refutation: Refutation | None = None
    reason: str = ""
    bounds: tuple[str, ...] = ()
    reads: tuple[str, ...] = ()
    is_new: bool = True
    lemma: str = ""
    parts: tuple[str, ...] = ()

    @property
    def name(self) -> str:
        return f"{self.conjunct}/{self.column.name}"

    @property
    def is_open(self) -> bool:
        """Whether it has neither a counterexample, nor an answer that is as strong as the question."""
        return bool(self.reason)

    @property
    def was_skipped(self) -> bool:
        return self.reason in (NOT_REACHED, NOT_TRIED)


class ConjunctRow(Struct, frozen=True):
    """A conjunct with a cell for each column.

    formula   the conjunct as TLA+ text; it may have several lines.
    defined   whether the module defines ``name``.
    violated  the behaviour that leads to a state in which the conjunct is false; None if none was found.
    """

    name: str
    formula: str
    defined: bool
    cells: tuple[Cell, ...]
    violated: ModelAnswer | None = None

    @property
    def is_false(self) -> bool:
        """Whether the conjunct is false in a reachable state, which may be an initial state."""
        return self.violated is not None or self.cells[0].status is CellStatus.COUNTEREXAMPLE


class ModelOutcome(Struct, frozen=True):
    """The result of exploring the TLC model. At most one of the first three fields is not empty.

    violated  the invariants and lemmas that are false in the model, and its faults.  Without a model,
              they are those of the fixed constants or of small instances.
    failure   why the model cannot be checked.
    extent    the states in which the candidate is true, such as ``all 12 states``, if no proof covers them.
    replaced  the definitions under the specification and the candidate that the model replaces.
    leaves_assertions  whether a call of Assert may fail in a state that was not explored.
    """

    violated: tuple[ModelAnswer, ...] = ()
    failure: str = ""
    extent: str = ""
    replaced: tuple[str, ...] = ()
    leaves_assertions: bool = False
    warnings: tuple[Diagnostic, ...] = ()


class InvarianceClaim(Struct, frozen=True):
    """The texts in ``specification => []goal``, and of each conjunct; empty if the module defines it."""

    specification: str
    goal: str
    definitions: Mapping[str, str]


class Inductiveness(Enum):
    """What a table amounts to. The values are their names in JSON."""

    INDUCTIVE = "inductive"
    HOLDS = "holds"
    """The question is only about the model, and every cell holds there, within the user's own bounds."""
    VACUOUS = "vacuous"
    """The candidate is proved inductive, but there is evidence that the proof is about nothing."""
    MAY_BE_VACUOUS = "may be vacuous"
    """The same, but there is neither such evidence nor an example."""
    STEP_ONLY = "step only"
    """All cells are proved, but the initial predicate is the candidate itself."""
    MODEL_NOT_CHECKED = "model not checked"
    """The candidate is proved inductive, but the TLC model cannot be checked."""
    FALSE = "false"
    NOT_INDUCTIVE = "not inductive"
    UNKNOWN = "unknown"
    INTERRUPTED = "interrupted"


_GRADES: Final = {
    Inductiveness.INDUCTIVE: Grade.PROVED,
    Inductiveness.HOLDS: Grade.HOLDS,
    Inductiveness.FALSE: Grade.VIOLATED,
    Inductiveness.NOT_INDUCTIVE: Grade.VIOLATED,
}


class CheckedCandidate(Struct, frozen=True):
    """The invariant that a table is about.

    title        its parts by their names: ``Inv /\\ Lemma1``.
    invariants   the names of the definitions in it.
    properties   its parts that are no lemmas; empty if it has no lemmas.
    added_types  the name of the row with the types that it lacks; empty if there is none.
    untyped      the variables that have no type.
    step_only    whether the initial predicate only restates it.
    narrower_types  the text of a lemma about types that excludes its counterexamples; empty if none is known.
    """

    title: str
    invariants: tuple[str, ...]
    properties: tuple[str, ...]
    claim: InvarianceClaim
    added_types: str
    untyped: tuple[str, ...]
    step_only: bool
    narrower_types: str = ""


class AnswerScope(Struct, frozen=True):
    """What the answer of a table assumes, and what it does not cover.

    assumptions  what the proofs assume: pairs of a name or an origin, and a formula.
    layers       the proved invariants that every cell assumes: pairs of a theorem and a formula.
    guesses      the assumptions that the user has not stated.
    switches     the values of the model's switches on which the answer rests.
    fixed_sizes  the sizes to which the module or the user limits the answer, such as ``N = 2``.
    constants    the values for which the cells were decided.
    only_model   whether the question is only about these constants.
    initialisers  the module's predicates such as ConstInit that the question does not assume.
    unsaid       assumptions that such specifications often take for granted, and that this one lacks.
    left_out     the properties and theorems that the question does not cover, each with the reason.
    """

    assumptions: tuple[tuple[str, str], ...]
    layers: tuple[tuple[str, str], ...]
    guesses: tuple[Term, ...]
    switches: tuple[str, ...]
    fixed_sizes: tuple[str, ...]
    constants: FixedConstants
    only_model: bool
    initialisers: tuple[str, ...]
    unsaid: tuple[str, ...]
    left_out: tuple[tuple[str, str], ...]


class Answered(Struct, frozen=True):
    """No cell is open or false, and the certificate holds for those that are proved.

    proof    the text of the proof module; None unless every cell is proved and the model has no violation.
    premise  what is known of the assumptions and the specification.
    """

    proof: str | None
    premise: PremiseFindings


class Unanswered(Struct, frozen=True):
    """A cell is open or false, Ctrl-C has ended the run, or there is an objection to the decided cells."""

    objection: str
    interrupted: bool


class InductionTable(Struct, frozen=True):
    """The answers for a candidate invariant.

    record    all that decides what the answer means, for comparing it with another run.
    in_model  the result of exploring the TLC model.
    draft     the text of the proof module with a LEMMA for each unproved cell, if a proof was wanted.
    mended    the cells that have lost the last round's counterexample; None in a first round.
    asked     the number of obligations that went to the solvers, and of searches for counterexamples.
    """

    question: Question
    subject: Subject
    candidate: CheckedCandidate
    scope: AnswerScope
    record: tuple[QuestionPart, ...]
    columns: tuple[Column, ...]
    rows: tuple[ConjunctRow, ...]
    ending: Answered | Unanswered
    in_model: ModelOutcome
    draft: str | None
    mended: tuple[str, ...] | None
    warnings: tuple[Diagnostic, ...]
    asked: int

    @property
    def proof(self) -> str | None:
        return self.ending.proof if isinstance(self.ending, Answered) else None

    @property
    def premise(self) -> PremiseFindings:
        """What is known of the assumptions and the specification.  Only an answered table examines them."""
        return self.ending.premise if isinstance(self.ending, Answered) else UNEXAMINED

    @property
    def objection(self) -> str:
        return self.ending.objection if isinstance(self.ending, Unanswered) else ""

    @property
    def interrupted(self) -> bool:
        return isinstance(self.ending, Unanswered) and self.ending.interrupted

    @property
    def false_names(self) -> list[str]:
        """The conjuncts, invariants and lemmas that are false in a reachable state."""
        in_model = (a.check.name for a in self.in_model.violated if a.check.formula is not None)
        return [*dict.fromkeys((*(row.name for row in self.rows if row.is_false), *in_model))]

    @property
    def replaced(self) -> tuple[str, ...]:
        return self.in_model.replaced

    @property
    def cells(self) -> list[Cell]:
        return [cell for row in self.rows for cell in row.cells]

    @property
    def bounds(self) -> tuple[str, ...]:
        return deduplicate(
            (*self.subject.generated, *(bound for cell in self.cells for bound in cell.bounds))
        )

    @property
    def passes(self) -> bool:
        return self.conclusion in (Inductiveness.INDUCTIVE, Inductiveness.HOLDS)

    @property
    def judgement(self) -> Judgement:
        scope = self.scope
        grade = _GRADES.get(self.conclusion, Grade.OPEN)
        fixed = scope.constants.describe() if scope.only_model else ""
        premise = self.premise if isinstance(self.ending, Answered) else HAS_EXAMPLE
        bounds = (fixed, *scope.fixed_sizes, *self.bounds, *premise.bounds)
        model = f", with {self.subject.model.name}" if self.subject.model else ""
        return Judgement(
            Grade.BOUNDED if grade is Grade.HOLDS and self.bounds else grade,
            f"{self.candidate.title} is inductive for {self.subject.system.name}{model}",
            switches=scope.switches,
            guesses=tuple(show(guess, ONE_LINE) for guess in scope.guesses),
            bounds=tuple(bound for bound in bounds if bound and bound not in scope.switches),
            doubts=premise.doubts,
        )

    def select_cells(self, status: CellStatus) -> Iterator[Cell]:
        """The cells with this status, row by row."""
        return (cell for cell in self.cells if cell.status is status)

    @property
    def conclusion(self) -> Inductiveness:
        if self.interrupted:
            return Inductiveness.INTERRUPTED
        if self.false_names or self.in_model.violated:
            return Inductiveness.FALSE
        if isinstance(self.ending, Unanswered):
            refuted = any(self.select_cells(CellStatus.COUNTEREXAMPLE))
            return Inductiveness.NOT_INDUCTIVE if refuted else Inductiveness.UNKNOWN
        if self.candidate.step_only:
            return Inductiveness.STEP_ONLY
        if self.in_model.failure:
            return Inductiveness.MODEL_NOT_CHECKED
        if self.premise.evidence:
            return Inductiveness.VACUOUS
        if self.premise.doubts:
            return Inductiveness.MAY_BE_VACUOUS
        return Inductiveness.HOLDS if self.scope.only_model else Inductiveness.INDUCTIVE
