"""Generate the files in ``report/schemas`` from the types of the documents: ``python tools/json_schemas.py``.

pydantic writes the schemas.  It does not know the conventions of ``report/serialise.py``, so each record is
first restated as a TypedDict with the keys that its JSON object has.  The commands never import pydantic.
"""

import dataclasses
import inspect
import json
import re
from collections.abc import Iterator, Mapping, Sequence
from functools import reduce
from operator import or_
from types import NoneType, UnionType
from typing import (
    Annotated,
    Any,
    Final,
    NotRequired,
    Required,
    TypeAliasType,
    TypedDict,
    get_args,
    get_origin,
    get_type_hints,
    is_typeddict,
)

from pydantic import Field, TypeAdapter, WithJsonSchema
from pydantic.json_schema import GenerateJsonSchema

from tlaverify.api.documents.audit import AuditJson
from tlaverify.api.documents.explain import ExplainJson
from tlaverify.api.documents.ledger import ComparisonJson, UpdateJson
from tlaverify.api.documents.listing import ListJson
from tlaverify.api.documents.minimise import MinimiseJson
from tlaverify.api.documents.prove import ProveJson
from tlaverify.api.documents.repair import RepairsJson
from tlaverify.api.documents.short import FilesJson, ValueJson, VersionJson
from tlaverify.api.documents.show import ShowJson
from tlaverify.api.documents.try_proofs import TryJson
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.structs import is_record
from tlaverify.report.answers.json_types import ReportJson
from tlaverify.report.document import FORMAT, REVISION, Envelope
from tlaverify.report.inductive.json_types import TableJson
from tlaverify.report.json_report import RunJson
from tlaverify.report.schemas import FOLDER
from tlaverify.report.serialise import ANSWERED, INLINE, OPTIONAL, DiagnosticJson

DOCUMENTS: Final[dict[str, tuple[type | None, str]]] = {
    "audit": (AuditJson, "verify explain --audit: what each theorem rests on"),
    "check": (RunJson, "verify all and check: the verdicts of the selected proofs and models"),
    "error": (None, "A command line that names no command with a document"),
    "eval": (ValueJson, "verify eval: the value of an expression, as TLA+ text"),
    "explain": (ExplainJson, "verify explain: why steps are not proved"),
    "inductive": (TableJson, "verify inductive: a table of conjuncts and actions"),
    "infer": (ReportJson, "verify infer: an answer for each check of a TLC model"),
    "init": (FilesJson, "verify init: the files that set up a repository"),
    "ledger-check": (ComparisonJson, "verify ledger check and diff: the run, compared with the ledgers"),
    "ledger-update": (UpdateJson, "verify ledger update: the run, and the ledgers that were written"),
    "list": (ListJson, "verify check --list: theorems, steps and obligations"),
    "minimise": (MinimiseJson, "verify prove --minimise: the citations that the proofs need"),
    "new": (FilesJson, "verify init --new: the module that was written"),
    "prove": (ProveJson, "verify prove: the proofs that were found"),
    "repair": (RepairsJson, "verify repair: the edits that mend the proofs"),
    "show": (ShowJson, "verify explain --show: the selected obligations"),
    "translate": (FilesJson, "verify translate: the translated modules, and the copies of their old texts"),
    "try-proofs": (TryJson, "The MCP tool try_proofs: a verdict for each candidate proof of one step"),
    "version": (VersionJson, "verify --version"),
}
"""The record type and the title of each schema."""

_HEAD: Final = {
    "$schema": GenerateJsonSchema.schema_dialect,
    "$comment": f"format {FORMAT}, revision {REVISION}",
}
_ROW: Final = re.compile(r"^(\w+) {2,}(.*(?:\n +.*)*)", re.MULTILINE)
"""A row ``name  meaning`` of a docstring, with its indented lines."""

_restated: dict[type, Any] = {}


def restate(kind: Any) -> Any:
    """The type of the JSON value that ``serialise`` makes from a value of this type."""
    if isinstance(kind, TypeAliasType):
        return restate(kind.__value__)
    origin, arguments = get_origin(kind), get_args(kind)
    if origin is Annotated:
        narrower = arguments[1]
        if isinstance(narrower, dict):  # a whole document, for which ``generate`` inserts a reference
            return Annotated[Any, WithJsonSchema(narrower)]
        return restate(narrower)
    if origin is UnionType:
        return reduce(or_, map(restate, arguments))
    if origin in (Sequence, list, tuple):
        return list[restate(arguments[0])]  # type: ignore[misc]
    if origin in (Mapping, dict):
        return dict[str, restate(arguments[1])]  # type: ignore[misc]
    if kind is Diagnostic:
        return restate(DiagnosticJson)
    if is_record(kind) or is_typeddict(kind):
        return _restate_record(kind)
    return kind


