"""Read the lemmas of the command line: ``Name == formula``, or a formula alone."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Final

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.induction.problem.fresh_names import is_keyword
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.language.semantics.program import ModuleInfo

_NAMED: Final = re.compile(r"(\s*([A-Za-z]\w*)\s*==)(?!=)")


def split_lemma(text: str) -> tuple[str, str]:
    """The name, which may be empty, and the formula. The formula keeps its columns."""
    named = _NAMED.match(text)
    return (named[2], re.sub(r"\S", " ", named[1]) + text[named.end() :]) if named else ("", text)


def require_new_names(lemmas: Sequence[str], module: ModuleInfo, workspace: Workspace) -> None:
    """Raise DiagnosticError if a proof module that extends ``module`` cannot define a lemma's name."""
    seen: set[str] = set()
    for text in lemmas:
        if not (name := split_lemma(text)[0]):
            continue
        hint = "give the lemma another name"
        if is_keyword(name):
            why = "is a keyword"
        elif module.scope.lookup(name) is not None:
            why, hint = "already has a meaning", f"equality is written =; for a definition, {hint}"
        elif workspace.read_library("TLAPS").scope.lookup(name) is not None:
            why = "is defined in module TLAPS, which the proof extends"
        elif name in seen:
            why = "is the name of an earlier lemma"
        else:
            seen.add(name)
            continue
        raise DiagnosticError([Diagnostic("usage", f"--lemma {text}: {name} {why}", hints=(hint,))])
