"""Write the queries of the pass that chooses its instances from models."""

from __future__ import annotations

from functools import partial

from msgspec import Struct, field

from tlaverify.encodings.encode import encode_instantiated
from tlaverify.encodings.instantiation import GroundInstance, GroundProblem
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Cause, Query
from tlaverify.solvers.instantiation.record import read_instances, write_instances
from tlaverify.solvers.instantiation.search import InstanceSearch
from tlaverify.solvers.instantiation.z3_ground import GroundSolver
from tlaverify.solvers.z3_library import Refused, load_library


class _NotFound(Exception):
    """One case of the goal stays open, so the others do not matter."""


class InstantiatingPass(Struct):
    """The search for one obligation.

    each, total  its budgets for one case of the goal and for all, in Z3's resource units.
    work         the units that it has used.
    failure      why it has found no queries.
    """

    each: int
    total: int
    memory: int
    seed: int
    work: int = 0
    failure: Cause = Cause.NONE
    _found: list[list[GroundInstance]] = field(default_factory=list)

    def search(self, obligation: Obligation) -> tuple[Query, ...]:
        """No queries after a failure.  Raises the encoder's exceptions."""
        try:
            return encode_instantiated(obligation, lambda p: load_library().run(partial(self._solve, p)))
        except _NotFound:
            return ()

    def replay(self, obligation: Obligation, record: str) -> tuple[Query, ...]:
        """The queries with the instances of an earlier search.  Raises RuleError if they no longer fit."""
        self._found = read_instances(record)
        recorded = iter(self._found)
        return encode_instantiated(obligation, lambda _: next(recorded, ()))

    def write_record(self) -> str:
        return write_instances(self._found)

    def _solve(self, problem: GroundProblem) -> list[GroundInstance]:
        solver = GroundSolver(load_library(), self.memory, self.seed)
        try:
            search = InstanceSearch(problem, solver)
            found = search.run(min(self.each, self.total - self.work))
            self.work += search.count_work()
        except Refused:
            found = Cause.MEMORY
        finally:
            solver.close()
        if isinstance(found, Cause):
            self.failure = found
            raise _NotFound
        self._found.append(found)
        return found