def _restate_record(record: Any) -> Any:
    if record not in _restated:
        # It gets its keys afterwards, because a record may contain itself.
        plain = _restated[record] = TypedDict(record.__name__, {}, total=False)  # type: ignore[operator]
        plain.__doc__ = _read_docstring(record)[0]
        for key, kind, is_required in _list_keys(record):
            plain.__annotations__[key] = Required[kind] if is_required else kind
    return _restated[record]


def _list_keys(record: Any) -> Iterator[tuple[str, Any, bool]]:
    """The keys of a record's object, each with its type and whether it is always present."""
    record = DiagnosticJson if record is Diagnostic else record
    meanings = _read_docstring(record)[1]
    fields = dataclasses.fields(record) if dataclasses.is_dataclass(record) else ()
    marks = {field.name: field.metadata for field in fields}
    for name, kind in get_type_hints(record, include_extras=True).items():
        mark: Mapping[str, str] = marks.get(name, {})
        is_required = mark not in (OPTIONAL, ANSWERED)
        can_be_none = NoneType in get_args(kind)
        if get_origin(kind) is NotRequired or (can_be_none and mark in (OPTIONAL, INLINE)):
            kind, is_required = get_args(kind)[0], False
        if mark == INLINE:
            inner = get_args(kind)[1] if get_origin(kind) is Annotated else kind
            yield from ((key, value, always and is_required) for key, value, always in _list_keys(inner))
        else:
            default: Any = {"default": mark["default"]} if "default" in mark else None
            about = Field(description=meanings.get(name), json_schema_extra=default)
            yield name.removesuffix("_"), Annotated[restate(kind), about], is_required


def _read_docstring(record: Any) -> tuple[str, dict[str, str]]:
    """The first paragraph, and the meanings of the fields."""
    text = inspect.cleandoc(record.__doc__ or "").replace("``", "")
    if text.startswith(f"{record.__name__}("):  # a dataclass without a docstring gets its signature as one
        text = ""
    meanings = {name: " ".join(meaning.split()) for name, meaning in _ROW.findall(text)}
    return " ".join(text.partition("\n\n")[0].split()), meanings


class _WithoutTitles(GenerateJsonSchema):
    """pydantic's titles only repeat the names."""

    def field_title_should_be_set(self, schema: Any) -> bool:
        return False


def generate() -> dict[str, str]:
    """The text of each file, by its name."""
    records = dict.fromkeys([Envelope, *(record for record, _ in DOCUMENTS.values() if record)])
    adapters: Any = [(record, "serialization", TypeAdapter(restate(record))) for record in records]
    definitions = TypeAdapter.json_schemas(adapters, schema_generator=_WithoutTitles)[1]["$defs"]
    for definition in definitions.values():
        del definition["title"]
    common = _format({**_HEAD, "title": "The definitions of all documents", "$defs": definitions}, depth=4)
    files = {"common.json": re.sub(r'"document": "([\w-]+)"', r'"$ref": "\1.json#"', common) + "\n"}
    for name, (record, title) in DOCUMENTS.items():
        parts = [{"$ref": f"common.json#/$defs/{part.__name__}"} for part in (Envelope, record) if part]
        own = {"title": title, "type": "object", "allOf": parts, "properties": {"schema": {"const": name}}}
        files[f"{name}.json"] = _format(_HEAD | own, depth=1) + "\n"
    return files


def _format(value: Any, depth: int, indent: str = "") -> str:
    """JSON with a line for each key, down to ``depth``.  A new field is then one line of a diff."""
    if not depth or not isinstance(value, dict):
        return json.dumps(value)
    inner = indent + "  "
    lines = (f"{inner}{json.dumps(key)}: {_format(item, depth - 1, inner)}" for key, item in value.items())
    return "{\n" + ",\n".join(lines) + f"\n{indent}}}"


if __name__ == "__main__":
    for file, text in generate().items():
        (FOLDER / file).write_text(text, encoding="utf-8")
