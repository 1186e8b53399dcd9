"""The conjuncts of a model's inductive invariant, each with the cells that prove it.

Source: Schultz, Ashton, Howard and Tripakis, "Scalable, interpretable distributed protocol verification by
inductive proof slicing" (2024).
"""

from abc import ABC, abstractmethod
from collections.abc import Iterable, Iterator, Mapping, Sequence
from enum import IntEnum, auto
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.wrap import WIDTH
from tlaverify.induction.graph.cells import INIT, NEXT, WHOLE, CellFailure, CellKey, CellPlan, deduplicate
from tlaverify.induction.problem.formulas import NUMBERS, split_clause
from tlaverify.kernel.reachable import reachable
from tlaverify.kernel.term import Term, is_builtin_of
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import Writer
from tlaverify.models.systems.houdini import houdini
from tlaverify.models.systems.system import TransitionSystem


class Role(IntEnum):
    """Why the graph has a formula.  Of several roles, the last one counts."""

    LEMMA = auto()
    GOAL = auto()
    TYPES = auto()
    STEP_GOAL = auto()
    """An action that the invariant implies, for a temporal property.  It is not part of the invariant."""


class Conjunct(Struct, frozen=True):
    """A named formula.  ``defined``: whether the specification's module defines the name."""

    name: str
    formula: Term
    defined: bool = False


class GraphRow(Struct):
    """A conjunct.  ``definition`` is the text that defines its name; empty if the module has it already."""

    formula: Term
    role: Role
    definition: str
    comment: str = ""


class ConjunctGraph[Row: GraphRow](ABC):
    """Conjuncts of one system, and what each depends on.

    rows      by the names of the conjuncts.
    replaced  the present name for each name that has left the graph; empty if nothing has taken its place.
    """

    def __init__(self, system: TransitionSystem) -> None:
        self.system: Final = system
        self.rows: dict[str, Row] = {}
        self.replaced: Final[dict[str, str]] = {}

    @abstractmethod
    def list_dependencies(self, name: str) -> Iterable[str]:
        """The conjuncts that the cells of a row assume."""

    def select(self, *roles: Role) -> list[str]:
        return [name for name, row in self.rows.items() if row.role in roles]

    @property
    def conjuncts(self) -> list[str]:
        return self.select(Role.LEMMA, Role.GOAL, Role.TYPES)

    @property
    def over_numbers(self) -> set[str]:
        """The conjuncts that quantify over numbers.  They seldom have a term that can serve as a trigger."""
        found = set()
        for name in self.conjuncts:
            bounds, _, _ = split_clause(self.rows[name].formula)
            if any(is_builtin_of(bound.domain, NUMBERS) for bound in bounds):
                found.add(name)
        return found

    def reach(self, names: Iterable[str]) -> list[str]:
        """The named rows and all that they depend on, in the order of the graph."""
        reached = list(deduplicate(self.replaced.get(name, name) for name in names))
        left = self.rows.keys() - reached
        for name in reached:  # grows during the iteration
            if not left:
                break
            new = left.intersection(self.list_dependencies(name))
            reached += new
            left -= new
        return [name for name in self.rows if name not in left]


