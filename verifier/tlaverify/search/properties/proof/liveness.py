"""Write the proof of a liveness property from a ranking.

Suppose that a behaviour violates the property. Each component of the ranking gives a step "if the earlier
facts always hold, this fact eventually always holds", and the facts contradict each other.

tlapm uses a step in PTL only if the text of each assumption around it begins with ``[]`` (ADR 056).
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.proofs.draft import OBVIOUS, ByProof, Draft
from tlaverify.check.proofs.spelling import as_operand
from tlaverify.induction.graph.cells import by
from tlaverify.kernel.binders import placeholder
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Bound, Num, Term, builtin, conjunction, negation, ref
from tlaverify.search.properties.parts import FALSE, TRUE, FairAction, Liveness
from tlaverify.search.properties.proof.quantifiers import FairnessLemmas
from tlaverify.search.properties.proof.titles import name_fact
from tlaverify.search.properties.proof.writer import LocalCall, ProofWriter, StepList
from tlaverify.search.properties.ranking.rules import (
    Component,
    Helpful,
    Measure,
    Monotone,
    Position,
    Shrinking,
    needs_finite_bounds,
)
from tlaverify.search.properties.reduction import Reduced

INSTANCES: Final = {"NaturalsInduction": "NatRules", "FiniteSetTheorems": "SetRules"}
"""The preferred names of the instances of library modules. EXTENDS could clash with the user's names."""
_MAX_CHAIN: Final = 3
"""A step sums up this many earlier ones, because the cost of PTL is exponential in their number."""


def _describe_reason(component: Component) -> str:
    if isinstance(component, Helpful):
        return Comment.BY_STABILITY if component.fair.taken == FALSE else Comment.BY_FAIRNESS
    return Comment.BY_MONOTONY if isinstance(component, Monotone) else Comment.BY_INDUCTION


