"""Put a translation into the text of a file, and keep every other character."""

import re
import zlib
from typing import Final

from tlaverify.kernel.text_files import encode_text
from tlaverify.language.syntax.pluscal.locate import Located, locate
from tlaverify.language.syntax.pluscal.translate import translate
from tlaverify.language.syntax.source import Source

_LINE: Final = re.compile(r"[^\r\n]*(?:\r\n?|\n)|[^\r\n]+")
_OF_ALGORITHM: Final = re.compile(r'(ch(?:ec)?ksum\(p(?:lus)?cal\))\s*=\s*"\w*"', re.IGNORECASE)
_OF_TRANSLATION: Final = re.compile(r'(ch(?:ec)?ksum\(tla\+?\))\s*=\s*"(\w*)"', re.IGNORECASE)
_OLD_HASH: Final = re.compile(r" - the hash of the [^:]*: (?:PCal|TLA)-\w+")
_BEGIN: Final = '\\* BEGIN TRANSLATION (chksum(pcal) \\in STRING /\\ chksum(tla) = "")'


def insert_translation(text: str, located: Located, translation: str) -> str:
    """The text, with any line ends, with the translation between its markers or else after the algorithm.

    A checksum of the translation is updated.  That of the algorithm is a hash of the data structures of
    ``pcal.trans``, so it is switched off in the way that TLC understands.
    """
    lines: list[str] = _LINE.findall(text)
    newline = lines[0].removeprefix(lines[0].rstrip("\r\n")) or "\n"
    if located.begin:
        *before, begin = lines[: located.begin]
        end, *after = lines[located.end - 1 :]
    else:
        number, column = located.comment_end
        before, after = lines[:number], lines[number:]
        if (rest := before[-1][column:]).strip():
            before[-1] = before[-1][:column] + newline
            after.insert(0, " " * column + rest)
        begin, end = _BEGIN + newline, "\\* END TRANSLATION" + newline
    begin = _OF_ALGORITHM.sub(r"\1 \\in STRING", _OLD_HASH.sub("", begin))
    begin = _OF_TRANSLATION.sub(rf'\1 = "{_checksum(translation)}"', begin)
    return "".join([*before, begin, translation.replace("\n", newline), _OLD_HASH.sub("", end), *after])


def may_be_edited(source: Source, located: Located) -> bool:
    """Whether there is text between the markers, and no checksum shows that a translator wrote all of it."""
    if not located.begin:
        return False
    marker, *lines = source.text.split("\n")[located.begin - 1 : located.end - 1]
    known, written = _OF_TRANSLATION.search(marker), "".join(lines)
    return bool(written.strip()) and not (known and known[2].lstrip("0") == _checksum(written))


def translated_source(source: Source) -> Source:
    """The source as ``verify translate`` would leave it.  Raises DiagnosticError."""
    located = locate(source.text)
    if located is None:
        return source
    return Source(source.path, insert_translation(source.text, located, translate(source, located).text))


def _checksum(translation: str) -> str:
    return format(zlib.crc32(encode_text(translation.replace("\n", ""))), "x")
