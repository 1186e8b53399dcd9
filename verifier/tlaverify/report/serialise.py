"""Turn typed results into plain values for JSON, with cattrs.

A dataclass becomes an object with a key for each field, in their order.  An enum becomes its value.  The
field ``for_`` gives the key ``for``, which is a keyword of Python.

``tools/json_schemas.py`` generates the schemas from the same types and their docstrings.  A field of the type
``Annotated[T, U]`` is a T for Python, and the schema describes it as the narrower U.

>>> from tlaverify.report.document import Suggestion
>>> serialise([Suggestion("fix it")])
[{'text': 'fix it', 'command': None}]
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import fields, is_dataclass
from functools import cache
from typing import TYPE_CHECKING, Any, Final, TypeAlias, TypedDict, is_typeddict

from tlaverify.check.session.files import shown_path
from tlaverify.kernel.diagnostic import Diagnostic, Severity

if TYPE_CHECKING:
    from cattrs import Converter

JsonObject: TypeAlias = dict[str, Any]
"""An object that is plain already, such as a trace in ITF."""

OPTIONAL: Final = {"json": "optional"}
"""The metadata of a field whose key is left out if its value is None."""
INLINE: Final = {"json": "inline"}
"""The metadata of a field whose value's keys take its place.  None has no keys."""
ANSWERED: Final = {"json": "answered"}
"""The metadata of a field whose key is left out if the command ends without results."""


def if_unanswered(word: str) -> dict[str, str]:
    """The metadata of a field that has this value if the command ends without results."""
    return {"default": word}


class AnnotationJson(TypedDict):
    path: str
    line: int
    column: int
    end_line: int
    end_column: int
    label: str


class DiagnosticJson(TypedDict):
    code: str
    severity: Severity
    message: str
    annotations: list[AnnotationJson]
    notes: list[str]
    hints: list[str]


def serialise(value: object) -> Any:
    """The value as dicts, lists, strings, numbers, Booleans and None."""
    return _converter().unstructure(value)


@cache
def _converter() -> Converter:
    from cattrs import Converter  # this takes 30 ms, which a run without JSON should not pay

    converter = Converter(unstruct_collection_overrides={tuple: list})
    converter.register_unstructure_hook_func(_is_plain, lambda plain: plain)
    converter.register_unstructure_hook_factory(is_dataclass, _make_dataclass_hook)
    converter.register_unstructure_hook(Diagnostic, _serialise_diagnostic)
    return converter


def _is_plain(kind: object) -> bool:
    return kind == JsonObject or is_typeddict(kind)


def _make_dataclass_hook(kind: Any) -> Callable[[object], JsonObject]:
    from cattrs.gen import make_dict_unstructure_fn

    unstructure = make_dict_unstructure_fn(kind, _converter())
    layout = [(field.name, field.metadata) for field in fields(kind)]

    def hook(value: object) -> JsonObject:
        by_field = unstructure(value)
        result: JsonObject = {}
        for name, metadata in layout:
            if metadata == INLINE:
                result |= by_field[name] or {}
            elif metadata != OPTIONAL or by_field[name] is not None:
                result[name.removesuffix("_")] = by_field[name]
        return result

    return hook


def _serialise_diagnostic(diagnostic: Diagnostic) -> DiagnosticJson:
    """Paths are printed as in the text, and an annotation is one flat object."""
    return {
        "code": diagnostic.code,
        "severity": diagnostic.severity,
        "message": diagnostic.message,
        "annotations": [
            {
                "path": shown_path(a.place.path),
                "line": a.place.line,
                "column": a.place.column,
                "end_line": a.place.end_line,
                "end_column": a.place.end_column,
                "label": a.label,
            }
            for a in diagnostic.annotations
        ],
        "notes": list(diagnostic.notes),
        "hints": list(diagnostic.hints),
    }
