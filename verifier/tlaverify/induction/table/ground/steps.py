"""A lemma whose steps are added one by one, and taken back if they lead nowhere."""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Sequence
from dataclasses import replace
from typing import Final

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, OpenLeaf, StepsProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.induction.engine.effort import Effort
from tlaverify.induction.graph.trials import is_cut_short
from tlaverify.induction.table.ground.notation import Notation
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Term, conjunction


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
        proof = StepsProof((*self.steps, DraftStep("", "QED", qed)))
        self._notation.builder.outline.above.pop(self.name, None)
        self._notation.add_units([ModuleUnit("LEMMA", self.name, self.statement, proof)])
