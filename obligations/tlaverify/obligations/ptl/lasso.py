"""Ultimately periodic words ("lassos"), and the truth values of formulas on them."""

from __future__ import annotations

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


def truth_table(f: Formula, lasso: Lasso) -> dict[Formula, list[bool]]:
    """The truth value of every subformula at each position of the lasso."""
    word = lasso.prefix + lasso.loop
    start, n = len(lasso.prefix), len(word)
    after = [*range(1, n), start]
    table: dict[Formula, list[bool]] = {}
    for node in nodes(f):
        rows = [table[a] for a in node.args]
        if node.op == "atom":
            row = [bool(v.get(node.name, False)) for v in word]
        elif node.op in ("true", "false"):
            row = [node.op == "true"] * n
        elif node.op == "not":
            row = [not v for v in rows[0]]
        elif node.op == "and":
            row = [all(r[i] for r in rows) for i in range(n)]
        elif node.op == "or":
            row = [any(r[i] for r in rows) for i in range(n)]
        elif node.op == "iff":
            row = [rows[0][i] == rows[1][i] for i in range(n)]
        elif node.op == "next":
            row = [rows[0][after[i]] for i in range(n)]
        else:
            row = _fixpoint(node.op, rows, after)
        table[node] = row
    return table


def _fixpoint(op: str, rows: list[list[bool]], after: list[int]) -> list[bool]:
    """The greatest solution of the unfolding for always; the least one for eventually and until."""
    n = len(after)
    row = [op == "always"] * n
    while True:
        if op == "always":
            new = [rows[0][i] and row[after[i]] for i in range(n)]
        elif op == "eventually":
            new = [rows[0][i] or row[after[i]] for i in range(n)]
        else:
            new = [rows[1][i] or (rows[0][i] and row[after[i]]) for i in range(n)]
        if new == row:
            return row
        row = new


def holds(f: Formula, lasso: Lasso) -> bool:
    """Whether the formula is true at the lasso's first position."""
    return truth_table(f, lasso)[f][0]
