"""Adapt a command's document to an assistant: its next steps name tools, and it is brief by default."""

from __future__ import annotations

import re
import shlex
from pathlib import Path
from typing import Any, Final

from tlaverify.frontends.mcp.request import ToolCall
from tlaverify.report.serialise import JsonObject

_TOOLS: Final = {
    "all": "check", "check": "check", "show": "show_obligation", "explain": "explain", "prove": "prove",
    "inductive": "try_invariant", "infer": "infer", "repair": "repair", "audit": "audit",
}  # fmt: skip
"""The tool for each command that has one."""
_LISTS: Final = {
    "--property": "properties", "--hint": "hints", "--assume": "assume", "--invariant": "invariants",
    "--lemma": "lemmas",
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


def for_assistant(document: JsonObject, call: ToolCall, verbose: bool) -> JsonObject:
    """The result of the call.  It still fits the command's schema."""
    steps = (_tool_step(step, call, verbose) for step in document["next"])
    adapted = document | {"next": [step for step in steps if step is not None]}
    if verbose:
        return adapted
    if call.schema == "inductive":
        rows = [
            row | {"cells": [cell for cell in row["cells"] if cell["status"] != "proved"]}
            for row in adapted["conjuncts"]
        ]
        return adapted | {"conjuncts": rows, "proof": None}
    brief: JsonObject = _without_proof_texts(adapted) if call.schema == "infer" else adapted
    return brief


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
    words = shlex.split(command)
    if "--write" in words and call.schema in ("infer", "inductive"):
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
        elif word.endswith(".tla"):
            arguments["path"] = word
        elif "!" in word:
            module = Path(call.arguments["path"]).with_name(f"{word.partition('!')[0]}.tla")
            arguments |= {"path": str(module), "selector": word}
    return arguments
