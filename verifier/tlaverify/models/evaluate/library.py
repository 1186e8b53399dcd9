"""Native implementations of standard operators whose TLA+ definitions are not executable.

The key is the defining module and the name.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.lazy import INT, NAT, REAL, STRING
from tlaverify.models.evaluate.values import Result, Undefined, Value, boolean, to_text
from tlaverify.models.evaluate.work import Work


def _is_finite(args: tuple[Value, ...], work: Work) -> Result:
    s = args[0]
    if isinstance(s, frozenset) or not isinstance(compare.elements(s, work), Undefined):
        return boolean(True)
    return boolean(False) if s in (NAT, INT, REAL, STRING) else Undefined(f"IsFiniteSet({to_text(s)})")


def _cardinality(args: tuple[Value, ...], work: Work) -> Result:
    return compare.size(args[0], work)


NATIVE: Final[dict[tuple[str, str], Callable[[tuple[Value, ...], Work], Result]]] = {
    ("FiniteSets", "IsFiniteSet"): _is_finite,
    ("FiniteSets", "Cardinality"): _cardinality,
}
