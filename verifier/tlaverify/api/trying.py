"""Check several candidate proofs of one theorem or step.  The candidates are not trusted.

Each candidate replaces the step's proof in the module's text, and the ordinary checker reads that text.  A
candidate counts only if the new syntax tree differs from the old one in this proof alone.
"""

import textwrap
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final

from msgspec import Struct

from tlaverify.api.checking import CheckResult, check_project
from tlaverify.api.job import Job, Module, ModuleText
from tlaverify.check.proofs.edit import ModuleEditor
from tlaverify.check.proofs.write import node_of
from tlaverify.check.session.outcome.results import covers, rank, reason
from tlaverify.check.session.run import Observer
from tlaverify.check.session.selection.cited import add_cited
from tlaverify.check.session.selection.project import Project
from tlaverify.check.session.selection.selectors import IdSelector, matching
from tlaverify.check.session.usage import UsageProblem
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import word
from tlaverify.language.syntax import ast
from tlaverify.report.failures import conditional_message
from tlaverify.solvers.schedule.options import REFUTER, Options
from tlaverify.solvers.schedule.worker_pool import WorkerPool

NOT_CHECKED: Final = "not checked"
_REJECTED: Final = "rejected"


class TriedProof(Struct, frozen=True):
    """The result of one candidate.

    verdict      the worst verdict of its obligations; "conditional" if it cites an unproved theorem,
                 "rejected" if it is not just a proof of the step, or "not checked" after a cancellation.
    text         the module with the candidate in place.
    diagnostics  the errors that the candidate has caused; their places are in ``text``.
    checked      the results of its obligations; None if no solver was asked.
    """

    verdict: str
    reason: str = ""
    text: str = ""
    diagnostics: tuple[Diagnostic, ...] = ()
    checked: CheckResult | None = None

    @property
    def proved(self) -> bool:
        return self.verdict == "proved"


class TryResult(Struct, frozen=True):
    """A result for each candidate, in the given order.

    step  the id of the theorem or step; empty if the module cannot be read, or the selector matches nothing.
    text  the module without any candidate.
    """

    project: Project
    step: str
    text: str
    candidates: tuple[TriedProof, ...]
    interrupted: bool = False

    @property
    def diagnostics(self) -> tuple[Diagnostic, ...]:
        return self.project.diagnostics

    @property
    def proved(self) -> bool:
        """Whether a candidate proves the step."""
        return any(candidate.proved for candidate in self.candidates)


def try_proofs(module: Module, selector: str, proofs: Sequence[str], *, job: Job | None = None) -> TryResult:
    """Check each text in ``proofs`` as the proof of one theorem or step.  No file is changed.

    As in TLAPS, the proof of a step may use earlier steps, whether these are proved or not.

    selector  a theorem (``Safety``) or a step (``Safety!<1>2``).
    proofs    TLA+ proofs, such as ``BY DEF Inv``, or steps of the next level that end with QED.

    Raises UsageProblem unless the selector names one theorem or step that takes a proof.
    """
    job = job or Job()
    project = job.project(module, selector)
    waiting = TriedProof(NOT_CHECKED, "interrupted")
    if project.unmatched or not project.modules[0].readable:
        why = "the selector matches nothing" if project.unmatched else "the module cannot be read"
        return TryResult(project, "", "", (replace(waiting, reason=why),) * len(proofs))
    slot, tried = _Slot(project, selector), list[TriedProof]()
    options = replace(job.options, refuter=REFUTER, parts=True, fail_fast=False)
    with job.workers(options) as pool:
        for number, proof in enumerate(proofs, 1):
            job.report(f"checking candidate {number} of {len(proofs)}")
            one = slot.attempt(proof, job, options, pool)
            if one.checked is not None and one.checked.interrupted:
                break
            tried.append(one)
    left = len(proofs) - len(tried)
    return TryResult(project, slot.step, slot.editor.text, (*tried, *[waiting] * left), left > 0)


