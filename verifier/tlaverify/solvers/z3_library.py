"""The few functions of the compiled Z3 library that we need.

The wheel's own Python module defines a wrapper for each of Z3's thousand functions.  Importing it takes
longer than most proofs.
"""

import ctypes
import importlib.util
import mmap
import os
import sys
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path
from typing import Any, Final

from tlaverify.solvers.call_thread import CallThread

_SUFFIX: Final = {"win32": "dll", "cygwin": "dll", "darwin": "dylib"}.get(sys.platform, "so")
_ARENA_BYTES: Final = 24 << 20
"""Room for a context and a small query.  glibc does not raise its threshold beyond 32 MiB."""
_Handler: Final = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_uint)
_P, _N, _S = ctypes.c_void_p, ctypes.c_uint, ctypes.c_char_p
_SIGNATURES: Final = {
    "get_version": (None, *[ctypes.POINTER(_N)] * 4),
    "global_param_reset_all": (None,),
    "global_param_set": (None, _S, _S),
    "mk_config": (_P,),
    "set_error_handler": (None, _P, _Handler),
    "eval_smtlib2_string": (_S, _P, _S),
    "get_error_code": (_N, _P),
    "get_error_msg": (_S, _P, _N),
    "update_param_value": (None, _P, _S, _S),
    "mk_numeral": (_P, _P, _S, _P),
    "mk_func_decl": (_P, _P, _P, _N, _P, _P),
    "mk_app": (_P, _P, _P, _N, _P),
    "mk_int_symbol": (_P, _P, _N),
    "mk_ite": (_P, _P, _P, _P, _P),
    "solver_check_assumptions": (ctypes.c_int, _P, _P, _N, _P),
    "solver_assert": (None, _P, _P, _P),
    "model_eval": (ctypes.c_bool, _P, _P, _P, ctypes.c_bool, _P),
    "get_numeral_string": (_S, _P, _P),
    "ast_vector_size": (_N, _P, _P),
    "ast_vector_get": (_P, _P, _P, _N),
    **dict.fromkeys(("del_config", "del_context"), (None, _P)),
    **dict.fromkeys(("mk_context", "mk_context_rc", "mk_simple_solver"), (_P, _P)),
    **dict.fromkeys(("mk_int_sort", "mk_bool_sort", "mk_true", "mk_false"), (_P, _P)),
    **dict.fromkeys(("mk_uninterpreted_sort", "mk_not", "mk_unary_minus"), (_P, _P, _P)),
    **dict.fromkeys(("solver_get_model", "solver_get_unsat_core"), (_P, _P, _P)),
    **dict.fromkeys(("mk_eq", "mk_le", "mk_div", "mk_mod"), (_P, _P, _P, _P)),
    **dict.fromkeys(("mk_and", "mk_or", "mk_add", "mk_sub", "mk_mul"), (_P, _P, _N, _P)),
    **dict.fromkeys(
        ("solver_inc_ref", "model_inc_ref", "model_dec_ref", "ast_vector_inc_ref"), (None, _P, _P)
    ),
}
"""The result and the arguments of each function, whose name in ``z3_api.h`` begins with ``Z3_``."""


MAX_OPTION: Final = 2**32 - 1
"""Z3 refuses a larger number for an option."""


class Refused(Exception):
    """Z3 printed unexpected output, or failed; the argument is its message."""


def _prepare_arena() -> None:
    """Let this thread's malloc arena keep the memory of a context, in huge pages.  It only affects speed.

    Each context fills two hash tables of 8 MB and then reads them at random.  With ordinary pages, the first
    two contexts of a process cause 8,000 page faults, which take longer than most queries.

    Measured: the proofs of Paxos cause 23,000 page faults instead of 35,000, and ``infer`` on RingElection
    27,000 instead of 45,000.  The first ten contexts take about 15 ms less.

    Source: mallopt(3), on the dynamic mmap threshold, and madvise(2).
    """
    if not hasattr(mmap, "MADV_HUGEPAGE"):
        return
    try:
        libc = ctypes.CDLL(None)
        malloc, free, madvise = libc.malloc, libc.free, libc.madvise
    except OSError, AttributeError:
        return
    malloc.restype, malloc.argtypes = ctypes.c_void_p, (ctypes.c_size_t,)
    free.restype, free.argtypes = None, (ctypes.c_void_p,)
    madvise.argtypes = (ctypes.c_void_p, ctypes.c_size_t, ctypes.c_int)
    # After it has freed a large block, glibc takes blocks up to that size from the arena.
    free(malloc(_ARENA_BYTES))
    if block := malloc(_ARENA_BYTES):
        madvise(block - block % mmap.PAGESIZE, _ARENA_BYTES, mmap.MADV_HUGEPAGE)
        free(block)


