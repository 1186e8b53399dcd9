"""Add assumptions and hints from the command line or a TLC configuration to a module."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Final

from tlaverify.infer.problem.fresh_names import unused_name
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.term import Term
from tlaverify.semantics.program import ModuleInfo
from tlaverify.semantics.scope import Defined
from tlaverify.session.workspace import Workspace

_FINITE: Final = ("Cardinality", "IsFiniteSet")
_NUMBERS: Final = {"Nat": "Naturals", "Int": "Integers"}
"""The modules of the sets that an assumption from a TLC configuration may mention."""


@dataclass(frozen=True, slots=True)
class Additions:
    """What was added to a module.

    module   the name of the original module.
    assumed  for each added assumption, its name and its origin: ``--assume`` or a TLC configuration.
    hints    the added predicates.
    extends  the standard modules that the additions need.
    """

    module: str = ""
    assumed: Mapping[str, str] = field(default_factory=dict)
    hints: tuple[Term, ...] = ()
    extends: tuple[str, ...] = ()


def open_module(
    workspace: Workspace, file: Path, roots: Sequence[Path], assumed: Sequence[str], hints: Sequence[str],
    told: Sequence[str] = (), teller: str = "",
) -> tuple[ModuleInfo, Additions]:
    """The module in ``file``.  If there are additions, the result is a module that extends it and contains
    them.

    assumed, hints  formulas in the module's scope, from the command line.
    told            further assumptions; ``teller`` is their origin.

    Raises DiagnosticError for a module or formula that cannot be read.
    """
    snapshot = workspace.snapshot(file, roots)
    if snapshot.program is None:
        raise DiagnosticError(snapshot.diagnostics)
    module = snapshot.program.main
    if not assumed and not hints and not told:
        return module, Additions(module.name)
    extends: tuple[str, ...] = ()
    if any(w in text for w in _FINITE for text in (*assumed, *told, *hints)):
        extends = ("FiniteSets",)
    words = {word for text in told for word in re.findall(r"\w+", text)}
    extends += tuple(m for name, m in _NUMBERS.items() if name in words and module.scope.lookup(name) is None)
    name, taken = f"{module.name}_with", module.scope.names
    formulas = (*assumed, *told)
    names = tuple(unused_name(f"Assumed{i}", taken) for i in range(1, len(formulas) + 1))
    own = tuple(unused_name(f"Hint{i}", taken) for i in range(1, len(hints) + 1))
    lines = [f"---- MODULE {name} ----", f"EXTENDS {', '.join([module.name, *extends])}"]
    begins: dict[int, str] = {}
    given = [("--assume", f"ASSUME {n} ==", f) for n, f in zip(names, formulas, strict=True)]
    given += [("--hint", f"{n} ==", f) for n, f in zip(own, hints, strict=True)]
    for flag, head, formula in given:
        begins[len(lines) + 1] = f"{flag} {formula}"
        lines += [head, *(f"  {line}" for line in formula.split("\n"))]
    text = "\n".join([*lines, "===="])
    wider = workspace.change(file.with_name(f"{name}.tla"), text, (file.parent, *roots))
    if wider.program is None:
        raise DiagnosticError([_told(d, begins) for d in wider.diagnostics[:1]])
    found = wider.program.main
    bodies = [found.exports[n] for n in own]
    terms = tuple(b.definition.body for b in bodies if isinstance(b, Defined))
    said = dict(zip(names, (*("--assume" for _ in assumed), *(teller for _ in told)), strict=True))
    return found, Additions(module.name, said, terms, extends)


def _told(diagnostic: Diagnostic, begins: Mapping[int, str]) -> Diagnostic:
    """A diagnostic for a formula of the command line.  It repeats the formula, because that has no place in a
    file.

    begins  for each formula, the line of the generated module on which it begins.
    """
    line = diagnostic.annotations[0].place.line if diagnostic.annotations else 0
    said = [formula for first, formula in begins.items() if first <= line]
    if not said:
        return diagnostic
    message = diagnostic.message.replace("unexpected ====: what stands before it", "it")
    return replace(diagnostic, message=f"{said[-1]}: {message}", annotations=())
