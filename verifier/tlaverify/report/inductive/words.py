"""The sentences about a table. The terminal, the page, the editor and JSON share them."""

import textwrap
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from tlaverify.check.session.outcome.results import MAY_BE_VACUOUS
from tlaverify.check.session.vacuity.finding import EXAMPLE_HINT
from tlaverify.explain.layout import enumerated, wrap_text
from tlaverify.explain.render.text import action_text, headline, reading_lines
from tlaverify.induction.graph.prover import UNREADABLE
from tlaverify.induction.question.subject import split_lemma
from tlaverify.induction.table.table import (
    NOT_FINITE,
    NOT_REACHED,
    NOT_TRIED,
    Answered,
    Cell,
    CellStatus,
    InductionTable,
    Inductiveness,
    Unanswered,
)
from tlaverify.kernel.escapes import quote_path
from tlaverify.kernel.structs import replace
from tlaverify.report.document import Suggestion
from tlaverify.report.sizes import describe_sizes

MEANINGS: Final = {
    CellStatus.PROVED: "proved",
    CellStatus.HOLDS: "holds for these constants",
    CellStatus.BOUNDED: "no counterexample within the bounds",
    CellStatus.COUNTEREXAMPLE: "counterexample to induction",
    CellStatus.UNKNOWN: "unknown",
}
"""For the legend of a table."""
_COUNTED: Final = {
    CellStatus.PROVED: "proved",
    CellStatus.HOLDS: "hold for these constants",
    CellStatus.BOUNDED: "hold within bounds",
    CellStatus.COUNTEREXAMPLE: "with a counterexample",
    CellStatus.UNKNOWN: "unknown",
}


def title(table: InductionTable) -> str:
    r"""``Inv for Spec of Lock.tla, with Lock.cfg``."""
    subject = table.subject
    part = "" if subject.has_steps_of_model else "the constants of "
    model = f", with {part}{subject.model.name}" if subject.model else ""
    file = Path(subject.system.module.path).name
    return f"{table.candidate.title} for {subject.system.name} of {file}{model}"


def summary(table: InductionTable) -> str:
    """The conclusion in one sentence, with the numbers of cells."""
    scope = table.scope
    sizes = describe_constants(table)
    if table.proof:
        sizes = describe_sizes(
            scope.fixed_sizes, scope.guesses, switches=scope.switches, bounds=table.premise.bounds
        )
    objections = "; ".join((*table.premise.evidence, *table.premise.doubts))
    conclusion = {
        Inductiveness.INDUCTIVE: f"the invariant is inductive {sizes}",
        Inductiveness.HOLDS: _describe_holding(table),
        Inductiveness.STEP_ONLY: "every step preserves the invariant, but no initial state was checked",
        Inductiveness.VACUOUS: f"the invariant is inductive, but {objections}",
        Inductiveness.MAY_BE_VACUOUS: f"the invariant is inductive, but {objections}",
        Inductiveness.MODEL_NOT_CHECKED: "the invariant is inductive, but the model is not checked",
        Inductiveness.FALSE: _falsehood(table),
        Inductiveness.NOT_INDUCTIVE: "the invariant is not inductive",
        Inductiveness.UNKNOWN: _describe_doubt(table),
        Inductiveness.INTERRUPTED: "interrupted",
    }[table.conclusion]
    if scope.layers and table.conclusion not in (Inductiveness.FALSE, Inductiveness.INTERRUPTED):
        layers = [
            f"{formula}, which {theorem} proves" if formula.isidentifier() else f"the invariant of {theorem}"
            for theorem, formula in scope.layers
        ]
        conclusion += f", on top of {enumerated(layers)}"
    if isinstance(table.ending, Answered) and table.in_model.leaves_assertions:
        conclusion += "; the calls of Assert are not proved"
    doubt = MAY_BE_VACUOUS if table.judgement.doubts else ""
    return f"{conclusion} ({_count_cells(table)}){doubt}"


def _count_cells(table: InductionTable) -> str:
    cells = table.cells
    counts = Counter(map(_describe_status, cells))
    holds_only = table.scope.only_model or (isinstance(table.ending, Answered) and not counts["proved"])
    first = _COUNTED[CellStatus.HOLDS if holds_only else CellStatus.PROVED]
    others = (word for word in (*_COUNTED.values(), NOT_TRIED, NOT_REACHED) if word != first and counts[word])
    head = f"{counts[first]} of {len(cells)} cells {first}"
    return ", ".join([head, *(f"{counts[word]} {word}" for word in others)])


def _describe_status(cell: Cell) -> str:
    if cell.was_skipped and cell.status is CellStatus.UNKNOWN:
        return cell.reason  # NOT_TRIED or NOT_REACHED
    return _COUNTED[cell.status]


