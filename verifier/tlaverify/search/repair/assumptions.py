"""Add the assumptions that the user has asked for, if a repair needs them."""

from collections.abc import Sequence

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.session.usage import UsageProblem
from tlaverify.kernel.term import free_name
from tlaverify.language.syntax import ast
from tlaverify.search.repair.protected import digest_assumptions
from tlaverify.search.repair.workbench import Version, Workbench


def insert_assumptions(
    bench: Workbench, version: Version, formulas: Sequence[str]
) -> tuple[Version, list[str]]:
    """The module with an ASSUME for each new formula above its first theorem, and their names.

    A formula with names that the module lacks is left out: it may be meant for another module.
    Raises UsageProblem if a formula is not TLA+.
    """
    names = []
    for formula in formulas if version.module.theorems else ():
        taken = {"Assumption", *version.module.scope.names}
        name, first = free_name("Assumption", taken.__contains__), version.module.theorems[0].node
        origin = f"\\* {Comment.ASKED}\n" if version.generated else ""
        trial = bench.edit(version, [version.editor.before(first, f"{origin}ASSUME {name} == {formula}\n")])
        if not trial.readable and any(error.code == "syntax" for error in trial.errors):
            raise UsageProblem(f"--assume {formula}: {trial.errors[0].message}")
        if trial.readable and len(digest_assumptions(trial.module)) > len(digest_assumptions(version.module)):
            version = trial
            names.append(name)
    return version, names


def remove_unused(bench: Workbench, version: Version, names: Sequence[str]) -> Version:
    """Remove those of the named assumptions that nothing cites, and list the others."""
    if not names:
        return version
    units = version.units
    cited = version.reach(*(u for u in version.editor.tree.units if isinstance(u, ast.Theorem)))
    edits = (version.editor.remove(units[name]) for name in names if name not in cited)
    added = (f"added {version.editor.source(units[name])}, as asked" for name in names if name in cited)
    return bench.edit(version, edits, *added)
