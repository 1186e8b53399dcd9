"""After a search has failed, keep the conjectures that are inductive by themselves.

They exclude none of the goal's counterexamples so far, but the lemmas that a person adds often need them.
"""

from __future__ import annotations

from typing import Final

from tlaverify.induction.finite.constants import choose_constants
from tlaverify.induction.finite.decider import CellDecider, CellDecision
from tlaverify.induction.graph.cells import WHOLE, CellKey
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Str, Term, is_builtin
from tlaverify.models.systems.houdini import houdini
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.invariance.stages.state import InferenceRun

_MAX_CONJECTURES: Final = 40
_MAX_LEMMAS: Final = 8


def find_easy_lemmas(run: InferenceRun, mine: Mine) -> list[Term]:
    """Those that are inductive for small constants (Houdini).  They are not proved."""
    system, typing = run.problem.system, run.problem.typing
    if len(typing.types) < len(system.variables):
        return []
    related = (formula for formula, variables in mine.conjectures.variables.items() if len(variables) > 1)
    shortest = sorted(
        filter(mine.is_true, filter(_is_plain, related)), key=lambda formula: len([*subterms(formula)])
    )
    candidates = {f"Lemma{number}": formula for number, formula in enumerate(shortest[:_MAX_CONJECTURES])}
    constants = choose_constants(system, None, typing.formula, only_model=False)
    decider = CellDecider(system, constants, run.shared.proved.prover.trials.prover)

    def list_failing(kept: list[str]) -> set[str]:
        invariant = {WHOLE: typing.formula, **{name: candidates[name] for name in kept}}
        keys = [CellKey(name, column) for name in kept for column in range(len(system.actions) + 1)]
        found: dict[CellKey, CellDecision] = {}
        decider.decide(invariant, keys, found.__setitem__, is_brief=True, cuts_numbers=True)
        return {
            key.conjunct for key in keys if key not in found or found[key].meaning or found[key].answer.reason
        }

    return [candidates[name] for name in houdini(candidates, list_failing)][:_MAX_LEMMAS]


def _is_plain(formula: Term) -> bool:
    """Whether each guard tests a label.  Others, such as ``msgs = {}``, mostly describe the initial state."""
    guards = (term.args[0] for term in subterms(formula) if is_builtin(term, "=>"))
    return all(any(isinstance(part, Str) for part in subterms(guard)) for guard in guards)