def describe_constants(table: InductionTable) -> str:
    """``for N = 3 (Lock.cfg)``."""
    scope = table.scope
    if values := scope.constants.describe():
        return f"for {values}"
    return describe_sizes(scope.fixed_sizes, scope.guesses, "the module as it is", switches=scope.switches)


def _describe_holding(table: InductionTable) -> str:
    if table.bounds:
        return f"there is no counterexample {describe_constants(table)} within {enumerated(table.bounds)}"
    return f"the invariant is inductive {describe_constants(table)}"


def _describe_doubt(table: InductionTable) -> str:
    doubt = "it is not known whether the invariant is inductive"
    if table.objection or any(table.select_cells(CellStatus.UNKNOWN)):
        return table.objection or doubt
    if table.bounds:
        return f"{doubt}, but it has no counterexample within the bounds"
    return f"{doubt} in general, but it is {describe_constants(table)}"


def describe_round(table: InductionTable) -> str:
    """What has changed since the last run; empty if there was none, or no counterexample in either."""
    refuted = list(table.select_cells(CellStatus.COUNTEREXAMPLE))
    groups = {
        "fixed": table.mended,
        "new counterexamples": [cell.name for cell in refuted if cell.is_new],
        "still failing": [cell.name for cell in refuted if not cell.is_new],
    }
    parts = [f"{label}: {', '.join(names)}" for label, names in groups.items() if names]
    return f"since the last run, {'; '.join(parts)}" if parts and table.mended is not None else ""


def _falsehood(table: InductionTable) -> str:
    if not (names := table.false_names):
        return "an Assert fails" if table.subject.model is None else "the TLC model has an error"
    verb = "is" if len(names) == 1 else "are"
    return f"{enumerated(names)} {verb} false in a reachable state{_where(table)}"


def _where(table: InductionTable) -> str:
    """How the states that violate the candidate relate to the TLC model, unless that is obvious."""
    if (model := table.subject.model) is None:
        return ""
    if table.in_model.violated:
        return f" of the model in {model.name}"
    found = any(row.violated.finding.coverage.model for row in table.rows if row.violated)
    return "" if found else f", but no such state was found with the constants of {model.name}"


def notes(table: InductionTable) -> Iterator[str]:
    """Sentences about the limits of the answer."""
    subject, outcome = table.subject, table.in_model
    if subject.model is not None:
        name = subject.model.name
        has_other_steps = not subject.has_steps_of_model and subject.step_start is None
        if has_other_steps and not table.question.specification and subject.model.specified:
            yield (
                f"the steps that {name} names ({', '.join(subject.model.specified)}) are not used; "
                f"to use them, give --config {quote_path(name)} and name a state predicate with --invariant"
            )
        if table.replaced:
            replaced = enumerated(table.replaced)
            yield f"{name} replaces {replaced}, but the cells are about the module as written"
        gaps = (answer.decision.explanation for answer in outcome.violated if not table.replaced)
        yield from (f"the cells are proved, but {gap}" for gap in dict.fromkeys(gaps) if gap)
        if outcome.failure:
            yield f"the model in {name} cannot be checked: {outcome.failure}"
        if outcome.extent:
            yield f"the invariant is true in {outcome.extent} of the model in {name}"
    for why in dict.fromkeys(why for _, why in table.scope.left_out):
        yield f"not checked: {enumerated([name for name, own in table.scope.left_out if own == why])} ({why})"
    if note := types_note(table):
        yield note
    yield from _list_limits(table)


def _list_limits(table: InductionTable) -> Iterator[str]:
    constants = table.scope.constants
    decided = [cell for cell in table.cells if cell.status in (CellStatus.HOLDS, CellStatus.BOUNDED)]
    if table.candidate.added_types:
        yield f"the row {table.candidate.added_types} adds the missing types, and is checked like the others"
    if decided and not table.passes:
        origin = "" if constants.is_given else ", which no model gives"
        yield f"the cells were decided {describe_constants(table)}{origin}"
        if table.bounds:
            yield f"the bounds are: {'; '.join(table.bounds)}"
    if constants.replaced and (decided or table.scope.only_model):
        yield f"the results for these constants use {constants.model}'s {enumerated(constants.replaced)}"
    if untried := sum(cell.reason == NOT_TRIED for cell in decided):
        yield f"costly proofs were {NOT_TRIED} for {untried} of the cells; --only ROW/ACTION tries one"
    if table.scope.initialisers and not table.passes and not constants.is_given:
        yield f"{enumerated(table.scope.initialisers)} would fix the constants; name one with --cinit"


def types_note(table: InductionTable) -> str:
    """A sentence about the variables without a type; empty if there are none, or if no cell is open."""
    untyped = table.candidate.untyped
    if not untyped or not any(cell.is_open or cell.refutation for cell in table.cells):
        return ""
    return (
        f"the invariant gives no type to {enumerated(untyped)}: a step may start from any value, "
        "even one that the specification never produces"
    )


