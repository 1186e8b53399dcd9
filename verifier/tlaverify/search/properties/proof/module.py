"""Extend the proof of a property's premises by the theorems that derive the property."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from msgspec import Struct, field

from tlaverify.check.proofs.draft import Draft, replaced
from tlaverify.check.proofs.module import ModuleUnit, ProofModule
from tlaverify.check.proofs.rename import cite_as
from tlaverify.check.proofs.spelling import as_operand
from tlaverify.induction.graph.cells import by
from tlaverify.induction.graph.outline import name_assumption, write_added_assumption, write_instance
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Term
from tlaverify.models.systems.actions import above_actions, actions_of
from tlaverify.search.invariance.proof import InvariantProof
from tlaverify.search.properties.parts import TRUE, Always, Initially
from tlaverify.search.properties.proof.liveness import INSTANCES, LivenessProof
from tlaverify.search.properties.proof.quantifiers import (
    FairnessLemmas,
    Quantified,
    list_quantified_conjuncts,
)
from tlaverify.search.properties.proof.titles import add_titles, name_part, name_property, sketch
from tlaverify.search.properties.proof.writer import ProofWriter, StepList
from tlaverify.search.properties.ranking.rules import Measure, Position, Shrinking, needs_finite_bounds
from tlaverify.search.properties.reduction import Reduced


class PropertyPlan(Struct, frozen=True):
    """Everything that determines the proof of ``Spec => formula``.

    premises   the proof that the premises of all ``parts`` always hold.
    variables  the names of the variables that are free in the parts.
    assumed    further assumptions, which only the new theorems cite.
    origin     the name of the TLC configuration in which they hold.
    exact      formulas of ``MappedAction.exact`` that get a theorem each.
    searched   proofs from ``verify prove`` that replace the planned ones, by the id of their step.
    names      the names of the units in a module that the proof shares with others.
    """

    formula: Term
    parts: tuple[Reduced, ...]
    premises: InvariantProof
    variables: tuple[str, ...]
    assumed: tuple[Term, ...] = ()
    origin: str = ""
    exact: tuple[Term, ...] = ()
    searched: Mapping[str, Draft] = field(default_factory=dict)
    names: Mapping[str, str] = field(default_factory=dict)


class PropertyBuilder:
    """Writes one module for a plan.  ``exact`` has those of the plan by the names of their theorems."""

    def __init__(self, plan: PropertyPlan) -> None:
        self._plan, self._invariance = plan, plan.premises
        self._w: Final = ProofWriter(self._invariance, plan.formula, plan.variables, plan.names)
        self._assumed: Final = {self._w.take_name(name_assumption(f)): f for f in plan.assumed}
        self._w.assumed.extend(self._assumed)
        self._title: Final = name_property(plan.formula)
        self._fairness: Final = FairnessLemmas(self._w, [b for r in plan.parts for b in r.part.bounds])
        self.exact: Final = {self._w.name(f"StepMap{i}"): f for i, f in enumerate(plan.exact, 1)}

    def write_abbreviated(self) -> ProofModule:
        """Like ``write_module``, with names for repeated formulas.  No cached result fits it."""
        w, premises = self._w, {name: formula for formula, name in self._w.premises.items()}
        for ranking in filter(None, (part.ranking for part in self._plan.parts)):
            w.abbreviations.add(ranking, w.take_name, w.print_block)
        module, units = self.write_module(), [*w.abbreviations.units]
        for unit in module.units:
            if (formula := premises.get(unit.name)) is not None:
                unit = replace(
                    unit, statement=self._invariance.scope.print_block(w.abbreviations.fold(formula))
                )
            units.append(unit)
        return replace(module, units=tuple(w.abbreviations.expand_in(units)))

    def write_module(self) -> ProofModule:
        base = self._invariance.write_module()
        declared = self._invariance.declare_units(base.units, self._plan.names)
        components = [c for r in self._plan.parts if r.ranking for c in r.ranking.components]
        rules = {}  # the library modules to instantiate, each with the standard module that the proof extends
        if any(isinstance(c, Measure | Position | Shrinking) for c in components):
            rules["NaturalsInduction"] = "Naturals"
        if any(needs_finite_bounds(c) or isinstance(c, Shrinking) for c in components):
            rules["FiniteSetTheorems"] = "FiniteSets"
        extends = dict.fromkeys((*base.extends, *rules.values()))
        instance = [write_instance(self._w.name(INSTANCES[name]), name) for name in rules]
        searched = {}
        for step, draft in self._plan.searched.items():
            _, theorem, *labels = step.split("!")
            searched["!".join((self._w.look_up(theorem), *labels))] = cite_as(draft, self._plan.names)
        units = (
            replace(u, proof=u.proof and replaced(u.proof, searched, u.name)) for u in self._write_units()
        )
        premises = add_titles(declared, self._title, self._plan.parts, self._w.premises, self._w.goal)
        return ProofModule(base.name, tuple(extends), (*premises, *instance, *units))

    def _write_units(self) -> Iterator[ModuleUnit]:
        w, invariance = self._w, self._invariance
        specification, whole = w.specification, w.whole
        for name, formula in self._assumed.items():
            yield write_added_assumption(name, w.print_line(formula), self._plan.origin)
        for name, formula in self.exact.items():
            statement = f"ASSUME {whole}, {whole}'\nPROVE  " + w.print_block(formula).replace(
                "\n", "\n       "
            )
            yield ModuleUnit("THEOREM", name, statement, w.prove_by_invariant([formula]))
        always = f"{w.print_operand(w.system.init)} /\\ []{w.invariant} /\\ []{w.next}"
        safe = invariance.safe if invariance.restated else ""
        lemmas = map(w.look_up, (invariance.initiation, invariance.consecution, safe))
        cited = by(*lemmas, "PTL", unfold=invariance.scope.opening)
        yield ModuleUnit("LEMMA", w.always, f"{specification} => {always}", cited)
        theorems = list(self._write_theorems())  # this finds out which fairness conditions are cited
        yield from self._fairness.units
        yield from theorems

    def _write_theorems(self) -> Iterator[ModuleUnit]:
        """A lemma for each part, and the theorem that joins them."""
        w, formula, parts = self._w, self._plan.formula, self._plan.parts
        statement = f"{w.specification} => {w.print_conjunct(formula, ())}"
        temporal = w.list_temporal(formula)
        quantified = list(list_quantified_conjuncts(w, formula, f"{self._title}For"))
        if len(parts) == 1 and not w.has_quantifiers(formula):
            name, proof = w.name("Holds"), self._prove_part(parts[0], temporal)
            yield ModuleUnit("THEOREM", name, statement, proof, sketch(self._title, parts[0]))
            return
        lemmas: dict[Quantified | None, list[str]] = {}
        for reduced in parts:
            part, name = reduced.part, w.take_name(name_part(self._title, reduced.part))
            claim, unfold = w.print_conjunct(part.formula, part.bounds), w.list_temporal(part.formula)
            home = next((q for q in quantified if q.find_call(part.formula, whole=True)), None)
            if home is not None:
                claim, unfold = home.find_call(part.formula, whole=True), home.definitions
                yield from () if home in lemmas else (home.definition,)
            lemmas.setdefault(home, []).append(name)
            stated = w.print_each(part.bounds, f"{w.specification} => {claim}")
            yield ModuleUnit(
                "LEMMA", name, stated, self._prove_part(reduced, unfold), sketch(self._title, reduced)
            )
        steps, cited = StepList(), lemmas.get(None, [])
        named = [q for q in quantified if q in lemmas]
        for one in named:
            cited.append(steps.add(f"{w.specification} => {one.text}", by(*lemmas[one], unfold=one.sets)))
        if not w.has_quantifiers(formula, [q.term for q in named]):
            cited.append("PTL")
        proof = steps.conclude(by(*cited, unfold=[*temporal, *(q.definition.identifier for q in named)]))
        yield ModuleUnit("THEOREM", w.name("Holds"), statement, proof)

    def _prove_part(self, reduced: Reduced, unfold: Sequence[str]) -> Draft:
        """``unfold`` names the definitions that hide the part's formula."""
        w, part, steps = self._w, reduced.part, StepList()
        if isinstance(part.claim, Initially):
            init, predicate = w.system.init, part.claim.predicate
            statement = (
                f"{w.print_operand(init)} /\\ {w.invariant} => {w.print_conjunct(predicate, part.bounds)}"
            )
            cited = [steps.add(statement, w.prove_by_invariant([init, predicate]))]
        elif isinstance(part.claim, Always):
            cited = self._prove_safety(steps, reduced, part.claim)
        else:
            return LivenessProof(w, reduced, self._fairness).prove(steps, unfold)
        return steps.conclude(by(w.always, *cited, "PTL", unfold=unfold))

    def _prove_safety(self, steps: StepList, reduced: Reduced, claim: Always) -> list[str]:
        w, invariance, system, bounds = self._w, self._invariance, self._w.system, reduced.part.bounds
        formula, known = w.print_conjunct(claim.formula, bounds), f"{w.invariant} /\\ {w.next}"
        premises = [w.premises[step] for step in reduced.steps]
        unfold = [w.whole, w.goal, *premises] if reduced.states else premises
        if reduced.mapped:
            abstract = reduced.mapped[0].abstract
            actions = actions_of(system.module, abstract.args[0], system.place)
            above = [
                *above_actions(system.next, system.actions, system.definitions),
                *above_actions(claim.formula, actions, system.definitions),
            ]
            unchanged = f"UNCHANGED {w.subscript} => UNCHANGED {w.print_operand(abstract.args[1])}"
            stutters = steps.add(
                unchanged, by(unfold=invariance.scope.list_definitions([system.subscript, abstract.args[1]]))
            )
            every = " /\\ ".join(dict.fromkeys(premises))
            split = (a.action.formula for a in reduced.mapped if a.case)
            above += dict.fromkeys(call.op for call in split if isinstance(call, Apply))
            cases = steps.add(
                f"{w.next} /\\ {every} => {formula}",
                by(stutters, unfold=[*premises, *invariance.scope.name_symbols(above)]),
            )
            return [cases, w.step_lemma]
        if reduced.stable != TRUE:
            stable = as_operand(w.spell(reduced.stable, bounds))
            trigger = w.print_conjunct(claim.trigger, bounds)
            formula = f"({trigger} => {stable}) /\\ ({stable} => {stable}' /\\ {formula})"
        tables = [steps.add(w.print_line(fact), w.prove_by_definitions([fact])) for fact in reduced.tables]
        return [steps.add(f"{known} => {formula}", by(w.step_lemma, *tables, unfold=unfold))]
