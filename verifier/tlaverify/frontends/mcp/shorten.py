"""Cut a result down to a size that an assistant can afford, and say what is missing."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any, Final

from tlaverify.report.serialise import JsonObject

MAX_BYTES: Final = 8_000
_MAX_ARGUMENT_BYTES: Final = 2_500
_LIMITS: Final = (
    (32, 4000),
    (12, 4000),
    (6, 4000),
    (4, 3000),
    (3, 3000),
    (2, 3000),
    (1, 3000),
    (1, 1000),
    (1, 200),
    (0, 100),
)
"""The entries of a list and the characters of a text.  The first pair that is small enough is used."""
_SMALL_BYTES: Final = 400
"""Cutting a shorter list gains little."""
_APPLIED: Final = ("proof", "diff", "command")
"""A part of such a text would do harm, so it is whole or empty."""
_HINT: Final = "these keys are incomplete; select less, or call again with verbose = true"


def shorten(document: JsonObject) -> JsonObject:
    """The document if it is small enough.  Else a part of it, whose key ``shortened`` names the cuts."""
    for version in _list_versions(document):
        if _measure(version) < MAX_BYTES:
            break
    return version


def _list_versions(document: JsonObject) -> Iterator[JsonObject]:
    yield document
    for entries, characters in _LIMITS:
        cutter = _Cutter(entries, characters)
        yield cutter.cut("", document) | {"shortened": {"keys": sorted(cutter.keys), "hint": _HINT}}


def _measure(value: object) -> int:
    return len(json.dumps(value, separators=(",", ":")))


class _Cutter:
    def __init__(self, entries: int, characters: int) -> None:
        self._entries, self._characters = entries, characters
        self.keys: Final[set[str]] = set()

    def cut(self, key: str, value: Any) -> Any:
        if isinstance(value, dict):
            return self._cut_object(key, value)
        if isinstance(value, list) and _measure(value) > _SMALL_BYTES:
            self.keys.update([key] if len(value) > self._entries else [])
            return [self.cut(key, item) for item in value[: self._entries]]
        if isinstance(value, str) and len(value) > self._characters:
            self.keys.add(key)
            half = self._characters // 2
            return "" if key in _APPLIED else f"{value[:half]} [...] {value[-half:]}"
        return value

    def _cut_object(self, key: str, value: JsonObject) -> JsonObject:
        if key == "itf":  # a part of a value would be a wrong value
            self.keys.add(key)
            return value | {"states": []}
        if key == "next" and "arguments" in value:  # fewer arguments would ask another question
            if _measure(value) <= min(_MAX_ARGUMENT_BYTES, self._characters):
                return value
            self.keys.add(key)
            value = {"text": value["text"], "command": None}
        return {name: self.cut(name, item) for name, item in value.items()}
