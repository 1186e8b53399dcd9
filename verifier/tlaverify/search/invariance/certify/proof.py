"""Build the proof that a plan describes, in steps that TLAPS can also check."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property, lru_cache
from itertools import count
from typing import Final

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, StepsProof, replaced
from tlaverify.check.proofs.module import ModuleUnit, ProofModule
from tlaverify.check.proofs.wrap import WIDTH
from tlaverify.kernel.binders import instantiate
from tlaverify.kernel.mentions import reached, symbols_in
from tlaverify.kernel.rewrite import children, subterms
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Level,
    Symbol,
    Term,
    conjunction,
    is_builtin,
    negation,
    ref,
)
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, called, show
from tlaverify.models.systems.actions import above_actions, is_about_one_action
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.graph.cells import AND, CellProof, distinct, join_steps
from tlaverify.search.graph.facts.finite_sets import corollaries
from tlaverify.search.graph.facts.helpers import Helpers, defining_equation, unexpanded
from tlaverify.search.graph.facts.selections import SELECT_SEQ, selection_units
from tlaverify.search.graph.facts.sums import SUMS, sum_theorems
from tlaverify.search.graph.outline import SystemText
from tlaverify.search.infer.problem.fresh_names import unused_name
from tlaverify.search.invariance.certify.assumption_units import (
    added_assumption,
    assumption_name,
    unnamed_assumption,
)
from tlaverify.search.invariance.certify.plan import STEP_KINDS, THEOREMS, Conjunct, ProofPlan, StepKey

_AT_MOST_ONE: Final = "AtMostOneElement"
_AXIOMATISED: Final = (("FiniteSets", "Cardinality"), ("FiniteSets", "IsFiniteSet"), SELECT_SEQ)
"""Definitions that are not unfolded, because the solvers have axioms or theorems for them."""
_IDENTIFIER: Final = re.compile(r"[A-Za-z0-9_!]*[A-Za-z][A-Za-z0-9_!]*\Z")


def build_proof(plan: ProofPlan, name: str) -> tuple[ProofModule, dict[str, StepKey]]:
    """Return the module ``name`` with the proof, and the keys of the steps about conjuncts by step id."""
    builder = ProofBuilder(plan, name)
    return builder.module(), builder.keys


class ProofBuilder:
    """Builds the proof of a plan. Theorems that extend the proof need the public names.

    whole, goal                    the names of the invariant and of the property.
    initiation, consecution, safe  the names of the theorems.
    assumed                        the names of the assumptions.
    specification, opening         the specification, and the definitions that hide its conjuncts.
    taken                          the names that the module has, apart from those of its theorems.
    """

    def __init__(self, plan: ProofPlan, name: str) -> None:
        self.keys: dict[str, StepKey] = {}
        self.plan, self._name, self._system = plan, name, plan.problem.system
        self._conjuncts = {c.name: c for c in plan.invariant.conjuncts}
        self._numbers = {c.name: number for number, c in plan.invariant.numbered.items()}
        self._restated = [plan.restated] if plan.restated else []
        self._steps = {c.name: c for c in plan.step_goals}
        self._numbers.update(zip(self._steps, count(max(self._numbers.values()) + 1)))
        self.goal = (plan.restated or plan.invariant.goal).name
        self.taken = taken = {
            *self._steps,
            *self._system.module.scope.names,
            *self._conjuncts,
            *(c.name for c in self._restated),
        }
        self.whole, self.initiation, self.consecution, self.safe = (unused_name(n, taken) for n in THEOREMS)
        self._quorum_facts = {
            family: {unused_name(n, taken): fact for n, fact in facts.items()}
            for family, facts in plan.families.items()
        }
        proved = (*self._conjuncts, *self._steps)
        keys = [StepKey(theorem, name) for theorem in STEP_KINDS for name in proved]
        cases = range(1, len(self._system.actions) + 1)
        keys += (key._replace(case=case) for key in list(keys) if plan.step(key).split for case in cases)
        steps = map(plan.step, keys)
        self._cited = {f for s in steps for f in s.facts or ()} | {_AT_MOST_ONE for _ in self._restated}
        self._corollaries = {n: unused_name(n, taken) for n in corollaries(taken) if n in self._cited}
        used = [*plan.formulas, self._system.init, self._system.next] if SUMS in self._cited else []
        self._sums = sum_theorems(plan.problem, used, taken)
        self._names = NamesAt(self._system.module.scope)
        large = {symbol: name for symbol in plan.large_helpers if (name := called(symbol, self._names))}
        self._equations = {
            s: unused_name(f"{name.replace('!', '')}Definition", taken) for s, name in large.items()
        }
        self._cited_equations: set[Symbol] = set()
        self._outside = dict(self._outsiders())
        whole = (self._system.init, self._system.next, *plan.formulas)
        self._select_seq, self._selections = selection_units(self._system, whole, taken, self._line)
        self._next = self.definitions([self._system.next])
        assumed = [
            f.hypothesis for f in self._system.assumptions if f.hypothesis.statement not in plan.left_out
        ]
        citable = [
            h.name
            for h in assumed
            if _IDENTIFIER.match(h.name) and h.name not in plan.problem.additions.assumed
        ]
        self._repeated: dict[str, Term] = {}
        self._origins: dict[str, str] = {}
        for h in assumed:
            if h.name not in citable and isinstance(h.statement, Term):
                own = unused_name(assumption_name(h.statement), {*taken, *self._repeated})
                self._repeated[own] = h.statement
                self._origins[own] = plan.problem.additions.assumed.get(h.name, "")
        taken.update(self._repeated)
        stated = (h.statement for h in assumed if isinstance(h.statement, Term))
        predicates = self.called(_named_conjuncts(stated, self._system))
        self._assumed_predicates = [
            n for n in predicates if n.partition("!")[0] in self._system.module.exports
        ]
        self.assumed = [
            *citable,
            *self._repeated,
            *(n for n, _ in self._outside.values()),
            *(u.name for u in self._selections),
        ]
        self._specified, self.opening = self._specification()
        self.specification = self.specification_without(())

    def module(self) -> ProofModule:
        added = self.plan.problem.additions
        library = ["TLAPS", *added.extends]
        if self._cited - {SUMS}:
            library.append("FiniteSetTheorems")
        library += (theorems.library for theorems in self._sums)
        if self._selections:
            library += ("Naturals", "Sequences")
        extends = dict.fromkeys((added.module or self._system.module.name, *library))
        return ProofModule(self._name, tuple(extends), tuple(self._units()))

    def assumptions(self) -> Iterator[ModuleUnit]:
        """The added assumptions, and a lemma for each of the user's that has no name."""
        for name, formula in self._repeated.items():
            if origin := self._origins[name]:
                yield added_assumption(name, self.block(formula), origin)
            else:
                yield unnamed_assumption(name, formula, self.block(formula), self._system.module)

    def _units(self) -> Iterator[ModuleUnit]:
        yield from self.assumptions()
        for conjunct in (*self._conjuncts.values(), *self._restated, *self._steps.values()):
            if not conjunct.defined:
                yield ModuleUnit("", conjunct.name, self.block(conjunct.formula))
        yield ModuleUnit("", self.whole, "\n".join(f"/\\ {name}" for name in self._conjuncts))
        for corollary, name in self._corollaries.items():
            yield self._theorem(name, *corollaries(self.taken)[corollary])
        for theorems in self._sums:
            recursion = (*self.called([theorems.sum.call.op]), *self.definitions([theorems.sum.descent]))
            yield from theorems.units(self._line, recursion)
        for symbol, (name, fact) in self._outside.items():
            yield self._theorem(
                name, self.block(fact), ByProof(("NoSetContainsEverything",), self.called([symbol]))
            )
        for unit in (*self._select_seq, *self._selections):
            yield unit if unit.proof is None else self._theorem(unit.name, unit.statement, unit.proof)
        for name, fact in (pair for facts in self._quorum_facts.values() for pair in facts.items()):
            yield self._theorem(name, self.block(fact), self._by([], self.definitions([fact])))
        last = list(self._theorems())  # this finds out which equations are cited
        for symbol in (s for s in self._equations if s in self._cited_equations):
            equation = defining_equation(self._system.definitions[symbol], self.taken)
            proof = ByProof((), self.called([symbol]))
            yield self._theorem(self._equations[symbol], self.block(equation), proof)
        yield from last

    def _theorems(self) -> Iterable[ModuleUnit]:
        """The theorems about the invariant. The last one states the property."""
        return self._initiation_theorem(), self._consecution_theorem(), self._safety_theorem()

    def _theorem(self, name: str, statement: str, proof: Draft) -> ModuleUnit:
        return ModuleUnit(
            "THEOREM", name, statement, replaced(proof, self.plan.searched, f"{self._name}!{name}")
        )

    @cached_property
    def system_text(self) -> SystemText:
        system = self._system
        subscript = self._line(system.subscript)
        if not is_builtin(system.subscript, "<<>>") and any(children(system.subscript)):
            subscript = self.operand(system.subscript)
        return SystemText(
            init=self.operand(system.init),
            step=f"[{self._line(system.next)}]_{subscript}",
            unchanged=f"UNCHANGED {subscript}",
            actions=tuple(self.operand(action.closed) for action in system.actions),
        )

    def export_cells(self, conjunct: Conjunct) -> tuple[CellProof | None, CellProof]:
        """The initiation and the consecution for a proof graph.  They cite other cells by name."""
        labels = {f"<1>{number}": f"<1>{name}" for name, number in self._numbers.items()}

        def export(cell: CellProof, theorem: str) -> CellProof:
            step = f"{self._name}!{theorem}!<1>{self._numbers[conjunct.name]}"
            return cell.replace_proofs(self.plan.searched, step).rename(labels)

        consecution = export(self._build_consecution(conjunct), self.consecution)
        if conjunct.name in self._steps:
            return None, consecution.assume_cited(consecution.cited_conjuncts)
        return export(self._build_initiation(conjunct), self.initiation), consecution

    def _initiation_theorem(self) -> ModuleUnit:
        steps = []
        for number, conjunct in self.plan.invariant.numbered.items():
            self.keys[f"{self._name}!{self.initiation}!<1>{number}"] = StepKey("initiation", conjunct.name)
            steps.append(self._build_initiation(conjunct).as_step(str(number)))
        statement = f"{self.system_text.init} => {self.whole}"
        return self._theorem(self.initiation, statement, join_steps(steps, [self.whole]))

    def _build_initiation(self, conjunct: Conjunct) -> CellProof:
        if conjunct.corollary:
            types = self._types(conjunct)
            facts, names = [f"<1>{self._numbers[types.name]}"], self.unfolded([types, conjunct])
        else:
            names = [*self.definitions([self._system.init]), *self.unfolded([conjunct])]
            facts, names = self._about_quorums([conjunct.formula], names)
        proof = self._by(facts, names, StepKey("initiation", conjunct.name))
        return CellProof(conjunct.name, action=self.system_text.init, proof=proof, in_next_state=False)

    def _consecution_theorem(self) -> ModuleUnit:
        steps = {
            name: self._build_consecution(conjunct).as_step(str(self._numbers[name]))
            for name, conjunct in (self._conjuncts | self._steps).items()
        }
        conclusion = AND.join([f"{self.whole}'", *self._steps])
        claim = CellProof(conclusion, (self.whole,), self.system_text.step, in_next_state=False)
        stuttering = replace(claim, action=self.system_text.unchanged, proof=self.prove_stuttering())
        steps[""] = stuttering.as_step(str(max(self._numbers.values()) + 1))
        for name, step in steps.items():
            at = f"{self._name}!{self.consecution}!<1>{step.label}"
            self.keys[at] = StepKey("consecution", name)
            if isinstance(step.proof, StepsProof):
                for case in step.proof.steps:
                    self.keys[f"{at}!<2>{case.label or 'QED'}"] = StepKey(
                        "consecution", name, int(case.label or 0)
                    )
        return self._theorem(self.consecution, claim.statement, join_steps(steps.values(), [self.whole]))

    def prove_stuttering(self, with_step_goals: bool = True) -> ByProof:
        conjuncts = self._conjuncts | self._steps if with_step_goals else self._conjuncts
        names = distinct(
            [self.whole, *self.definitions([self._system.subscript]), *self.unfolded(conjuncts.values())]
        )
        if self._sums:
            return self._with_sums(ByProof((*self.assumed, *self._pragmas), names), True)
        return ByProof(self._pragmas, names)

    def _build_consecution(self, conjunct: Conjunct) -> CellProof:
        plan, types, key = self.plan, self._types(conjunct), StepKey("consecution", conjunct.name)
        if conjunct.corollary:
            proof = self._by([], self.unfolded([types, conjunct]), key)
            return CellProof(conjunct.name, primed=(types.name,), proof=proof)
        if plan.implied and conjunct is plan.invariant.goal:
            others = tuple(name for name in self._conjuncts if name != conjunct.name)
            proof = self._by([], self.unfolded(self._conjuncts.values()), key)
            return CellProof(conjunct.name, primed=others, proof=proof)
        premises = self._premises(conjunct, conjunct.needs)
        cell = self._state_cell(premises, self.operand(self._system.next), conjunct)
        typed = [] if conjunct is types or _has_premises(types) else [f"<1>{self._numbers[types.name]}"]
        is_step_goal = conjunct.name in self._steps
        if plan.states and not is_step_goal:
            if typed:
                return replace(cell, proof=ByProof(tuple(typed), distinct(self.unfolded([types, conjunct]))))
            return replace(cell, proof=self._prove_each_state(types))
        if conjunct.by_action or plan.step(key).split:
            return cell.split(self._build_cases(conjunct, key, typed), self.called(self._above_actions()))
        relation = () if is_step_goal and is_about_one_action(conjunct.formula, self._system) else self._next
        return replace(cell, proof=self._by(typed, [*relation, *self.unfolded(premises)], key))

    def _prove_each_state(self, states: Conjunct) -> StepsProof:
        next_, proof, steps = self.operand(self._system.next), self._by([], self._next), []
        for number, (state, successors) in enumerate(self.plan.states.items(), 1):
            case = CellProof(f"({self._line(successors)})", (f"({self._line(state)})",), next_, proof=proof)
            steps.append(case.as_step(str(number)))
        return join_steps(steps, [states.name], level=2)

    def _build_cases(self, conjunct: Conjunct, key: StepKey, typed: list[str]) -> Iterator[CellProof]:
        for index, action in enumerate(self._system.actions):
            case = key._replace(case=index + 1)
            needs = conjunct.by_action[index] if conjunct.by_action else conjunct.needs
            premises = self._premises(conjunct, needs)
            names = [*self.definitions([action.closed]), *self.unfolded(premises)]
            facts, names = self._about_quorums([action.closed, *(p.formula for p in premises)], names)
            if (only := self.plan.step(case).quorum_fact) is not None:
                facts = facts[only : only + 1]
            if not conjunct.by_action:
                facts = [*typed, *facts]
            has_own_plan = self.plan.step(case).helpers is not None
            proof = self._by(facts, names, case if has_own_plan else key)
            yield replace(self._state_cell(premises, self.system_text.actions[index], conjunct), proof=proof)

    def _safety_theorem(self) -> ModuleUnit:
        """``Spec => []P`` by name, so that the theorem follows later changes of Spec."""
        goal, implies = self.plan.invariant.goal, ByProof((), (self.whole,))
        for stated in self._restated:
            names = dict.fromkeys([self.whole, *self.unfolded([goal, stated])])
            goal, implies = stated, ByProof((self._corollaries[_AT_MOST_ONE],), tuple(names))
        qed = ByProof((self.initiation, self.consecution, "<1>1", "PTL"), self.opening)
        proof = StepsProof(
            (DraftStep("1", f"{self.whole} => {goal.name}", implies), DraftStep("", "QED", qed))
        )
        return self._theorem(self.safe, f"{self.specification} => []{goal.name}", proof)

    def _specification(self) -> tuple[Term, tuple[str, ...]]:
        system = self._system
        specification = system.specification
        fair = symbols_in(conjunction(system.fairness), system.definitions)
        used = symbols_in(specification, system.definitions)
        temporal = [s for s in used if s.kind is Kind.DEFINED and s.level is Level.TEMPORAL and s not in fair]
        if len(unfolded := self.called(temporal)) < len(temporal):  # LOCAL definitions cannot be unfolded
            specification, unfolded = system.formula, ()
        return specification, unfolded

    def specification_without(self, names: Collection[str]) -> str:
        """The specification as the premise of an implication.  Its bound variables avoid these names."""
        formula = self._specified
        text = show(formula, ONE_LINE, avoid=frozenset(names), names=self._names)
        named = isinstance(formula, Apply) and formula.op.kind is Kind.DEFINED
        return text if named or is_builtin(formula, "/\\") else f"({text})"

    def _types(self, conjunct: Conjunct) -> Conjunct:
        """The type invariant that the conjunct's steps assume."""
        return self._conjuncts[conjunct.earlier.types] if conjunct.earlier else self.plan.invariant.types

    def _state_cell(self, premises: Iterable[Conjunct], action: str, conjunct: Conjunct) -> CellProof:
        """A cell assumes the types in the next state if it cannot cite their step, which needs lemmas."""
        types = self._types(conjunct)
        before = tuple(premise.name for premise in premises if premise.name not in self._steps)
        cell = CellProof(conjunct.name, before, action, in_next_state=conjunct.name not in self._steps)
        if self.plan.step(StepKey("consecution", conjunct.name)).primed:
            return replace(cell, primed=before)
        if _has_premises(types) and conjunct is not types:
            return replace(cell, primed=(types.name,))
        return cell

    def _premises(self, conjunct: Conjunct, names: Iterable[str]) -> list[Conjunct]:
        """The types, the named conjuncts and the conjunct itself, without repetitions."""
        return [
            self._conjuncts.get(n, conjunct)
            for n in dict.fromkeys((self._types(conjunct).name, *names, conjunct.name))
        ]

    @cached_property
    def _pragmas(self) -> tuple[str, ...]:
        """ExpandENABLED if the invariant says what is enabled, and ExpandCdot if actions are composed."""
        used = symbols_in(conjunction(self.plan.formulas), self._system.definitions)
        steps = symbols_in(self._system.next, self._system.definitions)
        enabled = ("ExpandENABLED",) if any(s.name == "ENABLED" for s in used) else ()
        composed = ("ExpandCdot",) if any(s.name == "\\cdot" for s in (*used, *steps)) else ()
        return enabled + composed

    def _by(self, facts: Sequence[str], definitions: Iterable[str], key: StepKey | None = None) -> ByProof:
        """Cite the facts, the assumptions, and the step's theorems about finite sets."""
        step = self.plan.step(key)
        earlier = key and key.conjunct in self._conjuncts and self._conjuncts[key.conjunct].earlier
        optional = self.plan.problem.from_model if earlier else self.plan.optional
        assumed = (n for n in self.assumed if step.optional or self._repeated.get(n) not in optional)
        about_sets = (self._corollaries.get(f, f) for f in step.facts or () if f != SUMS)
        expanded = tuple(dict.fromkeys((*definitions, *self._assumed_predicates)))
        proof = ByProof((*facts, *assumed, *about_sets, *self._pragmas), expanded)
        if key:
            proof = self._with_symbols(proof, step.helpers or Helpers.EQUATIONS)
        if key and SUMS in (step.facts or ()):
            return self._with_sums(proof, key.theorem == "consecution")
        return proof

    def _with_symbols(self, proof: ByProof, helpers: Helpers) -> ByProof:
        """Leave helper definitions unexpanded, and cite the equations of the large ones."""
        hidden = self.called(unexpanded(self._system, self._equations, helpers))
        cited = [s for s in self._equations if called(s, self._names) in proof.definitions]
        if helpers in (Helpers.HIDDEN, Helpers.EXPANDED):
            cited = []
        self._cited_equations.update(cited)
        facts = (*proof.facts, *(self._equations[symbol] for symbol in cited))
        return ByProof(facts, tuple(name for name in proof.definitions if name not in hidden))

    def _with_sums(self, proof: ByProof, action: bool) -> ByProof:
        """Cite the theorems about the sums that the proof unfolds, instead of their recursive definitions."""
        sums = [
            (t, name)
            for t in self._sums
            for name in self.called([t.sum.call.op])
            if name in proof.definitions
        ]
        facts = (t.change if action else t.value for t, _ in sums)
        kept = (name for name in proof.definitions if all(name != folded for _, folded in sums))
        return ByProof((*proof.facts, *facts), (*kept, *(name for t, _ in sums for name in t.definitions)))

    def _about_quorums(self, terms: Iterable[Term], names: list[str]) -> tuple[list[str], list[str]]:
        """Return the theorems about the terms' families, and ``names`` without their definitions."""
        if not self.plan.families:
            return [], names
        mentioned = {t for whole in reached(terms, self._system.definitions) for t in subterms(whole)}
        operators = {t.op for t in mentioned if isinstance(t, Apply)}
        families = [
            f
            for f in self.plan.families
            if f in mentioned or (f.free and isinstance(f, Apply) and f.op in operators)
        ]
        hidden = self.definitions(families)
        return [n for f in families for n in self._quorum_facts[f]], [n for n in names if n not in hidden]

    def _outsiders(self) -> Iterator[tuple[Symbol, tuple[str, Term]]]:
        r"""For each ``None == CHOOSE v : v \notin S``, a named theorem ``None \notin S`` to cite instead."""
        system = self._system
        whole = conjunction([system.init, system.next, *self.plan.formulas])
        for symbol in symbols_in(whole, system.definitions):
            known = system.definitions.get(symbol)
            body = None if known is None or symbol.arity or symbol.level is not Level.CONSTANT else known.body
            if isinstance(body, Bind) and body.binder is Binder.CHOOSE and body.bounds[0].domain is None:
                inside, value = negation(body.body), body.bounds[0].symbol
                if not is_builtin(inside, "\\in") or inside.args[0] != ref(value):
                    continue
                if not inside.args[1].free and (name := called(symbol, self._names)):
                    theorem = unused_name(f"{name.replace('!', '')}IsOutside", self.taken)
                    yield symbol, (theorem, instantiate(body, (ref(symbol),)))

    def _above_actions(self) -> Iterable[Symbol]:
        return above_actions(self._system.next, self._system.actions, self._system.definitions)

    def unfolded(self, conjuncts: Iterable[Conjunct]) -> list[str]:
        """The names of the conjuncts, and of the definitions that they use."""
        conjuncts = list(conjuncts)
        return [*(c.name for c in conjuncts), *self.definitions(c.formula for c in conjuncts)]

    def definitions(self, terms: Iterable[Term]) -> tuple[str, ...]:
        """The names of the definitions that the terms use."""
        used = dict.fromkeys(s for term in terms for s in _symbols_under(term, self._system))
        own = (s for s in used if s.kind is Kind.DEFINED and (s.scope, s.name) not in _AXIOMATISED)
        return self.called(s for s in own if s not in self._outside)

    def called(self, symbols: Iterable[Symbol]) -> tuple[str, ...]:
        return tuple(name for s in symbols if (name := called(s, self._names)))

    def block(self, formula: Term) -> str:
        return show(formula, WIDTH - 4, names=self._names)

    def _line(self, formula: Term) -> str:
        return show(formula, ONE_LINE, names=self._names)

    def operand(self, formula: Term) -> str:
        """The formula in one line, in parentheses unless it applies a definition."""
        named = isinstance(formula, Apply) and formula.op.kind is Kind.DEFINED
        return self._line(formula) if named else f"({self._line(formula)})"


@lru_cache(512)  # each trial proof asks for the same actions and conjuncts
def _symbols_under(term: Term, system: TransitionSystem) -> tuple[Symbol, ...]:
    return tuple(symbols_in(term, system.definitions))


def _named_conjuncts(formulas: Iterable[Term], system: TransitionSystem) -> Iterator[Symbol]:
    """The definitions without parameters that are conjuncts.  ``ASSUME P`` says nothing without ``DEF P``."""
    for formula in formulas:
        if isinstance(formula, Apply) and not formula.args and formula.op in system.own:
            yield formula.op
            yield from _named_conjuncts([system.own[formula.op].body], system)
        elif is_builtin(formula, "/\\"):
            yield from _named_conjuncts(formula.args, system)


def _has_premises(types: Conjunct) -> bool:
    """Whether the consecution step of a type invariant assumes other conjuncts."""
    return bool(types.needs) or (types.earlier is not None and types.earlier.types != types.name)
