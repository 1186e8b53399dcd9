"""The arguments of commands, and the command to check a step."""

from __future__ import annotations

from pathlib import Path
from typing import Any, Final

from lsprotocol import types
from pygls import uris

CHECK: Final = "tlaplus.tlaps.check-step.lsp"


def path_of(uri: str) -> Path:
    return Path(uris.to_fs_path(uri) or uri)


def line_of(place: Any) -> int:
    """The first line, from 1, of a range in a command's arguments."""
    start = place["start"] if isinstance(place, dict) else place.start
    return int(start["line"] if isinstance(start, dict) else start.line) + 1


def lines_of(place: Any) -> tuple[int, int]:
    """The first and the last line, from 1, of a range in a command's arguments."""
    end = place["end"] if isinstance(place, dict) else place.end
    first, last = line_of(place), int(end["line"] if isinstance(end, dict) else end.line) + 1
    column = int(end["character"] if isinstance(end, dict) else end.character)
    return first, last - 1 if last > first and not column else last


def uri_of(document: Any) -> str:
    return str(document["uri"] if isinstance(document, dict) else document.uri)


def check_command(title: str, uri: str, version: int, where: types.Range) -> types.Command:
    return types.Command(title, CHECK, arguments=[{"uri": uri, "version": version}, where])
