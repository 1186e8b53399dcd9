"""Store a transcript as JSON.  Every value is checked when it is read again."""

from __future__ import annotations

import json
import types
from dataclasses import fields, is_dataclass
from functools import cache
from pathlib import Path
from typing import Any, Final, Literal, Union, get_args, get_origin, get_type_hints

from tlaverify.check.session.transcript import Transcript
from tlaverify.kernel.sequent import Place

FORMAT: Final = 7
"""The format's number.  It changes with the fields of a transcript; other formats are not read."""


def render_transcript(transcript: Transcript) -> str:
    """The transcript as JSON.  Relative paths are made absolute, for reading it from another folder."""
    absolute = cache(lambda path: str(Path(path).absolute()))

    def plain(value: object) -> object:
        """Convert a dataclass for JSON.  Its parts are converted later, which saves memory."""
        if isinstance(value, Place):
            return [absolute(value.path), value.line, value.column, value.end_line, value.end_column]
        if is_dataclass(value) and not isinstance(value, type):
            return {name: getattr(value, name) for name in _names(type(value))}
        raise TypeError(f"{type(value).__name__} is not for a record")

    whole = {"format": FORMAT, "transcript": transcript}
    return json.dumps(whole, separators=(",", ":"), default=plain)


@cache
def _names(kind: Any) -> tuple[str, ...]:
    return tuple(f.name for f in fields(kind))


def parse_transcript(text: str) -> Transcript:
    """Parse a transcript. Raises ValueError if ``text`` is not in this format."""
    data = json.loads(text)
    if not isinstance(data, dict) or data.get("format") != FORMAT:
        raise ValueError(f"not a record of format {FORMAT}")
    transcript = build_value(Transcript, data.get("transcript"))
    assert isinstance(transcript, Transcript)
    return transcript


@cache
def _types(kind: type) -> dict[str, Any]:
    return get_type_hints(kind)


def build_value(kind: Any, value: Any) -> Any:
    """Convert ``value`` to the type ``kind``: a dataclass, a tuple or dict, a plain value, or None."""
    origin = get_origin(kind)
    if kind is Place and isinstance(value, list):
        return Place(*(build_value(k, v) for k, v in zip(_types(Place).values(), value, strict=True)))
    if origin is tuple and isinstance(value, list):
        return tuple(build_value(get_args(kind)[0], v) for v in value)
    if origin is dict and isinstance(value, dict):
        return {str(k): build_value(get_args(kind)[1], v) for k, v in value.items()}
    if origin is Literal and value in get_args(kind):
        return value
    if origin in (Union, types.UnionType):
        (inner,) = (k for k in get_args(kind) if k is not type(None))
        return None if value is None else build_value(inner, value)
    if isinstance(kind, type) and is_dataclass(kind) and isinstance(value, dict):
        hints = _types(kind)
        if set(value) != set(hints):
            raise ValueError(f"a {kind.__name__} of other parts")
        return kind(**{name: build_value(hint, value[name]) for name, hint in hints.items()})
    if kind is float and type(value) in (int, float):
        return float(value)
    if kind in (str, int, bool) and type(value) is kind:
        return value
    raise ValueError(f"{str(value)[:40]!r} does not stand for {kind}")
