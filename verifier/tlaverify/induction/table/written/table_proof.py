r"""The proof module of a table, with the text that the user has added to its last version.

The lemmas that prove the invariant inductive have one step for each column.

LEMMA Inductive == IndInv /\ [Next]_vars => IndInv'
<1>Send. IndInv /\ Send => IndInv'                                 a column that is proved at once
<1>Receive. IndInv /\ Receive => IndInv'
  <2>1. TypeOK /\ Order /\ Receive => (TypeOK /\ Order)'           its easy cells
  <2>Fresh. TypeOK /\ Order /\ Fresh /\ Receive => Fresh'
  <2> QED BY <2>1, <2>Fresh, BoundAfterReceive                     a cell that is a lemma
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.proofs.draft import ByProof, DraftStep
from tlaverify.check.proofs.module import ModuleUnit, ProofModule
from tlaverify.check.proofs.recipe import Recipe, recipe_of
from tlaverify.check.proofs.rename import words_in
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import (
    AND,
    INIT,
    WHOLE,
    AuxiliaryUnits,
    CellKey,
    CellPlan,
    CellProof,
    by,
    deduplicate,
    join_steps,
)
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.graph.writer import list_words, write_around, write_fact
from tlaverify.induction.problem.fresh_names import pick_unused_name, take_unused_name
from tlaverify.induction.table.columns import list_columns
from tlaverify.induction.table.conjuncts import CandidateInvariant
from tlaverify.induction.table.layers import InvariantLayer
from tlaverify.induction.table.written.proof_file import Piece, ProofFile, select_kept
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, conjunction
from tlaverify.models.systems.system import TransitionSystem


class InductionLemmaNames(Struct, frozen=True):
    """The lemmas that a formula is true initially, and that each step preserves it, for another module.

    units        all that they rest on, apart from the assumptions.
    assumptions  those from the TLC model that they cite.
    """

    initiation: str
    consecution: str
    units: AuxiliaryUnits
    assumptions: frozenset[Term]


class TableProof:
    """Puts the user's units into the builder's outline, and writes the module.

    properties  by their names, the parts of the candidate that get theorems of their own.  The other
                conjuncts are lemmas, which a repair may change.
    layers      the proved invariants on which the candidate builds.
    warnings    about the user's units that cannot be used.
    """

    def __init__(
        self,
        builder: CellBuilder,
        trials: CellTrials,
        candidate: CandidateInvariant,
        properties: Mapping[str, Term],
        file: ProofFile,
        *,
        layers: Sequence[InvariantLayer] = (),
    ) -> None:
        self._layers: Final = layers
        self._builder, self._outline, self._trials = builder, builder.outline, trials
        self._outline.labels = list_labels(builder.graph.system)
        self._candidate, self._file = candidate, file
        self.warnings: Final[list[Diagnostic]] = []
        self._corollaries = {
            pick_unused_name(f"{name}Holds", builder.scope.taken): p for name, p in properties.items()
        }
        self._late: list[ModuleUnit] = []
        """The user's units that use the final theorems, or that cannot be read.  No cell uses them."""
        self._retired: list[str] = []
        self._lemmas: Final[dict[CellKey, str]] = {}
        self._take_over(select_kept(file.pieces, self._reserved))
        self._set_aside_unreadable()

    @property
    def _finals(self) -> set[str]:
        builder = self._builder
        return {builder.initiation, builder.consecution, builder.safe, *self._corollaries}

    @property
    def _reserved(self) -> set[str]:
        return {*self._finals, self._builder.whole, *self._builder.graph.rows, *self._outline.assumptions}

    def name_lemma(self, key: CellKey) -> str:
        """The name under which the cell is left open."""
        if key not in self._lemmas:
            self._lemmas[key] = self._choose_name(key)
        return self._lemmas[key]

    def name_open_cells(self) -> dict[CellKey, str]:
        return {key: self.name_lemma(key) for key in self._builder.graph.list_open_cells()}

    def _choose_name(self, key: CellKey) -> str:
        """The user's attempt to prove the cell keeps its name."""
        builder, column = self._builder, list_columns(self._builder.graph.system)[key.column]
        statement = builder.state_cell(key, CellPlan(tuple(builder.graph.rows))).statement
        for unit in self._outline.own.values():
            if unit.keyword and unit.verbatim.split()[1:] == [unit.name, "==", *statement.split()]:
                return unit.name
        preferred = "_".join((key.conjunct, *re.findall(r"[A-Za-z0-9_]+", column.name)))
        return pick_unused_name(preferred, builder.scope.taken.union(self._lemmas.values()))

    def list_cited_assumptions(self) -> list[Term]:
        """The assumptions from the TLC model that the user's units cite."""
        words = {word for unit in self._outline.own for word in list_words(unit)}
        return [formula for formula, name in self._builder.scope.optional.items() if name in words]

    def write_needed(self, more: Iterable[str] = ()) -> ProofModule:
        """The module with only those of the user's theorems that it needs."""
        builder = self._builder
        candidate = self._candidate
        goal = builder.scope.print_operand(candidate.formula)
        opened = builder.scope.name_symbols(candidate.opened)
        link = f"{builder.whole} {'=>' if candidate.added or self._layers else '<=>'} {goal}"
        builder.conclude(goal, DraftStep("1", link, self._prove_link()), *self._prove_layers())
        for name, formula in self._corollaries.items():
            own = builder.scope.print_operand(formula)
            step = DraftStep("1", f"{goal} => {own}", ByProof((), tuple(n for n in opened if n != own)))
            proof = join_steps([step], (), (builder.safe, "PTL"))
            self._outline.below[name] = ModuleUnit(
                "THEOREM", name, f"{builder.scope.specification} => []{own}", proof
            )
        lemmas = write_lemmas(builder, self.name_open_cells())
        return write_around(lemmas, builder.graph, self._outline, (*self._corollaries, *more))

    def _prove_link(self) -> ByProof:
        """The proof that the rows say the same as the candidate and the added types."""
        parts = (conjunct.name for conjunct in self._candidate.conjuncts if not conjunct.defined)
        opened = self._builder.scope.name_symbols(self._candidate.opened)
        return ByProof((), (self._builder.whole, *opened, *parts))

    def _prove_layers(self) -> Iterator[DraftStep]:
        """The steps that show that the rows without cells always hold."""
        scope = self._builder.scope
        formulas = [scope.print_operand(layer.formula) for layer in self._layers]
        for number, (layer, formula) in enumerate(zip(self._layers, formulas, strict=True), 2):
            opening = (*scope.opening, *scope.name_symbols(layer.opening))
            proof = by(layer.theorem, "PTL", unfold=opening)
            yield DraftStep(str(number), f"{scope.specification} => []{formula}", proof)
        if formulas != list(self._candidate.proved):
            link = f"{AND.join(formulas)} => {AND.join(self._candidate.proved)}"
            yield DraftStep(str(len(formulas) + 2), link, self._prove_link())

    def write_induction(self) -> InductionLemmaNames:
        """The lemmas for the conjunction of the added types and the candidate.  All cells must be proved."""
        builder = self._builder
        outline = self._outline
        module = self.write_needed()
        added = [builder.graph.rows[self._candidate.added].formula] if self._candidate.added else []
        goal = builder.scope.print_operand(conjunction([*added, self._candidate.formula]))
        link, initiation, consecution = (
            take_unused_name(name, builder.scope.taken) for name in ("SameRows", "TrueAtFirst", "StaysTrue")
        )
        step = CellProof(goal, (goal,), outline.system.step)
        units = [
            *(unit for unit in module.units if unit.name not in outline.below | outline.assumptions),
            ModuleUnit("LEMMA", link, f"{builder.whole} <=> {goal}", self._prove_link()),
            ModuleUnit("LEMMA", initiation, f"{outline.system.init} => {goal}", by(builder.initiation, link)),
            ModuleUnit("LEMMA", consecution, step.statement, by(builder.consecution, link, "PTL")),
        ]
        stated = {unit.name for unit in module.units}
        cited = frozenset(formula for formula, name in builder.scope.optional.items() if name in stated)
        return InductionLemmaNames(
            initiation, consecution, tuple((unit, module.extends[1:]) for unit in units), cited
        )

    def write_file(self, recipe: Recipe) -> str:
        """The text of the file, with all that the user has written."""
        own = [*self._outline.own, *self._late]
        module = self.write_needed([word for unit in own for word in (unit.name, *list_words(unit))])
        header = ModuleUnit("", "", "", verbatim=recipe.comment())
        module = replace(module, units=(header, *module.units, *self._late))
        earlier = recipe_of("\n".join(piece.text for piece in (self._file.head, *self._file.pieces)))
        # No other file has a formula from --assume.
        unassumed = (f"ASSUME {text}" for text in earlier.values("--assume") if text not in recipe.words)
        retired = [*self._retired, *self._list_dropped(module), *unassumed]
        return self._file.write(module, {unit.verbatim for unit in own}, retired)

    def _list_dropped(self, module: ProofModule) -> Iterator[str]:
        """The conjuncts that have left the invariant.  If they came from --lemma, no other file has them."""
        present = {replace(unit, comment="").text() for unit in module.units}
        pieces = self._file.pieces
        rows = [w for piece in pieces if piece.name == self._builder.whole for w in words_in(piece.code)[1:]]
        return (p.text for p in pieces if p.name in rows and p.is_generated and p.text not in present)

    def _take_over(self, pieces: Sequence[Piece]) -> None:
        late, reserved = self._finals, self._reserved
        for number, piece in enumerate(pieces):
            keyword = "THEOREM" if piece.is_theorem else ""
            unit = ModuleUnit(keyword, piece.name or f"#{number}", piece.code, verbatim=piece.text)
            if piece.name in reserved:
                self._retired.append(piece.text)
                self._warn(f"{piece.name} is generated anew; --write keeps your version below the line ====")
            elif late.isdisjoint(words_in(piece.code)):
                self._outline.own[unit] = replace(
                    unit, statement=piece.stated, verbatim=piece.stated.strip("\n") or piece.text
                )
            else:
                late.add(unit.name)
                self._late.append(unit)
                if piece.is_theorem:
                    self._warn(
                        f"only verify check checks {piece.name or 'a theorem'}, as it cites the result"
                    )
            self._builder.scope.taken.add(unit.name)
        if pieces:
            self._outline.extends = deduplicate((*self._outline.extends, *self._file.extends))

    def _set_aside_unreadable(self) -> None:
        own, unreadable = self._outline.own, []
        order = list(own)
        while own:
            text = write_fact(self._builder.graph, self._outline, *(unit.name for unit in own)).text()
            if not (problems := self._trials.read(text).diagnostics):
                break
            line = problems[0].annotations[0].place.line if problems[0].annotations else 0
            above = [unit for unit in own if text.count("\n", 0, text.index(unit.verbatim)) < line]
            if not above:
                raise DiagnosticError(problems[:1])
            del own[above[-1]]
            unreadable.append(above[-1])
            self._warn(
                f"{above[-1].statement.split('==')[0].strip()[:60]} is not used: {problems[0].message}"
            )
        self._late[:0] = sorted(unreadable, key=order.index)

    def _warn(self, message: str) -> None:
        self.warnings.append(Diagnostic("not-used", f"{self._trials.path}: {message}", severity="warning"))


