"""An inductive invariant with a step for each conjunct.

Until the text is written, the label of a step is the name of the conjunct that it proves: ``<1>TypeOK``.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, field, replace
from typing import Final

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.proofs.draft import (
    OBVIOUS,
    ByProof,
    Draft,
    DraftStep,
    StepsProof,
    leaves,
    level_below,
    replaced,
)
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.rename import renamed_proof, renamed_step

AND: Final = " /\\ "
STUTTERING: Final = "0"
"""The label of the stuttering step, which no conjunct can have as its name."""


def premises_of(step: DraftStep) -> list[str]:
    r"""The pieces of ``A /\ B => C`` before the arrow.  An action without a name may be several pieces."""
    return step.statement.rpartition(" => ")[0].split(AND)


def with_premises(step: DraftStep, premises: Iterable[str]) -> DraftStep:
    conclusion = step.statement.rpartition(" => ")[2]
    return replace(step, statement=" => ".join(filter(None, (AND.join(premises), conclusion))))


def without_premises(step: DraftStep, gone: Collection[str]) -> DraftStep:
    """The step and its cases without these conjuncts, and with the leading premises only once."""
    kept: list[str] = []
    for premise in premises_of(step):
        is_repeated = premise in kept and all(p.rstrip("'").isidentifier() for p in kept)
        if premise.rstrip("'") not in gone and not is_repeated:
            kept.append(premise)
    proof = step.proof
    if isinstance(proof, StepsProof):
        proof = StepsProof(tuple(without_premises(case, gone) for case in proof.steps))
    elif proof is not None:
        proof = renamed_proof(proof, {cited: "" for name in gone for cited in (name, f"<1>{name}")})
    return replace(with_premises(step, kept), proof=proof)


def shortened(
    step: DraftStep, at: str, proofs: Mapping[str, Draft], idle: Mapping[str, Set[str]]
) -> DraftStep:
    """The step with the id ``at``, with new proofs and without idle premises.  Both are given by step ids."""
    premises, gone = premises_of(step), idle.get(at, frozenset())
    proof = step.proof and replaced(step.proof, proofs, at)
    if isinstance(proof, StepsProof) and has_plain_cases(step):
        *old, qed = proof.steps
        new = [shortened(case, f"{at}!<{level_below(at)}>{case.label}", proofs, idle) for case in old]
        proof, used = StepsProof((*new, qed)), {p for case in new for p in premises_of(case)}
        used.update(citations(qed).definitions)
        gone = {p for p in premises if p.rstrip("'").isidentifier()} - used
    return replace(with_premises(step, (p for p in premises if p not in gone)), proof=proof)


def has_plain_cases(step: DraftStep) -> bool:
    """Whether the proof is a leaf, or has only cases with the same conclusion, unlike those of a search."""
    cases = step.proof.steps[:-1] if isinstance(step.proof, StepsProof) else ()
    conclusion = f" => {step.statement.rpartition(' => ')[2]}"
    return all(case.statement.endswith(conclusion) and has_plain_cases(case) for case in cases)


def citations(step: DraftStep) -> ByProof:
    """All that the step's proof cites, apart from its own steps."""
    proofs = [leaf for _, leaf in leaves(step.proof or OBVIOUS, "") if isinstance(leaf, ByProof)]
    facts = (f for p in proofs for f in p.facts if f.startswith("<1>") or not f.startswith("<"))
    return ByProof(
        tuple(dict.fromkeys(facts)), tuple(dict.fromkeys(d for p in proofs for d in p.definitions))
    )


def cited_conjuncts(step: DraftStep) -> list[str]:
    return [fact.removeprefix("<1>") for fact in citations(step).facts if fact.startswith("<1>")]


def self_contained(step: DraftStep, cited: Sequence[str]) -> DraftStep:
    """The step and its cases assume these conjuncts in the next state, instead of citing their steps."""
    proof, conclusion = step.proof, f" => {step.statement.rpartition(' => ')[2]}"
    if isinstance(proof, StepsProof):
        proof = StepsProof(
            tuple(self_contained(s, cited) if s.statement.endswith(conclusion) else s for s in proof.steps)
        )
    premises = premises_of(step)
    premises += [f"{name}'" for name in cited if f"{name}'" not in premises]
    return replace(
        with_premises(step, premises), proof=proof and renamed_proof(proof, {f"<1>{n}": "" for n in cited})
    )


def claim_of(step: DraftStep) -> tuple[str, ByProof]:
    """The step as a lemma of its own."""
    alone = self_contained(step, cited_conjuncts(step))
    return alone.statement, citations(alone)


def is_consequence(step: DraftStep) -> bool:
    """Whether other conjuncts imply the step's in each state, so that no action matters."""
    return all(premise.endswith("'") for premise in premises_of(step))


def by_cases(steps: Iterable[DraftStep], whole: str, *facts: str) -> StepsProof:
    steps = tuple(steps)
    return StepsProof(
        (*steps, DraftStep("", "QED", ByProof((*(f"<1>{s.label}" for s in steps), *facts), (whole,))))
    )


