"""A stale PlusCal translation fails a check, unless the settings say that it was edited on purpose."""

from pathlib import Path
from typing import Final

from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.models.states.tlc.project import is_edited_translation
lazy from tlaverify.language.semantics.program import Program
lazy from tlaverify.language.semantics.translations import translation_warnings

_ALLOW: Final = "if the translation was edited on purpose, add the module to the edited_translations setting"


def judge_staleness(warning: Diagnostic) -> Diagnostic:
    """Make the warning about a stale translation an error or a note; leave any other as it is.

    The caches keep the warning, so no cached result depends on the setting.
    """
    if warning.code != "stale-translation":
        return warning
    if is_edited_translation(Path(warning.annotations[0].place.path)):
        message = "the results are about the edited translation, not about this algorithm"
        return Diagnostic(warning.code, message, warning.annotations[:1], "note")
    return replace(warning, severity="error", hints=(*warning.hints, _ALLOW))


def require_current_translations(program: Program) -> None:
    """Raises DiagnosticError if one of the modules has a stale translation."""
    if errors := [d for d in map(judge_staleness, translation_warnings(program)) if d.severity == "error"]:
        raise DiagnosticError(errors)
