"""Repair invariants that are no longer inductive: keep the lemmas that hold, and search for missing ones."""

from collections.abc import Callable, Sequence, Set
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.edit import Edit
from tlaverify.kernel.rewrite import conjuncts as conjuncts_of_term
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.language.semantics.scope import Defined
from tlaverify.language.syntax import ast
from tlaverify.models.modelcheck.instances import check_small_instances
from tlaverify.models.modelcheck.results import Check, CheckKind, Status
from tlaverify.models.systems.read import claims, read_system
from tlaverify.obligations.step_outline import theorem_id
from tlaverify.search.repair.citations import add_citations, expand_new_definitions
from tlaverify.search.repair.merge import Donor, append_conjuncts, weaken_invariant
from tlaverify.search.repair.removal import remove_theorems
from tlaverify.search.repair.statements import (
    Induction,
    collect_names,
    get_statement,
    list_conjuncts,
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

type Search = Callable[[str, str, Sequence[str], bool], str | None]
"""Takes a text of the module, the name of a theorem ``Spec => []P`` in it, formulas as hints, and whether
the theorem is more than a generated lemma.  Returns the text of a module that proves the theorem, or None."""


def repair_invariants(bench: Workbench, version: Version, protected: Set[str], search: Search) -> Version:
    """Repair each inductive invariant whose proof fails.  A version that is no better is discarded."""
    for number in range(len(version.inductions)):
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

    def _fails(self, version: Version, node: ast.Theorem | ast.Step) -> bool:
        return self.bench.has_failure(version, version.find_id(node))

    def run(self, version: Version) -> Version:
        induction = version.inductions[self.number]
        if not any(self._fails(version, side) for side in induction.sides):
            return version
        if induction.name in self.protected or not induction.can_grow:
            return self._add_support(version, induction)
        if not induction.has_steps_for_conjuncts:
            return self._repair_as_a_whole(version, induction)
        for number in range(len(self._list_theorems(version))):
            version = self._repair_for_theorem(version, number)
        return self._drop_lost(version)

    def _list_theorems(self, version: Version) -> list[TheoremUnit]:
        """The theorems ``Spec => []P`` that contain or cite the induction."""
        home = version.find_id(version.inductions[self.number].consecution).split("!")[1]
        theorems = (claim.theorem for claim in claims(version.module))
        return [theorem for theorem in theorems if theorem.id == home or home in version.reach(theorem.node)]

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
        every, statement = set(induction.names), theorem.node.statement
        return every & collect_names(statement) or every & version.reach(statement) or every

    def _repair_for_theorem(self, version: Version, number: int) -> Version:
        """Search for the lemmas of one theorem, unless those that it needs still hold."""
        induction = version.inductions[self.number]
        theorem = self._list_theorems(version)[number]
        lost = self._find_lost(version, induction)
        if not lost & self._find_required(version, induction, theorem):
            return version
        steps = induction.list_steps()
        failing = {n for n, step in steps if self._fails(version, step)}
        donor = self._find_donor(version, induction, theorem, retyped=induction.names[0] in failing)
        if donor is None:
            return version
        wanted = set(donor.induction.names)
        doomed = lost - wanted
        stale = failing | {n for n, step in steps if collect_names(*list_premises(step)) & doomed}
        stale |= {donor.types.name} if donor.types is not None else set()
        stronger = self._strengthen(version, induction, donor, wanted, stale)
        return stronger if donor.types is None else self._restore_types(version, donor.types, stronger)

    def _restore_types(self, before: Version, old: ast.OpDef, version: Version) -> Version:
        """Bring back the old types of the variables that the new types omit, if fewer steps then fail.

        A search states only the types that its own theorem needs, but all theorems share the definition.
        """
        new = version.units[old.name]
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
        edits, added = donor.strengthen(induction, wanted, stale)
        changes = [f"auxiliary invariant: added {name} to {induction.name}" for name in added]
        retyped = [donor.types.name] if donor.types is not None and donor.types.name in wanted else []
        changes += (f"auxiliary invariant: changed the types in {name}" for name in retyped)
        if renewed := sorted(stale & wanted & induction.find_steps(induction.consecution).keys()):
            changes.append(f"{version.find_id(induction.consecution)}: new steps for {', '.join(renewed)}")
        stronger = self.bench.read(donor.apply_edits(edits), (*version.changes, *changes))
        return expand_new_definitions(self.bench, stronger, added) if stronger.succeeds(version) else version

    def _drop_lost(self, version: Version) -> Version:
        """Drop the conjuncts that are still not proved, unless a theorem needs one of them."""
        induction = version.inductions[self.number]
        lost = self._find_lost(version, induction)
        stated = collect_names(*(t.node.statement for t in self._list_theorems(version)))
        if lost & stated:
            return add_citations(self.bench, version)
        gone = {i for i, name in enumerate(induction.names) if name in lost}
        return add_citations(self.bench, self._weaken(version, induction, gone))

    def _weaken(self, version: Version, induction: Induction, gone: Set[int]) -> Version:
        if not 0 < len(gone) < len(induction.conjuncts):
            return version
        texts = [version.editor.one_line(induction.conjuncts[i]) for i in sorted(gone)]
        changes = (f"auxiliary invariant: dropped {text} from {induction.name}" for text in texts)
        weaker = self.bench.edit(version, weaken_invariant(version, induction, gone), *changes)
        if not weaker.generated or not weaker.succeeds(version):
            return weaker if weaker.succeeds(version) else version
        units, used = weaker.units, collect_names(weaker.editor.tree) | self.protected
        unused = (units[name] for name in texts if name in units and name not in used)
        return self.bench.edit(weaker, map(weaker.editor.remove, unused))

    def _repair_as_a_whole(self, version: Version, induction: Induction) -> Version:
        """Add the lemmas that a search finds, drop the conjuncts that are false, and mend the citations."""
        theorems = self._list_theorems(version)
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
            induction = version.inductions[self.number]
            if donor := self._find_donor(version, induction, self._list_theorems(version)[number]):
                inline = [c for c in induction.conjuncts if not name_of(c)]
                known = {n for n, u in donor.new.items() if isinstance(u, ast.OpDef) and u.body in inline}
                wanted = set(donor.induction.names) - known
                version = self._strengthen(version, induction, donor, wanted, set())
        return add_citations(self.bench, version)

    def _add_support(self, version: Version, induction: Induction) -> Version:
        """Leave the invariant alone.  Prove a stronger one above the theorem, and let the step assume it."""
        home = version.nodes[theorem_id(version.find_id(induction.consecution))]
        theorem = next((t for t in self._list_theorems(version) if t.node is home), None)
        step, editor = induction.consecution, version.editor
        last, statement = list_substeps(home)[-1].proof if list_substeps(home) else None, get_statement(step)
        if theorem is None or not isinstance(step, ast.Step) or not step.id.label or statement is None:
            return version
        if not isinstance(last, ast.By) or (donor := self._find_donor(version, None, theorem)) is None:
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

    def _find_donor(
        self, version: Version, into: Induction | None, theorem: TheoremUnit, retyped: bool = False
    ) -> Donor | None:
        """A proof of the theorem.  The search starts from the module's predicates, without the invariant."""
        editor, units, node = version.editor, version.units, theorem.node
        hidden = {name for name in units if into is not None and into.name in reach_names([name], units)}
        pad = " " * (node.statement.span.column - 1)
        head = Edit(editor.start(node), editor.start(node.statement), f"THEOREM {_GOAL} ==\n{pad}")
        bare = editor.apply([head, *remove_theorems(editor, node, hidden)])
        hints = [editor.source(c) for c in (into.conjuncts if into else ()) if not name_of(c)]
        if (text := self.search(bare, _GOAL, hints, theorem.id not in version.auxiliary)) is None:
            return None
        donor = Donor(version, text, into, protected=self.protected, retyped=retyped)
        return donor if donor.inductions else None