@dataclass
class SharedInvariant:
    """The invariant ``name``, which the lemmas ``initiation`` and ``consecution`` prove inductive.

    init, step, unchanged  the texts of ``Init``, ``[Next]_v`` and ``UNCHANGED v``.
    next, actions          the text of ``Next`` as a premise, and the name and the text of each action.
    initially, preserved   the steps about each conjunct.
    implied                the steps about actions that the invariant implies, for temporal properties.
    stuttering             the proof of the stuttering step.
    """

    name: str
    initiation: str
    consecution: str
    init: str
    step: str
    unchanged: str
    next: str
    actions: Sequence[tuple[str, str]]
    initially: dict[str, DraftStep] = field(default_factory=dict)
    preserved: dict[str, DraftStep] = field(default_factory=dict)
    implied: dict[str, DraftStep] = field(default_factory=dict)
    stuttering: ByProof = OBVIOUS

    def add(self, initially: DraftStep, preserved: DraftStep) -> None:
        """Add a conjunct.  Of two proofs, the one that assumes less serves the users of both."""
        known = self.preserved.get(name := preserved.label)
        if known is None or _demands(preserved) < _demands(known):
            self.initially[name], self.preserved[name] = initially, preserved

    def steps_with(self, label: str) -> dict[str, DraftStep]:
        return self.preserved if label in self.preserved else self.implied

    def users_of(self, name: str) -> list[DraftStep]:
        """The other steps that assume the conjunct, in either state."""
        steps = (step for step in (*self.preserved.values(), *self.implied.values()) if step.label != name)
        return [s for s in steps if {name, f"{name}'"} & {*premises_of(s), *cited_conjuncts(s)}]

    def subsume(self, weak: str, strong: str) -> None:
        """Remove the conjunct ``weak``, and let the steps assume ``strong`` instead."""
        del self.initially[weak], self.preserved[weak]
        self.preserved = {strong: self.preserved[strong], **self.preserved}  # the types come first
        for name, step in self.preserved.items():
            if weak in cited_conjuncts(step):  # the step of the stronger one may need lemmas
                self.preserved[name] = self_contained(step, [weak])
        names = {weak: strong, f"<1>{weak}": f"<1>{strong}"}
        for steps in (self.initially, self.preserved, self.implied):
            steps.update({n: without_premises(renamed_step(step, names), ()) for n, step in steps.items()})

    def rename(self, old: str, new: str) -> None:
        names = {old: new, f"<1>{old}": f"<1>{new}"}
        for steps in (self.initially, self.preserved, self.implied):
            renamed = [replace(renamed_step(s, names), label=names.get(n, n)) for n, s in steps.items()]
            steps.clear()
            steps.update({step.label: step for step in renamed})

    def definitions_of(self, names: Iterable[str]) -> tuple[str, ...]:
        """What a step must expand to use these conjuncts."""
        return tuple(dict.fromkeys(d for name in names for d in citations(self.initially[name]).definitions))

    def with_conjuncts(self, step: DraftStep, old: str, new: Sequence[str]) -> DraftStep:
        """The step with these conjuncts in place of the premise ``old``.  Its proof is a single BY."""
        premises = (name for premise in premises_of(step) for name in (new if premise == old else [premise]))
        cited = citations(step)
        proof = replace(cited, definitions=(*cited.definitions, *self.definitions_of(new)))
        return without_premises(replace(with_premises(step, premises), proof=proof), {old}.difference(new))

    def assume_cited_conjuncts(self) -> None:
        """Assume ``TypeOK'`` instead of citing its step, which would give the solver Next a second time."""
        for name, step in self.preserved.items():
            if has_plain_cases(step):
                self.preserved[name] = self_contained(step, cited_conjuncts(step))

    def units(self) -> Iterator[ModuleUnit]:
        cited = {
            n for step in (*self.initially.values(), *self.preserved.values()) for n in cited_conjuncts(step)
        }
        names, whole = sorted(self.preserved, key=lambda name: name not in cited), self.name
        yield ModuleUnit("", whole, "\n".join(f"/\\ {name}" for name in names), comment=Comment.INVARIANT)
        proof = by_cases((self.initially[name] for name in names), whole)
        yield ModuleUnit("LEMMA", self.initiation, f"{self.init} => {whole}", proof)
        # It comes first, so that the steps that a repair appends are numbered in order.
        stutters = DraftStep(STUTTERING, f"{whole}{AND}{self.unchanged} => {whole}'", self.stuttering)
        proof = by_cases((stutters, *(self.preserved[name] for name in names)), whole)
        yield ModuleUnit("LEMMA", self.consecution, f"{whole}{AND}{self.step} => {whole}'", proof)


def _demands(step: DraftStep) -> tuple[int, int, int]:
    premises = premises_of(step)
    return sum(p.endswith("'") for p in premises), len(cited_conjuncts(step)), len(premises)
