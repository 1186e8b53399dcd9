"""The facts that are known at the place where an expression is built."""

from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from typing import Final, NamedTuple

from tlaverify.encodings import smt
from tlaverify.encodings.bounds import Bounds
from tlaverify.encodings.horn import follows, is_type_test
from tlaverify.encodings.smt import FALSE, TRUE, Expr
from tlaverify.kernel.work import OutOfWork

MAX_STEPS: Final = 1_000_000
"""The largest number of steps for encoding one sequent.  The steps for reused hypotheses count again
(``shared_prefix.py``), so that the limit does not depend on what was encoded before."""


class Knowledge:
    """The lasting assumptions (the hypotheses so far), and the local ones at the present place.

    steps          the number of steps made for the present sequent.
    derives_types  whether quantified assumptions decide the tests of types, too.
    """

    def __init__(self) -> None:
        self._true: dict[Expr, int] = {}
        self._false: dict[Expr, int] = {}  # the formulas e for which ``not e`` is known
        self._bounds = Bounds()
        self._lasting = _Known({}, {}, Bounds())
        self._assumed: list[Expr] = []  # the lasting assumptions, in order
        self._local = 0
        self.steps = 0
        self.derives_types = False

    @property
    def local(self) -> bool:
        """Whether there are local assumptions."""
        return self._local > 0

    @property
    def assumed(self) -> int:
        """The number of lasting assumptions."""
        return len(self._assumed)

    def step(self) -> None:
        """Count one step.  Raises OutOfWork if the limit is reached."""
        self.steps += 1
        if self.steps > MAX_STEPS:
            doing = "write it in SMT-LIB; cite fewer facts and definitions"
            raise OutOfWork(f"it takes more than {MAX_STEPS:,} steps to {doing}")

    def forget_after(self, assumed: int) -> None:
        """Drop all lasting assumptions but the first ``assumed``."""
        parts = self._assumed[assumed:][::-1]
        if not parts:
            return
        del self._assumed[assumed:]
        for part in parts:
            self._forget(part)
        with self.at_top():
            for part in parts:
                self._forget(part)

    def assuming(self, e: Expr) -> _Assumption:
        """Inside the ``with``, assume ``e``: expressions built there need only be right where ``e`` holds."""
        return _Assumption(self, e.args if e.op is smt.AND else (e,))

    def enter(self, parts: tuple[Expr, ...]) -> None:
        """Add local assumptions."""
        for p in parts:
            self._note(p)
        self._local += 1

    def leave(self, parts: tuple[Expr, ...]) -> None:
        """Remove the local assumptions that ``enter`` added."""
        self._local -= 1
        for p in parts:
            self._forget(p)

    def assume(self, e: Expr) -> None:
        """Add a lasting assumption: a hypothesis that has been asserted."""
        parts = e.args if e.op is smt.AND else (e,)
        self._assumed.extend(parts)
        for p in parts:
            self._note(p)
        with self.at_top():
            for p in parts:
                self._note(p)

    def nothing(self) -> AbstractContextManager[None]:
        """Inside the ``with``, assume nothing."""
        return self._knowing(_Known({}, {}, Bounds()))

    def at_top(self) -> AbstractContextManager[None]:
        """Inside the ``with``, only use the lasting assumptions."""
        return self._knowing(self._lasting)

    @contextmanager
    def _knowing(self, known: _Known) -> Iterator[None]:
        saved = self._true, self._false, self._bounds
        self._true, self._false, self._bounds = known
        try:
            yield
        finally:
            self._true, self._false, self._bounds = saved

    def _note(self, e: Expr) -> None:
        self._true[e] = self._true.get(e, 0) + 1
        if e.op is smt.NOT:
            self._false[e.args[0]] = self._false.get(e.args[0], 0) + 1
        if e.compares is not None:
            self._bounds.note(*e.compares)

    def _forget(self, e: Expr) -> None:
        if e.compares is not None:
            self._bounds.forget(*e.compares)
        _decrement(self._true, e)
        if e.op is smt.NOT:
            _decrement(self._false, e.args[0])

    def simplify(self, e: Expr) -> Expr:
        """TRUE or FALSE if the known facts decide ``e`` without a solver, else ``e``, maybe simplified."""
        if e in self._true:
            return TRUE
        op = e.op
        if op is smt.LITERAL:
            return FALSE if smt.not_(e) in self._true else e
        if e in self._false:
            return FALSE
        if self.derives_types and is_type_test(e) and follows(e, self._true, self.step):
            return TRUE
        if e.name or e.bound:
            return e
        self.step()
        if op is smt.NOT and e.args[0] in self._true:
            return FALSE
        if e.compares is not None:
            decided = self._bounds.decide(*e.compares)
            if decided is not None:
                return TRUE if decided else FALSE
        if op is smt.EQ:
            mirrored = smt.mirrored(e)
            if mirrored in self._true:
                return TRUE
            return FALSE if mirrored in self._false else e
        if op is smt.AND:
            return smt.conj([self.simplify(a) for a in e.args])
        if op is smt.OR:
            return smt.disj([self.simplify(a) for a in e.args])
        if op is smt.NOT:
            return smt.not_(self.simplify(e.args[0]))
        return e


class _Known(NamedTuple):
    """Known formulas with how often each was assumed; the same for negated formulas; and integer bounds."""

    known: dict[Expr, int]
    denied: dict[Expr, int]
    bounds: Bounds


class _Assumption:
    """The result of ``Knowledge.assuming``.  A class, because a generator would take twice the time."""

    __slots__ = ("_knowledge", "_parts")

    def __init__(self, knowledge: Knowledge, parts: tuple[Expr, ...]) -> None:
        self._knowledge: Final = knowledge
        self._parts: Final = parts

    def __enter__(self) -> None:
        self._knowledge.enter(self._parts)

    def __exit__(self, *exception: object) -> None:
        self._knowledge.leave(self._parts)


def _decrement(counts: dict[Expr, int], e: Expr) -> None:
    """Decrease the count of ``e``, and remove it at 0."""
    n = counts[e] - 1
    if n:
        counts[e] = n
    else:
        del counts[e]
