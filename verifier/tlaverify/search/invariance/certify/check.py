"""Check a planned proof with the ordinary obligation generator and solver portfolio."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Final

from tlaverify.check.proofs.draft import Draft, OpenLeaf, StepsProof, excerpt
from tlaverify.check.proofs.module import ProofModule
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.snapshot import Snapshot
from tlaverify.check.session.workspace import Workspace
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.meter import Operation, charge
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Cause, Unknown
from tlaverify.search.engine.checker import Checker
from tlaverify.search.infer.cti.refusal import NotSearched
from tlaverify.search.invariance.certify.choose_facts import is_about_sizes
from tlaverify.search.invariance.certify.plan import ProofPlan, StepKey
from tlaverify.search.invariance.certify.proof import build_proof
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import Result, result_for

QUICK: Final = 0.05
"""The effort for a proof that is likely to fail."""
MAX_OPEN_STEPS: Final = 4
"""``verify prove`` searches for proofs only if no more obligations than this are unknown."""
NOT_TRIED: Final = Unknown("an earlier step is not proved")
_INTERRUPTED: Final = Unknown("interrupted")
_TYPED_SHARE: Final = 0.2
"""The share of the ordinary budget that the typed encoding has in the portfolio "first"."""


@dataclass(frozen=True, slots=True)
class Checked:
    """A proof with the results of its obligations.

    source, text, module  the module with the proof: as a value, printed and parsed.
    results       in the order of ``obligations``.
    keys          the keys of the steps about conjuncts, by step id.
    name          the name of the module.
    statements    the statements of its steps, by step id.
    interrupted   whether Ctrl-C ended the check. Obligations without a result are then unknown.
    """

    plan: ProofPlan
    source: ProofModule
    text: str
    module: Snapshot
    keys: Mapping[str, StepKey]
    name: str = ""
    statements: Mapping[str, str] = field(default_factory=dict)
    results: tuple[Result, ...] = ()
    interrupted: bool = False

    @property
    def obligations(self) -> list[Obligation]:
        return [o for theorem in self.module.theorems.values() for o in theorem.obligations]

    @property
    def unproved(self) -> tuple[Result, ...]:
        return tuple(r for r in self.results if not r.proved)

    @property
    def failed(self) -> tuple[Result, ...]:
        """The unproved results, without those that a brief check skipped."""
        return tuple(r for r in self.unproved if r.verdict != NOT_TRIED)

    def steps(self, results: Iterable[Result]) -> set[StepKey]:
        """The keys of the whole steps about conjuncts to which the results belong."""
        return {key.whole for r in results if (key := self.keys.get(r.step)) and key.conjunct}

    def statement(self, result: Result) -> str:
        """The statement of the result's step, as the proof writes it; empty for a QED step."""
        return self.statements.get(result.step, "")

    def with_open_steps(self) -> str:
        """The text of the proof, with OMITTED as the proof of each unproved step."""
        omitted = {r.step: OpenLeaf("not proved") for r in self.unproved}
        return build_proof(replace(self.plan, searched={**self.plan.searched, **omitted}), self.name)[
            0
        ].text()

    def is_about_types(self, result: Result) -> bool:
        """Whether the result belongs to the initiation or consecution of the type invariant."""
        return any(key.conjunct == self.plan.invariant.types.name for key in self.steps([result]))

    @property
    def loses_types(self) -> bool:
        """Whether the consecution of the type invariant is unproved."""
        return StepKey("consecution", self.plan.invariant.types.name) in self.steps(self.unproved)

    def is_hopeless(self, results: Iterable[Result]) -> bool:
        """Whether a step is unproved that other types would not make unnecessary."""
        return not all(r.proved or self.is_about_types(r) for r in results)


