"""The sentences about a table. The terminal, the page, the editor and JSON share them."""

from __future__ import annotations

import shlex
import textwrap
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from tlaverify.explain.layout import enumerated, wrap_text
from tlaverify.explain.render.text import action_text, headline, reading_lines
from tlaverify.induction.graph.prover import UNREADABLE
from tlaverify.induction.table.lemmas import split_lemma
from tlaverify.induction.table.table import NOT_REACHED, Cell, CellStatus, InductionTable, Inductiveness
from tlaverify.models.modelcheck.decision import ModelAnswer
from tlaverify.report.answers.violations import violation_lines
from tlaverify.report.sizes import describe_sizes


@dataclass(frozen=True, slots=True)
class NextStep:
    """What to do next: a sentence, and a command line if one helps."""

    advice: str
    command: str = ""


def title(table: InductionTable) -> str:
    r"""``Inv for Spec of Lock.tla, with Lock.cfg``."""
    subject = table.subject
    part = "" if subject.has_steps_of_model else "the constants of "
    model = f", with {part}{subject.model.name}" if subject.model else ""
    return f"{table.title} for {subject.system.name} of {Path(subject.system.module.path).name}{model}"


def summary(table: InductionTable) -> str:
    """The conclusion in one sentence, with the numbers of cells."""
    proved, refuted, unknown = (len([*table.select_cells(status)]) for status in CellStatus)
    parts = [f"{proved} of {proved + refuted + unknown} cells proved"]
    if refuted:
        parts.append(f"{refuted} with a counterexample")
    untried = sum(cell.reason == NOT_REACHED for cell in table.select_cells(CellStatus.UNKNOWN))
    if unknown > untried:
        parts.append(f"{unknown - untried} unknown")
    if untried:
        parts.append(f"{untried} {NOT_REACHED}")
    conclusion = {
        Inductiveness.INDUCTIVE: f"the invariant is inductive {describe_sizes(table.fixed_sizes)}",
        Inductiveness.STEP_ONLY: "every step preserves the invariant, but no initial state was checked",
        Inductiveness.VACUOUS: "the invariant is inductive, but no small instance has an initial state",
        Inductiveness.MODEL_NOT_CHECKED: "the invariant is inductive, but the model is not checked",
        Inductiveness.FALSE: _falsehood(table),
        Inductiveness.NOT_INDUCTIVE: "the invariant is not inductive",
        Inductiveness.UNKNOWN: table.objection or "it is not known whether the invariant is inductive",
        Inductiveness.INTERRUPTED: "interrupted",
    }[table.conclusion]
    return f"{conclusion} ({', '.join(parts)})"


def _falsehood(table: InductionTable) -> str:
    if not (names := table.false_names):
        return "the TLC model has an error"
    return (
        f"{enumerated(names)} {'is' if len(names) == 1 else 'are'} false in a reachable state{_where(table)}"
    )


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
                f"to use them, give --config {name} and name a state predicate with --invariant"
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
    for why in dict.fromkeys(why for _, why in table.left_out):
        yield f"not checked: {enumerated([name for name, own in table.left_out if own == why])} ({why})"
    yield from filter(None, [types_note(table)])


def types_note(table: InductionTable) -> str:
    """A sentence about the variables without a type; empty if there are none, or if no cell is open."""
    if not table.untyped or all(cell.status is CellStatus.PROVED for row in table.rows for cell in row.cells):
        return ""
    return (
        f"the invariant gives no type to {enumerated(table.untyped)}: a step may start from any value, "
        "even one that the specification never produces"
    )


def next_step(table: InductionTable) -> NextStep:
    """The most useful thing to do after this table."""
    conclusion = table.conclusion
    if conclusion is Inductiveness.INDUCTIVE:
        return NextStep("write the proof module", command(table, "--write"))
    if conclusion is Inductiveness.STEP_ONLY:
        return NextStep("define the real initial predicate as Init, or name it with --init")
    if conclusion is Inductiveness.VACUOUS:
        return NextStep("check that some state satisfies the initial predicate")
    if conclusion is Inductiveness.MODEL_NOT_CHECKED:
        return NextStep("correct the specification or the TLC configuration, or name another with --config")
    if conclusion is Inductiveness.INTERRUPTED:
        return NextStep("check the invariant again, with more time", command(table))
    if conclusion is Inductiveness.FALSE:
        names = enumerated(table.false_names) if table.false_names else ""
        if not table.false_names:
            return NextStep("correct the specification or the TLC configuration")
        if table.in_model.violated:
            return NextStep(f"correct {names}, the specification or the configuration's replacements")
        return NextStep(f"correct {names} or the specification, or add a missing assumption with --assume")
    if types_note(table) and table.types:
        return NextStep("add the type invariant", command(table, *table.types))
    cells = (*table.select_cells(CellStatus.COUNTEREXAMPLE), *table.select_cells(CellStatus.UNKNOWN))
    return (
        cell_next_step(table, cells[0])
        if cells
        else NextStep("try a larger budget", command(table, "--budget", "4"))
    )


