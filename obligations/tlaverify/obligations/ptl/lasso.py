"""Ultimately periodic words ("lassos"), which are the models of temporal formulas."""

from collections.abc import Iterator, Mapping

from msgspec import Struct

from tlaverify.obligations.ptl.formula import Formula

Valuation = Mapping[str, bool]


class Lasso(Struct, frozen=True):
    """The word that begins with ``prefix`` and then repeats ``loop``, which is not empty, forever.

    Atoms that are missing in a valuation are false.
    """

    prefix: tuple[Valuation, ...]
    loop: tuple[Valuation, ...]


def nodes(f: Formula) -> Iterator[Formula]:
    """The distinct subformulas, each after its arguments."""
    done: set[Formula] = set()
    stack: list[tuple[Formula, bool]] = [(f, False)]
    while stack:
        node, ready = stack.pop()
        if node in done:
            continue
        if ready:
            done.add(node)
            yield node
        else:
            stack.append((node, True))
            stack.extend((a, False) for a in reversed(node.args) if a not in done)
