r"""Remove the premises, facts and definitions that a step does not need.

Before: ``TypeOK /\ A /\ B /\ Next => B'  BY NType DEF Next, TypeOK, A, B, Node``
After:  ``TypeOK /\ B /\ Next => B'       BY DEF Next, TypeOK, B``

The reader then sees what a step depends on, and tlapm's solver is not led astray by idle quantifiers. The
types and the actions always stay, so that a step survives most changes of the specification.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import Final

from tlaverify.check.proofs.draft import ByProof, leaves
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Hypothesis, Obligation
from tlaverify.kernel.term import Apply, Kind, Level, Symbol, Term, builtin, conjunction, is_builtin
from tlaverify.language.semantics.printing import called
from tlaverify.search.invariance.certify.finite_sets import COUNTING_FACTS
from tlaverify.search.repair.polish.invariant import STUTTERING
from tlaverify.search.repair.polish.join import JoinedProofs
from tlaverify.search.repair.workbench import Workbench

_EFFORT: Final = 0.5
"""The share of the first passes' budget for a trial.  A step that only just succeeds is no improvement."""
_MAX_WORK: Final = 15.0
_MAX_WORK_OF_STEP: Final = 1.5
"""The nominal seconds after which the trials end, for the module and for one step."""


def trim_steps(bench: Workbench, joined: JoinedProofs) -> None:
    """Shorten all steps in rounds, so that the workers share the trials and the steps share the budget."""
    for invariant in joined.invariants.values():
        invariant.assume_cited_conjuncts()
    steps = [_Step(obligation, leaf, joined) for obligation, leaf in leaf_obligations(bench, joined)]
    plans, work = {step: step.removals() for step in steps}, dict.fromkeys(steps, 0.0)
    while sum(work.values()) < _MAX_WORK:
        trials = [
            (s, names) for s in steps if work[s] < _MAX_WORK_OF_STEP and (names := next(plans[s], None))
        ]
        if not trials:
            break
        results = bench.attempts([step.without(names) for step, names in trials], _EFFORT)
        for (step, names), result in zip(trials, results, strict=True):
            work[step] += result.work
            if result.proved:
                step.remove(names)
    joined.shorten({s.obligation.step: s.proof for s in steps}, {s.obligation.step: s.idle for s in steps})


def drop_unreached_definitions(bench: Workbench, joined: JoinedProofs) -> None:
    """Remove the definitions that only a dropped conjunct has used.  This needs no solver."""
    joined.shorten({o.step: _Step(o, leaf, joined).proof for o, leaf in leaf_obligations(bench, joined)}, {})


def leaf_obligations(bench: Workbench, joined: JoinedProofs) -> list[tuple[Obligation, ByProof]]:
    """The leaf proofs that go to an SMT solver, apart from those of the general lemmas."""
    module = joined.module(with_numbers=False)
    if (version := bench.read(module.text())).errors:
        return []
    obligations: dict[str, list[Obligation]] = {}
    for obligation in version.obligations:
        obligations.setdefault(obligation.step, []).append(obligation)
    return [
        (obligations[step][0], leaf)
        for unit in module.units
        if unit.proof is not None and unit.name not in joined.above
        for step, leaf in leaves(unit.proof, f"{module.name}!{unit.name}")
        if isinstance(leaf, ByProof) and "PTL" not in leaf.facts and len(obligations.get(step, ())) == 1
    ]