def next_step(table: InductionTable) -> Suggestion:
    """The most useful thing to do after this table."""
    conclusion, scope = table.conclusion, table.scope
    if conclusion is Inductiveness.INDUCTIVE:
        return Suggestion("write the proof module", command(table, "--write"))
    if conclusion is Inductiveness.HOLDS:
        return Suggestion("go on to a proof", _command_for_all_constants(table))
    is_open = isinstance(table.ending, Unanswered) and not table.interrupted
    if is_open and scope.initialisers and not scope.constants.is_given:
        return Suggestion("assume the module's constants", command(table, "--cinit", scope.initialisers[0]))
    if conclusion is Inductiveness.STEP_ONLY:
        return Suggestion("define the real initial predicate as Init, or name it with --init")
    if conclusion is Inductiveness.MAY_BE_VACUOUS:
        return Suggestion(f"check the assumptions and the initial predicate, or {EXAMPLE_HINT}")
    if conclusion is Inductiveness.VACUOUS:
        return Suggestion("check that some behaviour satisfies the specification")
    if conclusion is Inductiveness.MODEL_NOT_CHECKED:
        return Suggestion("correct the specification or the TLC configuration, or name another with --config")
    if conclusion is Inductiveness.INTERRUPTED:
        return _step_after_interruption(table)
    if conclusion is Inductiveness.FALSE:
        if not table.false_names:
            other = " or the TLC configuration" if table.subject.model else ""
            return Suggestion(f"correct the specification{other}")
        names = enumerated(table.false_names)
        if table.in_model.violated and table.subject.model is not None:
            return Suggestion(f"correct {names}, the specification or the configuration's replacements")
        return Suggestion(f"correct {names} or the specification, or add a missing assumption with --assume")
    if lemma := table.candidate.narrower_types:
        advice = "narrower types exclude the counterexample; if you intend them, add them as a lemma"
        return Suggestion(advice, command(table, "--lemma", lemma))
    cells = [*list_findings(table), *(cell for cell in table.cells if cell.is_open)]
    if cells:
        return cell_next_step(table, cells[0])
    return Suggestion("try a larger budget", command(table, "--budget", "4"))


def _step_after_interruption(table: InductionTable) -> Suggestion:
    """An open cell may not have been searched for a counterexample yet, so nobody should try to prove it."""
    if not (cells := list_findings(table)):
        return Suggestion("check the invariant again, with more time", command(table))
    if cells[0].refutation is not None:
        return cell_next_step(table, cells[0])
    return Suggestion("work on one open cell, which may be false", command(table, "--only", cells[0].name))


def step_after_writing(table: InductionTable, file: str) -> Suggestion:
    if table.proof is not None:
        return Suggestion("check the proof", f"verify all {quote_path(file)}")
    open_ = [cell.lemma for cell in table.cells if cell.lemma and not cell.was_skipped]
    if not open_ or not (table.passes or table.conclusion is Inductiveness.UNKNOWN):
        return next_step(table)
    advice = "prove them there, or add lemmas that help, and run this command again; a search may begin one"
    # Unlike an id, a line also selects a theorem outside the project's paths.
    lines = enumerate((table.draft or "").split("\n"), 1)
    places = (f"{file}:{number}" for number, line in lines if line.split()[1:3] == [open_[0], "=="])
    return Suggestion(advice, f"verify prove {quote_path(next(places, file))}")


def list_findings(table: InductionTable) -> list[Cell]:
    """The cells to explain: the counterexamples, the new ones first, and then the open cells."""
    refuted = sorted(table.select_cells(CellStatus.COUNTEREXAMPLE), key=lambda cell: not cell.is_new)
    open_ = (cell for cell in table.cells if cell.is_open and not cell.was_skipped)
    if table.scope.only_model:
        open_ = (cell for cell in open_ if cell.status is CellStatus.UNKNOWN)
    return [*refuted, *open_]


