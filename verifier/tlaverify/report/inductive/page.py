"""A table as a self-contained HTML page. Each open cell links to its explanation."""

from collections.abc import Iterator, Sequence
from typing import Final

from tlaverify.explain.render.picture import picture_of
from tlaverify.induction.table.table import Cell, CellStatus, ConjunctRow, InductionTable, Inductiveness
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.report.answers.violations import violation_lines
from tlaverify.report.diagnostics import render_diagnostic
from tlaverify.report.document import Suggestion
from tlaverify.report.html.behaviour import behaviour_picture
from tlaverify.report.html.frame import badge, sign, whole_page
from tlaverify.report.html.markup import Html, tag
from tlaverify.report.inductive import words

_WIDTH: Final = 96
_MAX_UPRIGHT_COLUMNS: Final = 9
"""With more columns than this, the names of the actions are written vertically."""
_VERDICTS: Final = {
    CellStatus.PROVED: "proved",
    CellStatus.HOLDS: "conditional",
    CellStatus.BOUNDED: "partial",
    CellStatus.COUNTEREXAMPLE: "refuted",
    CellStatus.UNKNOWN: "unknown",
}
_CONCLUSIONS: Final = {
    Inductiveness.INDUCTIVE: "proved",
    Inductiveness.HOLDS: "conditional",
    Inductiveness.FALSE: "refuted",
    Inductiveness.NOT_INDUCTIVE: "refuted",
}


def table_page(table: InductionTable | None, diagnostics: Sequence[Diagnostic] = ()) -> str:
    """Render the table and the diagnostics of its run. An unreadable module has only diagnostics."""
    problems = [tag("pre", render_diagnostic(d), class_="finding") for d in diagnostics]
    if table is None:
        header = tag("header", tag("h1", badge("error"), "The invariant was not checked"), class_="top")
        return whole_page("not checked – verify", header, tag("main", *problems))
    header = tag(
        "header",
        tag("p", tag("code", words.command(table)), class_="eyebrow"),
        tag("h1", badge(_CONCLUSIONS.get(table.conclusion, "unknown")), words.title(table)),
        tag("p", " ".join(map(_sentence, (words.summary(table), *words.notes(table)))), class_="lead"),
        _next(words.next_step(table)),
        class_="top",
    )
    legend = (tag("li", _mark(_VERDICTS[status], text), text) for status, text in words.MEANINGS.items())
    assumed = [
        tag("pre", f"{name}: {formula}" if name else formula) for name, formula in table.scope.assumptions
    ]
    conjuncts = (
        tag(
            "pre", f"{row.name} ==\n  " + row.formula.replace("\n", "\n  "), id=f"c{number}", class_="finding"
        )
        for number, row in enumerate(table.rows)
    )
    main = tag(
        "main",
        *problems,
        tag("div", _grid(table), class_="wide", tabindex=0),
        tag("ul", *legend, class_="legend"),
        *_findings(table),
        tag("h2", "Conjuncts"),
        *conjuncts,
        tag("h2", "Assumptions") if assumed else None,
        *assumed,
    )
    footer = tag("footer", tag("p", "This page shows the results of a run; it proves nothing."))
    return whole_page(f"{table.candidate.title} – verify", header, main, footer)


def _sentence(text: str) -> str:
    """The text with a full stop, and with a capital unless it begins with a name of the module."""
    first = text[:1].upper() if text.startswith(("the ", "it ", "not ", "interrupted")) else text[:1]
    return f"{first}{text[1:]}." if text else ""


def _next(step: Suggestion) -> Html:
    command = tag("code", step.command) if step.command else None
    return tag("p", tag("b", "Next: "), step.text, ": " if command else ".", command, class_="next")


def _mark(verdict: str, label: str) -> Html:
    inner = tag("span", sign(verdict), class_="sign", aria_hidden="true")
    return tag("span", inner, class_=f"badge v-{verdict}", role="img", aria_label=label)


def _grid(table: InductionTable) -> Html:
    heads = (tag("th", tag("span", column.name), scope="col") for column in table.columns)
    return tag(
        "table",
        tag("thead", tag("tr", tag("td"), *heads)),
        tag("tbody", *(_row(number, row) for number, row in enumerate(table.rows))),
        class_="induction many" if len(table.columns) > _MAX_UPRIGHT_COLUMNS else "induction",
    )


def _row(number: int, row: ConjunctRow) -> Html:
    where = f"#t{number}" if row.violated else f"#c{number}-0"
    false = tag("a", "false", href=where, class_="false v-refuted") if row.is_false else None
    head = tag("th", tag("a", row.name, href=f"#c{number}"), false, scope="row")
    return tag("tr", head, *(_cell(f"#c{number}-{column}", cell) for column, cell in enumerate(row.cells)))


def _cell(target: str, cell: Cell) -> Html:
    verdict, headline = _VERDICTS[cell.status], words.cell_headline(cell)
    mark = _mark(verdict, headline)
    if not _is_explained(cell):
        return tag("td", mark, title=cell.formula)
    return tag("td", tag("a", mark, href=target), title=headline, class_=f"open v-{verdict}")


def _is_explained(cell: Cell) -> bool:
    return cell.refutation is not None or (cell.is_open and not cell.was_skipped)


def _findings(table: InductionTable) -> Iterator[Html]:
    """The traces, and then the open cells."""
    for number, answer in enumerate((*(row.violated for row in table.rows), *table.in_model.violated)):
        if answer is not None and answer.violation is not None:
            picture = behaviour_picture(picture_of(answer.violation.trace))
            headline = answer.violation.trace.fault or f"{answer.check.name} is false in a reachable state"
            yield tag(
                "section",
                tag("h3", headline),
                tag("div", picture, class_="wide", tabindex=0),
                tag("pre", "\n".join(violation_lines(answer, _WIDTH))),
                id=f"t{number}",
                class_="finding v-refuted",
            )
    for number, row in enumerate(table.rows):
        for column, cell in enumerate(row.cells):
            if _is_explained(cell):
                details = words.cell_details(cell, _WIDTH, words.describe_constants(table))
                yield tag(
                    "section",
                    tag("h3", words.cell_headline(cell)),
                    tag("pre", "\n".join(details).strip("\n")),
                    _next(words.cell_next_step(table, cell)),
                    id=f"c{number}-{column}",
                    class_=f"finding v-{_VERDICTS[cell.status]}",
                )
