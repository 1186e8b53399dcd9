"""Write the proof of a liveness property from a ranking.

``Stage(k)`` says that the first k facts of the ranking always hold. Each component gives a step
``Stage(k) => <>Stage(k + 1)``, and the last stage is contradictory.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from tlaverify.check.proofs.draft import Draft
from tlaverify.kernel.binders import placeholder
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.term import Bound, Term, builtin, conjunction, ref
from tlaverify.search.properties.parts import FALSE, Liveness
from tlaverify.search.properties.proof.writer import ProofWriter, StepList, by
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


class LivenessProof:
    """``always`` names the theorem that the invariant, the state premises and ``[Next]_v`` always hold.

    premises  the names of the definitions of ``reduced.steps``.
    """

    def __init__(self, writer: ProofWriter, reduced: Reduced, always: str, premises: Sequence[str]) -> None:
        assert reduced.ranking is not None and isinstance(reduced.part.claim, Liveness)
        self._w, self._ranking, self._claim = writer, reduced.ranking, reduced.part.claim
        self._part, self._always, self._premises = reduced.part, always, premises
        self._first: Final = 1 + len(self._ranking.later)
        self._facts: Final = self._ranking.facts
        numbers = range(len(self._facts))
        self._fact, self._stage, self._now = (
            [writer.name(f"{name}{k}") for k in numbers] for name in ("Fact", "Stage", "Step")
        )
        self._given, self._invariant = writer.name("Given"), writer.invariance.whole
        self._steps: Final = [f"[{writer.line(step)}]_{writer.subscript}" for step in self._claim.steps]
        self._safety = self._assumed = ""

    def prove(self, steps: StepList) -> Draft:
        """Finish the proof of ``Spec => part.formula``."""
        w, claim, invariance = self._w, self._claim, self._w.invariance
        used = [c.fair for c in self._ranking.components if isinstance(c, Helpful)]
        own = {f.source for f in claim.fair}
        fair = list(dict.fromkeys(f.source for f in used if f.source not in own))
        supposed = list(
            dict.fromkeys([*(f.source for f in used if f.source in own), *(f for _, f in claim.later)])
        )
        safe = f"[]{self._invariant} /\\ []{invariance.goal} /\\ []{w.next}"
        steps.define(
            (self._given, "\n".join(f"/\\ {t}" for t in (safe, *map(w.operand, (*fair, *supposed))))),
            *self._definitions(),
        )
        boxed = (f"[]{formula}" for formula in (*map(w.operand, claim.pending), *self._steps))
        start = " /\\ ".join([w.operand(claim.trigger), *boxed])
        impossible = steps.add(
            f"ASSUME {self._given} PROVE []~({start})", self._impossible(steps, safe, start)
        )
        specification = w.specification
        stated = [
            steps.add(f"{specification} => {w.operand(f)}", by(unfold=invariance.opening)) for f in fair
        ]
        premises = " /\\ ".join([specification, *map(w.operand, supposed)])
        given = steps.add(f"{premises} => {self._given}", by(self._always, *stated, unfold=[self._given]))
        initial = steps.add(f"{specification} => {w.operand(w.system.init)}", by(self._always))
        return steps.qed(by(impossible, given, initial, "PTL", unfold=w.temporal(self._part.formula)))

    def _definitions(self) -> list[tuple[str, str]]:
        w, out = self._w, []
        for k, (fact, name) in enumerate(zip(self._facts, self._fact, strict=True)):
            bounds = self._ranking.components[k - self._first].bounds if k >= self._first else ()
            if bounds:
                out.append((self._each(k), w.block(self._ranking.components[k - self._first].conclusion)))
            quantifiers = "".join(
                f"\\A {b.symbol.name} \\in {w.line(b.domain)} : " for b in bounds if b.domain
            )
            out.append((name, quantifiers + self._each(k) if bounds else w.block(fact)))
            now = f"[{name}]_{w.subscript}" if self._is_action(k) else f"{name} /\\ {name}'"
            out.append((self._stage[k], " /\\ ".join([*self._stage[:k][-1:], self._boxed(k, name)])))
            earlier = self._now[k - 1] if k else f"{self._invariant} /\\ {w.next}"
            out.append((self._now[k], f"{earlier} /\\ {now}"))
        return out

    def _each(self, k: int, arguments: Sequence[str] = ()) -> str:
        """Fact k for one value of its bound variables."""
        names = arguments or [b.symbol.name for b in self._ranking.components[k - self._first].bounds]
        return f"{self._w.name(f'Each{k}')}({', '.join(names)})" if names else self._fact[k]

    def _is_action(self, k: int) -> bool:
        return mentions_next(self._facts[k], self._w.system.definitions)

    def _boxed(self, k: int, formula: str) -> str:
        return f"[][{formula}]_{self._w.subscript}" if self._is_action(k) else f"[]{formula}"

    def _unfolded_facts(self, numbers: Iterable[int]) -> Iterator[str]:
        """The definitions of these facts."""
        for k in numbers:
            yield self._fact[k]
            if k >= self._first:
                yield self._each(k).partition("(")[0]

    def _impossible(self, outer: StepList, safe: str, start: str) -> Draft:
        steps, self._assumed, stages = outer.inner(), outer.upcoming, self._stage
        self._safety = steps.add(safe, by(self._assumed, unfold=[self._given]))
        reached = steps.add(f"{start} => {stages[0]}", self._first_stage(steps))
        for k in range(1, len(stages)):
            claim = f"ASSUME {stages[k - 1]} PROVE <>{self._boxed(k, self._fact[k])}"
            step = steps.add(claim, self._later(steps, k) if k < self._first else self._component(steps, k))
            reached = steps.add(f"{start} => <>{stages[k]}", by(reached, step, "PTL", unfold=stages[: k + 1]))
        goal = self._w.invariance.goal
        states = " /\\ ".join(f for k, f in enumerate(self._fact) if not self._is_action(k))
        none = steps.add(
            f"{goal} => ~({states})", by(unfold=[goal, *self._unfolded_facts(range(len(stages)))])
        )
        return steps.qed(by(self._safety, reached, none, "PTL", unfold=stages))

    def _first_stage(self, outer: StepList) -> Draft:
        w, steps, ranking, claim = self._w, outer.inner(), self._ranking, self._claim
        fact, goal, plain = self._fact[0], w.invariance.goal, conjunction(ranking.pending)
        cited = [
            *self._simplified(steps, claim.trigger, ranking.trigger),
            *(
                s
                for pair in zip(claim.pending, ranking.pending, strict=True)
                for s in self._simplified(steps, *pair)
            ),
        ]
        pending = w.operand(plain)
        if not ranking.kept:
            return steps.qed(by(*cited, "PTL", unfold=[self._stage[0], fact]))
        named = w.invariance.definitions([ranking.trigger])
        first = f"{goal} /\\ {w.operand(ranking.trigger)} /\\ {pending} => {fact}"
        cited.append(steps.add(first, by(unfold=[goal, fact, *named])))
        kept = " /\\ ".join([self._invariant, w.next, *self._steps, fact, f"{pending}'"]) + f" => {fact}'"
        cited.append(steps.add(kept, by(w.invariance.consecution, unfold=[self._premises[0], fact])))
        return steps.qed(by(self._safety, *cited, "PTL", unfold=[self._stage[0]]))

    def _simplified(self, steps: StepList, formula: Term, plain: Term) -> list[str]:
        """A step that removes ENABLED from a formula, if it has any."""
        if formula == plain:
            return []
        return [
            steps.add(
                f"{self._w.operand(formula)} => {self._w.operand(plain)}", self._w.by_definitions([formula])
            )
        ]

    def _later(self, outer: StepList, k: int) -> Draft:
        w, steps, (formula, source) = self._w, outer.inner(), self._claim.later[k - 1]
        cited = self._simplified(steps, formula, self._facts[k])
        supposed = steps.add(w.line(source), by(self._assumed, unfold=[self._given]))
        return steps.qed(by(supposed, *cited, "PTL", unfold=[self._fact[k], *w.temporal(source)]))

    def _component(self, outer: StepList, k: int) -> Draft:
        w, steps, component = self._w, outer.inner(), self._ranking.components[k - self._first]
        definitions = [*self._stage[:k], *self._now[:k]]
        now = steps.add(self._now[k - 1], by(outer.upcoming, self._safety, "PTL", unfold=definitions))
        name = self._premises[k - self._first + bool(self._ranking.kept)]
        premise = steps.add(name, by(now, w.invariance.consecution, unfold=self._now[:k]))
        follows = by(now, premise, unfold=[name, *self._now[:k], *self._unfolded_facts(range(k))])
        if not component.bounds:
            return self._for_one(steps, k, component, follows, now)
        each = self._each(k)
        if needs_finite_bounds(component):
            claim = w.each(component.bounds, f"<>{self._boxed(k, each)}")
            return self._for_finitely_many(
                steps,
                k,
                component.bounds,
                steps.add(claim, self._for_one(steps.inner(), k, component, follows, now)),
            )
        every = steps.add(
            w.each(component.bounds, each), self._for_one(steps.inner(), k, component, follows, now)
        )
        return steps.qed(by(steps.add(self._fact[k], by(every, unfold=[self._fact[k]])), "PTL"))

    def _for_one(self, steps: StepList, k: int, component: Component, follows: Draft, now: str) -> Draft:
        """Prove the component's conclusion for one value of its bound variables."""
        each = self._each(k)
        premise, own = steps.add(self._w.block(component.premise), follows), each.partition("(")[0]
        match component:
            case Helpful():
                return self._by_fairness(steps, k, component, premise, now)
            case Monotone():
                holds = self._w.name("Reached")
                steps.define((holds, self._w.block(component.predicate)))
                stays = steps.add(f"{holds} => {holds}'", by(premise, unfold=[holds]))
                same = steps.add(f"({holds} <=> {holds}') => {each}", by(unfold=[holds, own]))
                return steps.qed(by(stays, same, "PTL"))
            case Measure() | Position() | Shrinking():
                return self._by_induction(steps, component, premise, each)

    def _by_fairness(self, steps: StepList, k: int, helpful: Helpful, premise: str, now: str) -> Draft:
        """Lamport's rules WF1 and SF1, for a target that is never reached."""
        w, fair, each = self._w, helpful.fair, self._each(k)
        known = [i for i in range(k) if not self._is_action(i)]
        facts = [*self._now[:k], *self._unfolded_facts(known)]
        stable, region = w.name("Stable"), w.name("Region")
        steps.define((stable, w.block(helpful.stable)), (region, w.block(helpful.region)))
        idle = "" if fair.taken == FALSE else f" /\\ ~{w.operand(fair.taken)}"
        temporal = w.temporal(fair.source)
        cited = [
            steps.add(w.line(fair.formula), by(self._assumed, unfold=[self._given, *temporal])),
            steps.add(f"{stable} => {stable}'{idle}", by(premise, unfold=[stable])),
            steps.add(
                f"{region} => {stable} /\\ {w.operand(fair.enabled)}",
                w.by_invariant(
                    [helpful.region, fair.enabled, *(self._facts[i] for i in known)],
                    now,
                    unfold=[stable, region, *facts],
                ),
            ),
            steps.add(f"~{region} => {each}", by(unfold=[region, each.partition("(")[0]])),
        ]
        if not fair.strong:
            cited.append(steps.add(f"{stable} => {region}", by(unfold=[stable, region])))
        return steps.qed(by(self._safety, *cited, "PTL", unfold=w.temporal(fair.formula)))

    def _by_induction(
        self, steps: StepList, component: Measure | Position | Shrinking, premise: str, each: str
    ) -> Draft:
        """``Below(n)`` bounds the rank. A step that violates the conclusion lowers the bound."""
        w, own = self._w, each.partition("(")[0]
        below, some, settles, claim, n = (w.name(x) for x in ("Below", "Ranked", "Settles", "Claim", "n"))
        number, names = ref(placeholder(n)), [below, own]
        if not isinstance(component, Position):
            rank = w.name("Rank")
            typed, premise = self._rank(steps, component, premise, each)
            bound, ranked, witness, names = f"{rank} < {n}", "TRUE", f"{rank} + 1", [below]
        else:
            queue, length = component.queue, w.line(builtin("Len", component.queue))
            both = steps.add(f"{self._invariant} /\\ {self._invariant}'", by(self._safety, "PTL"))
            typed = [steps.add(f"{length} \\in Nat /\\ {length}' \\in Nat", w.by_invariant([queue], both))]
            bound = w.line(component.at(number))
            ranked, witness = w.line(component.present), ""
            if component.last:
                bound, ranked, witness = (
                    f"0 < {n} /\\ {w.operand(component.all_before(number))}",
                    "TRUE",
                    f"{length} + 1",
                )
        steps.define(
            (f"{below}({n})", bound),
            (some, ranked),
            (settles, f"<>[][{each}]_{w.subscript}"),
            (f"{claim}({n})", f"[]({below}({n}) => {settles})"),
        )
        base = steps.inner()
        none = base.add(f"~{below}(0)", by(*typed, unfold=[below]))
        zero = steps.add(f"{claim}(0)", base.qed(by(none, "PTL", unfold=[claim])))
        inner = steps.inner()
        lower = inner.add(
            f"{below}({n} + 1) => {below}({n})' \\/ ({below}({n} + 1)' /\\ {each})",
            by(premise, *typed, unfold=names),
        )
        successor = steps.add(
            f"ASSUME NEW {n} \\in Nat PROVE {claim}({n}) => {claim}({n} + 1)",
            inner.qed(by(lower, "PTL", unfold=[claim, settles])),
        )
        every = steps.add(
            f"\\A {n} \\in Nat : {claim}({n})",
            by(zero, successor, f"{w.name(INSTANCES['NaturalsInduction'])}!NatInduction"),
        )
        inner = steps.inner()
        one = inner.add(f"{claim}({n})", by(every))
        bounded = steps.add(
            f"ASSUME NEW {n} \\in Nat PROVE {below}({n}) => {settles}",
            inner.qed(by(one, "PTL", unfold=[claim])),
        )
        exists = (
            f"{witness} \\in Nat /\\ {below}({witness})"
            if witness
            else f"{some} => \\E {n} \\in Nat : {below}({n})"
        )
        start = steps.add(exists, by(*typed, unfold=[below, some]))
        ends = steps.add(f"{some} => {settles}", by(bounded, start))
        idle = steps.add(f"{some} \\/ {each}", by(unfold=[some, own]))
        return steps.qed(by(ends, idle, "PTL", unfold=[settles]))

    def _rank(
        self, steps: StepList, component: Measure | Shrinking, premise: str, each: str
    ) -> tuple[list[str], str]:
        """Define Rank. Returns the steps that it is a natural number, and the step that it does not grow."""
        w, rank, facts = self._w, self._w.name("Rank"), []
        if isinstance(component, Measure):
            steps.define((rank, w.block(component.rank)))
        else:
            elements, goal, rules = (
                w.operand(component.elements),
                w.invariance.goal,
                INSTANCES["FiniteSetTheorems"],
            )
            steps.define((rank, f"Cardinality({elements})"))
            both = steps.add(f"{goal} /\\ {goal}'", by(self._safety, "PTL"))
            finite = steps.add(
                f"IsFiniteSet({elements}) /\\ IsFiniteSet({elements}')", by(both, unfold=[goal])
            )
            facts = [finite, f"{w.name(rules)}!FS_CardinalityType", f"{w.name(rules)}!FS_Subset"]
        typed = [
            steps.add(f"{value} \\in Nat", by(*facts[:2], unfold=[rank])) for value in (rank, f"{rank}'")
        ]
        claim = f"{rank}' <= {rank} /\\ ({rank}' = {rank} => {each})"
        return typed, steps.add(claim, by(premise, *typed, *facts, unfold=[rank, each.partition("(")[0]]))

    def _for_finitely_many(self, steps: StepList, k: int, bounds: Sequence[Bound], each: str) -> Draft:
        r"""``\A x \in S : <>[]F(x)`` implies ``<>[]\A x \in S : F(x)`` if S is finite."""
        w = self._w
        every, claim, part, x = (w.name(name) for name in ("All", "Eventually", "T", "x"))
        domains = [b.domain for b in bounds if b.domain is not None]
        whole = " \\X ".join(map(w.operand, domains))
        one = self._each(k, [x] if len(bounds) == 1 else [f"{x}[{i}]" for i, _ in enumerate(bounds, 1)])
        steps.define(
            (f"{every}({part})", f"\\A {x} \\in {part} : {one}"),
            (f"{claim}({part})", f"<>{self._boxed(k, f'{every}({part})')}"),
        )
        inner = steps.inner()
        none = inner.add(f"{every}({{}})", by(unfold=[every]))
        empty = steps.add(f"{claim}({{}})", inner.qed(by(none, "PTL", unfold=[claim])))
        inner, more = steps.inner(), f"{part} \\cup {{{x}}}"
        added = inner.add(f"{every}({part}) /\\ {one} => {every}({more})", by(unfold=[every]))
        own = inner.add(f"<>{self._boxed(k, one)}", by(each))
        step = steps.add(
            f"ASSUME NEW {part}, NEW {x} \\in {whole} PROVE {claim}({part}) => {claim}({more})",
            inner.qed(by(added, own, "PTL", unfold=[claim])),
        )
        finite = steps.add(f"IsFiniteSet({whole})", w.by_definitions(domains))
        done = steps.add(
            f"{claim}({whole})",
            by(empty, step, finite, f"{w.name(INSTANCES['FiniteSetTheorems'])}!FS_Induction"),
        )
        fact = steps.add(f"{every}({whole}) => {self._fact[k]}", by(unfold=[every, self._fact[k]]))
        return steps.qed(by(done, fact, "PTL", unfold=[claim]))
