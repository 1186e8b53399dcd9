"""The last repair of a generated module: replace generated theorems that still fail by newly found ones."""

from collections.abc import Callable, Sequence, Set

from tlaverify.language.syntax import ast
from tlaverify.search.repair.generate import add_theorem
from tlaverify.search.repair.statements import collect_names, reach_names
from tlaverify.search.repair.workbench import Version, Workbench


def list_doubtful_theorems(version: Version, failing: Sequence[str]) -> list[str]:
    """The ids, without the module's name, of the theorems that have or rest on one of the failing steps."""
    names = {step.split("!")[1] for step in failing}
    return [t.id for t in version.module.theorems if names & {t.id, *version.reach(t.node)}]


def regenerate(
    bench: Workbench, version: Version, protected: Set[str], search: Callable[[str], str | None]
) -> Version:
    """Replace the failing generated theorems and those that rest on them, if all can be proved anew.

    search  returns the text of a module that proves the theorem with this name, or None.
    """
    failing = bench.list_failures(version)
    doubtful = list_doubtful_theorems(version, [o.step for o in failing])
    doomed = [n for n in doubtful if n in version.written]
    proofs = {}
    for name in (n for n in doomed if n not in version.auxiliary):
        if (text := search(name)) is None:
            return version
        proofs[name] = text
    support = reach_names(doomed, version.units)
    changes = (f"{version.module.name}!{name}: new generated proof" for name in proofs)
    trial = bench.edit(version, (version.editor.remove(version.units[name]) for name in doomed), *changes)
    for name, text in proofs.items():
        trial = add_theorem(bench, trial, name, text, protected) if trial.readable else trial
    while trial.readable and (unused := _find_unused(trial, support - protected - proofs.keys())):
        names = (f"auxiliary invariant: dropped {u.name}" for u in unused if isinstance(u, ast.OpDef))
        trial = bench.edit(trial, map(trial.editor.remove, unused), *names)
    return trial if proofs and trial.readable and len(bench.list_failures(trial)) < len(failing) else version


def _find_unused(version: Version, names: Set[str]) -> list[ast.Unit]:
    """The definitions and generated theorems with these names that nothing uses."""
    used = collect_names(version.editor.tree)
    own = (unit for name, unit in version.units.items() if name in names and name not in used)
    return [u for u in own if not isinstance(u, ast.Assumption | ast.Theorem) or u.name in version.written]
