"""Find lemmas that exclude what makes a step go wrong, not just any oddity of the state before it.

The state of a counterexample to induction has many properties, and most of them have nothing to do with the
lemma that the step breaks.  A lemma that excludes one of these needs other lemmas in turn, and the search
does not come to an end.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from itertools import combinations
from typing import Any, Final

from tlaverify.encodings.finite.circuit import Lit
from tlaverify.infer.clauses.lemma import Lemma
from tlaverify.infer.cti.oracle import CtiOracle
from tlaverify.infer.learn.generalise import Generaliser
from tlaverify.infer.problem.atoms import Atom
from tlaverify.infer.samples.sample import Sample, ones
from tlaverify.kernel.term import Apply, is_builtin
from tlaverify.states.explore import State
from tlaverify.systems.opened import opened

_TRIES: Final = 2
"""The number of causes that are looked for among the same atoms."""
_MAX_NAMED: Final = 2
"""The largest number of single members, such as servers, that a cause may mention."""
_MAX_CORE_LITERALS: Final = 12
"""The largest number of literals in a cause."""
_MAX_LITERALS: Final = 7
"""The largest number of literals in a clause."""
_MAX_VARIABLES: Final = 5
_SHORT: Final = 2
"""The number of literals with which a clause is short enough to look for no other."""
_MAX_CLAUSES: Final = 8
"""The number of clauses from which lemmas are made."""


def lemmas_from_causes(
    where: CtiOracle, state: State, target: Lemma | None, generaliser: Generaliser, misread: set[int]
) -> list[Lemma]:
    """Lemmas that exclude the last state found, whose step breaks ``target``, because of what breaks it.

    misread  atoms that must not occur in lemmas.
    """
    sample = where.sample
    row = sample.row(state)
    fault = where.fault(state, target)
    if fault is None:
        return []
    usable = _bits(sample, lambda atom: atom.tier == 0 and atom.index not in misread)
    # instead of "not all members of Q are secondaries", a lemma says which member is none
    usable &= ~_bits(sample, lambda atom: atom.quantified) | row
    clauses = _clauses(where, generaliser, fault, row, usable)
    found: dict[Lemma, None] = {}
    for clause in sorted(clauses, key=len)[:_MAX_CLAUSES]:
        for chosen in (clause, _strongest(where, generaliser, row, clause, usable)):
            lemma = generaliser.lemma(sample, row, chosen)
            if lemma is not None and lemma.excludes(sample, row):
                found[lemma] = None
    return sorted(found, key=lambda x: x.weight)


def _clauses(
    where: CtiOracle, generaliser: Generaliser, fault: Lit, row: int, usable: int
) -> list[tuple[int, ...]]:
    """True clauses that deny literals of a cause.

    Causes that mention few single servers are tried first.  What is true of each quorum is true for any
    number of servers, but two servers are a quorum only if there are three.
    """
    sample = where.sample
    unequal = _bits(sample, lambda atom: _compares(atom, "=")) & ~row  # x = 2 says more than x # 0
    members = _members(sample)
    found: dict[tuple[int, ...], None] = {}
    for count in range(_MAX_NAMED + 1):
        for named in combinations(members, count):
            allowed = usable
            for member, bits in members.items():
                allowed &= usable if member in named else ~bits
            for some in (allowed & ~unequal, allowed):
                for cause in where.causes(fault, row, some, _TRIES):
                    found.update(dict.fromkeys(_true_parts(generaliser, sample, row, cause)))
        if found and min(map(len, found)) <= _SHORT:
            break
    return list(found)


def _true_parts(generaliser: Generaliser, sample: Sample, row: int, cause: int) -> list[tuple[int, ...]]:
    """The shortest clauses that deny some literals of the cause and are true of all elements.

    A clause can be true of the elements in the cause only because one of them is special, such as the least
    number.  Other elements then refute it, and each such refutation also rules out other clauses.
    """
    literals = list(ones(cause))
    if len(literals) > _MAX_CORE_LITERALS:
        return []
    refuted: list[frozenset[int]] = []
    for size in range(1, min(_MAX_LITERALS, len(literals)) + 1):
        found = []
        for chosen in combinations(literals, size):
            if not _is_short(sample, chosen) or any(known.issuperset(chosen) for known in refuted):
                continue
            against = generaliser.refutation(sample, row, chosen, literals)
            if against is None:
                found.append(chosen)
            else:
                refuted.append(against)
        if found:
            return found
    return []


def _strongest(
    where: CtiOracle, generaliser: Generaliser, row: int, clause: tuple[int, ...], usable: int
) -> tuple[int, ...]:
    """Replace literals by weaker ones as long as the clause that denies them stays true.

    ``term[q] = 1`` for all members q of a quorum may become ``term[q] < 2``.  The stronger clause excludes
    more states, so that fewer lemmas are needed.
    """
    sample, typed = where.sample, where.typed
    holds = [c if row >> i & 1 else typed.all & ~c for i, c in enumerate(typed.columns)]
    choices = [i for i in ones(usable) if holds[i] != typed.all]
    choices.sort(key=lambda i: holds[i].bit_count(), reverse=True)
    refuted: list[frozenset[int]] = []
    todo = list(clause)
    while todo:
        old = todo.pop(0)
        rest = [x for x in clause if x != old]
        weaker = [i for i in choices if i not in clause and not holds[old] & ~holds[i]]
        elements = _elements(sample, clause)
        for new in weaker:
            chosen = (*rest, new)
            if holds[new] == holds[old] and _elements(sample, chosen) >= elements:
                continue  # it says the same of no fewer elements
            if not _is_short(sample, chosen) or any(known.issuperset(chosen) for known in refuted):
                continue
            against = generaliser.refutation(sample, row, chosen, [*rest, *weaker])
            if against is None:
                clause = chosen
                todo = [x for x in clause if x != new]
                break
            refuted.append(against)
    return clause


def _is_short(sample: Sample, clause: Iterable[int]) -> bool:
    """Whether the atoms mention few enough elements."""
    return _elements(sample, clause) <= _MAX_VARIABLES


def _elements(sample: Sample, clause: Iterable[int]) -> int:
    """The number of elements that the atoms mention."""
    ground = (sample.ground[bit] for bit in clause)
    return len({e for atom, own in ground for e in zip(own, atom.sorts, strict=True)})


def _members(sample: Sample) -> dict[Any, int]:
    """The elements of all sets that are elements themselves, such as the servers of quorums; each with the
    atoms that mention it."""
    everything = [e for sort in sample.sorts for e in sample.elements(sort)]
    inside = {e for whole in everything if isinstance(whole, frozenset) for e in whole}
    out = {e: 0 for e in everything if e in inside}
    for i, (_, elements) in enumerate(sample.ground):
        for element in elements:
            if element in out:
                out[element] |= 1 << i
    return out


def _bits(sample: Sample, chosen: Callable[[Atom], bool]) -> int:
    """The ground instances of the chosen atoms."""
    known: dict[int, bool] = {}
    out = 0
    for i, (atom, _) in enumerate(sample.ground):
        if atom.index not in known:
            known[atom.index] = chosen(atom)
        out |= known[atom.index] << i
    return out


def _compares(atom: Atom, relation: str) -> bool:
    """Whether the atom compares a part of the state with a parameter: ``term[s] = t``."""
    last = opened(atom.term, {})
    if is_builtin(last, "/\\"):
        last = last.args[-1]
    return is_builtin(last, relation) and any(
        isinstance(a, Apply) and a.op in atom.parameters for a in last.args
    )
