"""The Sphinx extension of ``make docs``: the generated reference, and syntax highlighting for TLA+."""

import inspect
import re
from collections.abc import Iterator
from typing import Any, ClassVar

import typer
from pygments.lexer import RegexLexer, words
from pygments.token import Comment, Keyword, Name, Number, Operator, String, Text

from tlaverify import api
from tlaverify.frontends.cli.main import build_app

COMMANDS_PLACEHOLDER = "<!-- make docs inserts the commands here -->"
API_PLACEHOLDER = "<!-- make docs inserts the Python interface here -->"
DOCSTRING_FIELD = re.compile(r"^(\w+(?:, \w+)*) {2,}(?=\S)")
KEYWORDS = (
    "ASSUME AXIOM BY CASE CHOOSE CONSTANT CONSTANTS DEF DEFINE DOMAIN ELSE ENABLED EXCEPT EXTENDS HIDE IF IN "
    "INSTANCE LEMMA LET MODULE NEW OBVIOUS OMITTED PICK PROVE QED RECURSIVE SUBSET SUFFICES THEN THEOREM "
    "UNCHANGED UNION USE VARIABLE VARIABLES WITH "
    "CHECK_DEADLOCK CONSTRAINT INIT INVARIANT NEXT PROPERTY SPECIFICATION"
)


class TlaLexer(RegexLexer):  # type: ignore[misc]
    """Highlights TLA+ modules and TLC configurations.  Pygments has no lexer for either."""

    tokens: ClassVar = {
        "root": [
            (r"\\\*.*|\(\*[\s\S]*?\*\)|-{4,}|={4,}", Comment),
            (r'"[^"]*"', String),
            (r"<\d+>\w*\.?", Name.Label),
            (words(KEYWORDS.split(), suffix=r"\b"), Keyword),
            (r"(TRUE|FALSE|BOOLEAN|\d+)\b", Number),
            (r"\w+(?=(\([\w, ]*\))? +==)", Name.Function),
            (r"\\[A-Za-z]+|/\\|\\/", Operator.Word),
            (r"\w+|[\s\S]", Text),
        ]
    }


def command_sections(command: Any, path: str) -> Iterator[str]:
    """Yield the Markdown lines for a typer command or group.  ``path`` is its name, such as "verify all"."""
    if subcommands := getattr(command, "commands", None):
        for name, subcommand in sorted(subcommands.items()):
            yield from command_sections(subcommand, f"{path} {name}")
        return
    context = typer.Context(command, info_name=path)
    yield f"## {path}\n\n```text\n{path} {' '.join(command.collect_usage_pieces(context))}\n```\n"
    yield f"{_escaped(inspect.cleandoc(command.help))}\n\n| Argument or option | Meaning |\n|---|---|"
    for parameter in command.params:
        if record := parameter.get_help_record(context):
            name = re.sub(r" <(list\[\w+\]|str)>", "", record[0]).replace("|", r"\|")
            yield f"| `{name}` | {_escaped(record[1])} |"
    yield ""


def _escaped(text: str) -> str:
    return re.sub(r"([\\*_<>|\[\]])", r"\\\1", text)


def api_sections() -> Iterator[str]:
    """Yield an autodoc directive for each public name.  ``automodule`` would miss the lazy imports."""
    yield "```{eval-rst}\n.. currentmodule:: tlaverify.api\n"
    for name in sorted(api.__all__, key=lambda name: (name[0].isupper(), name)):
        yield f".. auto{'class' if inspect.isclass(getattr(api, name)) else 'function'}:: {name}\n"
    yield "```"


def insert_reference(app: Any, page: str, source: list[str]) -> None:
    """Replace the placeholders in a page with the generated reference."""
    if COMMANDS_PLACEHOLDER in source[0]:
        sections = command_sections(typer.main.get_command(build_app()), "verify")
        source[0] = source[0].replace(COMMANDS_PLACEHOLDER, "\n".join(sections))
    if API_PLACEHOLDER in source[0]:
        source[0] = source[0].replace(API_PLACEHOLDER, "\n".join(api_sections()))


def list_fields(app: Any, kind: str, name: str, value: object, options: object, lines: list[str]) -> None:
    """Turn a docstring's aligned rows of the form ``name  meaning`` into a bullet list."""
    in_list = False
    for number, line in enumerate(lines):
        if field := DOCSTRING_FIELD.match(line):
            lines[number] = f"- **{field[1]}**: {line[field.end() :]}"
        elif in_list and line:
            lines[number] = f"  {line.lstrip()}"
        in_list = bool(field or (in_list and line))


def elide_defaults(
    app: Any, kind: str, name: str, value: object, options: object, signature: str | None, result: str | None
) -> tuple[str | None, str | None]:
    """Show ``...`` for a default without a source form, such as ``<factory>``.  Sphinx cannot parse those."""
    return signature and re.sub(r"<\w[^,]*>", "...", signature), result


def setup(app: Any) -> None:
    """Register the extension with Sphinx."""
    app.add_lexer("tla", TlaLexer)
    app.add_lexer("cfg", TlaLexer)
    app.connect("source-read", insert_reference)
    app.connect("autodoc-process-docstring", list_fields)
    app.connect("autodoc-process-signature", elide_defaults)
