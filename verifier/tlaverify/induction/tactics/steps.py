"""A lemma whose steps are added one by one, and taken back if they lead nowhere."""

from collections.abc import Collection, Container, Hashable, Iterable, Iterator, Mapping, Sequence
from itertools import islice
from typing import Final

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, OpenLeaf, StepsProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.rename import numbered
from tlaverify.induction.engine.effort import Effort
from tlaverify.induction.graph.cells import deduplicate, end_with_qed
from tlaverify.induction.graph.minimise import ShrinkingLeaf, drop_citations
from tlaverify.induction.graph.trials import is_cut_short
from tlaverify.induction.tactics.notation import BRIEF_EFFORTS, Notation
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Bind, Term, builtin, conjunction, is_builtin
from tlaverify.solvers.minimal import bisect
from tlaverify.solvers.schedule.result import Result

type _Citation = tuple[str, Term | None]
"""A step with one of its formulas, or a lemma."""


class LemmaSteps:
    """Methods that add steps return their names, such as ``<1>3``.

    was_cut_short  whether the solver ran out of resources in the last ``try_step``.
    """

    def __init__(self, notation: Notation, name: str, statement: str) -> None:
        self._notation = notation
        self.name: Final = notation.take_name(name)
        self.statement: Final = statement
        self.steps: Final[list[DraftStep]] = []
        self.was_cut_short = False
        self._failures: Final[dict[Hashable, bool]] = {}
        self._obligations: list[Obligation] = []
        self._instances: Final[dict[str, Mapping[Term, ByProof]]] = {}
        """By the statements of steps, their formulas, each with its own citations."""
        self._efforts: Final[dict[str, Effort]] = {}
        """By the statements of the tried steps, what has proved them."""

    def add_step(self, statement: str, proof: Draft) -> str:
        """Add a step without checking it, unless an earlier one says the same."""
        known = next((step for step in self.steps if step.statement == statement), None)
        if known is None:
            self.steps.append(known := DraftStep(str(len(self.steps) + 1), statement, proof))
        return f"<1>{known.label}"

    def add_facts(self, formulas: Iterable[Term], proof: ByProof) -> list[str]:
        """One step for all formulas; none if there are none."""
        parts = list(dict.fromkeys(formulas))
        text = self._notation.builder.scope.print_block(conjunction(parts))
        return [self.add_step(text, proof)] if parts else []

    def add_instances(self, proofs: Mapping[Term, ByProof]) -> list[str]:
        """Like ``add_facts``, for formulas of which ``shorten`` keeps only the needed ones."""
        if not proofs:
            return []
        text = self._notation.builder.scope.print_block(conjunction([*proofs]))
        self._instances[text] = proofs
        return [self.add_step(text, _join_proofs(proofs.values()))]

    def try_step(self, claim: Term, proof: ByProof, efforts: Sequence[Effort]) -> str:
        """Add the step if it follows from what it cites.  Returns an empty name if not."""
        notation = self._notation
        step = DraftStep(str(len(self.steps) + 1), notation.builder.scope.print_block(claim), proof)
        self.steps.append(step)
        if (attempt := (*self.steps, *efforts)) not in self._failures:
            self.write(OpenLeaf())
            self._obligations = [o for o in notation.read_lemma(self.name) if not o.omitted]
            if self._obligations:
                result, effort = notation.check(self._obligations[-1], efforts)
                if result.proved:
                    proof = notation.drop_assumptions(proof, self._obligations[-1], effort)
                    self._efforts[step.statement] = _fit_effort(effort, result)
                    self.steps[-1], self.was_cut_short = replace(step, proof=proof), False
                    return f"<1>{step.label}"
                self._failures[attempt] = is_cut_short(result)
        self.was_cut_short = self._failures.setdefault(attempt, False)
        self.steps.pop()
        return ""

    def check_all(self) -> bool:
        """Whether the steps up to the last ``try_step`` are proved.  Most attempts fail before this."""
        return all(self._notation.check(obligation)[0].proved for obligation in self._obligations)

    def write(self, qed: Draft | None) -> None:
        """Put the lemma into the outline, after all that it cites."""
        proof = end_with_qed(*self.steps, qed=qed)
        self._notation.builder.outline.above.pop(self.name, None)
        self._notation.add_units([ModuleUnit("LEMMA", self.name, self.statement, proof)])

    def shorten(self) -> None:
        """Drop the instances and steps that the finished lemma does not need, if it is then still proved."""
        notation, above = self._notation, self._notation.builder.outline.above
        whole = above[self.name]
        assert isinstance(whole.proof, StepsProof)
        obligations = {o.step.rpartition("!")[2]: o for o in notation.read_lemma(self.name)}
        steps = {f"<1>{step.label}": step for step in self.steps}
        instances = {
            n: self._instances[s.statement] for n, s in steps.items() if s.statement in self._instances
        }
        kept = [whole.proof.steps[-1]]
        needed: set[_Citation] = set()
        for name, step in reversed(steps.items()):
            is_cited = any(name in later.proof.facts for later in kept if isinstance(later.proof, ByProof))
            if not (is_cited or step.statement.startswith(("SUFFICES ", "PICK "))):
                continue
            if name in instances:
                own = {f: by for f, by in instances[name].items() if (name, f) in needed}
                text = notation.builder.scope.print_block(conjunction([*own]))
                step = replace(step, statement=text, proof=_join_proofs(own.values()))
            elif step.statement in self._efforts and isinstance(step.proof, ByProof):
                case = _Case(obligations[name], self._efforts[step.statement], step.proof, instances, above)
                notation.minimise(case)
                step = replace(step, proof=case.cite())
                needed.update(case.kept)
            kept.insert(0, step)
        above[self.name] = replace(whole, proof=numbered(StepsProof(tuple(kept))))
        efforts = (*BRIEF_EFFORTS, *dict.fromkeys(self._efforts.values()))
        shorter = notation.read_lemma(self.name)
        if not (shorter and all(notation.check(o, efforts)[0].proved for o in shorter)):
            above[self.name] = whole


