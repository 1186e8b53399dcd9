"""Write users' text so that it stays text: in TLA+, on a terminal, in the log of a CI job, and in a shell."""

import os
import re
import shlex
from collections.abc import Iterable
from typing import Final

WHITESPACE: Final = str.maketrans({"\t": "\\t", "\n": "\\n", "\f": "\\f", "\r": "\\r"})
"""TLA+'s escapes for control characters.  It has none for the others."""
_STRING: Final = WHITESPACE | str.maketrans({"\\": "\\\\", '"': '\\"'})

_UNPRINTABLE: Final = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ud800-\udfff]")
"""Control characters other than tab and line feed, and the stand-ins for bytes that are not UTF-8."""
_WORKFLOW_COMMAND: Final = re.compile(r"^([^\S\n]*:):|(##)\[", re.MULTILINE)
"""GitHub's runner obeys ``::`` at the beginning of a line, and ``##[`` anywhere."""
_SHELL_UNSAFE: Final = re.compile(r"[^ -&(-Z^-~]")


class Escaped(str):
    """Text whose colours and workflow commands are our own.  The console makes all other text inert."""

    __slots__ = ()


def quote_string(text: str) -> str:
    r"""The string as TLA+ writes it.

    >>> print(quote_string('two\nlines, "quoted"'))
    "two\nlines, \"quoted\""
    """
    return f'"{text.translate(_STRING)}"'


def escape_controls(text: str) -> str:
    r"""Replace the characters that a terminal would obey by their numbers.  Tabs and line feeds stay.

    >>> print(escape_controls("\x1b[31m"))
    \u001b[31m
    """
    return _UNPRINTABLE.sub(lambda found: _escape_character(found[0]), text)


def as_one_line(text: str) -> str:
    return escape_controls(text.translate(WHITESPACE))


def as_inert(text: str) -> str:
    r"""The text without anything that a terminal or the runner of a CI job would obey.

    >>> print(as_inert("::error::"))
    :\u003aerror::
    """
    return _WORKFLOW_COMMAND.sub(lambda m: m[0][:-1] + _escape_character(m[0][-1]), escape_controls(text))


def _escape_character(character: str) -> str:
    return f"\\u{ord(character):04x}"


def quote_word(word: str) -> str:
    r"""The word for a POSIX shell, on one line, and such that ``as_inert`` leaves it alone.

    >>> print(quote_word("my specs"), quote_word("a\nb"))
    'my specs' $'a\012b'
    """
    if as_one_line(word) == word and "##[" not in word:
        return shlex.quote(word)
    escaped = _SHELL_UNSAFE.sub(lambda m: "".join(f"\\{byte:03o}" for byte in os.fsencode(m[0])), word)
    return f"$'{escaped}'"


def quote_path(path: str | os.PathLike[str]) -> str:
    """Like ``quote_word``.  The result does not look like an option."""
    text = os.fspath(path)
    return quote_word(f"./{text}" if text.startswith("-") else text)


def join_words(words: Iterable[str]) -> str:
    """A command for a POSIX shell."""
    return " ".join(map(quote_word, words))