def cell_next_step(table: InductionTable, cell: Cell) -> Suggestion:
    """What to do about an open cell."""
    if cell.reason == NOT_TRIED:
        return Suggestion("check all cells, once none has a counterexample", command(table))
    if cell.is_open and table.scope.only_model:
        if not table.scope.constants.is_given:
            return Suggestion("give the constants values, in a TLC configuration or with --set NAME=VALUE")
        return Suggestion("prove it for all constants, without bounds", _command_for_all_constants(table))
    if cell.is_open:
        if cell.reason.startswith(UNREADABLE):
            return Suggestion("rename the definition or the lemma that conflicts with a name in the proof")
        if finite := [part.removeprefix(NOT_FINITE) for part in cell.parts if part.startswith(NOT_FINITE)]:
            flags = (word for formula in finite for word in ("--lemma", formula))
            return Suggestion("the cell may be false for an infinite set", command(table, *flags))
        if table.scope.unsaid:
            flags = (word for formula in table.scope.unsaid for word in ("--assume", formula))
            advice = "the proof may need an assumption that the module lacks"
            return Suggestion(advice, command(table, *flags))
        advice = f"write the proof with this cell as LEMMA {cell.lemma}, and prove it there"
        return Suggestion(advice, command(table, "--write"))
    if cell.column.kind == "init":
        return Suggestion(f"correct {cell.conjunct} or Init, or add a missing assumption with --assume")
    if cell.column.kind == "stuttering":
        return Suggestion(f"add the variables of {cell.conjunct} to the subscript of the specification")
    if cell.refutation is not None and cell.refutation.reading.forgotten is not None:
        return Suggestion(f"give every variable a next value in {cell.column.name}")
    if any(row.is_false for row in table.rows if row.name == cell.conjunct):
        return Suggestion(f"correct {cell.conjunct} or the specification")
    advice = "exclude the counterexample's first state with --lemma FORMULA"
    if not table.candidate.invariants:
        return Suggestion(advice)
    return Suggestion(f"{advice}, or search for lemmas", command(table, infer=True))


def command(table: InductionTable, *more: str, infer: bool = False) -> str:
    """The command line that repeats the question. With ``infer``, it asks ``verify infer`` instead."""
    question, subject = table.question, table.subject
    if not infer:
        scope = ["--fixed-constants"] if table.scope.only_model else []
        return question.spell_command("inductive", *scope, *more)
    names, configuration = question.properties, question.configuration
    if not names:
        # A named property may be about the module's Spec, unless a theorem or --config says otherwise.
        names = (subject.theorem,) if subject.theorem else table.candidate.invariants
        if subject.model is not None and subject.differs_from_spec:
            configuration = configuration or Path(subject.model.place.path)
    question = replace(question, properties=tuple(names), configuration=configuration)
    hints = tuple(textwrap.dedent(split_lemma(text)[1]) for text in question.lemmas)
    assumed = (*question.assumed, *subject.initialiser)  # infer has no --cinit, so it assumes what that says
    overrides = replace(question.overrides, cinit="")
    question = replace(question, hints=hints, assumed=assumed, overrides=overrides)
    return question.spell_command("infer", *more)


def _command_for_all_constants(table: InductionTable) -> str:
    return command(replace(table, scope=replace(table.scope, only_model=False)))


def cell_headline(cell: Cell) -> str:
    """``Enter(p2) breaks Mutex``."""
    if cell.refutation is None:
        claim = "implies" if cell.column.kind == "init" else "preserves"
        doubt = "it is not known whether " if cell.is_open else ""
        return f"{doubt}{cell.column.name} {claim} {cell.conjunct}"
    action = cell.refutation.reading.action
    if cell.column.kind == "init" or action is None:
        return f"{cell.conjunct} is false in an initial state"
    return f"{action_text(action)} breaks {cell.conjunct}"


def cell_details(cell: Cell, width: int, constants: str = "", whole: bool = False) -> Iterator[str]:
    """The counterexample of a cell, or its formula and the reason why it is open.

    constants  those for which the cells were decided, from ``describe_constants``.
    whole      whether to show the variables that the cell does not read, too.
    """
    if cell.refutation is None:
        yield from ("", *wrap_text(cell.formula, width, 2, 2), "", *wrap_text(cell.reason, width, 2))
        lemmas = [part for part in cell.parts if part.startswith("LEMMA ")]
        yield from (line for part in cell.parts if part not in lemmas for line in wrap_text(part, width, 2))
        if cell.status is CellStatus.HOLDS:
            yield from wrap_text(f"it holds {constants}", width, 2)
        elif cell.status is CellStatus.BOUNDED:
            text = f"it has no counterexample {constants} within these bounds: {'; '.join(cell.bounds)}"
            yield from wrap_text(text, width, 2)
        if lemmas:
            yield "  what remains is this; the cell is closed once your module proves it:"
            yield from (
                line for lemma in lemmas for line in ("", *textwrap.indent(lemma, "    ").split("\n"))
            )
        return
    reading = cell.refutation.reading
    shown = {*cell.reads, *(name for name, _ in reading.changed())}
    if not whole and shown:
        before, after = (
            tuple(pair for pair in state if pair[0] in shown) for state in (reading.before, reading.after)
        )
        reading = replace(reading, before=before, after=after)
    lines = reading_lines(reading, width)
    if reading.forgotten is not None:
        yield from wrap_text(headline(reading), width, 2)
    if "" in lines:  # leave out the headline, which ends at the first empty line
        yield from lines[lines.index("") :]
