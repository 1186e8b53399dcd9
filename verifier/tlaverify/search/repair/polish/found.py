"""The proof of one check, as a search has left it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Set
from dataclasses import dataclass, replace
from functools import cached_property

from tlaverify.check.proofs.draft import ByProof, DraftStep, StepsProof
from tlaverify.check.proofs.module import ModuleUnit, ProofModule
from tlaverify.check.proofs.wrap import WIDTH
from tlaverify.check.session.certificate import Conjecture
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.workspace import Workspace
from tlaverify.kernel.mentions import reached
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Term, builtin, is_builtin_of
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.modelcheck.results import CheckKind
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.answers.answer import CheckAnswer, ProofAttempt
from tlaverify.search.engine.checker import Checker
from tlaverify.search.infer.clauses.simplify import NUMBERS, simplified
from tlaverify.search.invariance.certify.check import Checked, ProofChecker
from tlaverify.search.invariance.certify.plan import Conjunct
from tlaverify.search.invariance.certify.proof import ProofBuilder
from tlaverify.search.invariance.outcome import Synthesised
from tlaverify.search.properties.proof.module import build_abbreviated_proof
from tlaverify.search.repair.polish.nesting import nested, with_quantifiers_in_line
from tlaverify.search.repair.workbench import Workbench


@dataclass(frozen=True)
class ProofOfCheck:
    """An attempt that has proved the conjecture.  ``theorem`` is the preferred name for the result."""

    theorem: str
    attempt: ProofAttempt
    conjecture: Conjecture
    abbreviated: bool = False

    @property
    def checked(self) -> Checked:
        outcome, temporal = self.attempt.outcome, self.attempt.temporal
        if temporal is not None and temporal.checked is not None:
            return temporal.checked
        assert isinstance(outcome, Synthesised)
        return outcome.checked

    @staticmethod
    def of(theorem: str, answer: CheckAnswer, system: TransitionSystem) -> ProofOfCheck:
        """The proof of a proved check of the system."""
        assert answer.attempt is not None and answer.attempt.proved
        claim = answer.check.formula or builtin("ENABLED", system.next)
        claim = claim if answer.check.kind is CheckKind.PROPERTY else builtin("[]", claim)
        asked = Conjecture(system.module, builtin("=>", system.specification, claim))
        return ProofOfCheck(theorem, answer.attempt, asked)

    def without(
        self, assumptions: Iterable[Term], workspace: Workspace, prover: Prover
    ) -> ProofOfCheck | None:
        """The same proof of an invariant without these assumptions; None if a step needs them.

        A search has little time to test which assumptions it has used.  Raises KeyboardInterrupt.
        """
        outcome, plan, module = self.attempt.outcome, self.checked.plan, self.checked.module
        if self.attempt.temporal is not None or not isinstance(outcome, Synthesised):
            return None
        checker = ProofChecker(
            module.path, tuple(module.roots), workspace, Checker(prover), effort=0.5, brief=True
        )
        checked = checker.check(replace(plan, left_out=plan.left_out.union(assumptions)))
        if checked.interrupted:
            raise KeyboardInterrupt
        if checked.unproved:
            return None
        kept = tuple(pair for pair in self.attempt.assumptions if pair[1] not in checked.plan.left_out)
        outcome = replace(outcome, checked=checked)
        return replace(
            self, attempt=replace(self.attempt, outcome=outcome, proof=checked.text, assumptions=kept)
        )

    @cached_property
    def builder(self) -> ProofBuilder:
        return ProofBuilder(self.checked.plan, self.checked.name)

    @cached_property
    def units(self) -> dict[str, ModuleUnit]:
        source, plan = self.checked.source, self.attempt.temporal and self.attempt.temporal.plan
        if self.abbreviated and plan and not plan.searched:
            source = build_abbreviated_proof(plan, source.name)
        return {unit.identifier: unit for unit in source.units}

    def text(self, formula: Term, width: int = WIDTH - 4) -> str:
        names = NamesAt(self.checked.plan.problem.system.module.scope)
        return with_quantifiers_in_line(show(formula, width, names=names))

    def steps(self, theorem: str) -> dict[str, DraftStep]:
        """The steps of the initiation or the consecution by what they prove; "" for the stuttering step."""
        proof, checked = self.units[theorem].proof, self.checked
        assert isinstance(proof, StepsProof)
        keys = ((checked.keys.get(f"{checked.name}!{theorem}!<1>{s.label}"), s) for s in proof.steps)
        return {key.conjunct: step for key, step in keys if key is not None}

    def constant_facts(self) -> Iterator[tuple[str, Term]]:
        """The named assumptions, and the proof's theorems about families of sets such as quorums."""
        assert self.checked.module.program is not None
        module = self.checked.module.program.main
        stated = [(a.name, a.statement) for a in module.assumes if a.name in self.builder.assumed]
        stated += ((t.id, t.statement) for t in module.theorems if t.id in self.builder.assumed)
        yield from ((name, formula) for name, formula in stated if isinstance(formula, Term))
        for facts in self.checked.plan.families.values():
            yield from ((name, formula) for name, formula in facts.items() if name in self.units)

    def reasons(self) -> Iterator[tuple[str, str, str]]:
        """A lemma, a conjunct, and an action that breaks the conjunct without the lemma."""
        outcome, plan = self.attempt.outcome, self.checked.plan
        if isinstance(outcome, Synthesised):
            names = {lemma: conjunct.name for lemma, conjunct in outcome.lemmas.items()}
            for reason in (r for r in outcome.reasons if r.lemma in names and r.action):
                if reason.target is not None:
                    yield (
                        names[reason.lemma],
                        names.get(reason.target, plan.invariant.types.name),
                        reason.action,
                    )
                elif not plan.step_goals:  # else the search has not told the goals apart
                    yield names[reason.lemma], plan.invariant.goal.name, reason.action


