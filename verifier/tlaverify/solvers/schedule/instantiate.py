"""Write the queries of the pass that chooses its instances from models.

The instances of a proof are recorded as one line of a hint, so that the gate repeats no search.
"""

import json
from collections.abc import Sequence
from functools import partial
from typing import Final

from msgspec import Struct, field

from tlaverify.encodings import smt
from tlaverify.encodings.encode import encode_instantiated
from tlaverify.encodings.instantiation import GroundInstance, GroundProblem
from tlaverify.encodings.smt import Expr
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Cause, Query
from tlaverify.solvers.instantiation.search import InstanceSearch
from tlaverify.solvers.instantiation.z3_ground import GroundSolver
from tlaverify.solvers.z3_library import Refused, load_library

_ARITHMETIC: Final = (smt.PLUS, smt.MINUS, smt.TIMES, smt.DIV, smt.MOD, smt.LE)
_OPERATORS: Final = (smt.APPLY, smt.LITERAL, *_ARITHMETIC, smt.ITE, smt.AND, smt.OR, smt.NOT, smt.EQ)
_SORTS: Final = (smt.U, smt.INT, smt.BOOL)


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


def write_instances(problems: Sequence[Sequence[GroundInstance]]) -> str:
    """A JSON array of the terms, which refer to earlier ones by number, and of each problem's instances."""
    numbers: dict[Expr, int] = {}
    terms: list[list[object]] = []

    def number(e: Expr) -> int:
        if e not in numbers:
            terms.append([_OPERATORS.index(e.op), e.name, _SORTS.index(e.sort), *map(number, e.args)])
            numbers[e] = len(terms) - 1
        return numbers[e]

    rows = [[[number(atom), *map(number, own)] for atom, own in problem] for problem in problems]
    return json.dumps([terms, rows], separators=(",", ":"))


def read_instances(line: str) -> list[list[GroundInstance]]:
    """The result may be anything if the line is damaged: ``GroundProblem.write`` checks each instance."""
    terms: list[Expr] = []
    try:
        written, rows = json.loads(line)
        for op, name, sort, *args in written:
            terms.append(Expr(_OPERATORS[op], tuple(terms[n] for n in args), _SORTS[sort], str(name)))
        return [[GroundInstance(terms[atom], tuple(terms[n] for n in own)) for atom, *own in p] for p in rows]
    except ValueError, TypeError, LookupError, RecursionError:
        return []
