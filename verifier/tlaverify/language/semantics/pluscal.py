"""Warn if a PlusCal algorithm and its translation no longer agree.

The translator writes checksums into the lines around its translation, in one of two forms::

    \\* BEGIN TRANSLATION (chksum(pcal) = "1d547bc3" /\\ chksum(tla) = "8de86c82")
    \\* BEGIN TRANSLATION - the hash of the PCal code: PCal-<md5>    \\* END TRANSLATION - ...: TLA-<md5>

The checksum of the translation is the CRC-32 or the MD5 of its lines without line ends.  For that of the
algorithm, see ``syntax.pluscal.checksum``.  If it does not show whether the algorithm has changed, the
algorithm is compared with the translation (``syntax.pluscal.translation``).  Without checksums there is no
warning.
"""

from __future__ import annotations

import hashlib
import re
import zlib
from typing import Final

from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.sequent import Place
from tlaverify.language.semantics.program import Program
from tlaverify.language.syntax.source import Source

_BEGIN: Final = re.compile(r"\\\*+[ \t]*BEGIN TRANSLATION\b(.*)\n")
_END: Final = re.compile(r"^.*\\\*+[ \t]*END TRANSLATION\b(.*)", re.MULTILINE)
_OF_ALGORITHM: Final = re.compile(
    r"ch(?:ec)?ksum\(p(?:lus)?cal\)\s*=\s*\"0*([0-9a-f]+)\"|PCal-([0-9a-f]{32})", re.IGNORECASE
)
_OF_TRANSLATION: Final = re.compile(
    r"ch(?:ec)?ksum\(tla\+?\)\s*=\s*\"0*([0-9a-f]+)\"|TLA-([0-9a-f]{32})", re.IGNORECASE
)
_ALGORITHM: Final = re.compile(r"--(?:fair\s+)?algorithm\b")


def stale_translations(program: Program) -> tuple[Diagnostic, ...]:
    """Warnings for the main module, and for the user's modules that it extends or instantiates."""
    sources = {info.path: info.source for info in program.modules.values() if not info.library}
    found = (_stale(source) for source in sources.values())
    return tuple(d for d in found if d is not None)


def _stale(source: Source) -> Diagnostic | None:
    text = source.text
    algorithm, begin = _ALGORITHM.search(text), _BEGIN.search(text)
    end = _END.search(text, begin.end()) if begin else None
    if algorithm is None or begin is None or end is None:
        return None
    translation = text[begin.end() : end.start()]
    known = _checksum(_OF_TRANSLATION, begin[1] + end[1])
    if known and known != _checksum_of(translation, known):
        line = text.count("\n", 0, begin.start()) + 1
        return _warning(source, line, "this translation has changed since PlusCal's translator wrote it")
    known = _checksum(_OF_ALGORITHM, begin[1])
    return _changed(source, algorithm, translation, known) if known else None


def _checksum(kind: re.Pattern[str], marks: str) -> str:
    """The checksum of that kind, if there is one.  Users can disable it with ``\\in STRING``."""
    found = kind.search(marks)
    return (found[1] or found[2]).lower() if found else ""


def _checksum_of(translation: str, like: str) -> str:
    lines = translation.replace("\n", "").encode()
    md5 = hashlib.md5(lines, usedforsecurity=False)
    return md5.hexdigest() if len(like) == 2 * md5.digest_size else f"{zlib.crc32(lines):x}"


def _changed(source: Source, begin: re.Match[str], translation: str, checksum: str) -> Diagnostic | None:
    """A warning if the algorithm has changed since the checksum was computed."""
    # few modules need it
    from tlaverify.language.syntax.pluscal.checksum import (
        PlusCalOptions,
        checksum_matches,
        difference,
        options_in,
    )
    from tlaverify.language.syntax.pluscal.parse import NotPlusCal

    text, fair, options = source.text, "fair" in begin[0], options_in(source.text)
    if options is None:
        return None
    before = text[text.rfind("\n", 0, begin.end()) + 1 : begin.end()]
    algorithm = " " * len(before.expandtabs()) + text[begin.end() :]
    line = text.count("\n", 0, begin.end()) + 1
    message = "the PlusCal algorithm has changed since it was translated"
    try:
        same = checksum_matches(checksum, algorithm, options, fair=fair)
        if fair and "WF_vars(Next)" not in translation:  # the older checksums do not cover fairness
            return _warning(source, line, message, "the translation is not fair")
        if same:
            return None
        different = difference(algorithm, options, translation)
        if different is None and same is None:
            return None
        others = (PlusCalOptions(fairness, options.root) for fairness in ("unfair", "wf", "sf"))
        if different is None and any(
            checksum_matches(checksum, algorithm, other, fair=fair) for other in others
        ):
            message = "the PlusCal algorithm and its translation differ in the fairness of processes"
        return _warning(source, line + (different or 0), message)
    except NotPlusCal as problem:
        return _warning(source, line + problem.line, message, f"it cannot be translated: {problem}")
    except RecursionError:  # the algorithm is nested too deeply for our translator
        return None


def _warning(source: Source, line: int, message: str, *notes: str) -> Diagnostic:
    shown = source.line(line)
    place = Place(source.path, line, len(shown) - len(shown.lstrip()) + 1, line, len(shown) + 1)
    return Diagnostic(
        "stale-translation",
        message,
        (Annotation(place),),
        severity="warning",
        notes=(*notes, "theorems are about the translation as it stands"),
        hints=("translate the algorithm again",),
    )