def simpler_lemmas(bench: Workbench, proofs: Iterable[ProofOfCheck]) -> dict[Term, Term]:
    """The simplified form of each lemma, unless the types are too weak to make it equivalent."""
    found: dict[Term, Term] = {}
    for proof in (p for p in proofs if p.builder.whole in p.units):
        builder, invariant, source = proof.builder, proof.checked.plan.invariant, proof.checked.source
        claimed = None if proof.attempt.temporal else invariant.goal
        types = [*reached([invariant.types.formula], proof.checked.plan.problem.system.definitions)]
        pairs, claims = [], []
        for lemma in (
            c for c in invariant.conjuncts if not c.defined and c not in (invariant.types, claimed)
        ):
            if lemma.formula in found:
                continue
            found[lemma.formula] = nested(lemma.formula)
            forms = (nested(simplified(lemma.formula, types, fewer)) for fewer in (False, True))
            for new in (f for f in dict.fromkeys(forms) if f != found[lemma.formula]):  # the last one wins
                pairs.append((lemma.formula, new))
                claims.append(_equivalence(proof, lemma, new))
        first = proof.units[builder.initiation]
        context = replace(source, units=source.units[: source.units.index(first)])
        for (old, new), proved in zip(pairs, provable(bench, context, claims), strict=True):
            if proved:
                found[old] = new
    return found


def _equivalence(proof: ProofOfCheck, lemma: Conjunct, new: Term) -> tuple[str, ByProof]:
    builder, invariant = proof.builder, proof.checked.plan.invariant
    if lemma is invariant.goal:  # the steps of a temporal proof use it without the types
        same = proof.text(builtin("<=>", new, lemma.formula), ONE_LINE)
        return same, ByProof()
    # Solvers often miss the number for which the old lemma implies the new one.
    counts = any(is_builtin_of(t, NUMBERS) for t in subterms(lemma.formula))
    same = proof.text(builtin("=>" if counts else "<=>", new, lemma.formula), ONE_LINE)
    by = ByProof((*builder.assumed,), (*builder.unfolded([invariant.types, lemma]),))
    return f"{invariant.types.name} => ({same})", by


def provable(
    bench: Workbench, context: ProofModule, claims: list[tuple[str, ByProof]], hard: Set[str] = frozenset()
) -> Iterator[bool]:
    """Whether the first passes prove each statement at the end of the module.  They run on demand.

    hard  definitions that defeat the first passes.  A claim that expands one also gets the others, briefly.
    """
    if not claims:
        return
    trials = [ModuleUnit("LEMMA", f"Trial__{i}", *claim) for i, claim in enumerate(claims)]
    known = (replace(unit, proof=None) for unit in context.units)
    version = bench.read(replace(context, units=(*known, *trials)).text())
    for trial, (_, proof) in zip(trials, claims, strict=True):
        if version.errors:
            yield False
        elif suspects := bench.suspects(version, f"{context.name}!{trial.name}"):
            yield not hard.isdisjoint(proof.definitions) and all(bench.briefly(suspects))
        else:
            yield True
