r"""Three-valued connectives.  Undefined means that TLA+ does not determine the value.

They are Kleene's strong connectives.  ``FALSE /\ e`` is FALSE for every value e, in the moderate and in the
liberal interpretation of the Boolean operators ("Specifying Systems", section 16.1.3).
"""

from collections.abc import Iterable

from tlaverify.models.evaluate.values import Truth, Undefined


def negate(a: Truth) -> Truth:
    return a if isinstance(a, Undefined) else not a


def both(a: Truth, b: Truth) -> Truth:
    return all_of((a, b))


def all_of(items: Iterable[Truth]) -> Truth:
    """Conjunction; stops at the first FALSE."""
    unknown: Undefined | None = None
    for item in items:
        if isinstance(item, Undefined):
            unknown = unknown or item
        elif not item:
            return False
    return True if unknown is None else unknown


def any_of(items: Iterable[Truth]) -> Truth:
    """Disjunction; stops at the first TRUE."""
    unknown: Undefined | None = None
    for item in items:
        if isinstance(item, Undefined):
            unknown = unknown or item
        elif item:
            return True
    return False if unknown is None else unknown