class ProofGraph(ConjunctGraph[GraphRow]):
    """Conjuncts, and a plan for each of their cells.  ``CellBuilder`` derives the steps from the plans.

    A model has one graph of all that is proved.  A search extends an extract of it by its candidates, and
    the model's graph absorbs that if all cells are proved.

    plans     for each cell, the plan that has proved it, or else the one to begin with.
    proved    the cells whose plans are proved.
    failures  the last attempt at each other cell, if there was one.
    families  for each family of sets such as quorums, theorems about it by their preferred names.
    premises_of_facts  the assumptions from the TLC model that each of these theorems needs.
    layers    the rows that a theorem shows to be invariants.  They have no cells.
    """

    def __init__(self, system: TransitionSystem) -> None:
        super().__init__(system)
        self.plans: Final[dict[CellKey, CellPlan]] = {}
        self.proved: Final[set[CellKey]] = set()
        self.failures: Final[dict[CellKey, CellFailure]] = {}
        self.families: Final[dict[Term, Mapping[str, Term]]] = {}
        self.premises_of_facts: Final[dict[Term, Sequence[Term]]] = {}
        self.layers: tuple[str, ...] = ()

    def propose(self, conjunct: Conjunct, role: Role) -> None:
        """Add a row without cells, unless the graph has the conjunct."""
        if conjunct.name not in self.rows:
            definition = "" if conjunct.defined else print_formula(conjunct.formula, self.system)
            self.rows[conjunct.name] = GraphRow(conjunct.formula, role, definition)

    def list_dependencies(self, name: str) -> Iterator[str]:
        for key, plan in self.plans.items():
            if key.conjunct == name:
                yield from (*plan.premises, *plan.primed)

    def is_consequence(self, name: str) -> bool:
        """Whether other conjuncts imply this one in each state, so that no action matters."""
        plan = self.plans.get(CellKey(name, NEXT))
        return plan is not None and plan.implied

    def list_assumptions(self, name: str) -> Iterator[Term]:
        """The assumptions from the TLC model that the cells of a row cite, also through theorems."""
        plans = [plan for key, plan in self.plans.items() if key.conjunct == name]
        for plan in plans:
            yield from plan.assumptions
        if any(plan.quorums for plan in plans):
            for premises in self.premises_of_facts.values():
                yield from premises

    def absorb(self, other: ProofGraph, names: Iterable[str]) -> None:
        """Copy proved rows with their cells.  They replace the rows with the same names."""
        new = {name: other.rows[name] for name in names}
        for key in [key for key in self.plans if key.conjunct in new]:
            del self.plans[key]
            self.proved.discard(key)
        plans = {key: plan for key, plan in other.plans.items() if key.conjunct in new}
        self.rows.update(new)
        self.plans.update(plans)
        self.proved.update(other.proved.intersection(plans))
        if any(plan.quorums for plan in plans.values()):
            self.families.update(other.families | self.families)
            self.premises_of_facts.update(other.premises_of_facts)

    @property
    def asked(self) -> list[str]:
        """The rows that have cells."""
        return [name for name in self.rows if name not in self.layers]

    @property
    def stuttering_column(self) -> int:
        return len(self.system.actions) + 1

    def find_proved_plan(self, key: CellKey) -> CellPlan | None:
        """The plan that has proved the cell: by itself, with its whole column, or with its whole row."""
        if key in self.proved:
            return self.plans[key]
        if key.conjunct in self.layers:
            return CellPlan(primed=(key.conjunct,))
        if self.is_in_proved_column(key):
            return self.plans[CellKey(WHOLE, key.column)]
        row = CellKey(key.conjunct, NEXT)
        if row not in self.proved or key.column == INIT:
            return None
        plan = self.plans[row]
        return plan if plan.implied or key.column != self.stuttering_column else None

    def is_in_proved_column(self, key: CellKey) -> bool:
        column = CellKey(WHOLE, key.column)
        return column in self.proved and key.conjunct in self.plans[column].premises

    def list_open_cells(self) -> list[CellKey]:
        return [key for key in self.plans if self.find_proved_plan(key) is None]

    def list_finished(self, key: CellKey) -> list[str]:
        """The rows that the cell may assume in the next state: they are proved for its action without it."""
        uses = [(k.conjunct, self.plans[k].primed) for k in self.proved]
        dependent = set(reachable([key.conjunct], lambda name: (row for row, used in uses if name in used)))
        proved = (name for name in self.asked if self.find_proved_plan(CellKey(name, key.column)))
        return [name for name in proved if name not in dependent and key.column != INIT]

    def find_inductive_subset(self) -> list[str]:
        """The largest set of rows whose cells are all proved from premises within the set."""

        def list_failing(kept: list[str]) -> set[str]:
            plans = ((key, self.find_proved_plan(key)) for key in self.plans if key.conjunct in kept)
            return {
                key.conjunct for key, p in plans if p is None or {*p.premises, *p.primed}.difference(kept)
            }

        return houdini(self.rows, list_failing)


def read_exported_names(system: TransitionSystem) -> NamesAt:
    """The names that a proof can use.  It extends the system's module, so it does not see the LOCAL ones."""
    return NamesAt(system.module.scope, system.module.exports)


def print_formula(formula: Term, system: TransitionSystem, width: int = WIDTH - 4) -> str:
    """The text of a formula in a proof about the system; by default, as the indented body of a definition."""
    return Writer(read_exported_names(system), width).clause(formula)
