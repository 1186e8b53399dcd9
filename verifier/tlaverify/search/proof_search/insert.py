"""Insert a proof into the current version of the module's file."""

from collections.abc import Callable, Iterator, Sequence

from tlaverify.check.proofs.draft import Draft
from tlaverify.check.proofs.edit import ModuleEditor, proof_text
from tlaverify.check.proofs.write import has_proof, node_of
from tlaverify.check.session.module_files import edited, replace_file
from tlaverify.check.session.modules.snapshot import Snapshot, TheoremSnapshot
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.outcome.results import covers
from tlaverify.check.session.selection.project import SelectedModule
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.text_files import decode_text
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.extends import extending
from tlaverify.language.syntax.source import source_of
from tlaverify.obligations.generate import ProofContext


def insert_proof(
    module: SelectedModule,
    theorem: ProofContext,
    step: str,
    draft: Draft,
    extends: Sequence[str],
    proved: Callable[[Sequence[Obligation]], bool],
) -> str:
    """Insert the proof of the theorem, or of the step with the given id, into the module's file.

    A proof that fails is replaced; its steps stay as a comment.
    Returns an empty string, or the reason why nothing was written.  The file may have changed since
    ``module`` was read. So the proof is checked again in the current text before anything is written.

    extends  modules that the proof needs in EXTENDS.
    proved   tells whether all of the given obligations are proved.

    Raises UsageProblem if the file cannot be written, or changes during the check.
    """
    below = step.removeprefix(theorem.id)  # the id of an unnamed theorem changes with its line
    workspace, before = Workspace(), module.path.read_bytes()
    source = source_of(module.path, decode_text(before))
    now = workspace.change(module.path, source.text, module.roots)
    found = None if module.snapshot is None else _find_counterpart(theorem, module.snapshot, now)
    if now.program is None or found is None:
        return "the theorem was changed in the meantime"
    at = found.id + below
    node = node_of(found.context, at)
    old = [o for o in found.obligations if covers(at, o.step) and not o.omitted]
    if node is None or isinstance(node.proof, ast.Unreadable) or (has_proof(node) and proved(old)):
        return "it already has a proof"
    editor = ModuleEditor(source.text, now.program.main.node)
    edit = editor.prove(node, draft)
    if isinstance(node.proof, ast.Steps):  # a person may still want these steps
        earlier = source.text[edit.start : edit.end].lstrip("\n")
        new = proof_text(node, draft)
        edit = replace(edit, text=f"\n(* The earlier proof, which fails:\n{earlier}\n*)\n{new}")
    text = extending(now.program.main.node, editor.apply([edit]), extends)
    then = workspace.change(module.path, text, module.roots)
    stands = _find_counterpart(found.context, now, then)
    own = [o for o in stands.obligations if covers(stands.id + below, o.step)] if stands else []
    if not own or len(then.diagnostics) > len(now.diagnostics) or not proved(own):
        return "the proof fails when put in the file"
    replace_file(module.path, before, edited(before, text))
    return ""


def _find_counterpart(theorem: ProofContext, before: Snapshot, now: Snapshot) -> TheoremSnapshot | None:
    """The same theorem in another version of the module; None if its statement changed or it is ambiguous.

    Unnamed theorems with equal statements are matched by position, unless one was added or removed.
    """
    assert isinstance(theorem.unit, TheoremUnit)
    old, new = [*_list_same_theorems(theorem, before)], [*_list_same_theorems(theorem, now)]
    if theorem.unit.name is None and len(old) != len(new):
        return None
    place = next((n for n, t in enumerate(old) if t.id == theorem.id), None)
    return new[place] if place is not None and place < len(new) else None


def _list_same_theorems(theorem: ProofContext, snapshot: Snapshot) -> Iterator[TheoremSnapshot]:
    """List the theorems in ``snapshot`` with the same name (or no name) and statement as ``theorem``."""
    for other in snapshot.theorems.values():
        one, unit = theorem.unit, other.context.unit
        if isinstance(unit, TheoremUnit) and isinstance(one, TheoremUnit):
            same = unit.name == one.name and unit.node.statement == one.node.statement
            if same and other.context.module.name == theorem.module.name:
                yield other
