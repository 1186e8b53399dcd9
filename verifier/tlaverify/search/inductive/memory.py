"""What one run of ``verify inductive`` keeps for the next run.

Verdicts come from ``ModuleCache``, which checks them against the digests of their obligations. A remembered
plan only suggests a step to try, and a remembered failure only leaves a cell open.
"""

from __future__ import annotations

import json
import os
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.statement import obligation_digest
from tlaverify.search.inductive.proof import CellKey, CellPlan
from tlaverify.search.invariance.certify.plan import StepPlan
from tlaverify.solvers.schedule.module_cache import ModuleCache
from tlaverify.solvers.schedule.result import Result, result_for


class Memory:
    """The results about one proof module. They last for one run if ``cache`` is None.

    specification, proof  the paths of the user's module and of the proof module.
    """

    def __init__(self, cache: ModuleCache | None, specification: Path, proof: Path) -> None:
        self._cache: Final = cache
        self._path: Final = proof
        self._question: Final = ("inductive", os.path.realpath(specification))
        self._proofs: Final[dict[str, tuple[Obligation, Result]]] = {}
        self._digests: Final[dict[int, tuple[Obligation, str]]] = {}
        self._restored: Final[dict[str, tuple[Obligation, Result]]] = {}
        self._failures: Final[dict[str, dict[str, tuple[Obligation, str]]]] = {}

    def proof(self, obligation: Obligation) -> Result | None:
        """The result of this very obligation, if it has been proved."""
        if known := self._proofs.get(digest := self._digest(obligation)) or self._restored.get(digest):
            return (
                known[1]
                if known[0] is obligation
                else result_for(obligation, known[1].verdict, known[1].attempts, work=known[1].work)
            )
        stored = self._cache and self._cache.results(self._path, [obligation]).get(obligation.id)
        if not stored or not stored.proved:
            return None
        self._restored[digest] = obligation, stored
        return stored

    def add_proof(self, obligation: Obligation, result: Result) -> None:
        self._proofs[self._digest(obligation)] = obligation, result

    def failure(self, search: str, obligation: Obligation) -> str:
        """Why the named search has failed for this very obligation; empty if it has not been tried."""
        if (known := self._failures.get(search, {}).get(self._digest(obligation))) is not None:
            return known[1]
        (stored,) = (
            self._cache.recall(f"inductive {search}", self._path, [obligation]) if self._cache else [""]
        )
        return stored if isinstance(stored, str) else ""

    def add_failure(self, search: str, obligation: Obligation, reason: str) -> None:
        """Record a failure that does not depend on time or chance."""
        self._failures.setdefault(search, {})[self._digest(obligation)] = obligation, reason

    def plans(self, columns: Sequence[str]) -> dict[CellKey, CellPlan]:
        """The last plans of the cells. Their premises need not be conjuncts any more."""
        found = {}
        for line in self._lines():
            with suppress(ValueError, TypeError):
                conjunct, column, premises, facts, quorum_fact, flags = json.loads(line)
                optional, expanded, opaque, hard = map(bool, flags)
                only = None if quorum_fact is None else int(quorum_fact)
                step = StepPlan(tuple(map(str, facts)), optional, quorum_fact=only)
                key = CellKey(str(conjunct), columns.index(column))
                found[key] = CellPlan(tuple(map(str, premises)), step, expanded, opaque, hard=hard)
        return found

    def save(self, plans: Mapping[CellKey, CellPlan], columns: Sequence[str]) -> None:
        """Write the plans, the proofs and the failures to the cache."""
        if self._cache is None:
            return
        lines = []
        for (conjunct, column), plan in plans.items():
            step, flags = plan.step, (plan.step.optional, plan.expanded, plan.opaque, plan.hard)
            entry = conjunct, columns[column], plan.premises, step.facts or (), step.quorum_fact, flags
            lines.append(json.dumps(entry))
        self._cache.keep_advice(self._question, "", lines)
        last = {o.id: (o, result) for o, result in self._proofs.values()}
        self._cache.keep_verdicts(
            self._path, [o for o, _ in last.values()], {n: r for n, (_, r) in last.items()}
        )
        for search, failures in self._failures.items():
            self._cache.remember(f"inductive {search}", self._path, failures.values())

    def _digest(self, obligation: Obligation) -> str:
        """The digest of an obligation. Holding the obligation prevents the reuse of its id."""
        if id(obligation) not in self._digests:
            self._digests[id(obligation)] = obligation, obligation_digest(obligation)
        return self._digests[id(obligation)][1]

    def _lines(self) -> list[str]:
        stored = self._cache and self._cache.advice(self._question)
        return stored[1] if stored else []
