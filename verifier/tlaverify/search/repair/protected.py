"""What no repair may change: the specification, the assumptions, the properties, and a person's words."""

import os
import re
from collections import Counter
from collections.abc import Iterable, Set
from contextlib import suppress
from pathlib import Path
from typing import Final

from tlaverify.check.proofs.digests import is_proof_file
from tlaverify.check.proofs.edit import ModuleEditor
from tlaverify.induction.table.written.proof_file import read_proof_file
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.reachable import reachable
from tlaverify.kernel.sequent import Sequent
from tlaverify.kernel.term import Term
from tlaverify.kernel.text_files import read_text
from tlaverify.language.semantics.files import may_be_file, require_open
from tlaverify.language.semantics.meaning import statement_digest
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.source import source_of
from tlaverify.language.syntax.walk import nodes
from tlaverify.models.states.tlc.find import module_for
from tlaverify.search.repair.scopes import resolve_bindings
from tlaverify.search.repair.statements import collect_names, reach_names
from tlaverify.search.repair.workbench import Version

_TEMPORAL: Final = frozenset(("[]", "<>", "~>", "-+->"))
_ACTION: Final = frozenset(("'", "UNCHANGED", "ENABLED"))
_IMPORT: Final = re.compile(r"\b(?:EXTENDS|INSTANCE)\s+(\w+(?:\s*,\s*\w+)*)")


def read_code(file: Path) -> str:
    """The text of a module or a configuration without its comments.  Raises PermissionError."""
    try:
        text = read_text(file) if may_be_file(file) else ""
    except PermissionError:
        if not os.access(file, os.R_OK):
            raise
        text = ""  # the file is outside the folders of the MCP server
    return ModuleEditor(text).code


def list_dependents(file: Path, others: Iterable[Path] = ()) -> list[Path]:
    """The modules that extend or instantiate the one in ``file``, directly or not.

    They are sought beside it, one folder below, and among ``others``.  A closed folder is a DiagnosticError.
    """
    for folder in sorted(file.parent.glob("*")):
        require_open(folder)
    near = (f for pattern in ("*.tla", "*/*.tla") for f in sorted(file.parent.glob(pattern)))
    files = list({f.resolve(): f for f in (*others, *near)}.values())
    namesakes = {f.parent for f in files if f.stem == file.stem and f.resolve() != file.resolve()}
    files = [f for f in files if f.parent not in namesakes]  # there, the name means another module
    imports = {f: set(re.findall(r"\w+", " ".join(_IMPORT.findall(read_code(f))))) for f in files}
    return list(reachable([file], lambda used: (f for f, names in imports.items() if used.stem in names)))[1:]


def read_words_outside(file: Path, others: Iterable[Path] = ()) -> frozenset[str]:
    """The words in the modules and the TLC configurations that can name the definitions in ``file``."""
    modules = list_dependents(file, others)
    stems = {file.stem, *(m.stem for m in modules)}
    folders = dict.fromkeys(m.parent for m in (file, *modules))
    near = (c for folder in folders for pattern in ("*.cfg", "*/*.cfg") for c in folder.glob(pattern))
    configurations = [c for c in near if module_for(c).stem in stems]
    embedded = read_code(file).partition("CONFIG")[2]
    return frozenset(re.findall(r"\w+", " ".join((embedded, *map(read_code, (*modules, *configurations))))))


def list_final_theorems(version: Version) -> list[ast.Theorem]:
    """The theorems that are results in themselves: no proof cites them, or they have a temporal operator."""
    tree = version.editor.tree
    cited = list_cited_names(tree)
    theorems = (u for u in tree.units if isinstance(u, ast.Theorem) and u.name not in version.auxiliary)
    return [
        t for t in theorems if t.name not in cited or not _TEMPORAL.isdisjoint(collect_names(t.statement))
    ]


def list_cited_names(module: ast.Module) -> set[str]:
    """The names in the module's theorems and proofs."""
    return collect_names(*(u for u in module.units if isinstance(u, ast.Theorem | ast.UseHide)))


def list_protected_names(version: Version, outside: Iterable[str]) -> set[str]:
    """The names whose meaning must stay.  All other definitions are auxiliary.

    They are the names in assumptions and final theorems, those that ``outside`` has, and all names that their
    definitions use.  In a person's module, which may hold a specification, they include the actions, the
    temporal formulas, and the names in instances.
    """
    tree = version.editor.tree
    roots = {*outside, *collect_names(*(theorem.statement for theorem in list_final_theorems(version)))}
    for unit in tree.units:
        if isinstance(unit, ast.OpDef | ast.FnDef):
            stepwise = any(isinstance(n, ast.Box | ast.Angle | ast.Fairness) for n in nodes(unit))
            stepwise = stepwise or bool(collect_names(unit) & (_TEMPORAL | _ACTION))
            roots |= {unit.name} if stepwise and not version.generated else set()
        elif not isinstance(unit, ast.Theorem | ast.UseHide):
            roots |= collect_names(unit)
    return reach_names(roots, {n: u for n, u in version.units.items() if not isinstance(u, ast.Theorem)})


def digest(statement: Term | Sequent, module: ModuleInfo) -> str:
    return statement_digest(statement, module.definitions.get)


def digest_assumptions(module: ModuleInfo) -> set[str]:
    return {digest(assumption.statement, module) for assumption in module.assumes}


def find_objection(
    baseline: Version, version: Version, names: Set[str], allowed: Set[str] = frozenset()
) -> str:
    """What the version changes that it must not change; empty if there is nothing.

    baseline  the first version that can be read.
    names     the protected names.
    allowed   the digests of the formulas that the user has asked to assume.
    """
    if not version.succeeds(baseline):
        return "it has new errors"
    before, after = baseline.module, version.module
    if loses_comment(baseline, version):
        return "it loses a comment"
    old, new = ({digest(a.statement, m) for a in m.assumes if not a.library} for m in (before, after))
    if old - new or new - old - allowed:
        return "it changes the assumptions"
    if len(version.omitted) > len(baseline.omitted):
        return "it omits a proof"
    for name, unit in baseline.units.items():
        if name in names and not isinstance(unit, ast.Theorem) and version.units.get(name) != unit:
            return f"it changes {name}"
    stated = Counter((t.name, t.node.statement) for t in after.theorems)
    for theorem in before.theorems:
        if theorem.id not in baseline.auxiliary and not stated[theorem.name, theorem.node.statement]:
            return f"it changes the statement of {theorem.id}"
    return ""


def keeps_structure(before: Version, after: Version) -> bool:
    """Whether a renaming has kept the meaning, which cannot be compared directly while names are unknown.

    Each identifier must have the same binder, and each bulleted list the same items, which depend on columns.
    """

    def read_structure(version: Version) -> tuple[list[int], list[int | None]]:
        lists = [len(n.items) for n in nodes(version.editor.tree) if isinstance(n, ast.Junction)]
        return lists, resolve_bindings(version.editor)

    try:
        return read_structure(before) == read_structure(after)
    except DiagnosticError:
        return False


def loses_comment(before: Version, after: Version) -> bool:
    """A table writes its own comments anew, so these do not count."""
    comments = Counter(before.editor.comments)
    if is_proof_file(before.text):
        with suppress(DiagnosticError):
            own = read_proof_file(source_of(before.snapshot.path, before.text)).own_text
            comments = Counter({comment: own.count(comment) for comment in comments})
    return any(after.text.count(comment) < n for comment, n in comments.items())
