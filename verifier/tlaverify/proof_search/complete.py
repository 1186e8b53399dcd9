"""Search for proofs of the steps that stay open in a proof that ``verify infer`` has written."""

from __future__ import annotations

from typing import Final

from tlaverify.infer.certify.check import Checked
from tlaverify.obligations.generate import proof_contexts
from tlaverify.proof_search.facts import citable_facts
from tlaverify.proof_search.find import find_proof
from tlaverify.proof_search.prover import BudgetedProver
from tlaverify.proofs.draft import Steps, level_below, lines
from tlaverify.proofs.write import node_of
from tlaverify.semantics.program import TheoremUnit
from tlaverify.session import prove

_BUDGET: Final = 8.0
"""Nominal seconds for each step."""
_DEPTH: Final = 3


def completed(checked: Checked, prover: prove.Prover) -> str | None:
    """The text with new proofs for all unproved steps; None if one is not found.  Raises KeyboardInterrupt.

    The proofs cite no theorem of the user's modules, because nothing checks these here.
    """
    program = checked.module.program
    assert program is not None
    trusted = {m.source.path for m in program.modules.values() if m.library or m is program.main}
    theorems = {t.id: t for t in proof_contexts(program.main)}
    text = checked.text.split("\n")
    for step in dict.fromkeys(r.step for r in reversed(checked.unproved)):  # earlier lines keep their numbers
        module, name, *path = step.split("!")
        theorem = theorems[f"{module}!{name}"]
        places = (f.hypothesis.place for f in citable_facts(theorem.context) if not f.assumed)
        without = {p for p in places if p is not None and p.path not in trusted}
        within = BudgetedProver(prover.options, prover.pool, _BUDGET * prover.options.budget)
        attempt = find_proof(theorem, within, _DEPTH, without, step)
        if attempt.interrupted:
            raise KeyboardInterrupt
        assert isinstance(theorem.unit, TheoremUnit)
        node = node_of(theorem.unit.node, path)
        if attempt.open(step) or node is None or node.proof is None:
            return None
        indent = node.span.column - 1 + 2 * (bool(path) and isinstance(attempt.draft, Steps))
        span = node.proof.span
        text[span.line - 1 : span.end_line] = lines(attempt.draft, level_below(step), indent)
    return "\n".join(text)
