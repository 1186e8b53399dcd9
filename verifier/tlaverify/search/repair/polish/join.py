"""Join the proofs of several checks into one module with one inductive invariant.

Equal definitions, assumptions and lemmas are written once. A conjunct that is TRUE, or just another name for
a definition of the user's, disappears. So does everything that no final theorem rests on.
"""

from __future__ import annotations

from collections.abc import Hashable, Mapping, Sequence, Set
from dataclasses import replace
from typing import Final

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, leaves, replaced
from tlaverify.check.proofs.module import ModuleUnit, ProofModule
from tlaverify.check.proofs.rename import (
    numbered,
    renamed_proof,
    renamed_step,
    renamed_text,
    renamed_unit,
    words_in,
)
from tlaverify.kernel.rewrite import canonical, conjuncts
from tlaverify.kernel.term import Apply, Kind, Term, conjunction, is_builtin, is_builtin_of
from tlaverify.language.semantics.printing import ONE_LINE
from tlaverify.search.infer.clauses.simplify import NUMBERS, clause_of
from tlaverify.search.infer.problem.fresh_names import unused_name
from tlaverify.search.invariance.certify.plan import THEOREMS
from tlaverify.search.repair.polish.found import ProofOfCheck
from tlaverify.search.repair.polish.invariant import (
    AND,
    STUTTERING,
    SharedInvariant,
    by_cases,
    citations,
    cited_conjuncts,
    premises_of,
    self_contained,
    shortened,
    without_premises,
)
from tlaverify.search.repair.polish.nesting import nested
from tlaverify.search.repair.polish.titles import lemma_titles