class Z3Library:
    """One loaded libz3.

    Contexts are created and closed in a separate thread (``run``).  A context takes 17 MB, and malloc uses a
    separate arena for each thread.  In the main thread's arena, Python's objects would lie between the blocks
    of a context.  The memory of a closed context would then be fragmented.
    """

    def __init__(self, path: Path) -> None:
        """Raises OSError if ``path`` is not a library, AttributeError if it is not Z3's."""
        loaded = ctypes.CDLL(str(path))
        self._call: Final[dict[str, Callable[..., object]]] = {}
        for name, (result, *arguments) in _SIGNATURES.items():
            function = getattr(loaded, f"Z3_{name}")
            function.restype, function.argtypes = result, arguments
            self._call[name] = function
        numbers = [ctypes.c_uint() for _ in range(4)]
        self._call["get_version"](*map(ctypes.byref, numbers))
        self.version: Final = ".".join(str(n.value) for n in numbers[:3])
        self.resets = 0
        """The number of calls of ``forget_options``."""
        self._thread: Final = CallThread("z3", _prepare_arena)
        # without an error handler, Z3 ends the process at its first error
        self._ignore: Final = _Handler(lambda _context, _code: None)

    def run[T](self, work: Callable[[], T]) -> T:
        """Call ``work`` in the library's thread and return its result, or raise its exception."""
        return self._thread.run(work)

    def later(self, work: Callable[[], object]) -> None:
        """Run ``work`` in the library's thread without waiting."""
        self._thread.submit(work)

    def forget_options(self, memory: int) -> None:
        """Reset the global parameters that earlier queries set; memory: MiB for each context, 0 for no limit.

        ``(set-option :smt.x ...)``, ``:rlimit`` and ``:timeout`` set *global* parameters.  Without the reset,
        a fresh context would still use those of the previous query, and a verdict would depend on earlier
        work.
        """
        self.resets += 1
        self._call["global_param_reset_all"]()
        if memory:
            self.set_option("memory_max_size", str(min(memory, MAX_OPTION)))

    def set_option(self, name: str, value: str) -> None:
        """Set a global parameter, until the next ``forget_options``."""
        self._call["global_param_set"](name.encode(), value.encode())

    def open(self, counts_references: bool = True) -> Z3Context:
        """Create a context; the caller must close it.  Raises Refused if there is not enough memory."""
        configuration = self._call["mk_config"]()
        context = self._call["mk_context_rc" if counts_references else "mk_context"](configuration)
        self._call["del_config"](configuration)
        if not context:
            raise Refused("out of memory")
        self._call["set_error_handler"](context, self._ignore)
        return Z3Context(self._call, context)


class Z3Context:
    """A context that reads SMT-LIB text."""

    def __init__(self, call: dict[str, Callable[..., object]], context: object) -> None:
        self._call: Final = call
        self._context: Final = context

    def call(self, function: str, *arguments: object) -> Any:
        """Call a function of the C API with this context."""
        return self._call[function](self._context, *arguments)

    def execute(self, text: str) -> str:
        output = _text(self._call["eval_smtlib2_string"](self._context, text.encode()))
        code = self._call["get_error_code"](self._context)
        if code:
            raise Refused(_text(self._call["get_error_msg"](self._context, code)) or output)
        return output

    def execute_silently(self, text: str) -> None:
        """Execute commands. Raises Refused on any output: Z3 may have skipped an assertion."""
        output = self.execute(text)
        if output.strip():
            raise Refused(output)

    def close(self) -> None:
        self._call["del_context"](self._context)


def _text(output: object) -> str:
    return output.decode("utf-8", "replace") if isinstance(output, bytes) else ""


@cache
def load_library() -> Z3Library:
    """The Z3 library of the package ``z3``.  Raises ImportError if there is none."""
    path = next(_libraries(), None)
    if path is None:
        raise ImportError("there is no Z3 library in the package z3")
    try:
        return Z3Library(path)
    except (OSError, AttributeError) as problem:
        raise ImportError(f"{path} cannot be loaded: {problem}") from problem


def _libraries() -> Iterator[Path]:
    """The possible files of the library, in the order in which the wheel's own Python module tries them."""
    found = importlib.util.find_spec("z3")
    packages = [Path(found.origin).parent] if found is not None and found.origin else []
    places = [place for package in packages for place in (package / "lib", package)]
    named = os.environ.get("Z3_LIBRARY_PATH", "").split(os.pathsep)
    places += [Path(sys.prefix) / "lib", *(Path(place) for place in named if place)]
    for place in places:
        yield from sorted(place.glob(f"libz3.{_SUFFIX}*"), reverse=True)
