r"""Take the witness for an existential goal from a theorem.

Before: the goal ``\E f \in Perms : P(f)``, and a theorem that concludes ``Swap(a, b) \in Perms``.
After:  the steps ``Swap(i, j) \in Perms`` and ``P(Swap(i, j))``, for constants i and j of the proof.
"""

from collections.abc import Iterator
from itertools import islice, permutations
from typing import Final

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.encodings.matching import match
from tlaverify.kernel.binders import instantiate
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.shapes import is_call
from tlaverify.kernel.term import Apply, Level, Symbol, Term, builtin, is_builtin
from tlaverify.search.proof_search.facts import HornClause
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.shapes import match_existential

_MAX_WITNESSES: Final = 6
"""The largest number of witnesses that are tried.  Each costs an attempt at the goal."""


def try_witnesses(problem: Subgoal) -> Iterator[StepsProof]:
    """Try as witnesses the terms that theorems place in the goal's domain, starting from the last theorem."""
    shown = match_existential(problem.goal, problem.definitions)
    if shown is None or (domain := shown.bounds[0].domain) is None:
        return
    for witness in islice(dict.fromkeys(_list_elements(problem, domain)), _MAX_WITNESSES):
        holds = instantiate(shown, (witness,))
        if all(problem.follow([holds])):
            yield add_qed(*problem.write_steps([builtin("\\in", witness, domain), holds]))
            return


def _list_elements(problem: Subgoal, domain: Term) -> Iterator[Term]:
    for lemma in (f.lemma for f in reversed(problem.facts) if f.level is Level.CONSTANT and f.lemma):
        for said in lemma.conclusions:
            if not is_builtin(said, "\\in") or not is_call(element := said.args[0]):
                continue
            if (values := match(said.args[1], domain, lemma.variables, {})) is not None:
                unknown = sorted(element.free - values.keys(), key=lambda s: s.name)
                constants = _list_constants(problem, lemma, unknown)
                for chosen in islice(permutations(constants, len(unknown)), _MAX_WITNESSES):
                    yield substitute(element, {**values, **dict(zip(unknown, chosen, strict=True))})


def _list_constants(problem: Subgoal, lemma: HornClause, unknown: list[Symbol]) -> list[Term]:
    """Find the terms that are known to lie in the domains that the lemma requires for ``unknown``."""
    demands = (p.args[1] for p in lemma.premises if is_builtin(p, "\\in") and p.args[0].free & {*unknown})
    kinds = {t.op for t in demands if isinstance(t, Apply)}
    members = (t.args for t in problem.known if is_builtin(t, "\\in"))
    return list(dict.fromkeys(e for e, whole in members if isinstance(whole, Apply) and whole.op in kinds))
