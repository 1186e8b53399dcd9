"""Adapt a command's document to an assistant: its next steps name tools, and it is brief by default.

A result is cut down to a size that an assistant can afford, and says what is missing.
"""

import json
import math
import re
import shlex
from collections import Counter
from pathlib import Path
from typing import Any, Final

from tlaverify.frontends.mcp.request import ToolCall
from tlaverify.kernel.words import plural
from tlaverify.report.serialise import JsonObject

MAX_SECONDS: Final = 86_400
_MIN_SECONDS: Final = 20
"""The least time limit to suggest."""
_SKIPPED: Final = ("not tried", "not reached")
_TOOLS: Final = {
    "all": "check", "check": "check", "show": "show_obligation", "explain": "explain", "prove": "prove",
    "inductive": "try_invariant", "infer": "infer", "repair": "repair", "audit": "audit",
}  # fmt: skip
"""The tool for each command that has one."""
_LISTS: Final = {
    "--property": "properties", "--hint": "hints", "--assume": "assume", "--invariant": "invariants",
    "--lemma": "lemmas", "--only": "only",
}  # fmt: skip
_VALUES: Final = {
    "--spec": "specification",
    "--types": "types",
    "--config": "configuration",
    "--init": "init",
    "--next": "next",
    "--cinit": "cinit",
}
_MENTION: Final = re.compile(rf"\bverify ({'|'.join(_TOOLS)})\b")
_SAVE: Final = "call the tool again with verbose = true, and save the text of the proof"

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


def name_tool(schema: str) -> str:
    """The tool whose results have this schema."""
    return _TOOLS.get(schema, schema.replace("-", "_"))


def for_assistant(document: JsonObject, call: ToolCall, verbose: bool, seconds: float) -> JsonObject:
    """The result of a call with the time limit ``seconds``.  It still fits the command's schema."""
    steps = [step for step in (_tool_step(step, call, verbose) for step in document["next"]) if step]
    texts = {key: document.get(key) for key in ("proof", "draft") if call.arguments.get("proof_file")}
    if document["interrupted"]:
        steps = [step for step in steps if "more time" not in step["text"]]
        steps.insert(len(steps) if call.schema == "inductive" else 0, _repeat_step(call, seconds))
    elif any(texts.values()):
        todo = "check that file" if texts["proof"] else "prove its open lemmas, and call this tool again"
        text = f"save {'proof' if texts['proof'] else 'draft'} as {call.arguments['proof_file']}; then {todo}"
        steps.append({"text": text, "command": None})
    adapted = document | {"next": steps}
    if verbose:
        return adapted
    if call.schema == "inductive":
        return _shorten_table(_with_findings_only(adapted)) | texts
    return shorten(_without_proof_texts(adapted) if call.schema == "infer" else adapted)


def _repeat_step(call: ToolCall, seconds: float) -> JsonObject:
    limit = min(max(math.ceil(2 * seconds), _MIN_SECONDS), MAX_SECONDS)
    return _same_call(f"call again with time_limit = {limit}", call, time_limit=limit)


def _same_call(text: str, call: ToolCall, **more: Any) -> JsonObject:
    given = {name: value for name, value in call.arguments.items() if value not in (None, "", (), [])}
    return {"text": text, "command": None, "tool": name_tool(call.schema), "arguments": given | more}


def _with_findings_only(table: JsonObject) -> JsonObject:
    """Keep the false and the open cells, with new counterexamples first.  Skipped cells are only counted."""
    rows, names = [], set()
    for row in table["conjuncts"]:
        names |= {f"{row['name']}/{cell['column']}" for cell in row["cells"]}
        found = (c for c in row["cells"] if c["counterexample"] or c["reason"] not in ("", *_SKIPPED))
        if (cells := sorted((cell | {"next": None} for cell in found), key=_rank_cell)) or row["false"]:
            rows.append(row | {"cells": cells})
    rows.sort(key=lambda row: -1 if row["false"] else _rank_cell(row["cells"][0]))
    counts = Counter(entry["reason"] for entry in table["not_checked"] if entry["id"] in names)
    left = [{"id": plural(count, "cell"), "reason": reason} for reason, count in counts.items()]
    left += (entry for entry in table["not_checked"] if entry["id"] not in names)
    return table | {"conjuncts": rows, "not_checked": left, "lemmas": [], "proof": None, "draft": None}