@dataclass(frozen=True, slots=True)
class ProofChecker:
    """Checks proofs. ``dataclasses.replace`` makes a variant with less effort that shares the results.

    path        the path of the module with the proof. The file is not written.
    roots       the folders with the modules that it extends.
    obligations  proves the obligations, and remembers their results.
    on_result   is called with each result of a check at full effort.
    effort      the share of the prover's budget to use.
    brief       whether to stop at the first failed step that is not about types. The rest is NOT_TRIED.
    encodings   the only encodings to use, unless ``first_pass`` is set; None for all.
    first_pass  whether to run only the portfolio's first passes, which prove most steps and fail quickly.
    """

    path: Path
    roots: tuple[Path, ...]
    workspace: Workspace
    obligations: Checker
    on_result: Callable[[Result], None] = lambda _: None
    effort: float = 1.0
    brief: bool = False
    first_pass: bool = False
    encodings: tuple[str, ...] | None = None

    @property
    def prover(self) -> Prover:
        return self.obligations.prover

    def options(self, sizes: bool = True) -> Options:
        """The prover's options for this effort. ``sizes`` says whether cardinalities may matter."""
        options = self.prover.options
        if self.effort == 1:
            return options
        options = replace(options, refuter="", trial=True)
        if not self.first_pass or "z3" not in options.solvers or options.encodings is not None:
            if self.encodings and "z3" in options.solvers and options.encodings is None:
                options = replace(options, encodings=self.encodings, solvers=("z3",))
            return replace(options, budget=self.effort * options.budget)
        first = replace(options, portfolio="first")
        if sizes:  # the pass for cardinalities needs its whole budget, which is small
            return first
        return replace(first, budget=self.effort * options.budget / _TYPED_SHARE, encodings=("typed-def",))

    def check(
        self, plan: ProofPlan, extended: ProofModule | None = None, only: Sequence[StepKey] | None = None
    ) -> Checked:
        """Check the proof exactly as planned, or a module that has further theorems after it.

        only  the steps to check, in this order; the others are left out or NOT_TRIED.

        Raises NotSearched if its text is invalid. A first pass raises KeyboardInterrupt after Ctrl-C.
        """
        proof = self._elaborate(plan, extended, only)
        obligations = proof.obligations
        cites_sizes = plan.restated or any(step.facts is not None for step in plan.steps.values())
        # The pass for cardinalities also instantiates the equations of helpers.
        options = self.options(bool(cites_sizes or plan.large_helpers) or is_about_sizes(plan))
        on_result = self.on_result if self.effort == 1 else lambda _: None
        chosen = [i for i, o in enumerate(obligations) if only is None or proof.keys.get(o.step) in only]
        if only is not None:
            chosen.sort(key=lambda i: only.index(proof.keys[obligations[i].step]))
        cached = {i: r for i in chosen if (r := self.obligations.known(obligations[i], options))}
        groups = [todo := [i for i in chosen if i not in cached]]
        if plan.states:
            groups = in_batches(todo)
        elif self.brief:  # consecution fails most often
            first = [
                i for i in todo if (k := proof.keys.get(obligations[i].step)) and k.theorem == "consecution"
            ]
            groups = [*in_batches(first), [i for i in todo if i not in first]]
            groups = [] if self._gives_up(proof, cached.values()) else groups
        results: dict[int, Result] = {}
        rest = NOT_TRIED
        try:
            for i, result in cached.items():
                on_result(result)
                results[i] = result
            for group in groups:
                for number, result in self.obligations.results([obligations[i] for i in group], options):
                    results[group[number]] = result
                    on_result(result)
                if self._gives_up(proof, [results[i] for i in group]):
                    break
        except KeyboardInterrupt:
            if self.first_pass:  # a trial has no partial result worth reporting
                raise
            rest = _INTERRUPTED
        every = tuple(results.get(i) or result_for(o, rest) for i, o in enumerate(obligations))
        return replace(proof, results=every, interrupted=any(r.verdict == _INTERRUPTED for r in every))

    def _elaborate(
        self, plan: ProofPlan, extended: ProofModule | None, only: Sequence[StepKey] | None
    ) -> Checked:
        module, keys = build_proof(plan, self.path.stem)
        module = extended or module
        if only is not None:  # reading the other steps would take longer than proving these
            module = _excerpt(module, {step for step, key in keys.items() if key in only})
        text = module.text()
        charge(Operation.PROOF_CHARACTER, len(text))
        snapshot = self.workspace.change(self.path, text, self.roots)
        steps = (
            pair for unit in module.units for pair in _statements(unit.proof, f"{module.name}!{unit.name}")
        )
        proof = Checked(
            plan, module, text, module=snapshot, keys=keys, name=module.name, statements=dict(steps)
        )
        for problem in proof.module.diagnostics:
            raise NotSearched(
                [Diagnostic("not-searched", f"the text of the proof cannot be read: {problem.message}")]
            )
        if not proof.obligations:
            raise AssertionError("the proof has no obligations")
        return proof

    def _gives_up(self, proof: Checked, results: Iterable[Result]) -> bool:
        """Whether the check ends after these results. Steps for single actions get a second try later."""
        if proof.plan.states or (self.brief and self.first_pass):
            return not all(r.proved for r in results)
        split = any(step.split for step in proof.plan.steps.values())
        return self.brief and proof.is_hopeless(r for r in results if not (split and is_cut_short(r)))


def _excerpt(module: ProofModule, steps: set[str]) -> ProofModule:
    units = (
        unit
        if unit.proof is None
        else replace(unit, proof=excerpt(unit.proof, steps, f"{module.name}!{unit.name}"))
        for unit in module.units
    )
    return replace(module, units=tuple(units))


def _statements(draft: Draft | None, at: str, level: int = 1) -> Iterator[tuple[str, str]]:
    for step in draft.steps if isinstance(draft, StepsProof) else ():
        if step.label:
            yield f"{at}!<{level}>{step.label}", step.statement
            yield from _statements(step.proof, f"{at}!<{level}>{step.label}", level + 1)


def is_cut_short(result: Result) -> bool:
    """Whether every solver ran out of resources. That suggests a long query, not a missing lemma."""
    if not isinstance(result.verdict, Unknown) or result.verdict == NOT_TRIED:
        return False
    outcomes = (a.outcome for a in result.attempts if "uninterpreted" not in a.encoding)  # it always gives up
    return all(o is None or o.cause is not Cause.INCOMPLETE for o in outcomes)


def in_batches(indices: list[int]) -> list[list[int]]:
    """Split the list into growing batches, because a proof that fails usually fails early."""
    batches, start = [], 0
    while start < len(indices):
        end = start + max(1, start // 2)
        batches.append(indices[start:end])
        start = end
    return batches
