"""The last repair of a generated module: replace generated theorems that still fail by newly found ones."""

from __future__ import annotations

from collections.abc import Callable, Sequence, Set

from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.syntax import ast
from tlaverify.search.repair.generate import add_theorem
from tlaverify.search.repair.statements import collect_names, index_units, reach_names
from tlaverify.search.repair.workbench import Version, Workbench


def list_doubtful_theorems(module: ModuleInfo, failing: Sequence[str]) -> list[str]:
    """The ids, without the module's name, of the theorems that have or rest on one of the failing steps."""
    units, names = index_units(module.node), {step.split("!")[1] for step in failing}
    return [t.id for t in module.theorems if names & {t.id, *reach_names(collect_names(t.node), units)}]


def regenerate(
    bench: Workbench, version: Version, protected: Set[str], search: Callable[[str], str | None]
) -> Version:
    """Replace the failing generated theorems and those that rest on them, if all can be proved anew.

    search  returns the text of a module that proves the theorem with this name, or None.
    """
    failing = bench.list_failures(version)
    doubtful = list_doubtful_theorems(version.module, [o.step for o in failing])
    doomed = [n for n in doubtful if n in version.written]
    proofs = {}
    for name in (n for n in doomed if n not in version.auxiliary):
        if (text := search(name)) is None:
            return version
        proofs[name] = text
    units = index_units(version.editor.tree)
    support = reach_names(doomed, units)
    changes = (f"{version.module.name}!{name}: new generated proof" for name in proofs)
    trial = bench.edit(version, (version.editor.remove(units[name]) for name in doomed), *changes)
    for name, text in proofs.items():
        trial = add_theorem(bench, trial, name, text, protected) if trial.readable else trial
    while trial.readable and (unused := _find_unused(trial, support - protected - proofs.keys())):
        names = (
            f"auxiliary invariant: dropped {unit.name}" for unit in unused if isinstance(unit, ast.OpDef)
        )
        trial = bench.edit(trial, map(trial.editor.remove, unused), *names)
    return trial if proofs and trial.readable and len(bench.list_failures(trial)) < len(failing) else version


def _find_unused(version: Version, names: Set[str]) -> list[ast.Unit]:
    """The definitions and generated theorems with these names that nothing uses."""
    used, units = collect_names(version.editor.tree), index_units(version.editor.tree)
    own = (units[name] for name in units if name in names and name not in used)
    return [u for u in own if not isinstance(u, ast.Assumption | ast.Theorem) or u.name in version.written]