class _Step:
    """A leaf proof and its obligation, which lose the same citations.  ``idle``: the lost premises."""

    def __init__(self, obligation: Obligation, proof: ByProof, joined: JoinedProofs) -> None:
        self.obligation, self.proof, self._joined = obligation, proof, joined
        self.idle: Final[set[str]] = set()
        self._symbols: Final = {called(symbol, obligation.names): symbol for symbol in obligation.visible}
        self._facts: Final = {
            h.name: h for h in obligation.hypotheses if h.name in proof.facts and joined.is_background(h.name)
        }
        self.remove(())

    def without(self, names: Collection[str]) -> Obligation:
        goal, gone = self.obligation.goal, _with_primed(names)
        if any(self._name(premise) in gone for premise in self._premises()):
            kept = [premise for premise in self._premises() if self._name(premise) not in gone]
            goal = builtin("=>", conjunction(kept), self._conclusion())
        return replace(
            self.obligation,
            goal=goal,
            hypotheses=tuple(h for h in self.obligation.hypotheses if h.name not in names),
            visible=self.obligation.visible - {self._symbols.get(name) for name in names},
        )

    def remove(self, names: Collection[str]) -> None:
        """Remove these citations, and the definitions that only they have led to."""
        self.obligation, gone = self.without(names), set(names)
        self.idle.update(_with_primed(names))
        stated = [h.statement for h in self.obligation.hypotheses if h.name not in COUNTING_FACTS]
        if len(terms := [s for s in stated if isinstance(s, Term)]) == len(stated):
            reached = self._reached(self.obligation.goal, *terms)
            gone.update(name for name, symbol in self._symbols.items() if symbol not in reached)
        self.proof = ByProof(
            tuple(name for name in self.proof.facts if name not in gone),
            tuple(name for name in self.proof.definitions if name not in gone),
        )

    def removals(self) -> Iterator[list[str]]:
        """The citations to try without: of each kind all at once, and then those that are left one by one."""
        for candidates in (self._lemmas, self._next_types, self._assumptions, self._helpers):
            if len(names := candidates()) > 1:
                yield names
            yield from ([name] for name in names if name in candidates())

    def _reached(self, *terms: Term) -> Collection[Symbol]:
        known = self.obligation.definitions
        return symbols_in(conjunction(terms), {s: known[s] for s in self.obligation.visible if s in known})

    def _conclusion(self) -> Term:
        goal = self.obligation.goal
        return goal.args[1] if is_builtin(goal, "=>") else goal

    def _premises(self) -> list[Term]:
        goal = self.obligation.goal
        return [*conjuncts(goal.args[0])] if is_builtin(goal, "=>") else []

    def _name(self, premise: Term) -> str:
        if is_builtin(premise, "'"):
            return f"{self._name(premise.args[0])}'"
        return called(premise.op, self.obligation.names) if isinstance(premise, Apply) else ""

    def _next_types(self) -> list[str]:
        names = [*map(self._name, self._premises())]
        return [f"{name}'" for name in names if name in self._joined.types and f"{name}'" in names]

    def _lemmas(self) -> list[str]:
        shown, lemmas = self._reached(self._conclusion()), self._joined.conjuncts - self._joined.types
        return [
            n for n in reversed(self.proof.definitions) if n in lemmas and self._symbols.get(n) not in shown
        ]

    def _assumptions(self) -> list[str]:
        """The added ones go first, so that a step rests on the user's own if it can."""
        facts = [self._facts[name] for name in reversed(self.proof.facts) if name in self._facts]
        others = (h.statement for h in self.obligation.hypotheses if h.name not in self._facts)
        reached = self._reached(self.obligation.goal, *(s for s in others if isinstance(s, Term)))
        if any(symbol.scope == "FiniteSets" for symbol in reached):
            # Our encodings know the theorems about finite sets, but tlapm needs their citations.
            facts = [fact for fact in facts if _is_about_constants(fact, self.obligation)]
        return sorted((fact.name for fact in facts), key=lambda name: not self._joined.is_added(name))

    def _helpers(self) -> list[str]:
        """The operators that the formulas use.  ENABLED can only be expanded together with all of them."""
        joined, step = self._joined, self.obligation.step
        if self.obligation.backends or not joined.conjuncts.intersection(self.proof.definitions):
            return []
        highest = Level.CONSTANT if step.endswith(f"<1>{STUTTERING}") else Level.STATE
        stated = symbols_in(self.obligation.goal)
        symbols = ((n, self._symbols.get(n)) for n in self.proof.definitions if n not in joined.conjuncts)
        return [name for name, s in symbols if s is not None and s.level <= highest and s not in stated]


def _with_primed(names: Collection[str]) -> set[str]:
    return {*names, *(f"{name}'" for name in names)}


def _is_about_constants(fact: Hypothesis, obligation: Obligation) -> bool:
    """Whether the fact mentions a constant of the specification, unlike a theorem of mathematics."""
    symbols = symbols_in(fact.statement, obligation.definitions) if isinstance(fact.statement, Term) else ()
    return any(symbol.kind is Kind.CONSTANT for symbol in symbols)
