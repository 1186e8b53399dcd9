"""The document of ``verify inductive``."""

from collections.abc import Sequence

from msgspec import Struct

from tlaverify.api.induction import InductiveResult
from tlaverify.models.modelcheck.results import MODEL
from tlaverify.report.document import INTERRUPTED, Document, unanswered_document
from tlaverify.report.inductive.json_types import describe_table
from tlaverify.report.inductive.words import next_step, step_after_writing


class _NoTable(Struct, frozen=True):
    result: str


def inductive_document(result: InductiveResult, asked: Sequence[str], written: str | None = None) -> Document:
    """The table of conjuncts and actions.  An unanswered cell has the id ``CONJUNCT/COLUMN``.

    asked    the invariants and lemmas, which are listed as not checked if there is no table.
    written  the file that has got the proof.
    """
    table, code = result.table, result.exit_code
    if table is None:
        word = "interrupted" if result.interrupted else "error"
        return unanswered_document("inductive", code, result.diagnostics, asked, _NoTable(word))
    suggestion = next_step(table) if written is None else step_after_writing(table, written)
    cells = (cell for cell in table.cells if cell.was_skipped or (cell.is_open and table.interrupted))
    left = tuple((cell.name, INTERRUPTED if table.interrupted else cell.reason) for cell in cells)
    left += ((MODEL.name, table.in_model.failure),) if table.in_model.failure else ()
    left += table.scope.left_out
    return Document(
        schema="inductive",
        exit=code,
        body=describe_table(table, written),
        diagnostics=result.diagnostics,
        next=(suggestion,),
        not_checked=left,
    )
