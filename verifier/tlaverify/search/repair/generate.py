"""Generate the proof module of a TLC model: a theorem for each proved check, and the regenerating command."""

from __future__ import annotations

import re
import textwrap
from collections import Counter
from collections.abc import Iterable, Sequence, Set
from dataclasses import replace
from pathlib import Path
from typing import Final

from tlaverify.check.proofs.draft import ByProof
from tlaverify.check.proofs.edit import Edit
from tlaverify.check.proofs.recipe import CONTINUED, GENERATED, THEOREMS, UNPROVED, Recipe, listed_after
from tlaverify.check.proofs.wrap import WIDTH
from tlaverify.check.session.certificate import Conjecture, mismatch
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.workspace import Workspace
from tlaverify.kernel.term import Level
from tlaverify.language.semantics.scope import Defined
from tlaverify.language.syntax import ast
from tlaverify.models.states.tlc.find import toolbox_specification
from tlaverify.search.answers.answer import InferReport
from tlaverify.search.repair.citations import add_citations, expand_new_definitions
from tlaverify.search.repair.merge import with_theorem, with_units
from tlaverify.search.repair.polish.found import ProofOfCheck
from tlaverify.search.repair.polish.run import polished, proves_all
from tlaverify.search.repair.protected import digest
from tlaverify.search.repair.statements import inductions, name_of, named_units, names_in, substeps, used_by
from tlaverify.search.repair.workbench import Version, Workbench

_MIN_STEPS_FOR_USE: Final = 3
"""An action moves to a common USE if this many steps expand it."""


def theorem_name(check: str) -> str:
    """``MutexHolds`` for ``Mutex``, and ``NoDeadlockHolds`` for ``no deadlock``."""
    words = re.findall(r"\w+", check)
    return "".join(words if len(words) == 1 else (word[0].upper() + word[1:] for word in words)) + "Holds"


def found_proofs(report: InferReport) -> dict[str, ProofOfCheck]:
    """The proof of each proved check, by the check's name."""
    proved = (a for a in report.answers if a.attempt is not None and a.attempt.proved)
    return {
        a.check.name: ProofOfCheck.of(theorem_name(a.check.name), a, report.subject.system) for a in proved
    }


def checked_module(bench: Workbench, proofs: Sequence[ProofOfCheck], recipe: Recipe) -> str | None:
    """One module from the proofs of single checks.

    Returns None unless the result is fully proved, has a theorem for each check, and adds no assumption.
    """
    version = polished(bench, proofs, lambda plain: _with_actions_listed_once(bench, plain))
    if version is None:  # keep the steps exactly as the searches have proved them
        version = bench.read(proofs[0].checked.text)
        for proof in proofs[1:]:
            version = (
                bench.read(with_units(version, proof.checked.text, proof.theorem))
                if version.readable
                else version
            )
    line = version.editor.offset(2)
    version = bench.edited(version, [Edit(line, line, f"{recipe.comment()}\n")])
    version = _noted(bench, version, UNPROVED, sorted(recipe.unproved))
    version = _noted(bench, version, THEOREMS, _theorem_names(version))
    if not proves_all(bench, version, proofs):
        return None
    # The Toolbox overwrites its module, so the proof should not depend on it.
    model = proofs[0].conjecture.module
    if specification := toolbox_specification(Path(model.path)):
        direct = bench.read(
            version.text.replace(f"\nEXTENDS {model.name},", f"\nEXTENDS {specification},", 1)
        )
        if proves_all(bench, direct, proofs):
            return direct.text
    return version.text


def text_of(proof: ProofOfCheck, workspace: Workspace, prover: Prover) -> str:
    """A module with just this proof, from which a repair can take lemmas and steps."""
    module = proof.checked.module
    version = polished(Workbench(module.path, module.roots, workspace, prover), [proof])
    return (version or proof.checked).text


def _theorem_names(version: Version) -> list[str]:
    return [u.name for u in version.editor.tree.units if isinstance(u, ast.Theorem) and u.name]


