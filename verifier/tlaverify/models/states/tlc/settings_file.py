"""Find our table in a ``tlaverify.toml`` or a ``pyproject.toml``."""

import re
import tomllib
from pathlib import Path
from typing import Any, Final

from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.text_files import FOREIGN, refuse_foreign

SETTINGS_FILES: Final = ("tlaverify.toml", "pyproject.toml")

_OWN_TABLE: Final = re.compile(r"""tool[\s"'.]+tlaverify\b|\btlaverify["']?\s*(?:\.\s*[\w-]+\s*=|=\s*\{)""")
_FOREIGN_OUTSIDE_COMMENT: Final = re.compile(rf"^[^#\n]*?{FOREIGN.pattern}", re.MULTILINE)


def parse_settings(file: Path, text: str) -> Any:
    """What the file has for tlaverify; None for the ``pyproject.toml`` of a project that does not use it.

    Such a file may be broken.  Raises DiagnosticError.
    """
    is_shared = file.name == "pyproject.toml"
    try:
        table = _parse_toml(file, text)
    except DiagnosticError:
        # UTF-16 has a NUL beside each letter.
        if is_shared and not _OWN_TABLE.search(text.replace("\0", "")):
            return None
        raise
    if is_shared:
        tools = table.get("tool")
        table = tools.get("tlaverify") if isinstance(tools, dict) else None
    if _has_foreign(table) and (found := _FOREIGN_OUTSIDE_COMMENT.search(text) or FOREIGN.search(text)):
        raise refuse_foreign(file, text, found.end() - 1)
    return table


def _parse_toml(file: Path, text: str) -> Any:
    try:
        return tomllib.loads(text)
    except tomllib.TOMLDecodeError as error:
        if FOREIGN.match(text, error.pos):
            raise refuse_foreign(file, text, error.pos) from None
        place = Place(str(file), error.lineno, error.colno, error.lineno, error.colno + 1)
        raise error_at("configuration", f"{file.name} is not TOML: {error.msg}", place) from None
    except (RecursionError, ValueError) as error:
        why = (
            "it is nested too deeply" if isinstance(error, RecursionError) else "a number has too many digits"
        )
        raise error_at(
            "configuration", f"{file.name} cannot be read: {why}", Place(str(file), 1, 1, 1, 1)
        ) from None


def _has_foreign(value: object) -> bool:
    if isinstance(value, dict | list):
        return any(map(_has_foreign, [*value, *value.values()] if isinstance(value, dict) else value))
    return isinstance(value, str) and FOREIGN.search(value) is not None
