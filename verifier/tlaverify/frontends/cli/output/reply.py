"""The JSON document of the running command.

A command hands its document to ``reply``.  ``guard`` prints it last, so that standard output has exactly one
document, with the exit code of the process and with any error that followed the results.
"""

from collections.abc import Iterable

lazy from tlaverify.check.session.exits import Exit
lazy from tlaverify.report.document import Document


class _Pending:
    document: Document | None = None
    asked: tuple[str, ...] = ()


def asked_for(names: Iterable[str]) -> None:
    """Name what the command must answer.  If it ends without a document, these are listed as not checked."""
    _Pending.asked = tuple(names)


def reply(document: Document) -> Exit:
    """Make this the command's document, in place of an earlier one.  Returns its exit code."""
    _Pending.document = document
    return document.exit


def has_reply() -> bool:
    return _Pending.document is not None


def take_reply() -> tuple[Document | None, tuple[str, ...]]:
    """The document and the names of ``asked_for``, which are then forgotten."""
    pending = _Pending.document, _Pending.asked
    _Pending.document, _Pending.asked = None, ()
    return pending
