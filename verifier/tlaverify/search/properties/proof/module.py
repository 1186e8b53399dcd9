"""Extend the proof of a property's premises by the theorems that derive the property."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final

from tlaverify.check.proofs.draft import OBVIOUS, Draft, replaced
from tlaverify.check.proofs.module import ModuleUnit, ProofModule
from tlaverify.kernel.term import Apply, Term
from tlaverify.models.systems.actions import above_actions, actions_of
from tlaverify.search.invariance.certify.plan import ProofPlan
from tlaverify.search.invariance.certify.proof import ProofBuilder
from tlaverify.search.properties.parts import TRUE, Always, Initially, for_all
from tlaverify.search.properties.proof.liveness import INSTANCES, LivenessProof
from tlaverify.search.properties.proof.writer import ProofWriter, StepList, by
from tlaverify.search.properties.ranking.rules import Measure, Position, Shrinking, needs_finite_bounds
from tlaverify.search.properties.reduction import Reduced


@dataclass(frozen=True, slots=True)
class PropertyPlan:
    """Everything that determines the proof of ``Spec => formula``.

    premises   the plan of the proof that the premises of all ``parts`` always hold.
    variables  the names of the variables that are free in the parts.
    assumed    further assumptions, which only the new theorems cite.
    exact      formulas of ``MappedAction.exact`` that get a theorem each.
    searched   proofs from ``verify prove`` that replace the planned ones, by the id of their step.
    """

    formula: Term
    parts: tuple[Reduced, ...]
    premises: ProofPlan
    variables: tuple[str, ...]
    assumed: tuple[Term, ...] = ()
    exact: tuple[Term, ...] = ()
    searched: Mapping[str, Draft] = field(default_factory=dict)


def build_property_proof(plan: PropertyPlan, name: str) -> tuple[ProofModule, Mapping[str, Term]]:
    """Return the module ``name``, and the formulas of ``plan.exact`` by the names of their theorems."""
    builder = _Builder(plan, name)
    return builder.module(), builder.exact


class _Builder:
    def __init__(self, plan: PropertyPlan, name: str) -> None:
        self._plan, self._invariance = plan, ProofBuilder(plan.premises, name)
        naming = ProofWriter(self._invariance, (), plan.variables)
        self._assumed: Final = {naming.name(f"Supposition{i}"): f for i, f in enumerate(plan.assumed, 1)}
        self._w: Final = ProofWriter(
            self._invariance, [*self._invariance.assumed, *self._assumed], plan.variables
        )
        self._always: Final = self._w.name("Always")
        self._steps: Final = {c.formula: c.name for c in plan.premises.step_goals}
        self.exact: Final = {self._w.name(f"StepMap{i}"): f for i, f in enumerate(plan.exact, 1)}

    def module(self) -> ProofModule:
        base = self._invariance.module()
        components = [c for r in self._plan.parts if r.ranking for c in r.ranking.components]
        counts = any(isinstance(c, Measure | Position | Shrinking) for c in components)
        finite = any(needs_finite_bounds(c) or isinstance(c, Shrinking) for c in components)
        rules = []
        extends = dict.fromkeys(base.extends)
        if counts:
            rules.append("NaturalsInduction")
            extends["Naturals"] = None
        if finite:
            rules.append("FiniteSetTheorems")
            extends["FiniteSets"] = None
        instance = [ModuleUnit("", self._w.name(INSTANCES[name]), f"INSTANCE {name}") for name in rules]
        units = (
            replace(u, proof=u.proof and replaced(u.proof, self._plan.searched, f"{base.name}!{u.name}"))
            for u in self._units()
        )
        return ProofModule(base.name, tuple(extends), (*base.units, *instance, *units))

    def _units(self) -> Iterator[ModuleUnit]:
        w, invariance, parts = self._w, self._invariance, self._plan.parts
        specification, whole = w.specification, invariance.whole
        for name, formula in self._assumed.items():
            yield ModuleUnit("ASSUME", name, w.line(formula))
        for name, formula in self.exact.items():
            statement = f"ASSUME {whole}, {whole}'\nPROVE  " + w.block(formula).replace("\n", "\n       ")
            yield ModuleUnit("THEOREM", name, statement, w.by_invariant([formula]))
        always = f"{w.operand(w.system.init)} /\\ []{whole} /\\ []{invariance.goal} /\\ []{w.next}"
        cited = by(
            invariance.initiation, invariance.consecution, invariance.safe, "PTL", unfold=invariance.opening
        )
        yield ModuleUnit("THEOREM", self._always, f"{specification} => {always}", cited)
        names = [w.name(f"Part{i}") for i, _ in enumerate(parts, 1)]
        for name, reduced in zip(names, parts, strict=True):
            claim = w.operand(for_all(reduced.part.bounds, reduced.part.formula))
            yield ModuleUnit("THEOREM", name, f"{specification} => {claim}", self._part(reduced))
        statement = f"{specification} => {w.operand(self._plan.formula)}"
        yield ModuleUnit(
            "THEOREM", w.name("Holds"), statement, by(*names, unfold=w.temporal(self._plan.formula))
        )

    def _part(self, reduced: Reduced) -> Draft:
        w, part, steps = self._w, reduced.part, StepList()
        if part.bounds:
            steps.suffices(w.each(part.bounds, f"{w.specification} => {w.operand(part.formula)}"), OBVIOUS)
        premises = [self._steps[s] for s in reduced.steps]
        if isinstance(part.claim, Initially):
            cited = [
                steps.add(
                    f"{w.operand(w.system.init)} /\\ {self._invariance.whole}"
                    f" => {w.operand(part.claim.predicate)}",
                    w.by_invariant([w.system.init, part.claim.predicate]),
                )
            ]
        elif isinstance(part.claim, Always):
            cited = self._safety(steps, reduced, part.claim, premises)
        else:
            return LivenessProof(w, reduced, self._always, premises).prove(steps)
        return steps.qed(by(self._always, *cited, "PTL", unfold=w.temporal(part.formula)))

    def _safety(self, steps: StepList, reduced: Reduced, claim: Always, premises: Sequence[str]) -> list[str]:
        w, invariance, system = self._w, self._invariance, self._w.system
        formula, known = w.operand(claim.formula), f"{invariance.whole} /\\ {invariance.goal} /\\ {w.next}"
        unfold = [invariance.goal, *premises]
        if reduced.mapped:
            abstract = reduced.mapped[0].abstract
            actions = actions_of(system.module, abstract.args[0], system.place)
            above = [
                *above_actions(system.next, system.actions, system.definitions),
                *above_actions(claim.formula, actions, system.definitions),
            ]
            unchanged = f"UNCHANGED {w.subscript} => UNCHANGED {w.operand(abstract.args[1])}"
            stutters = steps.add(
                unchanged, by(unfold=invariance.definitions([system.subscript, abstract.args[1]]))
            )
            every = " /\\ ".join(dict.fromkeys(premises))
            split = (a.action.formula for a in reduced.mapped if a.case)
            above += dict.fromkeys(call.op for call in split if isinstance(call, Apply))
            cases = steps.add(
                f"{w.next} /\\ {every} => {formula}",
                by(stutters, unfold=[*premises, *invariance.called(above)]),
            )
            return [cases, invariance.consecution]
        if reduced.stable != TRUE:
            stable = w.operand(reduced.stable)
            formula = f"({w.operand(claim.trigger)} => {stable}) /\\ ({stable} => {stable}' /\\ {formula})"
        tables = [steps.add(w.line(fact), w.by_definitions([fact])) for fact in reduced.tables]
        return [steps.add(f"{known} => {formula}", by(invariance.consecution, *tables, unfold=unfold))]
