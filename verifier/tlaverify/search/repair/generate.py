"""Generate the proof module of a TLC model: a theorem for each proved check, and the regenerating command."""

from __future__ import annotations

import re
import shlex
import textwrap
from collections import Counter
from collections.abc import Iterable, Mapping, Set
from dataclasses import replace
from typing import Final

from tlaverify.check.proofs.draft import ByProof
from tlaverify.check.proofs.edit import Edit, ModuleEditor
from tlaverify.check.proofs.module import WIDTH
from tlaverify.check.proofs.recipe import GENERATED, THEOREMS, UNPROVED, Recipe, listed_after
from tlaverify.check.session.certificate import Conjecture, mismatch
from tlaverify.kernel.term import Level
from tlaverify.language.semantics.scope import Defined
from tlaverify.language.syntax import ast
from tlaverify.search.repair.citations import add_citations, expand_new_definitions
from tlaverify.search.repair.merge import has_steps_for_conjuncts, with_theorem, with_units
from tlaverify.search.repair.protected import digest
from tlaverify.search.repair.statements import inductions, name_of, named_units, names_in, renaming, substeps
from tlaverify.search.repair.workbench import Version, Workbench

_MIN_STEPS_FOR_USE: Final = 3
"""An action moves to a common USE if this many steps expand it."""


def theorem_name(check: str) -> str:
    """``MutexHolds`` for ``Mutex``, and ``NoDeadlockHolds`` for ``no deadlock``."""
    words = re.findall(r"\w+", check)
    return "".join(words if len(words) == 1 else (word[0].upper() + word[1:] for word in words)) + "Holds"


def checked_module(bench: Workbench, proofs: Mapping[str, str], recipe: Recipe) -> str | None:
    """One module from the modules that prove single checks; ``proofs`` has their texts by the checks' names.

    Returns None unless the result is fully proved, has a theorem for each check, and adds no assumption.
    """
    version, found = _joined(bench, proofs, recipe), [bench.read(text) for text in proofs.values()]
    if not version.readable or version.errors or bench.failures(version):
        return None
    own, *given = ({digest(a.statement, v.module) for a in v.module.assumes} for v in (version, *found))
    same = own <= set().union(*given) and all(has_theorem_of(version, proof) for proof in found)
    return version.text if same else None


def _joined(bench: Workbench, proofs: Mapping[str, str], recipe: Recipe) -> Version:
    (first, text), *others = sorted(proofs.items(), key=lambda pair: _rank_as_base(pair[1]))
    editor = ModuleEditor(text)
    last, line = editor.tree.units[-1], editor.offset(editor.tree.span.line + 1)
    command = " ".join(shlex.join(recipe.words).split("\n"))
    edits = [Edit(line, line, f"{GENERATED}{command}\n")]
    if "--property" not in recipe.words or others:
        assert isinstance(last, ast.Theorem) and last.name is not None
        wanted = theorem_name(first)
        taken = bench.read(text).module.scope.lookup(wanted) is not None
        edits += () if taken else renaming(editor, {last.name: wanted})
    version = bench.read(editor.apply(edits))
    for check, proof in others:
        version = _with_theorem(bench, version, theorem_name(check), proof)
    version = _noted(bench, _with_actions_listed_once(bench, version), UNPROVED, sorted(recipe.unproved))
    return _noted(bench, version, THEOREMS, _theorem_names(version))


def _rank_as_base(text: str) -> tuple[bool, int]:
    """The module starts from a proof whose invariant the others can share, and which has most lemmas."""
    tree = ModuleEditor(text).tree
    plain = any(map(has_steps_for_conjuncts, inductions(tree))) and "Always" not in named_units(tree)
    return not plain, -len(text)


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
    return shorter if shorter.succeeds(version) and not bench.failures(shorter) else version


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


def _noted(bench: Workbench, version: Version, mark: str, names: Iterable[str]) -> Version:
    """List the names that are not listed yet, in comments with this mark below the command."""
    known = listed_after(mark, version.text)
    new = ", ".join(name for name in names if name not in known)
    if not new or not version.readable:
        return version
    lines = textwrap.wrap(new, WIDTH, initial_indent=mark, subsequent_indent=mark, break_long_words=False)
    at = version.text.index("\n", version.text.index(f"\n{GENERATED}") + 1)
    return bench.edited(version, [Edit(at, at, "".join(f"\n{line}" for line in lines))])
