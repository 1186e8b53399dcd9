"""An incremental solver for ground expressions.  All calls must come from the thread of the Z3 library."""

import re
from collections.abc import Iterable, Sequence
from ctypes import byref, c_void_p
from typing import Final

from tlaverify.encodings import smt
from tlaverify.encodings.smt import BOOL, INT, Expr
from tlaverify.kernel.verdict import Answer
from tlaverify.solvers.driver import SEEDS
from tlaverify.solvers.z3_library import MAX_OPTION, Refused, Z3Library

type Value = int
"""A Boolean, an integer, or the address of an element of U.  Only the first two have a meaningful order."""

_VARIADIC: Final = {smt.AND: "and", smt.OR: "or", smt.PLUS: "add", smt.MINUS: "sub", smt.TIMES: "mul"}
_FIXED: Final = {smt.NOT: "not", smt.EQ: "eq", smt.LE: "le", smt.ITE: "ite", smt.DIV: "div", smt.MOD: "mod"}
_ANSWERS: Final = {1: Answer.SAT, -1: Answer.UNSAT, 0: Answer.UNKNOWN}


class GroundSolver:
    """The caller must close it.  All methods raise Refused if Z3 fails, as when its memory is full."""

    def __init__(self, library: Z3Library, memory: int, seed: int) -> None:
        library.forget_options(memory)
        library.set_option("smt.random_seed", str(seed % SEEDS))
        # The simplex solver repairs its last model, so that successive models differ little.
        library.set_option("smt.arith.solver", "2")
        library.set_option("model.compact", "false")
        self._context: Final = library.open(counts_references=False)
        self._call: Final = self._context.call
        self._sorts: Final = {INT: self._call("mk_int_sort"), BOOL: self._call("mk_bool_sort")}
        self._sorts[smt.U] = self._call("mk_uninterpreted_sort", self._call("mk_int_symbol", 0))
        self._symbols: Final[dict[tuple[str, ...], int]] = {}
        self._terms: Final[dict[Expr, int]] = {
            smt.TRUE: self._call("mk_true"),
            smt.FALSE: self._call("mk_false"),
        }
        self._solver = self._model = 0
        self.clear()

    def close(self) -> None:
        self._context.close()

    def clear(self) -> None:
        """Begin again without formulas."""
        self._solver = self._call("mk_simple_solver")
        self._call("solver_inc_ref", self._solver)

    def add(self, formula: Expr) -> None:
        self._call("solver_assert", self._solver, self._convert(formula))

    def count_work(self) -> int:
        """Z3's resource units so far."""
        return int(re.findall(r"\d+", self._context.execute("(get-info :rlimit)"))[0])

    def check(self, budget: int, assumed: Sequence[Expr] = ()) -> Answer:
        """Decide the formulas and the assumed atoms, within so many resource units."""
        self._call("update_param_value", b"rlimit", str(min(budget, MAX_OPTION)).encode())
        atoms = _pack([self._convert(atom) for atom in assumed])
        answer = _ANSWERS[self._call("solver_check_assumptions", self._solver, len(atoms), atoms)]
        if self._model:
            self._call("model_dec_ref", self._model)
        self._model = self._call("solver_get_model", self._solver) if answer is Answer.SAT else 0
        if self._model:
            self._call("model_inc_ref", self._model)
        return answer

    def select_core(self, assumed: Iterable[Expr]) -> list[Expr]:
        """Those of the assumed atoms that the last ``unsat`` has needed."""
        core = self._call("solver_get_unsat_core", self._solver)
        self._call("ast_vector_inc_ref", core)
        needed = {self._call("ast_vector_get", core, n) for n in range(self._call("ast_vector_size", core))}
        return [atom for atom in assumed if self._terms[atom] in needed]

    def evaluate(self, e: Expr) -> Value:
        """The value in the last model, of an expression that a formula contains."""
        found = c_void_p()
        self._call("model_eval", self._model, self._convert(e), True, byref(found))
        if found.value is None:
            raise Refused("the model has no value for a term")
        if e.sort == INT:
            return int(self._call("get_numeral_string", found.value))
        return found.value == self._terms[smt.TRUE] if e.sort == BOOL else found.value

    def _convert(self, e: Expr) -> int:
        if e in self._terms:
            return self._terms[e]
        args = [self._convert(argument) for argument in e.args]
        # A nonlinear operator would take most of the time.  As a function, it still has equal values.
        is_nonlinear = e.op in (smt.TIMES, smt.DIV, smt.MOD) and all(a.op is not smt.LITERAL for a in e.args)
        if e.op is smt.APPLY or is_nonlinear:
            term = self._call("mk_app", self._declare(e), len(args), _pack(args))
        elif e.op is smt.LITERAL:
            term = self._call("mk_numeral", e.name.encode(), self._sorts[INT])
        elif e.op is smt.MINUS and len(args) == 1:
            term = self._call("mk_unary_minus", *args)
        elif e.op in _VARIADIC:
            term = self._call(f"mk_{_VARIADIC[e.op]}", len(args), _pack(args))
        else:
            term = self._call(f"mk_{_FIXED[e.op]}", *args)
        if not term:
            raise Refused("Z3 has not made a term")
        self._terms[e] = term
        return self._terms[e]

    def _declare(self, e: Expr) -> int:
        key = (e.name or f"{e.op}?", e.sort, *(argument.sort for argument in e.args))
        if key not in self._symbols:
            name = self._call("mk_int_symbol", len(self._symbols) + 1)
            result, *sorts = (self._sorts[sort] for sort in key[1:])
            self._symbols[key] = self._call("mk_func_decl", name, len(sorts), _pack(sorts), result)
        return self._symbols[key]


def _pack(addresses: Sequence[int]) -> Sequence[int]:
    return (c_void_p * len(addresses))(*addresses)  # type: ignore[return-value]
