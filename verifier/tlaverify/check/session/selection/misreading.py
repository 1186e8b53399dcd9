"""Report a theorem that is cited with another meaning than it was checked with (``audit.citations``)."""

import os
from collections.abc import Sequence
from pathlib import Path

from tlaverify.check.audit.dependencies import OpenFact
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.selection.project import SelectedModule
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.obligations.step_outline import StepOutline
lazy from tlaverify.language.semantics.load import library_modules


def explain_misreading(
    user: SelectedModule, theorem: StepOutline, cited: OpenFact, modules: Sequence[SelectedModule]
) -> Diagnostic:
    """Build the error for a ``theorem`` of ``user``.  It names the files that may be the cause."""
    used = {Path(file).stem: file for file in user.files}
    notes = []
    for home in modules:
        if os.path.realpath(home.path) != os.path.realpath(cited.place.path):
            continue
        checked = {**library_modules(), **{Path(file).stem: file for file in home.files}}
        for name in sorted(used.keys() & checked.keys()):
            if os.path.realpath(used[name]) != os.path.realpath(checked[name]):
                other = shown_path(checked[name]) if checked[name] in home.files else "the library's"
                notes.append(f"two different modules are called {name}: {shown_path(used[name])} and {other}")
    return Diagnostic(
        "module-name",
        f"{cited.id} means something else in {user.name} than where it is checked",
        (Annotation(theorem.head, f"this rests on {cited.name}"),),
        notes=tuple(notes),
        hints=("both files must find the same module for each name: rename or remove the namesake",),
    )
