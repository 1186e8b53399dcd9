"""A graph whose cells are steps of a proof.  ``infer --write`` edits them to shorten the module."""

from collections.abc import Iterable, Sequence

from tlaverify.induction.graph.cells import CellProof, deduplicate
from tlaverify.induction.graph.graph import ConjunctGraph, GraphRow, Role
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.models.systems.system import TransitionSystem


class WrittenRow(GraphRow, kw_only=True):
    """A conjunct and its steps.

    initiation    None for a step goal.
    restrictions  the assumptions that fix a constant, and that the cells may cite.
    """

    initiation: CellProof | None
    consecution: CellProof
    restrictions: frozenset[Term] = frozenset()

    @property
    def dependencies(self) -> tuple[str, ...]:
        initially = self.initiation.dependencies if self.initiation else ()
        return deduplicate((*self.consecution.dependencies, *initially))


class WrittenGraph(ConjunctGraph[WrittenRow]):
    """``reasons`` has, for a lemma and a conjunct, an action that breaks the conjunct without the lemma."""

    def __init__(self, system: TransitionSystem) -> None:
        super().__init__(system)
        self.reasons: dict[tuple[str, str], str] = {}

    def list_dependencies(self, name: str) -> tuple[str, ...]:
        return self.rows[name].dependencies

    def add(self, row: WrittenRow) -> None:
        """Add a conjunct.  Of two proofs, the one that assumes less serves the users of both."""
        known = self.rows.setdefault(row.consecution.conjunct, row)
        known.role = max(known.role, row.role)
        if row.restrictions <= known.restrictions and _count_demands(row) < _count_demands(known):
            known.initiation, known.consecution = row.initiation, row.consecution
            known.restrictions = row.restrictions

    @property
    def own_lemmas(self) -> list[str]:
        """The lemmas that the user's module does not define."""
        return [name for name in self.select(Role.LEMMA) if self.rows[name].definition]

    def find_users(self, name: str) -> list[CellProof]:
        """The consecution cells of the other rows that depend on the conjunct."""
        return [row.consecution for row in self.rows.values() if name in row.dependencies]

    def list_definitions(self, names: Iterable[str]) -> tuple[str, ...]:
        """What a step must expand to use these conjuncts."""
        cells = filter(None, (self.rows[name].initiation for name in names))
        return deduplicate(name for cell in cells for name in cell.citations.definitions)

    def exchange_premise(self, cell: CellProof, old: str, new: Sequence[str]) -> CellProof:
        """Return a leaf cell with these conjuncts in place of the premise ``old``."""
        premises: list[str] = []
        for premise in cell.premises:
            premises += new if premise == old else [premise]
        cited = cell.citations
        proof = replace(cited, definitions=deduplicate((*cited.definitions, *self.list_definitions(new))))
        cell = replace(cell, premises=deduplicate(premises), proof=proof)
        return cell if old in new else cell.rename({old: ""})

    def update(self, cells: Iterable[CellProof]) -> None:
        """Replace consecution cells."""
        for cell in cells:
            self.rows[cell.conjunct].consecution = cell

    def remove(self, name: str) -> None:
        """Remove a conjunct on which no other row depends."""
        if self.rows.pop(name).definition:
            self._replace_name(name, "")

    def remove_unused_lemmas(self) -> None:
        needed = self.reach(self.select(Role.GOAL, Role.TYPES, Role.STEP_GOAL))
        for name in self.select(Role.LEMMA):
            if name not in needed:
                self.remove(name)

    def subsume(self, weak: str, strong: str) -> None:
        """Remove the type invariant ``weak``, and let the cells assume ``strong`` instead."""
        del self.rows[weak]
        self.rows = {strong: self.rows[strong], **self.rows}  # the types come first
        self.rename(weak, strong)

    def rename(self, old: str, new: str) -> None:
        names = {old: new}
        self.rows = {names.get(name, name): row for name, row in self.rows.items()}
        for row in self.rows.values():
            row.initiation = row.initiation and row.initiation.rename(names)
            row.consecution = row.consecution.rename(names)
        self.reasons = {
            (names.get(lemma, lemma), names.get(target, target)): action
            for (lemma, target), action in self.reasons.items()
        }
        self._replace_name(old, new)

    def _replace_name(self, old: str, new: str) -> None:
        earlier = [name for name, present in self.replaced.items() if present == old]
        self.replaced.update(dict.fromkeys([*earlier, old], new))


def _count_demands(row: WrittenRow) -> tuple[int, ...]:
    cell = row.consecution
    return len(row.restrictions), len(cell.primed), len(cell.premises)
