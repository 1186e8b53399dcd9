"""The envelope that all JSON documents share (docs/json.md)."""

import json
import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Annotated, Any, Final, Literal

from msgspec import Struct

from tlaverify.check.session.exits import Exit
from tlaverify.check.session.files import shown_place
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.report.serialise import OPTIONAL, JsonObject, serialise
lazy from tlaverify.report.schemas import empty_body

FORMAT: Final = 2
"""The number in ``format``.  It changes if a key is removed or changes its meaning, not if one is added."""
REVISION: Final = 1
"""Counts the other changes of the schemas since ``FORMAT`` changed.  Their ``$comment`` has both numbers."""

INTERRUPTED: Final = "interrupted"
"""The reason of an unanswered question after Ctrl-C, a cancellation or a time limit."""

_MAX_NEXT: Final = 10
"""A failing module has a suggestion for each step, but a reader acts on the first few."""
_FALLBACKS: Final = {
    Exit.INTERRUPTED: "retry the unchecked parts, with more time or a smaller selection",
    Exit.NOTHING: "name a module, a theorem or a model that exists",
}
_COMMAND: Final = re.compile(
    r"(?<![\w-])verify (?:ledger )?[a-z]+(?: (?:'[^']*'|\"'\"|[^\s'])++)*?"
    r"(?= (?:shows|looks|finds|searches|writes|makes|accepts|checks) )"
)
"""A command in a sentence of ``session.suggestions``: it ends before the sentence's verb."""


@dataclass(frozen=True, slots=True)
class Suggestion:
    """A suggestion.  ``command`` is a shell command; it is None if the suggestion is an edit."""

    text: str
    command: str | None = None


class Document(Struct, frozen=True):
    """The result of a command for programs.

    schema       the name of its schema in ``report/schemas``.
    body         the command's own keys: the record that ``tools/json_schemas.py`` lists for the schema.
    next         what to do next, the most useful suggestion first.
    not_checked  each thing that was asked for and has no answer, with the reason.
    timed_out    whether a time limit has interrupted the command.  ``exit`` is then that of what is known.
    unanswered   whether it has ended without results.  The required keys that ``body`` lacks are then empty.
    """

    schema: str
    exit: Exit
    body: Any
    diagnostics: tuple[Diagnostic, ...] = ()
    next: tuple[Suggestion, ...] = ()
    not_checked: tuple[tuple[str, str], ...] = ()
    timed_out: bool = False
    unanswered: bool = False

    def as_object(self) -> JsonObject:
        """The JSON object.  Errors in the input come first among the next steps."""
        mend = (text for d in self.diagnostics if d.severity == "error" for text in _remedies(d))
        steps = [*dict.fromkeys((*next_steps(mend), *self.next))][:_MAX_NEXT]
        if not steps and self.exit in _FALLBACKS:
            steps = [Suggestion(_FALLBACKS[self.exit])]
        if not steps and self.timed_out:
            steps = [Suggestion(_FALLBACKS[Exit.INTERRUPTED])]
        envelope = Envelope(
            format=FORMAT,
            schema=self.schema,
            exit=self.exit,
            interrupted=self.exit is Exit.INTERRUPTED or self.timed_out,
            diagnostics=self.diagnostics,
            next=steps,
            not_checked=[UnansweredJson(name, why) for name, why in dict.fromkeys(self.not_checked)],
        )
        plain: JsonObject = serialise(envelope)
        if self.unanswered:
            plain |= empty_body(self.schema)
        plain |= serialise(self.body) or {}
        if "run" in plain:  # an error after the run may have changed the exit code
            plain["run"]["exit"] = int(self.exit)
        return plain


class UnansweredJson(Struct, frozen=True):
    id: str
    reason: str


@dataclass(frozen=True, slots=True)
class NextStepJson(Suggestion):
    """A next step.

    command    a shell command; null if the step is an edit.
    tool       only from the MCP server: the tool to call.
    arguments  the arguments of that tool.
    """

    tool: str | None = field(default=None, metadata=OPTIONAL)
    arguments: JsonObject | None = field(default=None, metadata=OPTIONAL)


class ShortenedJson(Struct, frozen=True):
    """Only from the MCP server: the keys whose values were cut."""

    keys: Sequence[str]
    hint: str


@dataclass(frozen=True, slots=True)
class Envelope:
    """The keys of every document.

    interrupted  whether Ctrl-C, a cancellation or a time limit ended the work.
    diagnostics  errors and warnings about the input.
    next         what to do next, the most useful step first.
    not_checked  everything that was asked for and has no answer.
    """

    format: Annotated[int, Literal[FORMAT]]
    schema: str
    exit: Exit
    interrupted: bool
    diagnostics: Sequence[Diagnostic]
    next: Sequence[Annotated[Suggestion, NextStepJson]]
    not_checked: Sequence[UnansweredJson]
    shortened: ShortenedJson | None = field(default=None, metadata=OPTIONAL)


def _remedies(error: Diagnostic) -> tuple[str, ...]:
    """The error's hints; without any, a request to correct it."""
    if error.hints or error.code == "interrupted":
        return error.hints
    places = (f" at {shown_place(a.place)}" for a in error.annotations)
    return (f"correct the error{next(places, '')}: {error.message}",)


def unanswered_document(
    schema: str, code: Exit, diagnostics: Iterable[Diagnostic], asked: Iterable[str], known: object = None
) -> Document:
    """The document of a command that ended without results.  It has all required keys.

    known  a record with the values of some keys; the others are empty.
    """
    problems = tuple(diagnostics)
    interrupted = code is Exit.INTERRUPTED or any(d.code == "interrupted" for d in problems)
    why = INTERRUPTED if interrupted else next((d.message for d in problems), "an error")
    return Document(
        schema,
        exit=code,
        body=known,
        diagnostics=problems,
        not_checked=tuple((name, why) for name in asked),
        unanswered=True,
    )


def next_steps(sentences: Iterable[str]) -> tuple[Suggestion, ...]:
    """Turn hints into next steps.

    >>> next_steps(["hint: verify prove 'M!T' looks for a proof"])
    (Suggestion(text="verify prove 'M!T' looks for a proof", command="verify prove 'M!T'"),)
    """
    texts = (sentence.removeprefix("hint: ") for sentence in sentences)
    return tuple(Suggestion(text, found[0] if (found := _COMMAND.search(text)) else None) for text in texts)


def to_json(value: object) -> str:
    """Indented JSON in ASCII, which every terminal and pipe can handle."""
    return json.dumps(value, indent=2, ensure_ascii=True)