def list_labels(system: TransitionSystem) -> tuple[str, ...]:
    """A label for each column.  With numbers, a new action would change the ids of all later steps."""
    labels: list[str] = []
    for column in list_columns(system):
        labels.append(
            pick_unused_name("_".join(re.findall(r"[A-Za-z0-9]+", column.name)) or "Action", labels)
        )
    return tuple(labels)


def write_lemmas(builder: CellBuilder, omitted: Mapping[CellKey, str]) -> tuple[ModuleUnit, ModuleUnit]:
    """Initiation and consecution.  What they cite is added to the builder's outline.

    omitted  the cells that cite a lemma without a proof, each with the name of its lemma.
    """
    text, whole = builder.outline.system, builder.whole
    labels = builder.outline.labels
    initial, *actions = (_prove_column(builder, column, omitted) for column in range(len(labels)))
    steps = (action.as_step(labels[action.column]) for action in actions)
    claim = CellProof(whole, (whole,), text.step, builder.graph.layers)
    return (
        ModuleUnit("LEMMA", builder.initiation, initial.statement, initial.proof),
        ModuleUnit("LEMMA", builder.consecution, claim.statement, join_steps(steps, text.above_actions)),
    )


def _prove_column(builder: CellBuilder, column: int, omitted: Mapping[CellKey, str]) -> CellProof:
    whole = builder.state_cell(CellKey(WHOLE, column), CellPlan(tuple(builder.graph.rows)))
    cells = list(_list_cells(builder, column, omitted))
    if cells[0].statement == whole.statement:
        return cells[0]
    # A cell that only restates a lemma needs no step.
    lemmas = {cell: name for cell in cells if (name := _find_lemma(builder, cell))}
    own = (cell for cell in cells if cell not in lemmas)
    steps = (cell.as_step(cell.conjunct if cell.conjunct in builder.graph.rows else "1") for cell in own)
    proof = join_steps(steps, [builder.whole], lemmas.values(), level=1 if column == INIT else 2)
    return replace(whole, proof=proof if proof.steps[1:] else ByProof((*lemmas.values(),), (builder.whole,)))


def _list_cells(builder: CellBuilder, column: int, omitted: Mapping[CellKey, str]) -> Iterator[CellProof]:
    graph, outline = builder.graph, builder.outline
    if (joined := CellKey(WHOLE, column)) in graph.proved:
        yield builder.build_cell(joined, graph.plans[joined])
    for key in (CellKey(name, column) for name in graph.asked):
        if lemma := omitted.get(key):
            cell = builder.state_cell(key, CellPlan(tuple(graph.rows)))
            if all(unit.name != lemma for unit in outline.own):
                outline.on_own[lemma] = ModuleUnit("LEMMA", lemma, cell.statement, comment=Comment.OPEN)
            yield replace(cell, proof=ByProof((lemma,)))
        elif not graph.is_in_proved_column(key):
            yield builder.build_cell(key, graph.plans[key])


def _find_lemma(builder: CellBuilder, cell: CellProof) -> str:
    """The generated lemma that has the statement of the cell, and is its whole proof; else empty."""
    if not isinstance(cell.proof, ByProof) or len(cell.proof.facts) != 1:
        return ""
    name, outline = cell.proof.facts[0], builder.outline
    unit = outline.above.get(name) or outline.on_own.get(name)
    return name if unit and unit.statement == cell.statement else ""
