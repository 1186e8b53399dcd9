"""Find the theorems that a change of their module does not affect."""

import hashlib
import json
import os
import re
from collections.abc import Iterator
from itertools import accumulate
from pathlib import Path

from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.program import ModuleInfo, NestedUnit, Program, TheoremUnit
from tlaverify.language.syntax import ast


def unchanged_theorems(before: Program, now: Program) -> frozenset[str]:
    """The ids of the theorems whose obligations are unchanged, with their places in the text.

    Everything that they could use is unchanged: other modules, earlier definitions and statements, and their
    own lines.  Changes in other proofs do not matter.
    """
    if _imported_modules(before) != _imported_modules(now):
        return frozenset()
    return frozenset(_unchanged(before.main, now.main))


def theorem_keys(program: Program) -> dict[str, str]:
    """Digests by which another process can tell that a theorem of the main module is unchanged, by id.

    A digest covers all other files, the module's text without its other proofs, and the places of the units
    up to the theorem.
    """
    main, text = program.main, program.main.source.text
    shares_file = any(m is not main and m.path == main.path for m in program.modules.values())
    if program.refused or shares_file:  # an edit moves the facts of an appended module
        return {}
    starts = [0, *accumulate(len(line) + 1 for line in text.split("\n"))]
    proofs, rest, end = {}, [], 0
    for theorem in main.theorems:
        if theorem.node.proof is not None:
            span = theorem.node.proof.span
            begin = starts[span.line - 1] + span.column - 1
            rest.append(text[end:begin])
            end = starts[span.end_line - 1] + span.end_column - 1
            proofs[theorem.id] = text[begin:end]
    if any(
        re.search(r"--(algorithm|fair)|BEGIN TRANSLATION|END TRANSLATION|options", p) for p in proofs.values()
    ):
        return {}  # a comment in a proof may be input for the PlusCal translator
    others = [(str(path), state) for path, state in program.states.items() if path != Path(main.path)]
    before = hashlib.sha256(json.dumps([others, os.path.realpath(main.path), *rest, text[end:]]).encode())
    keys = {}
    for unit in main.units:
        before.update(f" {unit.place.line}:{unit.place.column}".encode())
        if isinstance(unit, TheoremUnit) and unit.id in proofs:
            own = json.dumps([before.hexdigest(), proofs[unit.id]])
            keys[f"{main.name}!{unit.id}"] = hashlib.sha256(own.encode()).hexdigest()
    return keys


def _imported_modules(program: Program) -> dict[str, ModuleInfo]:
    """All modules except the main module. Two entries are equal only if they come from the same parse."""
    return {name: info for name, info in program.modules.items() if info is not program.main}


def _unchanged(before: ModuleInfo, now: ModuleInfo) -> Iterator[str]:
    old = before.node
    new = now.node
    if (old.name, old.extends) != (new.name, new.extends):
        return
    old_lines = before.source.text.split("\n")
    new_lines = now.source.text.split("\n")
    named = {id(node): names for node, names in _theorems(now)}
    for was, unit in zip(old.units, new.units, strict=False):
        here = slice(unit.span.line - 1, unit.span.end_line)
        if was.span == unit.span and old_lines[here] == new_lines[here] and was == unit:
            yield from named.get(id(unit), ())
        elif not _states_the_same(was, unit):
            return


def _theorems(module: ModuleInfo) -> Iterator[tuple[ast.Unit, tuple[str, ...]]]:
    """Each theorem's node with its id, and each nested module's node with the ids of all its theorems."""
    for unit in module.units:
        if isinstance(unit, TheoremUnit):
            yield unit.node, (f"{module.name}!{unit.id}",)
        elif isinstance(unit, NestedUnit):
            yield unit.module.node, tuple(name for _, names in _theorems(unit.module) for name in names)


def _states_the_same(was: ast.Unit, unit: ast.Unit) -> bool:
    """Whether only the proof of a theorem has changed.  Those that cite it know it by where it begins."""
    if not isinstance(was, ast.Theorem) or not isinstance(unit, ast.Theorem):
        return False
    is_in_place = (was.span.line, was.span.column) == (unit.span.line, unit.span.column)
    return is_in_place and replace(was, proof=None) == replace(unit, proof=None)
