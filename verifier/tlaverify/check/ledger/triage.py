"""Spare the gate the whole portfolio on every step of a theorem that is already known to be broken.

A new action breaks many steps at once, and each would use up all passes.  The first one decides the gate.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterable, Sequence
from typing import Final

from tlaverify.check.ledger.compare import theorem_of
from tlaverify.check.ledger.model import Ledger
from tlaverify.check.session.prove import Prover
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Unknown
from tlaverify.language.semantics.meaning import obligation_digest
from tlaverify.solvers.schedule.job import Goal
from tlaverify.solvers.schedule.result import Result, result_for

NOT_TRIED: Final = Unknown("the first passes fail, and so does an earlier step of the theorem")
HOPELESS: Final = Unknown("the first passes fail, and a theorem that rests on the step is false")
_FEW: Final = 3
"""Fewer changed obligations than this are not worth a round of their own."""


def changed_obligations(
    obligations: Sequence[Obligation], ledgers: Iterable[Ledger], proved: Container[str]
) -> list[Obligation]:
    """The new and changed obligations of the theorems with the ids ``proved``; none if they are few."""
    listed = {o.statement for ledger in ledgers for o in ledger.obligations}
    own = (o for o in obligations if theorem_of(o.id) in proved and not (o.omitted or o.refused))
    ids = Counter(o.id for o in obligations)  # results go by id, which two modules of one name may share
    changed = [o for o in own if ids[o.id] == 1 and obligation_digest(o) not in listed]
    return changed if len(changed) >= _FEW else []


def try_first_passes(changed: Sequence[Obligation], prover: Prover) -> dict[str, Result]:
    """The results of the obligations that they prove, by id."""
    quick = replace(prover.options, portfolio="first", refuter="", parts=False)
    return {changed[n].id: r for n, r in prover.results(map(Goal, changed), quick) if r.proved}


def triage(suspects: Iterable[Obligation], prover: Prover) -> dict[str, Result]:
    """Results by id.  After the first failure in a theorem, its other suspects get no further pass."""
    results: dict[str, Result] = {}
    broken: set[str] = set()
    for obligation in suspects:
        if theorem_of(obligation.id) in broken:
            results[obligation.id] = result_for(obligation, NOT_TRIED)
            continue
        ((_, results[obligation.id]),) = prover.results([Goal(obligation)])
        if not results[obligation.id].proved:
            broken.add(theorem_of(obligation.id))
    return results
