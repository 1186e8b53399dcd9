"""``verify eval EXPRESSION [MODULE.tla]``: print the value of a constant expression."""

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from tlaverify.api.documents.short import ValueJson
from tlaverify.api.evaluating import evaluate_text
from tlaverify.check.session.exits import Exit
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.config import read_settings
from tlaverify.frontends.cli.flags import Flags, ModelFlags
from tlaverify.frontends.cli.output.console import make_console
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.models.evaluate.values import to_text
from tlaverify.report.document import Document


@dataclass(frozen=True, slots=True)
class EvalFlags(ModelFlags, Flags):
    UNLISTED = ("init", "next", "cinit", "keywords", "no_deadlock", "expect_violation")


def verify_eval(words: Sequence[str], flags: EvalFlags) -> int:
    """Print the value of a constant expression.

    With a module, the expression may use its definitions and the constants of its TLC model. Without one, it
    may use the standard modules. Put -- before an expression that begins with a minus.
    """
    if not 1 <= len(words) <= 2 or not all(word.endswith(".tla") for word in words[1:]):
        raise UsageProblem(
            "give one expression, and perhaps a module", "quote it: verify eval '1 + 2' Spec.tla"
        )
    settings = read_settings(flags.settings())
    file = Path(words[1]) if words[1:] else None
    value, remarks = evaluate_text(words[0], file, flags.record(), settings.roots)
    if settings.output_format == "json":
        return reply(Document("eval", Exit.PROVED, ValueJson(to_text(value)), tuple(remarks)))
    console = make_console(True, settings.quiet, settings.color)  # only the value goes to the standard output
    console.diagnostics(remarks)
    console.document(to_text(value))
    return Exit.PROVED