class JoinedProofs:
    """The parts of the joined module.

    above, below  the units before and after the invariants, by their names.  The definitions for the
                  premises of temporal properties have titles, and stand below.
    required      the conjuncts that are more than lemmas: the properties, and the ``types``.
    formulas      the formula of each conjunct that the module defines.
    reasons       for a lemma and a conjunct, an action that breaks the conjunct without the lemma.
    theorems      the name of the final theorem of each proof.
    """

    def __init__(self, proofs: Sequence[ProofOfCheck], simpler: Mapping[Term, Term], shared: bool) -> None:
        """``shared``: whether the proofs may share an invariant."""
        self._proofs, self._simpler, self._shared = proofs, simpler, shared
        self.above: Final[dict[str, ModuleUnit]] = {}
        self.below: Final[dict[str, ModuleUnit]] = {}
        self.invariants: Final[dict[Hashable, SharedInvariant]] = {}
        self.required: Final[set[str]] = set()
        self.types: Final[set[str]] = set()
        self.formulas: Final[dict[str, Term]] = {}
        self.reasons: Final[dict[tuple[str, str], str]] = {}
        self.theorems: Final[list[str]] = []
        self._by_content: Final[dict[Hashable, str]] = {}
        self._step_lemmas: Final[dict[str, tuple[SharedInvariant, list[str], DraftStep]]] = {}
        self._replaced: Final[dict[str, str]] = {}
        self._facts: Final[dict[str, tuple[ProofOfCheck, Term]]] = {}
        self._corollaries: Final[dict[str, str]] = {}
        self._declared: Final[set[str]] = set()
        self._taken: Final[set[str]] = set()
        for proof in proofs:
            program = proof.checked.module.program
            assert program is not None
            words = (w for unit in proof.units.values() for w in _words(unit))
            self._declared.update(program.main.scope.names)
            self._taken.update({*program.main.scope.names, *words} - proof.units.keys())
        for proof in proofs:
            self._add(proof)

    @property
    def conjuncts(self) -> set[str]:
        return {name for invariant in self.invariants.values() for name in invariant.preserved}

    @property
    def over_numbers(self) -> set[str]:
        """The lemmas that quantify over numbers.  They seldom have a term that can serve as a trigger."""
        return {
            name
            for name, formula in self.formulas.items()
            if any(bound.domain and is_builtin_of(bound.domain, NUMBERS) for bound in clause_of(formula)[0])
        }

    def is_background(self, fact: str) -> bool:
        """Whether the fact is an assumption or a theorem that precedes the invariants."""
        is_inductive = any(fact in (i.initiation, i.consecution) for i in self.invariants.values())
        return fact.isidentifier() and fact not in self.below and not is_inductive

    def shorten(self, proofs: Mapping[str, ByProof], idle: Mapping[str, Set[str]]) -> None:
        """Take over proofs and remove premises, by the ids of their steps in the module without numbers."""
        module = self._proofs[0].checked.name

        def shorter(step: DraftStep, theorem: str) -> DraftStep:
            return shortened(step, f"{module}!{theorem}!<1>{step.label}", proofs, idle)

        for one in self.invariants.values():
            one.initially = {n: shorter(step, one.initiation) for n, step in one.initially.items()}
            one.preserved = {n: shorter(step, one.consecution) for n, step in one.preserved.items()}
            one.stuttering = proofs.get(f"{module}!{one.consecution}!<1>{STUTTERING}", one.stuttering)
        for name, (one, actions, stutters) in self._step_lemmas.items():
            one.implied |= {action: shorter(one.implied[action], name) for action in actions}
            self._step_lemmas[name] = one, actions, shorter(stutters, name)
        for name, unit in self.below.items():
            self.below[name] = replace(
                unit, proof=unit.proof and replaced(unit.proof, proofs, f"{module}!{name}")
            )

    def is_added(self, fact: str) -> bool:
        """Whether the fact is an assumption that the specification does not have."""
        return fact in self.above and self.above[fact].keyword == "ASSUME"

    def drop_repeated_assumptions(self) -> None:
        """Instead of an added assumption, cite the user's assumption or the lemma that says the same."""
        facts = {name: formula for name, (_, formula) in self._facts.items()}
        known = {
            canonical(p): n for n, f in facts.items() if not self.is_added(n) for p in (f, *conjuncts(f))
        }
        for name in filter(self.is_added, facts):
            if twin := known.get(canonical(facts[name])):
                self._replaced[name] = twin

    def nest_facts(self) -> None:
        """Nest the quantifiers of the facts about constants.  An ASSUME stays, and gets a corollary."""
        for name, (proof, formula) in self._facts.items():
            parts = [nested(part) for part in conjuncts(formula) if nested(part) != part]
            if parts and name in self.above and self.above[name].keyword == "LEMMA":
                self.above[name] = replace(self.above[name], statement=proof.text(nested(formula)))
            elif parts:
                own = self._corollaries[name] = self.new_name(f"{name}Nested")
                text, comment = proof.text(conjunction(parts)), Comment.NESTED.format(name)
                self.above[own] = ModuleUnit("LEMMA", own, text, ByProof((name,)), comment)

    def drop(self, invariant: SharedInvariant, lemma: str) -> None:
        """Remove a conjunct that no other step assumes."""
        del invariant.initially[lemma], invariant.preserved[lemma]
        if lemma in self.above and all(lemma not in other.preserved for other in self.invariants.values()):
            self._replace_name(lemma, "")

    def subsume(self, invariant: SharedInvariant, weak: str, strong: str) -> None:
        """Use a conjunct in place of one that it implies."""
        invariant.subsume(weak, strong)
        self._replace_name(weak, strong)
        self.reasons.update({(lemma, strong): a for (lemma, t), a in self.reasons.items() if t == weak})

    def _replace_name(self, old: str, new: str) -> None:
        earlier = [name for name, present in self._replaced.items() if present == old]
        self._replaced.update(dict.fromkeys([*earlier, old], new))

    def text(self, formula: Term) -> str:
        return self._proofs[0].text(formula)

    def restate(self, invariant: SharedInvariant, lemma: str, formula: Term) -> None:
        """Give a lemma another formula, and a name that suits it.  The caller has adapted the steps."""
        name = lemma
        if lemma not in lemma_titles(formula)[:1]:
            name = self.new_name(self._title(formula) or "Lemma")
            self._replace_name(lemma, name)
            invariant.rename(lemma, name)
        self.above[lemma] = replace(self.above[lemma], name=name, statement=self.text(formula))
        for key in [*self.above]:  # keep the order
            self.above[name if key == lemma else key] = self.above.pop(key)
        self.formulas[name] = formula
        self.reasons.clear()  # they were found for the old lemmas

    def context(self) -> ProofModule:
        """The module with just what the steps about conjuncts may cite."""
        return self._module([*self.above.values(), *(u for u in self.below.values() if u.title)])

    def module(self, with_numbers: bool = True) -> ProofModule:
        middle = (unit for invariant in self.invariants.values() for unit in invariant.units())
        below = (self._with_steps(unit) for unit in self.below.values())
        used, kept = set(self.theorems), list[ModuleUnit]()
        for unit in reversed((*self.above.values(), *middle, *below)):
            if unit.identifier in used:
                proof = unit.proof and renamed_proof(unit.proof, self._replaced)
                if proof and unit.identifier not in self.above:
                    proof = self._with_portable_facts(proof)
                kept.insert(0, replace(unit, proof=numbered(proof) if proof and with_numbers else proof))
                used.update(_words(kept[0]))
        return self._module(kept)

    def _with_portable_facts(self, proof: Draft) -> Draft:
        """Also cite the corollaries of facts, and use no instance of a module that is extended anyway."""
        extended = {f"INSTANCE {name}" for one in self._proofs for name in one.checked.source.extends}
        needless = tuple(f"{name}!" for name, unit in self.below.items() if unit.statement in extended)

        def portable(leaf: ByProof) -> ByProof:
            facts = [fact.partition("!")[2] if fact.startswith(needless) else fact for fact in leaf.facts]
            return replace(leaf, facts=(*facts, *filter(None, map(self._corollaries.get, facts))))

        new = {step: portable(leaf) for step, leaf in leaves(proof, "") if isinstance(leaf, ByProof)}
        return replaced(proof, new, "")

    def _module(self, units: list[ModuleUnit]) -> ProofModule:
        extends = dict.fromkeys(name for proof in self._proofs for name in proof.checked.source.extends)
        units.sort(key=lambda unit: unit.keyword != "ASSUME")
        # tlapm spends time on an instance in each later obligation, so it stands right before its first use.
        for instance in [unit for unit in units if unit.statement.startswith("INSTANCE ")]:
            units.remove(instance)
            units.insert(next((i for i, u in enumerate(units) if instance.name in _words(u)), 0), instance)
        return ProofModule(self._proofs[0].checked.name, tuple(extends), tuple(units))

    def bound_name(self, preferred: str) -> str:
        """A name for a bound variable."""
        return unused_name(preferred, {*self._declared, *self.above, *self.below})

    def new_name(self, preferred: str) -> str:
        self._taken.add(name := unused_name(preferred, self._taken))
        return name

    def _add(self, proof: ProofOfCheck) -> None:
        builder, plan, names = proof.builder, proof.checked.plan, dict[str, str]()
        *units, last = proof.units.values()
        formulas = {c.name: c.formula for c in plan.invariant.conjuncts}
        place, for_steps = self.above, {}
        for unit in units:
            if unit.name in formulas:
                names[unit.name] = self._conjunct(proof, unit, formulas[unit.name])
            elif unit.name == builder.consecution:
                place, for_steps = self.below, self._induction(proof, names)
            elif unit.name not in (builder.whole, builder.initiation):
                own = names if builder.initiation in _words(unit) else names | for_steps
                names[unit.identifier] = self._unit(unit, own, self.below if unit.title else place)
        self._facts.update({names.get(n, n): (proof, formula) for n, formula in proof.constant_facts()})
        self.theorems.append(name := self.new_name(proof.theorem))
        self.below[name] = replace(renamed_unit(last, names | for_steps), name=name)

    def _unit(self, unit: ModuleUnit, names: Mapping[str, str], place: dict[str, ModuleUnit]) -> str:
        """Add the unit unless there is an equal one.  Returns its name."""
        parameters, keyword = (
            unit.name.removeprefix(unit.identifier),
            unit.keyword.replace("THEOREM", "LEMMA"),
        )
        content = (keyword, parameters, renamed_text(unit.statement, names))
        if content not in self._by_content:
            name = self._by_content[content] = self.new_name(unit.title or unit.identifier)
            new = replace(renamed_unit(unit, names), keyword=keyword, name=name + parameters)
            (self.above if keyword == "ASSUME" else place)[name] = new
        return self._by_content[content]

    def _conjunct(self, proof: ProofOfCheck, unit: ModuleUnit, formula: Term) -> str:
        """Define a conjunct.  Returns its name; empty if it says nothing."""
        invariant, formula = proof.checked.plan.invariant, self._simpler.get(formula, formula)
        text, is_goal = proof.text(formula), unit.name == invariant.goal.name
        if (
            is_builtin(formula, "TRUE")
            and unit.name != invariant.types.name
            and (proof.attempt.temporal or not is_goal)
        ):
            return ""
        if isinstance(formula, Apply) and formula.op.kind is Kind.DEFINED and text.isidentifier():
            return text
        if (content := canonical(formula)) not in self._by_content:
            title = f"{proof.theorem.removesuffix('Holds')}Inv" if is_goal else unit.name
            if not is_goal and unit.name != invariant.types.name:
                title = self._title(formula) or title
            name = self._by_content[content] = self.new_name(title)
            comment = unit.comment or (Comment.RESTATED if is_goal else "")
            self.above[name] = replace(unit, name=name, statement=text, comment=comment)
            self.formulas[name] = formula
        return self._by_content[content]

    def _title(self, lemma: Term) -> str:
        return next((name for name in lemma_titles(lemma) if name not in self._taken), "")

    def _invariant(self, proof: ProofOfCheck) -> SharedInvariant:
        """An assumption that fixes a constant would restrict all theorems, so it gets its own invariant."""
        builder, system = proof.builder, proof.checked.plan.problem.system
        added = (
            f for _, f in proof.attempt.assumptions if all(f != a.statement for a in system.module.assumes)
        )
        fixed = frozenset(formula for formula in added if is_builtin(formula, "="))
        key = (system.init, system.next, system.subscript, fixed) if self._shared else len(self.invariants)
        if key not in self.invariants:
            unchanged = AND.join(premises_of(proof.steps(builder.consecution)[""])[1:])
            name, initiation, consecution = map(self.new_name, THEOREMS[:3])
            self.invariants[key] = SharedInvariant(
                name,
                initiation,
                consecution,
                init=builder.operand(system.init),
                step=f"[{proof.text(system.next, ONE_LINE)}]_{unchanged.removeprefix('UNCHANGED ')}",
                unchanged=unchanged,
                next=builder.operand(system.next),
                actions=[(action.name, builder.operand(action.closed)) for action in system.actions],
            )
        return self.invariants[key]

    def _induction(self, proof: ProofOfCheck, names: dict[str, str]) -> dict[str, str]:
        """Add the proof's conjuncts to the invariant, and the invariant's names to ``names``.

        Returns the renaming for the theorems that cite the consecution for the actions that it implies.
        """
        builder, plan, shared = proof.builder, proof.checked.plan, self._invariant(proof)
        names |= {
            builder.whole: shared.name,
            builder.initiation: shared.initiation,
            builder.consecution: shared.consecution,
        }
        initially, preserved = (
            _renamed(proof.steps(t), names) for t in (builder.initiation, builder.consecution)
        )
        for name, step in initially.items():
            shared.add(step, preserved[name])
        self.required.update(names.get(c.name, c.name) for c in (plan.invariant.types, plan.invariant.goal))
        self.types.add(types := names.get(plan.invariant.types.name, plan.invariant.types.name))
        if types in self.above:
            self.above[types] = replace(self.above[types], comment=Comment.TYPES)
        for lemma, target, action in proof.reasons():
            self.reasons.setdefault((names.get(lemma, lemma), names.get(target, target)), action)
        of_states = {
            *builder.unfolded(plan.invariant.conjuncts),
            *builder.definitions([plan.problem.system.subscript]),
        }
        of_actions = {names.get(n, n) for n in builder.unfolded(plan.step_goals) if n not in of_states}
        old, new = shared.stuttering, citations(preserved[""])
        definitions = (
            *old.definitions,
            *(name for name in new.definitions if name not in {*of_actions, *self.below}),
        )
        shared.stuttering = ByProof((*old.facts, *new.facts), definitions)
        if not plan.step_goals:
            return {}
        for step in (preserved[goal.name] for goal in plan.step_goals):
            shared.implied[step.label] = self_contained(step, cited_conjuncts(step))
        actions = [names[goal.name] for goal in plan.step_goals]
        name, conclusion = self.new_name(f"{proof.theorem.removesuffix('Holds')}Steps"), AND.join(actions)
        self.below[name] = ModuleUnit("LEMMA", name, f"{shared.name}{AND}{shared.step} => {conclusion}")
        stutters = DraftStep(STUTTERING, f"{shared.name}{AND}{shared.unchanged} => {conclusion}", new)
        self._step_lemmas[name] = shared, actions, stutters
        return {builder.consecution: name}

    def _with_steps(self, unit: ModuleUnit) -> ModuleUnit:
        if unit.name not in self._step_lemmas:
            return unit
        shared, actions, stutters = self._step_lemmas[unit.name]
        steps = (stutters, *(shared.implied[name] for name in dict.fromkeys(actions)))
        is_primed = any(premise.endswith("'") for step in steps for premise in premises_of(step))
        return replace(unit, proof=by_cases(steps, shared.name, *([shared.consecution] if is_primed else [])))


def _renamed(steps: Mapping[str, DraftStep], names: Mapping[str, str]) -> dict[str, DraftStep]:
    """The steps with the new names, also as their labels; without the conjuncts that have no new name."""
    gone = {old for old, new in names.items() if not new}
    labels = {f"<1>{step.label}": f"<1>{names.get(name) or name}" for name, step in steps.items()}
    renamed = {}
    for name in (name for name in steps if name not in gone):
        step = renamed_step(without_premises(steps[name], gone), {**names, **labels})
        renamed[name] = replace(without_premises(step, ()), label=names.get(name, name))
    return renamed


def _words(unit: ModuleUnit) -> list[str]:
    return [
        w for line in unit.text().split("\n") if not line.lstrip().startswith("\\*") for w in words_in(line)
    ]
