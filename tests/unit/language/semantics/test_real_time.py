"""Module RealTime, whose operators are given actions."""

from collections.abc import Callable

from tlaverify.kernel.term import Level
from tlaverify.language.semantics.program import Program


def test_bounds_on_an_action(load: Callable[..., Program]) -> None:
    program = load(
        "VARIABLE x\nAct == x' = x + 1\n"
        "Spec == [][Act]_x /\\ RTnow(x) /\\ RTBound(Act, x, 1, 2) /\\ RTBound(x' = x, <<x>>, 0, 5)\n"
        "VARIABLE clock\nRT == INSTANCE RealTime WITH now <- clock\n"
        "Bound(A) == RT!RTBound(A, x, 1, 2)",
        extends="RealTime",
    )
    levels = {s.name: s.level for s in program.main.scope.definitions}
    assert levels["Spec"] is Level.TEMPORAL and levels["RTBound"] is Level.TEMPORAL
