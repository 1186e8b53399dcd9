"""The JSON Schemas (draft 2020-12) of the documents: one file for each, and ``common.json``.

Do not edit them: ``python tools/json_schemas.py`` generates them from the types of the documents.
"""

import json
import re
from pathlib import Path
from typing import Any, Final

FOLDER: Final = Path(__file__).parent

_SHARED: Final = {"all": "check", "watch": "check", "stability": "check", "ledger diff": "ledger-check"}
"""The commands that print the document of another command."""

_REFERENCE: Final = re.compile(r'"#/\$defs/(\w+)')
_FILE: Final = re.compile(r'"\$ref": "[\w-]+\.json#')


def schema_names() -> list[str]:
    return sorted(file.stem for file in FOLDER.glob("*.json") if file.stem != "common")


def schema_name(command: str) -> str | None:
    """The name of the schema of a command, such as ``ledger check``; None if it has none.

    The schema of a mode, such as ``check --list``, is named after its flag.
    """
    own = command.rpartition("--")[2]
    name = _SHARED.get(own, own.replace(" ", "-"))
    return name if name in schema_names() else None


def read_schema(name: str) -> dict[str, Any]:
    """The schema as one self-contained object, with the envelope's keys and the definitions that it uses."""
    own, common = _read(name), _read("common")["$defs"]
    parts = [common[part["$ref"].rpartition("/")[2]] for part in own.pop("allOf")]
    properties = {key: value for part in (*parts, own) for key, value in part.get("properties", {}).items()}
    required = [key for part in (*parts, own) for key in part.get("required", ())]
    whole = {**own, "required": required, "properties": properties}
    used = [*dict.fromkeys(_REFERENCE.findall(json.dumps(whole)))]
    for one in used:  # grows during the iteration
        used += [n for n in dict.fromkeys(_REFERENCE.findall(json.dumps(common[one]))) if n not in used]
    return {**whole, "$defs": {one: common[one] for one in sorted(used)}}


def empty_body(name: str) -> dict[str, Any]:
    """The required keys outside the envelope, each with its ``default`` or the empty value of its type."""
    schema = read_schema(name)

    def empty(part: dict[str, Any]) -> Any:
        if "default" in part:
            return part["default"]
        if "$ref" in part:
            return empty(schema["$defs"][part["$ref"].rpartition("/")[2]])
        if {"type": "null"} in part.get("anyOf", ()):
            return None
        if part["type"] == "object":
            return {key: empty(part["properties"][key]) for key in part.get("required", ())}
        return {"array": [], "string": "", "integer": 0, "number": 0, "boolean": False}[part["type"]]

    envelope = _read("common")["$defs"]["Envelope"]["properties"]
    return {key: empty(schema["properties"][key]) for key in schema["required"] if key not in envelope}


def _read(name: str) -> dict[str, Any]:
    text = (FOLDER / f"{name}.json").read_text(encoding="utf-8")
    schema: dict[str, Any] = json.loads(_FILE.sub('"$ref": "#', text))
    return schema