class _Slot:
    """The place of a step's proof in the module's text."""

    def __init__(self, project: Project, selector: str) -> None:
        (module,) = project.modules
        assert module.info is not None and module.snapshot is not None
        ids = matching(IdSelector(selector, within=True), module.outlines, ())
        if len(ids) != 1:
            raise UsageProblem(f"{selector!r} does not name one theorem or step", "such as Safety!<1>2")
        self.step: Final = ids.pop()
        self.editor: Final = ModuleEditor(module.info.source.text)
        theorem = next(t for t in module.snapshot.theorems.values() if covers(t.id, self.step))
        node = node_of(theorem.context, self.step)
        if node is None or _find(self.editor.tree, node) is None or not _takes_proof(node):
            raise UsageProblem(f"{self.step} takes no proof", "name a step that has a statement to prove")
        self._node: Final = node
        self._path: Final = Path(module.path)
        self._known: Final = {(d.code, d.message) for d in project.diagnostics}

    def attempt(self, proof: str, job: Job, options: Options, pool: WorkerPool) -> TriedProof:
        text, end = self._with_proof(proof)
        if (refusal := self._refusal(text, end)) is not None:
            return refusal
        project = add_cited(job.project(ModuleText(self._path, text), self.step))
        if errors := tuple(self._new_errors(project)):
            return TriedProof("error", errors[0].message, text, errors)
        checked = check_project(project, options, pool, Observer())
        verdict, why = self._verdict(checked)
        return TriedProof(verdict, why, text, tuple(self._new_errors(checked)), checked)

    def _with_proof(self, proof: str) -> tuple[str, int]:
        """The module's text with the candidate, and the offset after the candidate."""
        editor, node = self.editor, self._node
        start = end = editor.end(node)
        if node.proof is not None:
            start, end = len(editor.text[: editor.start(node.proof)].rstrip()), editor.end(node.proof)
        lines = textwrap.dedent("\n".join(proof.splitlines())).strip("\n").rstrip()
        head = f"{editor.text[:start]}\n{textwrap.indent(lines, ' ' * (node.span.column + 1))}"
        rest = editor.text[end:]
        rest_of_line = rest.partition("\n")[0]
        separator = "\n" if rest_of_line.strip() else ""
        return head + separator + rest, len(head)

    def _refusal(self, text: str, end: int) -> TriedProof | None:
        """The result of a candidate that is not just a proof of the step; otherwise None."""
        editor, level = ModuleEditor(text), self._node.id.level if isinstance(self._node, ast.Step) else 0
        hint = f"give only the proof: OBVIOUS, BY ..., or steps <{level + 1}>1 ... <{level + 1}> QED"
        try:
            tree = editor.tree
            if problems := [d for d in tree.problems if (d.code, d.message) not in self._known]:
                raise DiagnosticError(problems)
        except DiagnosticError as error:
            placed = tuple(_in_file(d, str(self._path)) for d in error.diagnostics)
            return TriedProof(_REJECTED, f"{placed[0].message}; {hint}", text, placed)
        node = _find(tree, self._node)
        if node is None or _erase_proof(tree, node) != _erase_proof(self.editor.tree, self._node):
            return TriedProof(_REJECTED, f"the text changes the module outside this proof; {hint}", text)
        proof = node.proof
        if proof is None or isinstance(proof, ast.Unreadable) or editor.code[editor.end(proof) : end].strip():
            return TriedProof(_REJECTED, f"the text is not one proof; {hint}", text)
        return None

    def _new_errors(self, found: Project | CheckResult) -> Iterator[Diagnostic]:
        errors = (d for d in found.diagnostics if d.severity == "error")
        return (d for d in errors if (d.code, d.message) not in self._known)

    def _verdict(self, checked: CheckResult) -> tuple[str, str]:
        run = checked.run
        results = [r for r in run.results if covers(self.step, r.step)]
        if not results or any(covers(self.step, step) for t in run.theorems for step in t.left_out):
            return "error", "the proof has not been checked completely"
        worst = max(results, key=lambda r: rank(word(r.verdict)))
        if not worst.proved:
            return word(worst.verdict), f"{worst.step}: {reason(worst.verdict)}"
        if facts := [fact for theorem in run.theorems for fact in theorem.dependencies.open]:
            return "conditional", conditional_message(self.step, facts)
        if (error := next(self._new_errors(checked), None)) is not None:
            return "error", error.message
        return "proved", ""


def _takes_proof(node: ast.Theorem | ast.Step) -> bool:
    kinds = (ast.Assertion, ast.Suffices, ast.CaseStep, ast.Pick, ast.Qed)
    return isinstance(node, ast.Theorem) or isinstance(node.body, kinds)


def _in_file(diagnostic: Diagnostic, path: str) -> Diagnostic:
    annotations = tuple(replace(a, place=replace(a.place, path=path)) for a in diagnostic.annotations)
    return replace(diagnostic, annotations=annotations)


def _children(part: ast.Node) -> tuple[ast.Node, ...]:
    if isinstance(part, ast.Theorem | ast.Step) and isinstance(part.proof, ast.Steps):
        return part.proof.steps
    return part.units if isinstance(part, ast.Module) else ()


def _begins_with(part: ast.Node, node: ast.Node) -> bool:
    here, there = part.span, node.span
    return type(part) is type(node) and (here.line, here.column) == (there.line, there.column)


def _find(part: ast.Node, node: ast.Node) -> ast.Theorem | ast.Step | None:
    """The theorem or step below ``part`` that begins at the same place as ``node``."""
    if isinstance(part, ast.Theorem | ast.Step) and _begins_with(part, node):
        return part
    found = (_find(child, node) for child in _children(part))
    return next((one for one in found if one is not None), None)


def _erase_proof(part: ast.Node, node: ast.Node) -> object:
    """A value that compares like ``part`` without the proof of ``node``."""
    children = tuple(_erase_proof(child, node) for child in _children(part))
    if isinstance(part, ast.Theorem | ast.Step) and (children or _begins_with(part, node)):
        return replace(part, proof=None), () if _begins_with(part, node) else children
    return (replace(part, units=()), children) if isinstance(part, ast.Module) else part
