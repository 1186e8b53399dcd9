"""Warn of text that we accept, although SANY rejects it, warns of it or ignores it."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from tlaverify.kernel.diagnostic import Diagnostic, warn_of
from tlaverify.kernel.sequent import Place, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Level, is_builtin_of
from tlaverify.language.semantics.clashes import TWO_MEANINGS
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.name_errors import ambiguous_name
from tlaverify.language.semantics.program import ModuleInfo, Program
from tlaverify.language.semantics.redefinitions import list_redefinitions
from tlaverify.language.semantics.scope import Ambiguous
from tlaverify.language.syntax.blank import appended_modules, blank

_SANY: Final = "tlapm accepts this, but SANY and TLC reject it"
_TOKEN: Final = re.compile(
    r"\(\*|\*\)|\\\*|\b(?:THEOREM|LEMMA|PROPOSITION|COROLLARY)\b(?:\s+(\w+)(?=\s*==))?"
)


def tolerated_text(program: Program) -> Iterator[Diagnostic]:
    """The warnings for the main module's file, and for each file that is named unlike its module."""
    for module in program.modules.values():
        if module.header is not None:
            message = (
                f"the file {Path(module.path).name} holds module {module.header}; it is read as {module.name}"
            )
            yield warn_of("module-name", message, module.place, _SANY, f"rename the module to {module.name}")
    for entry in program.main.scope.names.values():
        if isinstance(entry, Ambiguous) and entry.reason == TWO_MEANINGS:
            (error,) = ambiguous_name(entry, program.main.place).diagnostics
            yield replace(error, severity="warning", notes=("the name cannot be used in this module",))
    for module in program.main.in_file:
        for _, error in list_redefinitions(module):
            yield replace(error, severity="warning", notes=(_SANY,))
        yield from _mixed_levels(module)
    yield from _theorems_after_the_end(program.main)


def _mixed_levels(module: ModuleInfo) -> Iterator[Diagnostic]:
    for theorem in module.theorems:
        goal = theorem.opened.goal if isinstance(theorem.opened, Sequent) else theorem.opened
        if not is_builtin_of(goal, ("/\\", "\\/", "=>", "<=>")):
            continue
        if {Level.ACTION, Level.TEMPORAL} <= {level_of(part, module.definitions) for part in goal.args}:
            message = f"`{goal.op.name}` joins a temporal formula and an action"
            yield warn_of("level", message, module.source.place(theorem.node.statement.span), _SANY)


def _theorems_after_the_end(module: ModuleInfo) -> Iterator[Diagnostic]:
    """Warn of the first theorem that is in no module and in no comment."""
    source, end = module.source, module.node.span.end_line
    lines = dict(enumerate(source.text.split("\n")[end - 1 :], end))
    for _, text in appended_modules(source) if any("MODULE" in line for line in lines.values()) else ():
        used = [n for n, line in enumerate(blank(text).text.split("\n"), 1) if line.strip()]
        lines = {n: line for n, line in lines.items() if not used[0] <= n <= used[-1]}
    depth = 0
    for number, line in lines.items():
        for token in _TOKEN.finditer(line):
            if token[0] == "(*":
                depth += 1
            elif token[0] == "*)":
                depth = max(depth - 1, 0)
            elif depth == 0 and token[0] == "\\*":
                break
            elif depth == 0:
                name = f"theorem {token[1]}" if token[1] else "this theorem"
                place = Place(source.path, number, token.start() + 1, number, token.end() + 1)
                message = f"{name} and the text after it are not checked: the module ends in line {end}"
                hint = "move the ==== below it, or put it into a comment"
                yield warn_of("unread-module", message, place, hint=hint)
                return
