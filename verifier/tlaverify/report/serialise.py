"""Turn typed results into plain values for JSON.

A record becomes an object with a key for each field, in their order.  An enum becomes its value.  The
field ``for_`` gives the key ``for``, which is a keyword of Python.

``tools/json_schemas.py`` generates the schemas from the same types and their docstrings.  A field of the type
``Annotated[T, U]`` is a T for Python, and the schema describes it as the narrower U.

>>> from tlaverify.report.document import Suggestion
>>> serialise([Suggestion("fix it")])
[{'text': 'fix it', 'command': None}]
"""

from collections.abc import Mapping
from dataclasses import fields, is_dataclass
from enum import Enum
from typing import Any, Final, TypedDict

from tlaverify.check.session.files import shown_path
from tlaverify.kernel.diagnostic import Diagnostic, Severity
from tlaverify.kernel.structs import is_record, list_fields
from tlaverify.kernel.text_files import FOREIGN

type JsonObject = dict[str, Any]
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


def serialise(value: Any) -> Any:
    """The value as dicts, lists, strings, numbers, Booleans and None."""
    if isinstance(value, Diagnostic):
        return serialise(_serialise_diagnostic(value))
    if isinstance(value, str) and not value.isascii():
        return FOREIGN.sub("\ufffd", value)  # many readers of JSON refuse the stand-ins for foreign bytes
    if isinstance(value, Enum):
        return value.value
    if isinstance(value, list | tuple):
        return [serialise(item) for item in value]
    if isinstance(value, Mapping):
        return {key: serialise(item) for key, item in value.items()}
    return _serialise_record(value) if is_record(value) else value


def _serialise_record(record: Any) -> JsonObject:
    marks = {field.name: field.metadata for field in fields(record)} if is_dataclass(record) else {}
    result: JsonObject = {}
    for name in list_fields(record):
        plain = serialise(getattr(record, name))
        if marks.get(name) == INLINE:
            result |= plain or {}
        elif marks.get(name) != OPTIONAL or plain is not None:
            result[name.removesuffix("_")] = plain
    return result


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
