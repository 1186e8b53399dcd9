r"""Let the solvers compare the sizes of sets under quantifiers, as in ``Cardinality(Voters(v)) > 2 * T``.

A few theorems about the subsets of one finite set turn such guards into facts about elements: a larger set
has an element that a smaller one lacks, and two large sets share an element that is not faulty.  Arithmetic
on the ASSUMEs then decides which thresholds are large enough.

Source: Berkovits, Lazić, Losa, Padon and Shoham, "Verification of threshold-based distributed algorithms by
decomposition to decidable logics", CAV 2019.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Final

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, StepsProof
from tlaverify.induction.engine.effort import FIRST_PASSES
from tlaverify.induction.graph.attempts import LONGER
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import CellKey, CellPlan, join_steps
from tlaverify.induction.graph.prover import CellProver
from tlaverify.induction.problem.counting import list_counted_sets
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.induction.problem.nouns import choose_noun
from tlaverify.kernel.mentions import reached, variables_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Bind, Binder, Num, Term, builtin, conjunction, is_builtin
from tlaverify.models.systems.unfold import unfold_head

_MAX_UNIVERSES: Final = 2


class ThresholdTheorems:
    """The theorems for a table.  They are proved when the first cell asks for them."""

    def __init__(self, builder: CellBuilder, prover: CellProver) -> None:
        self._builder, self._prover, self._scope = builder, prover, builder.scope
        self._system = builder.problem.system

    def list_plans(self, key: CellKey) -> Iterator[CellPlan]:
        """Intersections multiply the instances, so the first plan only compares sizes."""
        plan = replace(
            self._builder.graph.plans[key],
            facts=(),
            quorums=False,
            effort=None,
            assumptions=self._assumptions,
        )
        if any(self._list_counted(self._builder.list_terms(key, plan)[1:])) and self._theorems[0]:
            plain = self._builder.build_cell(key, plan).citations
            comparing, intersecting = self._theorems
            for facts in (comparing, comparing + intersecting):
                yield replace(plan, draft=ByProof((*facts, *plain.facts), plain.definitions), effort=LONGER)

    @property
    def _assumptions(self) -> frozenset[Term]:
        return frozenset(formula for formula in self._scope.optional if not is_builtin(formula, "="))

    def _list_counted(self, terms: Sequence[Term]) -> Iterator[Term]:
        return list_counted_sets(conjunction(terms), self._system.own)

    def _is_constant(self, term: Term) -> bool:
        return not term.free and not variables_in(term, self._system.own)

    def _list_universes(self) -> list[Term]:
        """The sets from which the counted sets are selected, or else those whose subsets a variable holds."""
        system, rows = self._system, [row.formula for row in self._builder.graph.rows.values()]
        counted = (unfold_head(term, system.own) for term in self._list_counted([system.next, *rows]))
        selected = [t.bounds[0].domain for t in counted if isinstance(t, Bind) and t.binder is Binder.FILTER]
        types = reached([*self._builder.problem.typing.types.values(), *rows], system.own)
        held = [part.args[0] for whole in types for part in subterms(whole) if is_builtin(part, "SUBSET")]
        found = [u for u in selected if u and self._is_constant(u)] or [
            *self._list_counted(system.assumed),
            *held,
        ]
        return [*filter(self._is_constant, dict.fromkeys(found))][:_MAX_UNIVERSES]

    @cached_property
    def _theorems(self) -> tuple[list[str], list[str]]:
        comparing, intersecting = list[str](), list[str]()
        measured = [
            term
            for term in dict.fromkeys(self._list_counted(self._system.assumed))
            if self._is_constant(term)
        ]
        for universe in self._list_universes():
            if order := self._compare(universe):
                comparing += (*order, *self._measure(universe))
                for faulty in [term for term in measured if term != universe] or [builtin("{}")]:
                    intersecting += self._intersect(universe, faulty, order)
        return comparing, intersecting

    def _pick_names(self) -> list[str]:
        return [pick_unused_name(name, self._scope.taken) for name in ("X", "Y", "p")]

    def _by_assumptions(self, *sets: Term) -> ByProof:
        return self._scope.cite(
            CellPlan(assumptions=self._assumptions), sets, self._scope.list_definitions(sets), is_action=False
        )

    def _prove(self, name: str, statement: str, proof: Draft) -> list[str]:
        """The theorem's name if it is proved."""
        name = self._scope.add_theorem(name, statement, proof)
        self._scope.taken.add(name)
        return [name] if self._prover.prove_fact(self._builder, name, FIRST_PASSES) else []

    def _compare(self, universe: Term) -> list[str]:
        (x, y, p), whole = self._pick_names(), self._scope.print_operand(universe)
        noun, proof = choose_noun(universe), self._by_assumptions(universe)
        sizes = (
            rf"\A {x} \in SUBSET {whole} : Cardinality({x}) \in Nat /\ (Cardinality({x}) = 0 <=> {x} = {{}})"
        )
        order = rf"Cardinality({x}) <= Cardinality({y}) \/ \E {p} \in {x} : {p} \notin {y}"
        found = self._prove(f"{noun}Sizes", sizes, proof)
        return found and found + self._prove(
            f"{noun}Order", rf"\A {x}, {y} \in SUBSET {whole} : {order}", proof
        )

    def _measure(self, universe: Term) -> list[str]:
        """The size of an interval such as ``0..N - 1``.  For other sets, an ASSUME gives it."""
        if not is_builtin(interval := unfold_head(universe, self._system.own), ".."):
            return []
        low, high = interval.args
        size = self._scope.print_line(builtin("+", builtin("-", high, low), Num(1)))
        claim = f"Cardinality({self._scope.print_line(universe)}) = {size}"
        return self._prove(f"{choose_noun(universe)}Size", claim, self._by_assumptions(universe))

    def _intersect(self, universe: Term, faulty: Term, order: Sequence[str]) -> list[str]:
        (x, y, p), whole, bad = self._pick_names(), *map(self._scope.print_operand, (universe, faulty))
        both, common = f"Cardinality({x}) + Cardinality({y})", rf"{x} \cap {y}"
        correct = rf"\E {p} \in {x} : {p} \in {y} /\ {p} \notin {bad}"
        shared = f"{both} > Cardinality({whole}) + Cardinality({bad}) => {correct}"
        sets, union = rf"{x}, {y} \in SUBSET {whole}", rf"Cardinality({x} \cup {y})"
        inside = rf"IsFiniteSet({whole}) /\ {bad} \subseteq {whole}"
        steps = (
            DraftStep("1", inside, self._by_assumptions(universe, faulty)),
            DraftStep("2", f"{both} = {union} + Cardinality({common})", ByProof(("<1>1",))),
            DraftStep("3", f"{union} <= Cardinality({whole})", ByProof(("<1>1",))),
            DraftStep(
                "4",
                rf"{common} \subseteq {bad} => Cardinality({common}) <= Cardinality({bad})",
                ByProof(("<1>1",)),
            ),
        )
        take = DraftStep("", f"TAKE {sets}")
        proof = StepsProof((take, *join_steps(steps, (), order[:1]).steps))
        return self._prove(f"{choose_noun(universe)}Overlap", rf"\A {sets} : {shared}", proof)
