"""Drop the conjuncts that hold if each atom with only one polarity gets its favourable value.

A proof often cites more than it needs, such as the fairness of other actions.  Each such conjunct would
multiply the number of states.  Dropping them keeps satisfiability, because formulas are monotone in literals.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Final

from tlaverify.obligations.ptl import formula
from tlaverify.obligations.ptl.formula import FALSE, TRUE, Formula
from tlaverify.obligations.ptl.lasso import nodes

_BUILDERS: Final[dict[str, Callable[..., Formula]]] = {
    "not": formula.not_,
    "and": lambda *args: formula.conj(args),
    "or": lambda *args: formula.disj(args),
    "iff": formula.iff,
    "next": formula.next_,
    "always": formula.always,
    "eventually": formula.eventually,
    "until": formula.until,
}


def drop_satisfied(conjuncts: Sequence[Formula]) -> tuple[list[Formula], dict[str, bool]]:
    """The remaining conjuncts, and the values of atoms that turn their models into models of all."""
    left = list(conjuncts)
    values: dict[str, bool] = {}
    while True:
        whole = Formula("and", tuple(left))
        values |= _pure_atoms(whole)
        simplified = _substitute(whole, values)
        kept = [f for f in left if simplified[f] != TRUE]
        if len(kept) == len(left):
            return left, values
        left = kept


def _pure_atoms(f: Formula) -> dict[str, bool]:
    """The atoms that only occur in one polarity, each with the value that makes its occurrences true."""
    polarities: dict[Formula, set[bool]] = {f: {True}}
    for node in reversed(list(nodes(f))):  # parents first
        inner = polarities[node]
        if node.op == "iff":
            inner = {True, False}
        elif node.op == "not":
            inner = {not polarity for polarity in inner}
        for arg in node.args:
            polarities.setdefault(arg, set()).update(inner)
    return {n.name: True in found for n, found in polarities.items() if n.op == "atom" and len(found) == 1}


def _substitute(f: Formula, values: Mapping[str, bool]) -> dict[Formula, Formula]:
    """Each subformula, simplified for these values of atoms."""
    new: dict[Formula, Formula] = {}
    for node in nodes(f):
        if node.name in values:
            new[node] = TRUE if values[node.name] else FALSE
        elif node.args:
            new[node] = _BUILDERS[node.op](*(new[a] for a in node.args))
        else:
            new[node] = node
    return new