def cell_next_step(table: InductionTable, cell: Cell) -> NextStep:
    """What to do about an open cell."""
    if cell.status is CellStatus.UNKNOWN:
        if cell.reason.startswith(UNREADABLE):
            return NextStep("rename the definition or the lemma that conflicts with a name in the proof")
        if table.types and not table.interrupted:
            return NextStep("add the type invariant", command(table, *table.types))
        if table.unsaid:
            flags = (word for formula in table.unsaid for word in ("--assume", formula))
            return NextStep("the proof may need an assumption that the module lacks", command(table, *flags))
        advice = f"state a lemma from which {cell.conjunct} follows more directly, or try a larger budget"
        return NextStep(advice, command(table, "--budget", "4"))
    if cell.column.kind == "init":
        return NextStep(f"correct {cell.conjunct} or Init, or add a missing assumption with --assume")
    if cell.column.kind == "stuttering":
        return NextStep(f"add the variables of {cell.conjunct} to the subscript of the specification")
    if cell.refutation is not None and cell.refutation.reading.forgotten is not None:
        return NextStep(f"give every variable a next value in {cell.column.name}")
    if any(row.is_false for row in table.rows if row.name == cell.conjunct):
        return NextStep(f"correct {cell.conjunct} or the specification")
    advice = "exclude the counterexample's first state with --lemma FORMULA"
    if not table.invariants:
        return NextStep(advice)
    return NextStep(f"{advice}, or search for lemmas", command(table, infer=True))


def command(table: InductionTable, *more: str, infer: bool = False) -> str:
    """The command line that repeats the question. With ``infer``, it asks ``verify infer`` instead."""
    question, subject = table.question, table.subject
    names, configuration = question.properties, question.configuration
    if not names and (infer or "--invariant" in more):
        # A named property is about the module's Spec, unless a theorem or --config says otherwise.
        names = (subject.theorem,) if subject.theorem else table.invariants
        if subject.model is not None and subject.differs_from_spec:
            configuration = configuration or Path(subject.model.place.path)
    hints = (textwrap.dedent(split_lemma(text)[1]) for text in question.lemmas)
    given = (
        *(("property" if infer else "invariant", name) for name in names),
        *((("hint", text) for text in hints) if infer else (("lemma", text) for text in question.lemmas)),
        ("spec", question.specification),
        ("config", configuration),
        *(("assume", formula) for formula in question.assumed),
    )
    words = (word for flag, value in given if value for word in (f"--{flag}", str(value)))
    return shlex.join(
        [
            "verify",
            "infer" if infer else "inductive",
            str(question.file),
            *words,
            *question.overrides.flags(),
            *more,
        ]
    )


def cell_headline(cell: Cell) -> str:
    """``Enter(p2) breaks Mutex``."""
    if cell.refutation is None:
        claim = "implies" if cell.column.kind == "init" else "preserves"
        doubt = "" if cell.status is CellStatus.PROVED else "it is not known whether "
        return f"{doubt}{cell.column.name} {claim} {cell.conjunct}"
    action = cell.refutation.reading.action
    if cell.column.kind == "init" or action is None:
        return f"{cell.conjunct} is false in an initial state"
    return f"{action_text(action)} breaks {cell.conjunct}"


def cell_details(cell: Cell, width: int) -> Iterator[str]:
    """The counterexample of a cell, or its formula and the reason why it is unknown."""
    if cell.refutation is None:
        yield from ("", *wrap_text(cell.formula, width, 2, 2), "", *wrap_text(cell.reason, width, 2))
        return
    reading = cell.refutation.reading
    lines = reading_lines(reading, width)
    if reading.forgotten is not None:
        yield from wrap_text(headline(reading), width, 2)
    yield from lines[lines.index("") :] if "" in lines else ()


def violation_details(violated: ModelAnswer, width: int) -> list[str]:
    """The headline and the trace of a formula that is false in a reachable state."""
    return list(violation_lines(violated, width))
