"""Build the proof that a plan describes, in steps that TLAPS can also check."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property, lru_cache
from itertools import count, islice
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
from tlaverify.search.infer.problem.fresh_names import unused_name
from tlaverify.search.invariance.certify.assumption_units import (
    added_assumption,
    assumption_name,
    unnamed_assumption,
)
from tlaverify.search.invariance.certify.finite_sets import corollaries
from tlaverify.search.invariance.certify.helpers import Helpers, defining_equation, unexpanded
from tlaverify.search.invariance.certify.plan import STEP_KINDS, THEOREMS, Conjunct, ProofPlan, StepKey
from tlaverify.search.invariance.certify.selections import SELECT_SEQ, selection_units
from tlaverify.search.invariance.certify.sums import SUMS, sum_theorems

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

    def _initiation_theorem(self) -> ModuleUnit:
        init, steps = self.operand(self._system.init), []
        for i, conjunct in self.plan.invariant.numbered.items():
            key = self.keys[f"{self._name}!{self.initiation}!<1>{i}"] = StepKey("initiation", conjunct.name)
            names = [*self.definitions([self._system.init]), *self.unfolded([conjunct])]
            facts, names = self._about_quorums([conjunct.formula], names)
            if conjunct.corollary:
                types = self._types(conjunct)
                facts, names = [f"<1>{self._numbers[types.name]}"], self.unfolded([types, conjunct])
            steps.append((f"{init} => {conjunct.name}", self._by(facts, names, key)))
        proof = join_cases(1, steps, [self.whole], self._numbers.values())
        return self._theorem(self.initiation, f"{init} => {self.whole}", proof)

    def _consecution_theorem(self) -> ModuleUnit:
        whole, subscript = self.whole, self._line(self._system.subscript)
        if not is_builtin(self._system.subscript, "<<>>") and any(children(self._system.subscript)):
            subscript = self.operand(self._system.subscript)
        keys = [StepKey("consecution", name) for name in (*self._conjuncts, *self._steps, "")]
        every = {**self._conjuncts, **self._steps}
        steps = [self._consecution_step(every[key.conjunct], key) for key in keys[:-1]]
        after = " /\\ ".join([f"{whole}'", *self._steps])
        names = [whole, *self.definitions([self._system.subscript]), *self.unfolded(every.values())]
        stuttering = ByProof(self._pragmas, tuple(dict.fromkeys(names)))
        if self._sums:
            stuttering = self._with_sums(replace(stuttering, facts=(*self.assumed, *self._pragmas)), True)
        steps.append((f"{whole} /\\ UNCHANGED {subscript} => {after}", stuttering))
        numbers = [*self._numbers.values()]
        numbers += islice(count(max(numbers) + 1), len(self._steps) + 1)
        for i, key, (_, proof) in zip(numbers, keys, steps, strict=True):
            self.keys[at := f"{self._name}!{self.consecution}!<1>{i}"] = key
            for case in proof.steps if isinstance(proof, StepsProof) else ():
                self.keys[f"{at}!<2>{case.label or 'QED'}"] = key._replace(case=int(case.label or 0))
        statement = f"{whole} /\\ [{self._line(self._system.next)}]_{subscript} => {after}"
        return self._theorem(self.consecution, statement, join_cases(1, steps, [whole], numbers))

    def _consecution_step(self, conjunct: Conjunct, key: StepKey) -> tuple[str, Draft]:
        plan, types = self.plan, self._types(conjunct)
        if conjunct.corollary:
            return f"{types.name}' => {conjunct.name}'", self._by([], self.unfolded([types, conjunct]), key)
        if plan.implied and conjunct is plan.invariant.goal:
            others = " /\\ ".join(f"{name}'" for name in self._conjuncts if name != conjunct.name)
            return f"{others} => {conjunct.name}'", self._by([], self.unfolded(self._conjuncts.values()), key)
        premises, next_ = self._premises(conjunct, conjunct.needs), self.operand(self._system.next)
        typed = [] if conjunct is types or _has_premises(types) else [f"<1>{self._numbers[types.name]}"]
        proof: Draft
        if conjunct.name in self._steps and not plan.step(key).split:
            relation = () if is_about_one_action(conjunct.formula, self._system) else self._next
            proof = self._by(typed, [*relation, *self.unfolded(premises)], key)
        elif conjunct.name in self._steps:
            proof = join_cases(
                2, list(self._by_action(conjunct, key, typed)), self.called(self._above_actions())
            )
        elif plan.states and typed:
            proof = ByProof(tuple(typed), tuple(dict.fromkeys(self.unfolded([types, conjunct]))))
        elif plan.states:
            cases = (f"({self._line(s)}) /\\ {next_} => ({self._line(t)})'" for s, t in plan.states.items())
            proof = join_cases(2, [(case, self._by([], self._next)) for case in cases], [types.name])
        elif conjunct.by_action or plan.step(key).split:
            proof = join_cases(
                2, list(self._by_action(conjunct, key, typed)), self.called(self._above_actions())
            )
        else:
            proof = self._by(typed, [*self._next, *self.unfolded(premises)], key)
        return self._triple(premises, next_, conjunct), proof

    def _by_action(self, conjunct: Conjunct, key: StepKey, typed: list[str]) -> Iterator[tuple[str, Draft]]:
        for i, action in enumerate((a.closed for a in self._system.actions), 1):
            premises = self._premises(
                conjunct, conjunct.by_action[i - 1] if conjunct.by_action else conjunct.needs
            )
            names = [*self.definitions([action]), *self.unfolded(premises)]
            facts, names = self._about_quorums([action, *(p.formula for p in premises)], names)
            if (only := self.plan.step(key._replace(case=i)).quorum_fact) is not None:
                facts = facts[only : only + 1]
            case = key._replace(case=i)
            own = key if self.plan.step(case).helpers is None else case
            proof = self._by(facts if conjunct.by_action else [*typed, *facts], names, own)
            yield self._triple(premises, self.operand(action), conjunct), proof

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

    def _triple(self, premises: Iterable[Conjunct], action: str, conjunct: Conjunct) -> str:
        """A step assumes the types in the next state if it cannot cite their step, which needs lemmas."""
        types = self._types(conjunct)
        after = [f"{types.name}'"] if _has_premises(types) and conjunct is not types else []
        before = [p.name for p in premises if p.name not in self._steps]
        if self.plan.step(StepKey("consecution", conjunct.name)).primed:
            after = [f"{name}'" for name in before]
        prime = "" if conjunct.name in self._steps else "'"
        return " /\\ ".join([*before, action, *after]) + f" => {conjunct.name}{prime}"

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


def join_cases(
    level: int, steps: Sequence[tuple[str, Draft]], definitions: Iterable[str], numbers: Iterable[int] = ()
) -> StepsProof:
    """Number the steps, by default from 1, and add a QED that cites all of them."""
    numbered = [DraftStep(str(i), *step) for i, step in zip(numbers or count(1), steps, strict=False)]
    qed = ByProof(tuple(f"<{level}>{step.label}" for step in numbered), tuple(definitions))
    return StepsProof((*numbered, DraftStep("", "QED", qed)))
