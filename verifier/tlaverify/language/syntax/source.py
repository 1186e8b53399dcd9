"""The text of a module file, with its places."""

import hashlib
from dataclasses import dataclass, field
from pathlib import Path

from tlaverify.kernel.diagnostic import error_at
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.text_files import decode_text, with_line_feeds
lazy from tlaverify.language.syntax.ast import Span


@dataclass(frozen=True, slots=True)
class Source:
    """A module's text and the path to show for it.

    ``text`` has plain line feeds (``read_source`` converts CR LF and CR) and no byte order mark.  Lines and
    columns count from 1, and columns count characters; a tab is one character.  ``digest`` is the sha256 of
    the file's bytes, or "" if there is no file.
    """

    path: str
    text: str
    digest: str = field(default="", compare=False)

    def place(self, span: Span) -> Place:
        return Place(self.path, span.line, span.column, span.end_line, span.end_column)

    def line(self, number: int) -> str:
        """One line of the text (from 1) without its line end; empty after the last line."""
        lines = self.text.split("\n", number)
        return lines[number - 1] if 0 < number <= len(lines) else ""


def read_source(path: str | Path) -> Source:
    """Read a module file.  Raises DiagnosticError (code ``unreadable-file``) if it cannot be opened."""
    shown = str(path)
    try:
        data = Path(path).read_bytes()
    except (OSError, ValueError) as error:
        reason = (error.strerror if isinstance(error, OSError) else str(error)) or "it cannot be opened"
        place = Place(shown, 1, 1, 1, 1)
        raise error_at("unreadable-file", f"cannot read {shown}: {reason}", place) from None
    return source_of(path, decode_text(data), hashlib.sha256(data).hexdigest())


def source_of(path: str | Path, text: str, digest: str = "") -> Source:
    """The source of a text with any line ends; it may differ from the content of the file ``path``."""
    return Source(str(path), with_line_feeds(text), digest)
