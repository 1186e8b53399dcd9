"""Read users' text files.  They are UTF-8, with or without a byte order mark.

A *foreign* byte is one that is not UTF-8, such as an accented letter of a Windows code page.  It is read as a
character that stands for it, so it does no harm in a comment, and a rewritten file gets it back.  Each parser
refuses it where it matters.
"""

import re
from pathlib import Path
from typing import Final

from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.sequent import Place

FOREIGN: Final = re.compile("[\udc80-\udcff]")
"""The characters that stand for foreign bytes."""


def decode_text(data: bytes) -> str:
    """The text of a file's content, with its own line ends."""
    return data.decode("utf-8-sig", "surrogateescape")


def encode_text(text: str) -> bytes:
    """The inverse of ``decode_text``, without the byte order mark."""
    return text.encode("utf-8", "surrogateescape")


def with_line_feeds(text: str) -> str:
    return text.replace("\r\n", "\n").replace("\r", "\n")


def read_text(path: str | Path) -> str:
    """The text of a file, with plain line feeds.  Raises OSError."""
    return with_line_feeds(decode_text(Path(path).read_bytes()))


def refuse_foreign(path: str | Path, text: str, at: int) -> DiagnosticError:
    """The error for the foreign byte at this offset of a file's text; the caller raises it."""
    line = text.count("\n", 0, at) + 1
    column = at - text.rfind("\n", 0, at)
    return error_at(
        "not-utf8",
        f"{path} is not UTF-8: byte 0x{encode_text(text[at]).hex()}",
        Place(str(path), line, column, line, column + 1),
        "this byte",
        ("save the file as UTF-8 (plain ASCII is UTF-8 too)",),
    )
