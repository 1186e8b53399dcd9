"""A cell says that Init implies one conjunct, or that an action preserves it.

Until the text is numbered, the label of a cell's step is the name of its conjunct: ``<1>TypeOK``.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Set
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from msgspec import Struct

from tlaverify.check.proofs.draft import OBVIOUS, ByProof, Draft, DraftStep, StepsProof, leaves, replaced
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.rename import renamed_proof
from tlaverify.induction.engine.effort import Effort
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term

AND: Final = " /\\ "
INIT: Final = 0
NEXT: Final = -1
"""Columns: Init is 0, the actions follow from 1, and stuttering is last.  NEXT is all actions at once."""
WHOLE: Final = ""
"""In the key of a cell, stands for all premises of its plan.  It names them, so a new row keeps it."""

type AuxiliaryUnits = tuple[tuple[ModuleUnit, tuple[str, ...]], ...]
"""Definitions and lemmas in the order of their module, each with the libraries that it needs."""


class CellKey(NamedTuple):
    conjunct: str
    column: int


@dataclass(frozen=True, slots=True)
class CellPlan:
    """The choices that determine the step of a cell.

    premises, primed  the conjuncts that it assumes in the first and in the next state.
    implied      whether these imply the conjunct, so that it needs no action.
    assumptions  those from the TLC model that it cites.  It always cites the user's own.
    facts        the theorems about finite sets and sums that it cites.
    expanded     whether it expands all helpers, instead of citing equations or hiding them.
    quorums      whether it cites the theorems about quorums, instead of expanding their definitions.
    draft        a proof that replaces the citations.
    units        all that the draft rests on, if that is known.  Another graph can then use the plan, too.
    needs_no_units  whether the draft cites only the user's theorems and what each graph has.
    effort       None if the plan is only a suggestion, which the prover completes.
    """

    premises: tuple[str, ...] = ()
    primed: tuple[str, ...] = ()
    implied: bool = False
    assumptions: frozenset[Term] = frozenset()
    facts: tuple[str, ...] = ()
    expanded: bool = False
    quorums: bool = False
    draft: Draft | None = None
    effort: Effort | None = None
    units: AuxiliaryUnits = field(default=(), compare=False)
    needs_no_units: bool = False

    @property
    def is_portable(self) -> bool:
        """False if it may cite what only the module of its own graph has."""
        return self.draft is None or self.needs_no_units or bool(self.units)


class CellFailure(Struct, frozen=True):
    """An attempt that has failed, and why.  ``is_cut_short``: whether the solvers ran out of resources."""

    plan: CellPlan
    reason: str
    is_cut_short: bool = False
    work: float = 0.0


class CellProof(Struct, frozen=True):
    r"""The step ``premises /\ action /\ primed' => conjunct'`` with its proof.

    premises, primed  the names of the conjuncts that it assumes in the first and in the next state.
    action         the text of Init, Next or one action; empty if the premises alone imply the conjunct.
    cases          a cell for each action, if they are proved apart.  ``proof`` is then their QED.
    in_next_state  whether the conclusion has a prime.
    column         for one of the ``cases``, the label of its step.
    """

    conjunct: str
    premises: tuple[str, ...] = ()
    action: str = ""
    primed: tuple[str, ...] = ()
    proof: Draft = OBVIOUS
    cases: tuple[CellProof, ...] = ()
    in_next_state: bool = True
    column: int = NEXT

    @property
    def statement(self) -> str:
        conclusion = f"{self.conjunct}'" if self.in_next_state else self.conjunct
        parts = (*self.premises, self.action, *(f"{name}'" for name in self.primed))
        given = AND.join(part for part in parts if part)
        return f"{given} => {conclusion}" if given else conclusion

    @property
    def draft(self) -> Draft:
        """The whole proof, with a step for each case."""
        if not self.cases:
            return self.proof
        steps = (case.as_step(str(case.column)) for case in self.cases)
        return end_with_qed(*steps, qed=self.proof)

    def as_step(self, label: str = "") -> DraftStep:
        return DraftStep(label or self.conjunct, self.statement, self.draft)

    @property
    def is_consequence(self) -> bool:
        """Whether other conjuncts imply this one in each state, so that no action matters."""
        return not self.action

    @property
    def is_leaf(self) -> bool:
        """Whether the proof is a single BY."""
        return isinstance(self.proof, ByProof) and not self.cases

    @property
    def citations(self) -> ByProof:
        """All that the proof cites, apart from its own steps."""
        cited = [leaf for _, leaf in leaves(self.draft, "") if isinstance(leaf, ByProof)]
        facts = (fact for leaf in cited for fact in leaf.facts if not fact.startswith("<"))
        return by(*facts, unfold=(name for leaf in cited for name in leaf.definitions))

    @property
    def dependencies(self) -> tuple[str, ...]:
        """The other conjuncts that the cell assumes."""
        names = (*self.premises, *self.primed)
        return deduplicate(name for name in names if name != self.conjunct)

    def split(self, cases: Iterable[CellProof], definitions: tuple[str, ...]) -> CellProof:
        """Prove the cell by cases.  ``definitions`` turn Next into the disjunction of their actions."""
        cases = tuple(cases)
        labels = tuple(f"<2>{case.column}" for case in cases)
        return replace(self, cases=cases, proof=ByProof(labels, definitions))

    def rename(
        self, names: Mapping[str, str], in_proof: Callable[[Draft, Mapping[str, str]], Draft] = renamed_proof
    ) -> CellProof:
        """Replace names, in the proof with ``in_proof``.  An empty name drops its premise or citation."""
        return replace(
            self,
            conjunct=names.get(self.conjunct, self.conjunct),
            premises=deduplicate(names.get(name, name) for name in self.premises),
            primed=deduplicate(names.get(name, name) for name in self.primed),
            proof=in_proof(self.proof, names),
            cases=tuple(case.rename(names, in_proof) for case in self.cases),
        )

    def expand(self, definitions: Collection[str]) -> CellProof:
        """Let each leaf expand these definitions, too, except for the QED of the cases."""
        if self.cases:
            return replace(self, cases=tuple(case.expand(definitions) for case in self.cases))
        longer = {
            step: ByProof(leaf.facts, (*leaf.definitions, *definitions))
            for step, leaf in leaves(self.proof, "")
            if isinstance(leaf, ByProof)
        }
        return self.replace_proofs(longer, "")

    def replace_proofs(self, proofs: Mapping[str, Draft], step: str) -> CellProof:
        """Take over the proofs, which are given by the ids of steps.  ``step`` is this cell's id."""
        if not self.cases or step in proofs:
            return replace(self, proof=replaced(self.proof, proofs, step), cases=())
        cases = (case.replace_proofs(proofs, f"{step}!<2>{case.column}") for case in self.cases)
        return replace(self, proof=proofs.get(f"{step}!<2>QED", self.proof), cases=tuple(cases))

    def drop_premises(self, idle: Mapping[str, Set[str]], step: str) -> CellProof:
        """Drop premises such as ``A`` or ``A'``, which are given by step ids.  ``step`` is this cell's id."""
        if not self.cases:
            dropped = idle.get(step, frozenset())
            premises = tuple(name for name in self.premises if name not in dropped)
            primed = tuple(name for name in self.primed if f"{name}'" not in dropped)
            return replace(self, premises=premises, primed=primed)
        cases = tuple(case.drop_premises(idle, f"{step}!<2>{case.column}") for case in self.cases)
        before = {name for case in cases for name in case.premises}
        before.update(replace(self, cases=()).citations.definitions)  # a searched QED may use a premise
        after = {name for case in cases for name in case.primed}
        premises = tuple(name for name in self.premises if name in before)
        primed = tuple(name for name in self.primed if name in after)
        return replace(self, premises=premises, primed=primed, cases=cases)


def deduplicate(names: Iterable[str]) -> tuple[str, ...]:
    """The names in their order, without repetitions and empty ones."""
    return tuple(dict.fromkeys(name for name in names if name))


def by(*facts: str, unfold: Iterable[str] = ()) -> ByProof:
    """``BY facts DEF unfold``, without repeated and empty names."""
    return ByProof(deduplicate(facts), deduplicate(unfold))


def join_steps(
    steps: Iterable[DraftStep], definitions: Iterable[str], facts: Iterable[str] = (), level: int = 1
) -> StepsProof:
    """Add a QED that cites all steps, and these definitions and facts."""
    steps = tuple(steps)
    labels = (f"<{level}>{step.label}" for step in steps)
    return end_with_qed(*steps, qed=ByProof((*labels, *facts), tuple(definitions)))


def end_with_qed(*steps: DraftStep, qed: Draft | None) -> StepsProof:
    return StepsProof((*steps, DraftStep("", "QED", qed)))
