"""Read formulas from the command line in the scope of a module."""

from collections.abc import Mapping, Sequence
from pathlib import Path

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError, error_at
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.language.semantics.program import Program
from tlaverify.language.semantics.scope import Defined


def extend_module(
    workspace: Workspace,
    file: Path | None,
    roots: Sequence[Path],
    given: Sequence[tuple[str, str, str]],
    extends: Sequence[str],
) -> Program:
    """Load a new module that extends the one in ``file``, if any, and others.  Raises DiagnosticError.

    given  for each formula, its flag, the beginning of its unit such as ``ASSUME Name ==``, and its text.
    """
    path = Path("Expression.tla") if file is None else file.with_name(f"{file.stem}_with.tla")
    extended = [*extends] if file is None else [file.stem, *extends]
    lines = [f"---- MODULE {path.stem} ----", f"EXTENDS {', '.join(extended)}"]
    begins: dict[int, str] = {}
    for flag, head, formula in given:
        if (shown := formula.encode("utf-8", "replace").decode()) != formula:
            raise error_at("usage", f"{flag} {shown.lstrip()}: the formula is not UTF-8 text")
        begins[len(lines) + 1] = f"{flag} {formula.lstrip()}"
        lines += [head, *(f"  {line}" for line in formula.split("\n"))]
    text = "\n".join([*lines, "===="])
    wider = workspace.change(path, text, (path.parent, *roots))
    if wider.program is None:
        raise DiagnosticError([_on_command_line(d, path, begins) for d in wider.diagnostics[:1]])
    found = wider.program.main
    if [unit.span.line for unit in found.node.units] != [*begins] or found.node.span.end_line <= len(lines):
        hint = "give each formula its own flag"
        message = "a formula contains an ASSUME, a definition, or the end of a module"
        raise error_at("usage", message, hints=(hint,))
    return wider.program


def read_expressions(
    workspace: Workspace,
    file: Path | None,
    roots: Sequence[Path],
    given: Sequence[tuple[str, str]],
    extends: Sequence[str] = (),
) -> tuple[Program, list[Term]]:
    """Like ``extend_module``, for pairs of a flag and an expression.  Also returns their terms."""
    names = [f"CommandLine{number}_" for number, _ in enumerate(given)]
    units = [(flag, f"{name} ==", text) for name, (flag, text) in zip(names, given, strict=True)]
    program = extend_module(workspace, file, roots, units, extends)
    entries = map(program.main.scope.lookup, names)
    return program, [entry.definition.body for entry in entries if isinstance(entry, Defined)]


def _on_command_line(diagnostic: Diagnostic, path: Path, begins: Mapping[int, str]) -> Diagnostic:
    """Rewrite a diagnostic for a formula of the command line: quote the formula, which is in no file.

    begins  for each formula, the line of the generated module on which it begins.
    """
    line = next((a.place.line for a in diagnostic.annotations[:1] if Path(a.place.path) == path), 0)
    said = [formula for first, formula in begins.items() if first <= line]
    if not said:
        return diagnostic
    message = diagnostic.message.replace("unexpected ====: the text before it", "it")
    return replace(diagnostic, code="usage", message=f"{said[-1]}: {message}", annotations=())
