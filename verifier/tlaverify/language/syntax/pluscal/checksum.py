"""Check whether an algorithm has the checksum that PlusCal's translator computed.

The translator does not hash the text, so comments and most of the layout may change.  The checksum is

- until August 2020, the MD5 of the parsed algorithm;
- until July 2021, the CRC-32 of the translator's data structure at the end of its work;
- since then, the same with the columns of ``/\\`` and ``\\/``.  But for every ``--fair algorithm`` it is that
of the word ``fair``.
"""

from __future__ import annotations

import hashlib
import re
import zlib
from dataclasses import dataclass
from typing import Final

from tlaverify.language.syntax.pluscal.control import add_control
from tlaverify.language.syntax.pluscal.labels import add_labels
from tlaverify.language.syntax.pluscal.macros import expand_macros
from tlaverify.language.syntax.pluscal.names import rename
from tlaverify.language.syntax.pluscal.parse import parse
from tlaverify.language.syntax.pluscal.translation import first_difference
from tlaverify.language.syntax.pluscal.tree import Algorithm
from tlaverify.language.syntax.pluscal.written import written

_OPTIONS: Final = re.compile(r"(?<!\S)PlusCal\s+options\s*\(([^)]*)\)")
_MD5_DIGITS: Final = 32


@dataclass(frozen=True, slots=True)
class PlusCalOptions:
    """The translator's options in a module.

    fairness  the fairness of processes that do not specify it: unfair, wf or sf
    root      the prefix of generated labels
    """

    fairness: str = "unfair"
    root: str = "Lbl_"


def options_in(module: str) -> PlusCalOptions | None:
    """The options in the text of a module; None if they request an older version of PlusCal."""
    match = _OPTIONS.search(module)
    words = [option.lstrip("-") for option in re.split(r"[\s,]+", match[1])] if match else []
    if "version" in words:
        return None
    root = words[words.index("labelRoot") + 1] if "labelRoot" in words[:-1] else "Lbl_"
    fairness = next((option for option in words if option in ("wf", "sf", "wfNext", "nof")), "")
    if "termination" in words:
        fairness = fairness or "wf"
    return PlusCalOptions(fairness if fairness in ("wf", "sf") else "unfair", root)


def checksum_matches(
    checksum: str, text: str, options: PlusCalOptions = PlusCalOptions(), *, fair: bool = False
) -> bool | None:
    """Whether the checksum (lower-case hexadecimal) matches the algorithm.

    text  the algorithm, starting with its name; leading blanks keep the columns of its first line
    fair  whether it is a ``--fair algorithm``

    None if the checksum is not conclusive: it is that of the word ``fair``, or the translator computed it
    after dropping parts of the algorithm.  Raises NotPlusCal.
    """
    if fair and checksum == _crc32("fair"):
        return None
    algorithm = _read(text, options)
    if len(checksum) == _MD5_DIGITS:
        record = written(algorithm, fairness=options.fairness, columns=False)
        return checksum == hashlib.md5(record.encode(), usedforsecurity=False).hexdigest()
    rename(algorithm)
    actions = add_control(algorithm)
    for columns in (not fair, False):
        record = written(algorithm, fairness=options.fairness, columns=columns)
        if checksum == _crc32(record):
            return True if record.count("[label |->") >= len(actions) else None
    return False


def difference(text: str, options: PlusCalOptions, translation: str) -> int | None:
    """The first line of the algorithm, from 0, that differs from the translation; None if they agree.

    Raises NotPlusCal.
    """
    algorithm = _read(text, options)
    rename(algorithm)
    return first_difference(algorithm, add_control(algorithm), translation)


def _read(text: str, options: PlusCalOptions) -> Algorithm:
    algorithm = parse(text)
    expand_macros(algorithm)
    add_labels(algorithm, options.root)
    return algorithm


def _crc32(text: str) -> str:
    return f"{zlib.crc32(text.encode()):x}"