def _with_actions_listed_once(bench: Workbench, version: Version) -> Version:
    """Move the actions from the DEF lists of the consecution to one USE.  A change then edits one line."""
    editor, edits = version.editor, list[Edit]()
    for induction in inductions(editor.tree) if version.readable else ():
        steps = substeps(induction.consecution)
        proofs = [(step, step.proof) for step in steps if isinstance(step.proof, ast.By)]
        stated = names_in(*(step.body for step in steps))
        listed = Counter(name_of(d) for _, proof in proofs for d in proof.defs)
        actions = [
            n
            for n, count in listed.items()
            if count >= _MIN_STEPS_FOR_USE and n not in stated and _is_action(version, n)
        ]
        if not actions or len(proofs) < len(steps):  # a QED over cases must not see the actions
            continue
        edits.append(
            editor.before(
                steps[0],
                "\n".join(
                    textwrap.wrap(
                        f"<{steps[0].id.level}> USE DEF {', '.join(actions)}",
                        WIDTH,
                        subsequent_indent=" " * 12,
                    )
                ),
            )
        )
        for step, proof in proofs:
            rest = tuple(editor.source(d) for d in proof.defs if name_of(d) not in actions)
            edits.append(editor.prove(step, ByProof(tuple(map(editor.source, proof.facts)), rest)))
    shorter = bench.edited(version, edits) if edits else version
    return shorter if shorter.succeeds(version) else version


def _is_action(version: Version, name: str) -> bool:
    entry = version.module.scope.lookup(name)
    return isinstance(entry, Defined) and entry.info.level is Level.ACTION


def add_theorem(
    bench: Workbench, version: Version, name: str, proof: str, protected: Set[str] = frozenset()
) -> Version:
    """Add the last theorem of the module ``proof`` to a generated module, under this name."""
    larger, before = _with_theorem(bench, version, name, proof, protected), _theorem_names(version)
    return _noted(bench, larger, THEOREMS, (n for n in _theorem_names(larger) if n not in before))


def _with_theorem(
    bench: Workbench, version: Version, name: str, proof: str, protected: Set[str] = frozenset()
) -> Version:
    text, added = with_theorem(version, proof, name, protected)
    changes = [f"added the theorem {name}"]
    lemmas = (f"auxiliary invariant: added {lemma}" for lemma in added if theorem_name(lemma) != name)
    shared = bench.read(text, (*version.changes, *changes, *lemmas))
    if shared.succeeds(version):
        mended = expand_new_definitions(bench, shared, added)
        mended = add_citations(bench, mended) if bench.suspects(mended) else mended
        if len(bench.failures(mended)) <= len(bench.failures(version)):
            return Version(mended.text, mended.snapshot, shared.changes)
    return bench.read(with_units(version, proof, name), (*version.changes, *changes))


def has_theorem_of(version: Version, proof: Version) -> bool:
    """Whether a theorem of ``version`` means the same as the last theorem of ``proof``."""
    wanted = Conjecture(proof.module, proof.module.theorems[-1].statement)
    bare = replace(version.module, assumes=())
    return any(mismatch(wanted, bare, theorem.statement) is None for theorem in version.module.theorems)


def theorem_for(version: Version, proof: ProofOfCheck) -> ast.Theorem | None:
    """The theorem of ``version`` that states what the proof has proved."""
    bare = replace(version.module, assumes=())
    return next(
        (t.node for t in bare.theorems if mismatch(proof.conjecture, bare, t.statement) is None), None
    )


def gained_assumptions(version: Version, proof: ProofOfCheck) -> list[str]:
    """The module's own ASSUMEs on which the proof's theorem rests, although the proof did without them."""
    if (theorem := theorem_for(version, proof)) is None:
        return []
    module, units = version.module, named_units(version.editor.tree)
    cited = used_by(names_in(theorem), units) & units.keys()
    assert proof.checked.module.program is not None
    own = proof.checked.module.program.main
    needed = {digest(a.statement, own) for a in own.assumes}
    return [a.name for a in module.assumes if a.name in cited and digest(a.statement, module) not in needed]


def _noted(bench: Workbench, version: Version, mark: str, names: Iterable[str]) -> Version:
    """List the names that are not listed yet, in comments with this mark below the command."""
    known = listed_after(mark, version.text)
    new = ", ".join(name for name in names if name not in known)
    if not new or not version.readable:
        return version
    lines = textwrap.wrap(new, WIDTH, initial_indent=mark, subsequent_indent=mark, break_long_words=False)
    at = version.text.index("\n", version.text.index(f"\n{GENERATED}") + 1)
    while version.text.startswith(CONTINUED, at - 2):
        at = version.text.index("\n", at + 1)
    return bench.edited(version, [Edit(at, at, "".join(f"\n{line}" for line in lines))])
