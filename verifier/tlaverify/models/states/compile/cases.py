"""Translate CASE."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from tlaverify.kernel.term import Apply, Term

if TYPE_CHECKING:
    from tlaverify.models.states.compile.expressions import TermCompiler


def is_guard(case: Apply, index: int) -> bool:
    """Whether this argument of a CASE is the test of an arm, not a value."""
    return index % 2 == 0 and index + 1 < len(case.args)


def cases(w: TermCompiler, args: tuple[Term, ...], parts: Sequence[str]) -> str:
    """A CASE from its translated parts: pairs of a test and a value, then perhaps the value for OTHER."""
    if not w.facts.exclusive(args[: len(args) // 2 * 2 : 2]):
        return f"case({', '.join(f'lambda: {p}' for p in parts)})"
    arms = (f"{value} if {test} else " for test, value in zip(parts[::2], parts[1::2], strict=False))
    other = parts[-1] if len(parts) % 2 else "no_case()"
    return f"({''.join(arms)}{other})"
