"""The document of ``verify explain --show``."""

from collections.abc import Iterator, Sequence

from msgspec import Struct

from tlaverify.check.session.exits import exit_for
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.selection.project import Project
from tlaverify.kernel.sequent import Obligation
from tlaverify.report.document import Document
from tlaverify.report.sequent import sequent_formula, sequent_lines
lazy from tlaverify.encodings.encode import STRATEGIES, NotApplicable, encode


class SequentJson(Struct, frozen=True):
    """An obligation.

    formula  the whole statement in TLA+; null if it cannot be stated.
    text     the facts with their names, the usable definitions and the goal; or SMT-LIB with --smt2.
    """

    id: str
    step: str
    kind: str
    path: str
    line: int
    column: int
    omitted: bool
    formula: str | None
    text: str


class ShowJson(Struct, frozen=True):
    obligations: Sequence[SequentJson]


def show_document(project: Project, smt2: bool = False, encodings: Sequence[str] = ()) -> Document:
    """The selected obligations as TLA+; with ``smt2``, their ``text`` is that of ``script_lines``."""
    body = ShowJson([_describe_obligation(o, smt2, encodings) for o in project.obligations])
    code = exit_for(project, nothing=not project.obligations)
    return Document("show", code, body, project.diagnostics, not_checked=project.unread)


def script_lines(obligation: Obligation, encodings: Sequence[str]) -> Iterator[str]:
    """The queries of the first applicable encoding, or of each requested one."""
    yield f"; {obligation.id}"
    if obligation.refused:
        yield f"; {obligation.refused}"
        return
    if obligation.omitted:
        yield "; the proof is omitted: nothing is given to a solver"
        return
    for strategy in encodings or STRATEGIES:
        try:
            queries = encode(obligation, strategy)
        except NotApplicable as why:
            yield f"; {strategy} does not apply: {why}"
            continue
        for query in queries:
            precision = "" if query.exact else ", not exact"
            yield f"; {query.encoding}, part {query.part + 1} of {query.parts}{precision}"
            yield query.text.rstrip()
            yield "(check-sat)"
        if not encodings:
            return


def _describe_obligation(obligation: Obligation, smt2: bool, encodings: Sequence[str]) -> SequentJson:
    return SequentJson(
        id=obligation.id,
        step=obligation.step,
        kind=obligation.kind,
        path=shown_path(obligation.place.path),
        line=obligation.place.line,
        column=obligation.place.column,
        omitted=obligation.omitted,
        formula=sequent_formula(obligation),
        text="\n".join(script_lines(obligation, encodings) if smt2 else sequent_lines(obligation)),
    )