class _Case(ShrinkingLeaf[_Citation]):
    """A tried step, which loses single formulas of the steps that it cites, and generated lemmas."""

    def __init__(
        self,
        obligation: Obligation,
        effort: Effort,
        proof: ByProof,
        instances: Mapping[str, Iterable[Term]],
        units: Container[str],
    ) -> None:
        super().__init__(obligation, effort)
        self._proof, self._whole = proof, obligation
        self._formulas: dict[_Citation, Term] = {}
        """Each as the obligation has it."""
        for hypothesis in obligation.hypotheses:
            name, stated = hypothesis.name, hypothesis.statement
            if name in instances and isinstance(stated, Term):
                parts = conjuncts(stated)
                for formula in instances[name]:
                    own = islice(parts, len([*conjuncts(formula)]))
                    self._formulas[name, formula] = conjunction([*own])
            elif name in units and name in proof.facts and isinstance(stated, Term):
                self._formulas[name, None] = stated
        self.kept = list(self._formulas)

    def propose_removals(self) -> Iterator[list[_Citation]]:
        """Few proofs need the instances for all elements of a set, and these are the longest."""
        general = [c for c in self.kept if _is_general(self._formulas[c])]
        for group in (general, [citation for citation in self.kept if citation not in general]):
            yield from bisect(group[::-1], lambda: self.kept)

    def without(self, citations: Collection[_Citation]) -> Obligation:
        optional = {name for name, _ in self._formulas}
        hypotheses = tuple(h for h in self._whole.hypotheses if h.name not in optional)
        given = conjunction([self._formulas[c] for c in self.kept if c not in citations])
        return replace(self._whole, hypotheses=hypotheses, goal=builtin("=>", given, self._whole.goal))

    def cite(self) -> ByProof:
        idle = {name for name, _ in self._formulas} - {name for name, _ in self.kept}
        return drop_citations(self._proof, self.obligation, idle)


def _is_general(formula: Term) -> bool:
    return _is_general(formula.args[1]) if is_builtin(formula, "=>") else isinstance(formula, Bind)


def _join_proofs(proofs: Collection[ByProof]) -> ByProof:
    facts = deduplicate(name for proof in proofs for name in proof.facts)
    return ByProof(facts, deduplicate(name for proof in proofs for name in proof.definitions))


def _fit_effort(effort: Effort, result: Result) -> Effort:
    """A few times what the proof has needed, as a trial that lacks a fact often uses up its whole budget."""
    shares = (a.outcome.resources / a.budget for a in result.attempts if a.outcome and a.budget)
    return replace(effort, factor=effort.factor * min(1.0, max(0.05, 3 * max(shares, default=0.0))))