class LivenessProof:
    """The proof of one liveness part."""

    def __init__(self, writer: ProofWriter, reduced: Reduced, fairness: FairnessLemmas) -> None:
        assert reduced.ranking is not None and isinstance(reduced.part.claim, Liveness)
        self._w, self._ranking, self._claim = writer, reduced.ranking, reduced.part.claim
        self._part, self._fairness = reduced.part, fairness
        self._premises: Final = [writer.premises[step] for step in reduced.steps]
        self._first: Final = 1 + len(self._ranking.later)
        self._facts: Final = self._ranking.facts
        titles = [
            "Pending",
            *("Supposed" for _ in self._ranking.later),
            *map(name_fact, self._ranking.components),
        ]
        self._fact: Final[list[str]] = []
        for k, fact in enumerate(self._facts):
            number = titles[: k + 1].count(titles[k]) if titles.count(titles[k]) > 1 else ""
            self._fact.append("FALSE" if fact == negation(TRUE) else writer.name(f"{titles[k]}{number}"))
        self._given, self._invariant = writer.name("Given"), writer.invariant
        self._steps: Final = [
            self._print(builtin("[]_", s, writer.system.subscript)) for s in self._claim.steps
        ]
        self._safety = self._assumed = ""

    def prove(self, steps: StepList, unfold: Sequence[str]) -> Draft:
        """Finish the proof of ``Spec => part.formula``, which the definitions ``unfold`` hide."""
        w, claim = self._w, self._claim
        used = [c.fair for c in self._ranking.components if isinstance(c, Helpful)]
        own = {f.source for f in claim.fair}
        fair = dict(self._fairness.add_lemma(f.source) for f in used if f.source not in own)
        supposed = dict.fromkeys([*(f.source for f in used if f.source in own), *(f for _, f in claim.later)])
        safe = f"[]{self._invariant} /\\ []{w.next}"
        given = "\n".join(f"/\\ {t}" for t in (safe, *fair.values(), *map(self._print, supposed)))
        steps.define((self._given, given), *self._list_definitions())
        boxed = (self._print(builtin("[]", formula)) for formula in claim.pending)
        start = " /\\ ".join([self._print(claim.trigger), *boxed, *(f"[]{step}" for step in self._steps)])
        statement = f"ASSUME []{self._given} PROVE []~{as_operand(start)}"
        cited = [steps.add(statement, self._prove_impossible(steps, safe, start), Comment.CONTRADICTION)]
        for formula in filter(w.has_quantifiers, supposed):
            statement = f"ASSUME {self._print(formula)} PROVE []{as_operand(self._print(formula))}"
            cited.append(steps.add(statement, by(steps.upcoming, "PTL", unfold=w.list_temporal(formula))))
        for atom in filter(w.spelling.has_both_signs, dict.fromkeys(subterms(self._part.formula))):
            if atom.free <= self._part.formula.free:
                cited.append(steps.add(f"{self._print(atom)} <=> ~({self._print(negation(atom))})", OBVIOUS))
        return steps.conclude(by(*cited, w.always, *fair, "PTL", unfold=[self._given, *unfold]))

    def _print(self, formula: Term, bounds: Sequence[Bound] = ()) -> str:
        return self._w.print_conjunct(formula, (*self._part.bounds, *bounds))

    def _list_before(self, k: int) -> list[int]:
        """The numbers of the facts before fact k, without an empty first one."""
        return [i for i in range(k) if i or self._facts[i] != TRUE]

    def _list_definitions(self) -> Iterator[tuple[str | LocalCall, str]]:
        w = self._w
        for k in self._list_before(len(self._facts)):
            if k == 0 and self._ranking.kept:  # PTL does not expand it then
                yield self._fact[k], w.print_block(self._facts[k])
            elif k < self._first:
                yield self._fact[k], w.spell(self._facts[k], self._part.bounds)
            elif self._fact[k] != "FALSE":
                component = self._ranking.components[k - self._first]
                yield self._state_each(k), w.print_block(component.conclusion)
                if bounds := [
                    f"\\A {b.symbol.name} \\in {w.print_line(b.domain)}" for b in component.bounds if b.domain
                ]:
                    yield self._fact[k], " : ".join([*bounds, str(self._state_each(k))])

    def _state_each(self, k: int, arguments: Sequence[str] = ()) -> LocalCall:
        """Fact k for one value of its bound variables."""
        names = arguments or [b.symbol.name for b in self._ranking.components[k - self._first].bounds]
        return LocalCall(self._w.name(f"{self._fact[k]}At") if names else self._fact[k], names)

    def _is_action(self, k: int) -> bool:
        return mentions_next(self._facts[k], self._w.system.definitions)

    def _write_always(self, k: int, formula: str | LocalCall) -> str:
        return f"[][{formula}]_{self._w.subscript}" if self._is_action(k) else f"[]{formula}"

    def _list_unfolded_facts(self, numbers: Iterable[int]) -> Iterator[str]:
        """The definitions of these facts."""
        for k in (k for k in numbers if self._fact[k] != "FALSE"):
            yield self._fact[k]
            if k >= self._first:
                yield self._state_each(k).name

    def _state_stage(self, k: int) -> list[str]:
        """The formulas that say that the facts before fact k always hold."""
        return [self._write_always(i, self._fact[i]) for i in self._list_before(k)]

    def _prove_impossible(self, outer: StepList, safe: str, start: str) -> Draft:
        steps, self._assumed, last = outer.nest(), outer.upcoming, len(self._facts) - 1
        self._safety = steps.add(safe, by(self._assumed, "PTL", unfold=[self._given]))
        cited = [
            steps.add(f"{start} => {first}", self._prove_first_stage(steps)) for first in self._state_stage(1)
        ]
        for k in range(1, last + 1):
            claim = "FALSE" if self._fact[k] == "FALSE" else f"<>{self._write_always(k, self._fact[k])}"
            if k < self._first:
                cited.append(steps.add(claim, self._prove_later(steps, k)))
            else:
                if assumed := self._state_stage(k):
                    claim = f"ASSUME {', '.join(assumed)} PROVE {claim}"
                reason = _describe_reason(self._ranking.components[k - self._first])
                cited.append(steps.add(claim, self._prove_component(steps, k), reason))
            if len(cited) >= _MAX_CHAIN and k < last:
                stage = " /\\ ".join(self._state_stage(k + 1))
                cited = [steps.add(f"{start} => <>({stage})", by(*cited, "PTL"))]
        if "FALSE" not in self._fact:
            states = [k for k in self._list_before(last + 1) if not self._is_action(k)]
            together = " /\\ ".join(self._fact[k] for k in states) or "TRUE"
            proof = by(unfold=[*self._state_premises, *self._list_unfolded_facts(states)])
            cited.append(
                steps.add(f"{self._invariant} => ~({together})", proof, Comment.IMPOSSIBLE, self._invariant)
            )
        return steps.conclude(by(self._safety, *cited, "PTL"))

    @property
    def _state_premises(self) -> tuple[str, str]:
        """The definitions by which the invariant implies the premises about single states."""
        return self._w.whole, self._w.goal

    def _prove_first_stage(self, outer: StepList) -> Draft:
        w, steps, ranking, claim, fact = self._w, outer.nest(), self._ranking, self._claim, self._fact[0]
        pairs = zip((claim.trigger, *claim.pending), (ranking.trigger, *ranking.pending), strict=True)
        cited = [step for pair in pairs for step in self._remove_enabled(steps, *pair)]
        if not ranking.kept:
            return steps.conclude(by(*cited, "PTL", unfold=[fact]))
        pending = [*map(self._print, ranking.pending)]
        first = " /\\ ".join([self._invariant, self._print(ranking.trigger), *pending])
        named = w.invariance.scope.list_definitions([ranking.trigger])
        cited.append(steps.add(f"{first} => {fact}", by(unfold=[*self._state_premises, fact, *named])))
        kept = " /\\ ".join([self._invariant, w.next, *self._steps, fact, *(f"({p})'" for p in pending)])
        proof = by(w.step_lemma, unfold=[self._premises[0], fact])
        return steps.conclude(by(self._safety, *cited, steps.add(f"{kept} => {fact}'", proof), "PTL"))

    def _remove_enabled(self, steps: StepList, formula: Term, plain: Term) -> list[str]:
        """A step that removes ENABLED from a formula, if it has any."""
        if formula == plain:
            return []
        statement = f"{self._print(formula)} => {self._print(plain)}"
        return [steps.add(statement, self._w.prove_by_definitions([formula]))]

    def _prove_later(self, outer: StepList, k: int) -> Draft:
        w, steps, (formula, source) = self._w, outer.nest(), self._claim.later[k - 1]
        cited = self._remove_enabled(steps, formula, self._facts[k])
        unfold = [self._given, *self._list_unfolded_facts([k]), *w.list_temporal(source)]
        return steps.conclude(by(self._assumed, *cited, "PTL", unfold=unfold))

    def _prove_component(self, outer: StepList, k: int) -> Draft:
        w, steps, component = self._w, outer.nest(), self._ranking.components[k - self._first]
        known, earlier = [self._invariant, w.next], self._list_before(k)
        for i in earlier:
            fact = self._fact[i]
            known += [f"[{fact}]_{w.subscript}"] if self._is_action(i) else [fact, f"{fact}'"]
        now = steps.add(" /\\ ".join(known), by(self._safety, outer.upcoming if earlier else "", "PTL"))
        name = self._premises[k - self._first + bool(self._ranking.kept)]
        premise = steps.add(name, by(now, w.step_lemma))
        follows = by(now, premise, unfold=[name, *self._list_unfolded_facts(earlier)])
        if not component.bounds:
            return self._prove_for_one(steps, k, component, follows, now)
        each, inner, is_finite = self._state_each(k), steps.nest(), needs_finite_bounds(component)
        if is_finite:
            settles, each = f"<>{self._write_always(k, each)}", LocalCall(w.name("Settled"), each.arguments)
            steps.define((each, settles))
            inner.suffices(settles, by("PTL", unfold=[each.name]))
        statement = w.print_each(component.bounds, str(each))
        every = steps.add(statement, self._prove_for_one(inner, k, component, follows, now))
        if is_finite:
            return self._prove_for_finitely_many(steps, k, component.bounds, every)
        return steps.conclude(by(steps.add(self._fact[k], by(every, unfold=[self._fact[k]])), "PTL"))

    def _prove_for_one(
        self, steps: StepList, k: int, component: Component, follows: ByProof, now: str
    ) -> Draft:
        """Prove the component's conclusion for one value of its bound variables."""
        if isinstance(component, Helpful):
            return self._prove_by_fairness(steps, k, component, follows, now)
        each = self._state_each(k)
        premise, own = steps.add(self._w.print_block(component.premise), follows), each.name
        if not isinstance(component, Monotone):
            return self._prove_by_induction(steps, component, premise, each)
        holds = self._w.name("Reached")
        steps.define((holds, self._w.print_block(component.predicate)))
        stays = steps.add(f"{holds} => {holds}'", by(premise, unfold=[holds]))
        same = steps.add(f"({holds} <=> {holds}') => {each}", by(unfold=[holds, own]))
        return steps.conclude(by(stays, same, "PTL"))

    def _prove_by_fairness(
        self, steps: StepList, k: int, helpful: Helpful, follows: ByProof, now: str
    ) -> Draft:
        """Lamport's rules WF1 and SF1, for a target that is never reached."""
        w, fair, each = self._w, helpful.fair, self._state_each(k)
        known = [i for i in self._list_before(k) if not self._is_action(i)]
        own = [] if each.name == "FALSE" else [each.name]
        region = f"~{each} => " if own else ""
        cited = [self._state_fair(steps, fair)]
        effects = [] if fair.taken == FALSE else [self._print(negation(fair.taken), fair.bounds)]
        condition = ""
        if helpful.stable != TRUE:
            stable = f"~{each}"
            if helpful.stable != helpful.region:
                stable = w.print_short(helpful.stable)
                cited.append(steps.add(region + stable, by(unfold=own)))
            condition, effects = f"{stable} => ", [f"{stable}'", *effects]
        if effects:
            proof = by(*follows.facts, unfold=[*follows.definitions, *own])
            cited.append(steps.add(condition + " /\\ ".join(effects), proof))
        terms = [helpful.region, fair.enabled, *(self._facts[i] for i in known)]
        proof = w.prove_by_invariant(terms, now, unfold=[*own, *self._list_unfolded_facts(known)])
        cited.append(steps.add(region + self._print(fair.enabled, fair.bounds), proof))
        return steps.conclude(by(self._safety, *cited, "PTL", unfold=w.list_temporal(fair.formula)))

    def _state_fair(self, outer: StepList, fair: FairAction) -> str:
        """Add the step that states one fairness condition."""
        w, steps = self._w, outer.nest()
        proof: Draft = by(self._assumed, "PTL", unfold=[self._given, *w.list_temporal(fair.source)])
        if w.has_quantifiers(fair.source):
            source = self._fairness.name(fair.source) or self._print(fair.source, fair.bounds)
            every = steps.add(source, by(self._assumed, "PTL", unfold=[self._given]))
            proof = self._fairness.prove_instance(steps, fair, every)
        return outer.add(self._print(fair.formula, fair.bounds), proof)

    def _prove_by_induction(
        self, steps: StepList, component: Measure | Position | Shrinking, premise: str, each: LocalCall
    ) -> Draft:
        """``Below(n)`` bounds the rank. A step that violates the conclusion lowers the bound."""
        w, own = self._w, each.name
        below = w.name("At" if isinstance(component, Position) and not component.last else "Below")
        some, settles, claim, n = (w.name(x) for x in ("Ranked", "Settles", "Claim", "n"))
        number, names = ref(placeholder(n)), [below, own]
        if not isinstance(component, Position):
            rank = w.name("Rank")
            typed, premise = self._rank(steps, component, premise, each)
            bound, ranked, witness, names = f"{rank} < {n}", "TRUE", f"{rank} + 1", [below]
        else:
            queue, length = component.queue, w.print_line(builtin("Len", component.queue))
            both = steps.add(f"{self._invariant} /\\ {self._invariant}'", by(self._safety, "PTL"))
            typed = [
                steps.add(f"{length} \\in Nat /\\ {length}' \\in Nat", w.prove_by_invariant([queue], both))
            ]
            bound = w.print_block(component.state_at(number))
            ranked, witness = w.print_block(component.present), ""
            if component.last:
                is_positive = builtin("<", Num(0), number)
                bound = w.print_block(conjunction([is_positive, component.state_all_before(number)]))
                ranked, witness = "TRUE", f"{length} + 1"
        steps.define(
            (LocalCall(below, [n]), bound),
            *([] if witness else [(some, ranked)]),
            (settles, f"<>[][{each}]_{w.subscript}"),
            (LocalCall(claim, [n]), f"[]({below}({n}) => {settles})"),
        )
        for_each = f"ASSUME NEW {n} \\in Nat PROVE"
        zero = steps.lift(f"{claim}(0)", f"~{below}(0)", by(*typed, unfold=[below]), claim)
        lower = f"{below}({n} + 1) => {below}({n})' \\/ ({below}({n} + 1)' /\\ {each})"
        inductive = f"{for_each} {claim}({n}) => {claim}({n} + 1)"
        successor = steps.lift(inductive, lower, by(premise, *typed, unfold=names), claim, settles)
        rule = f"{w.name(INSTANCES['NaturalsInduction'])}!NatInduction"
        every = steps.add(f"\\A {n} \\in Nat : {claim}({n})", by(zero, successor, rule))
        bounded = steps.lift(f"{for_each} {below}({n}) => {settles}", f"{claim}({n})", by(every), claim)
        if witness:
            start = steps.add(f"{witness} \\in Nat /\\ {below}({witness})", by(*typed, unfold=[below]))
            return steps.conclude(by(steps.add(settles, by(bounded, start)), "PTL", unfold=[settles]))
        start = steps.add(f"{some} => \\E {n} \\in Nat : {below}({n})", by(*typed, unfold=[below, some]))
        ends = steps.add(f"{some} => {settles}", by(bounded, start))
        idle = steps.add(f"{some} \\/ {each}", by(unfold=[some, own]))
        return steps.conclude(by(ends, idle, "PTL", unfold=[settles]))

    def _rank(
        self, steps: StepList, component: Measure | Shrinking, premise: str, each: LocalCall
    ) -> tuple[list[str], str]:
        """Define Rank. Returns the steps that it is a natural number, and the step that it does not grow."""
        w, rank, facts = self._w, self._w.name("Rank"), []
        if isinstance(component, Measure):
            steps.define((rank, w.print_block(component.rank)))
        else:
            elements, rules = w.print_operand(component.elements), INSTANCES["FiniteSetTheorems"]
            steps.define((rank, f"Cardinality({elements})"))
            both = steps.add(f"{self._invariant} /\\ {self._invariant}'", by(self._safety, "PTL"))
            finite = steps.add(
                f"IsFiniteSet({elements}) /\\ IsFiniteSet({elements}')", by(both, unfold=self._state_premises)
            )
            facts = [finite, f"{w.name(rules)}!FS_CardinalityType", f"{w.name(rules)}!FS_Subset"]
        typed = [
            steps.add(f"{value} \\in Nat", by(*facts[:2], unfold=[rank])) for value in (rank, f"{rank}'")
        ]
        claim = f"{rank}' <= {rank} /\\ ({rank}' = {rank} => {each})"
        return typed, steps.add(claim, by(premise, *typed, *facts, unfold=[rank, each.name]))

    def _prove_for_finitely_many(self, steps: StepList, k: int, bounds: Sequence[Bound], each: str) -> Draft:
        r"""``\A x \in S : <>[]F(x)`` implies ``<>[]\A x \in S : F(x)`` if S is finite."""
        w = self._w
        every, claim, part, x = (w.name(name) for name in ("All", "Eventually", "T", "x"))
        domains = [b.domain for b in bounds if b.domain is not None]
        whole = " \\X ".join(map(w.print_operand, domains))
        one = self._state_each(k, [x] if len(bounds) == 1 else [f"{x}[{i}]" for i, _ in enumerate(bounds, 1)])
        steps.define(
            (LocalCall(every, [part]), f"\\A {x} \\in {part} : {one}"),
            (LocalCall(claim, [part]), f"<>{self._write_always(k, f'{every}({part})')}"),
        )
        empty = steps.lift(f"{claim}({{}})", f"{every}({{}})", by(unfold=[every]), claim)
        inner, more = steps.nest(), f"{part} \\cup {{{x}}}"
        added = inner.add(f"{every}({part}) /\\ {one} => {every}({more})", by(unfold=[every]))
        own = inner.add(str(LocalCall(w.name("Settled"), one.arguments)), by(each))
        step = steps.add(
            f"ASSUME NEW {part}, NEW {x} \\in {whole} PROVE {claim}({part}) => {claim}({more})",
            inner.conclude(by(added, own, "PTL", unfold=[claim, w.name("Settled")])),
        )
        finite = steps.add(f"IsFiniteSet({whole})", w.prove_by_definitions(domains))
        rule = f"{w.name(INSTANCES['FiniteSetTheorems'])}!FS_Induction"
        done = steps.add(f"{claim}({whole})", by(empty, step, finite, rule))
        fact = steps.add(f"{every}({whole}) => {self._fact[k]}", by(unfold=[every, self._fact[k]]))
        return steps.conclude(by(done, fact, "PTL", unfold=[claim]))
