"""Repair invariants that are no longer inductive: keep the lemmas that hold, and search for missing ones."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence, Set
from typing import Final, TypeAlias

from msgspec import Struct

from tlaverify.check.proofs.edit import Edit
from tlaverify.kernel.rewrite import conjuncts as conjuncts_of_term
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.language.semantics.scope import Defined
from tlaverify.language.syntax import ast
from tlaverify.models.modelcheck.instances import check_small_instances
from tlaverify.models.modelcheck.results import Check, CheckKind, Status
from tlaverify.models.systems.read import claims, read_system
from tlaverify.search.repair.citations import add_citations, expand_new_definitions
from tlaverify.search.repair.merge import Donor, append_conjuncts, strengthen_invariant, weaken_invariant
from tlaverify.search.repair.statements import (
    Induction,
    collect_names,
    get_statement,
    index_units,
    list_conjuncts,
    list_inductions,
    list_operands,
    list_premises,
    list_substeps,
    name_of,
    reach_names,
)
from tlaverify.search.repair.workbench import Version, Workbench

_GOAL: Final = "TheoremUnderRepair"
_STATES: Final = 3_000
"""The states of a small instance in which a conjunct without a step of its own is evaluated.

A false conjunct that they miss still fails in the prover.
"""

Search: TypeAlias = Callable[[str, str, Sequence[str], bool], str | None]
"""Takes a text of the module, the name of a theorem ``Spec => []P`` in it, formulas as hints, and whether
the theorem is more than a generated lemma.  Returns the text of a module that proves the theorem, or None."""


def repair_invariants(bench: Workbench, version: Version, protected: Set[str], search: Search) -> Version:
    """Repair each inductive invariant whose proof fails.  A version that is no better is discarded."""
    for number in range(len(list_inductions(version.editor.tree))):
        trial = _InvariantRepair(bench, number, protected, search).run(version)
        if len(bench.list_failures(trial)) < len(bench.list_failures(version)):
            version = trial
    return version


class _InvariantRepair(Struct, frozen=True):
    """The repair of the induction with the index ``number``."""

    bench: Workbench
    number: int
    protected: Set[str]
    search: Search

    def _find_induction(self, version: Version) -> Induction:
        return list_inductions(version.editor.tree)[self.number]

    def _fails(self, version: Version, node: ast.Theorem | ast.Step) -> bool:
        return self.bench.has_failure(version, version.find_id(node))

    def run(self, version: Version) -> Version:
        induction = self._find_induction(version)
        if not any(self._fails(version, side) for side in induction.sides):
            return version
        if induction.name in self.protected or not induction.can_grow:
            return self._add_support(version, induction)
        if not induction.has_steps_for_conjuncts:
            return self._repair_as_a_whole(version, induction)
        for number in range(len(list(self._list_theorems(version, induction)))):
            version = self._repair_for_theorem(version, number)
        return self._drop_lost(version)

    def _list_theorems(self, version: Version, induction: Induction) -> Iterator[TheoremUnit]:
        """The theorems ``Spec => []P`` that contain or cite the induction."""
        units = index_units(version.editor.tree)
        home = version.find_id(induction.consecution).split("!")[1]
        for claim in claims(version.module):
            if claim.theorem.id == home or home in reach_names(collect_names(claim.theorem.node), units):
                yield claim.theorem

    def _find_lost(self, version: Version, induction: Induction) -> set[str]:
        """The conjuncts with a failing step, and those whose steps assume them, directly or not."""
        lost = {name for name, step in induction.list_steps() if self._fails(version, step)}
        labels = {s.id.text: n for n, s in induction.find_steps(induction.consecution).items()}
        needs = {}
        for name, step in induction.find_steps(induction.consecution).items():
            cited = collect_names(*list_premises(step), *getattr(step.proof, "facts", ()))
            needs[name] = {labels.get(word, word) for word in cited}
        while more := {name for name in needs if name not in lost and needs[name] & lost}:
            lost |= more
        return lost

    def _find_required(self, version: Version, induction: Induction, theorem: TheoremUnit) -> set[str]:
        """The conjuncts from which the theorem's property follows: itself, or else all of them."""
        units, every = index_units(version.editor.tree), set(map(name_of, induction.conjuncts))
        named = collect_names(theorem.node.statement)
        return every & named or every & reach_names(named, units) or every

    def _repair_for_theorem(self, version: Version, number: int) -> Version:
        """Search for the lemmas of one theorem, unless those that it needs still hold."""
        induction = self._find_induction(version)
        theorem = list(self._list_theorems(version, induction))[number]
        lost = self._find_lost(version, induction)
        if not lost & self._find_required(version, induction, theorem):
            return version
        if (text := self._find_proof(version, induction, theorem)) is None:
            return version
        steps = induction.list_steps()
        failing = {n for n, step in steps if self._fails(version, step)}
        retyped = name_of(induction.conjuncts[0]) in failing
        donor = Donor(version, text, induction, protected=self.protected, retyped=retyped)
        if donor.induction is None:
            return version
        wanted = set(map(name_of, donor.induction.conjuncts))
        doomed = lost - wanted
        stale = failing | {n for n, step in steps if collect_names(*list_premises(step)) & doomed}
        stale |= {donor.types.name} if donor.types is not None else set()
        stronger = self._strengthen(version, induction, donor, wanted, stale)
        return stronger if donor.types is None else self._restore_types(version, donor.types, stronger)

    def _restore_types(self, before: Version, old: ast.OpDef, version: Version) -> Version:
        """Bring back the old types of the variables that the new types omit, if fewer steps then fail.

        A search states only the types that its own theorem needs, but all theorems share the definition.
        """
        new = index_units(version.editor.tree)[old.name]
        assert isinstance(new, ast.OpDef)
        omitted = {variable.name for variable in version.module.variables} - collect_names(new.body)
        parts = list_conjuncts(old.body)
        types = (part for part in parts if list_operands(part, "\\in") or list_operands(part, "\\subseteq"))
        texts = [before.editor.source(part) for part in types if omitted & collect_names(part)]
        if not texts or not (failures := self.bench.list_failures(version)):
            return version
        trial = self.bench.edit(version, [append_conjuncts(version.editor, new, texts)])
        is_better = trial.succeeds(version) and len(self.bench.list_failures(trial)) < len(failures)
        return trial if is_better else version

    def _strengthen(
        self, version: Version, induction: Induction, donor: Donor, wanted: Set[str], stale: Set[str]
    ) -> Version:
        edits, added = strengthen_invariant(version, induction, donor, wanted, stale)
        changes = [f"auxiliary invariant: added {name} to {induction.name}" for name in added]
        retyped = [donor.types.name] if donor.types is not None and donor.types.name in wanted else []
        changes += (f"auxiliary invariant: changed the types in {name}" for name in retyped)
        if renewed := sorted(stale & wanted & induction.find_steps(induction.consecution).keys()):
            changes.append(f"{version.find_id(induction.consecution)}: new steps for {', '.join(renewed)}")
        stronger = self.bench.read(donor.apply_edits(edits), (*version.changes, *changes))
        return expand_new_definitions(self.bench, stronger, added) if stronger.succeeds(version) else version

    def _drop_lost(self, version: Version) -> Version:
        """Drop the conjuncts that are still not proved, unless a theorem needs one of them."""
        induction = self._find_induction(version)
        lost = self._find_lost(version, induction)
        stated = collect_names(*(t.node.statement for t in self._list_theorems(version, induction)))
        if lost & stated:
            return add_citations(self.bench, version)
        gone = {i for i, c in enumerate(induction.conjuncts) if name_of(c) in lost}
        return add_citations(self.bench, self._weaken(version, induction, gone))

    def _weaken(self, version: Version, induction: Induction, gone: Set[int]) -> Version:
        if not 0 < len(gone) < len(induction.conjuncts):
            return version
        texts = [version.editor.one_line(induction.conjuncts[i]) for i in sorted(gone)]
        changes = (f"auxiliary invariant: dropped {text} from {induction.name}" for text in texts)
        weaker = self.bench.edit(version, weaken_invariant(version, induction, gone), *changes)
        if not weaker.generated or not weaker.succeeds(version):
            return weaker if weaker.succeeds(version) else version
        units, used = index_units(weaker.editor.tree), collect_names(weaker.editor.tree) | self.protected
        unused = (units[name] for name in texts if name in units and name not in used)
        return self.bench.edit(weaker, map(weaker.editor.remove, unused))

    def _repair_as_a_whole(self, version: Version, induction: Induction) -> Version:
        """Add the lemmas that a search finds, drop the conjuncts that are false, and mend the citations."""
        theorems = list(self._list_theorems(version, induction))
        entry = version.module.scope.lookup(induction.name)
        terms = list(conjuncts_of_term(entry.definition.body)) if isinstance(entry, Defined) else []
        if not theorems or len(terms) != len(induction.conjuncts):
            return version
        system = read_system(version.module, theorems[0].id)
        findings = check_small_instances(system, [Check(CheckKind.INVARIANT, "", t) for t in terms], _STATES)
        false = {i for i, finding in enumerate(findings) if finding.status is Status.VIOLATED}
        version = self._weaken(version, induction, false)
        for number in range(len(theorems)):
            if not self.bench.has_failure(version):
                break
            induction = self._find_induction(version)
            text = self._find_proof(version, induction, list(self._list_theorems(version, induction))[number])
            donor = None if text is None else Donor(version, text, induction, protected=self.protected)
            if donor is not None and donor.induction is not None:
                inline = [c for c in induction.conjuncts if not name_of(c)]
                known = {n for n, u in donor.new.items() if isinstance(u, ast.OpDef) and u.body in inline}
                wanted = set(map(name_of, donor.induction.conjuncts)) - known
                version = self._strengthen(version, induction, donor, wanted, set())
        return add_citations(self.bench, version)

    def _add_support(self, version: Version, induction: Induction) -> Version:
        """Leave the invariant alone.  Prove a stronger one above the theorem, and let the step assume it."""
        home = version.nodes["!".join(version.find_id(induction.consecution).split("!")[:2])]
        theorem = next((t for t in self._list_theorems(version, induction) if t.node is home), None)
        step, editor = induction.consecution, version.editor
        last, statement = list_substeps(home)[-1].proof if list_substeps(home) else None, get_statement(step)
        if theorem is None or not isinstance(step, ast.Step) or not step.id.label or statement is None:
            return version
        text = self._find_proof(version, None, theorem) if isinstance(last, ast.By) else None
        donor = None if text is None else Donor(version, text)
        if donor is None or donor.induction is None or not isinstance(last, ast.By):
            return version
        stronger = donor.induction
        lemmas = [side.name or "" for side in stronger.sides if isinstance(side, ast.Theorem)]
        if isinstance(statement, ast.AssumeProve):
            at, words = editor.start(statement.assumes[0]), f"{stronger.name}, "
        else:
            at, words = editor.start(statement), f"ASSUME {stronger.name} PROVE "
        edits = [
            editor.before(home, donor.copy_text(donor.list_missing_units(lemmas)) + "\n"),
            Edit(at, at, words),
            *editor.cite(last, lemmas, []),
        ]
        user = version.find_id(step)
        change = f"auxiliary invariant: added {stronger.name} with its proof, which {user} assumes"
        trial = self.bench.read(donor.apply_edits(edits), (*version.changes, change))
        return add_citations(self.bench, trial) if trial.succeeds(version) else version

    def _find_proof(self, version: Version, induction: Induction | None, theorem: TheoremUnit) -> str | None:
        """A proof of the theorem.  The search starts from the module's predicates, without the invariant."""
        editor, tree = version.editor, version.editor.tree
        units = index_units(tree)
        hidden = {n for n in units if induction is not None and induction.name in reach_names([n], units)}
        edits = []
        for unit in tree.units:
            if unit is theorem.node:
                statement = theorem.node.statement
                stated = editor.text[editor.start(statement) : editor.end(statement)]
                pad = " " * (statement.span.column - 1)
                edits.append(Edit(editor.start(unit), editor.end(unit), f"THEOREM {_GOAL} ==\n{pad}{stated}"))
            elif isinstance(unit, ast.Theorem | ast.UseHide) or getattr(unit, "name", None) in hidden:
                edits.append(Edit(editor.start(unit), editor.end(unit)))
        hints = [editor.source(c) for c in (induction.conjuncts if induction else ()) if not name_of(c)]
        return self.search(editor.apply(edits), _GOAL, hints, theorem.id not in version.auxiliary)