def _shorten_table(table: JsonObject) -> JsonObject:
    """If the details of some cells must go, the summary still names them all."""
    short = shorten(table)
    if _name_cells(short) == _name_cells(table):
        return short
    summary = f"{table['summary']}; false or open: {_name_cells(table)}"
    return shorten(table | {"summary": summary}) | {"summary": summary}


def _name_cells(table: JsonObject) -> str:
    """``Mutex/Enter, TypeOK/{Enter, Exit}``."""
    rows = ((row["name"], [cell["column"] for cell in row["cells"]]) for row in table["conjuncts"])
    return ", ".join(f"{n}/{{{', '.join(own)}}}" if own[1:] else f"{n}/{own[0]}" for n, own in rows if own)


def _rank_cell(cell: JsonObject) -> int:
    return 2 if cell["counterexample"] is None else int(not cell["counterexample"]["new"])


def _without_proof_texts(value: Any) -> Any:
    if isinstance(value, list):
        return [_without_proof_texts(item) for item in value]
    if not isinstance(value, dict):
        return value
    if value.keys() >= {"text", "obligations", "unproved"}:
        return value | {"text": ""}
    # A trace has the user's own keys, which must not be mistaken for those of a proof.
    nested = ("proof", "answers", "checks", "temporal")
    return {key: _without_proof_texts(item) if key in nested else item for key, item in value.items()}


def _tool_step(step: JsonObject, call: ToolCall, verbose: bool) -> JsonObject | None:
    """The suggestion with a tool in place of its command; None if the result already has what it suggests."""
    text, command = step["text"], step["command"] or ""
    words, text = shlex.split(command), text.replace("--lemma FORMULA", "another entry in lemmas")
    if "--write" in words and call.schema == "inductive":
        file = f"{call.arguments['path'].removesuffix('.tla')}Inductive.tla"
        again = _same_call(f"{text}: call again with proof_file = {file}", call, proof_file=file)
        return None if call.arguments.get("proof_file") else again
    if "--write" in words and call.schema == "infer":
        return None if verbose else {"text": _SAVE, "command": None}
    if "--write" in words and call.schema in ("repair", "prove"):
        return {"text": "apply the result to the module yourself", "command": None}
    if "--budget" in words:
        return {"text": f"{text}: raise the budget setting, and restart the server", "command": None}
    if len(words) < 2 or words[1] not in _TOOLS:
        return step | {"text": _MENTION.sub(lambda found: f"the tool {_TOOLS[found[1]]} for", text)}
    tool = _TOOLS[words[1]]
    text = text.replace(command, f"the tool {tool}")
    return {"text": text, "command": None, "tool": tool, "arguments": _arguments(words[2:], call)}


def _arguments(words: list[str], call: ToolCall) -> JsonObject:
    """The arguments of a tool for the words of a command line."""
    arguments: JsonObject = {}
    rest = iter(words)
    for word in rest:
        if word in _LISTS:
            arguments.setdefault(_LISTS[word], []).append(next(rest, ""))
        elif word in _VALUES:
            arguments[_VALUES[word]] = next(rest, "")
        elif word == "--fixed-constants":
            arguments["fixed_constants"] = True
        elif word.endswith(".tla"):
            arguments["path"] = word
        elif "!" in word:
            module = Path(call.arguments["path"]).with_name(f"{word.partition('!')[0]}.tla")
            arguments |= {"path": str(module), "selector": word}
    if call.arguments.get("text") and Path(arguments.get("path", "")) == Path(call.arguments["path"]):
        arguments["text"] = call.arguments["text"]  # the file has another one
    return arguments


def shorten(document: JsonObject) -> JsonObject:
    """The document if it is small enough.  Else a part of it, whose key ``shortened`` names the cuts."""
    version = document
    for entries, characters in _LIMITS:
        if _measure(version) < MAX_BYTES:
            break
        cutter = _Cutter(entries, characters)
        version = cutter.cut("", document) | {"shortened": {"keys": sorted(cutter.keys), "hint": _HINT}}
    return version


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
