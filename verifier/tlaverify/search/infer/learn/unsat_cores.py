"""The learner that builds clauses from the unsat cores of a CTI.

Most properties of a CTI's state are irrelevant to the lemma that its step falsifies. A clause that excludes
an irrelevant property needs further lemmas, so the search diverges. An unsat core has only relevant literals.

Source: Een, Mishchenko and Brayton, "Efficient implementation of property directed reachability" (2011).
"""

from itertools import combinations
from typing import Any, Final

from tlaverify.encodings.finite.circuit import Lit
from tlaverify.kernel.term import Apply, is_builtin
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.cti.oracle import CTI, CtiOracle
from tlaverify.search.infer.learn.cover import Refute
from tlaverify.search.infer.learn.generalise import Generaliser, make_refuter
from tlaverify.search.infer.learn.learner import SynthesisState
from tlaverify.search.infer.learn.set_cover import SetCover
from tlaverify.search.infer.samples.atoms import Atom
from tlaverify.search.infer.samples.sample import Sample, list_ones

_TRIES: Final = 2
"""The number of cores that are looked for among the same atoms.

The first is often not the shortest, but each costs many queries.
"""
_MAX_CORE_LITERALS: Final = 12
"""The largest number of literals in a core.  A larger one seldom shrinks to a clause."""
_MAX_LITERALS: Final = 7
"""The largest number of literals in a clause.  A longer one usually describes a single state."""
_MAX_VARIABLES: Final = 5
"""The ground instances of a lemma grow exponentially with its variables."""
_SHORT: Final = 2
"""The number of literals with which a clause is short enough to look for no other.

Hardly any lemma is shorter.
"""
_MAX_CLAUSES: Final = 8
"""The number of clauses from which lemmas are made.  Each is evaluated in all samples."""


class UnsatCores(SetCover, frozen=True, kw_only=True):
    """Falls back to set cover. A core may mention at most ``max_members`` single members of quorums."""

    max_members: int

    def propose_clauses(self, cti: CTI, state: SynthesisState, written: list[Lemma]) -> list[Lemma]:
        oracle, sample, row, generaliser = cti.oracle, cti.oracle.sample, cti.row, state.generaliser
        found: list[Lemma | None] = []
        if (harmless := oracle.encode_harmless(cti)) is not None:
            usable = sample.select_bits(lambda atom: atom.tier == 0 and atom.index not in state.misread)
            # instead of "not all members of Q are secondaries", a lemma names the member that is not one
            usable &= ~sample.select_bits(lambda atom: atom.quantified) | row
            clauses = self._find_clauses(cti, generaliser, harmless, usable)
            for clause in sorted(clauses, key=len)[:_MAX_CLAUSES]:
                for chosen in (clause, _strengthen(oracle, generaliser, row, clause, usable)):
                    found.append(generaliser.build_lemma(sample, row, chosen))
        return sorted(state.select_excluding(cti, found)) or super().propose_clauses(cti, state, written)

    def _find_clauses(
        self, cti: CTI, generaliser: Generaliser, harmless: Lit, usable: int
    ) -> list[tuple[int, ...]]:
        """Return clauses that negate a subset of an unsat core and hold in all samples.

        Cores that mention few single servers are tried first.  What is true of each quorum is true for any
        number of servers, but two servers are a quorum only if there are three.
        """
        oracle, sample, row = cti.oracle, cti.oracle.sample, cti.row
        unequal = sample.select_bits(_equates_parameter) & ~row  # x = 2 says more than x # 0
        members = _map_members(sample)
        found: dict[tuple[int, ...], None] = {}
        for count in range(self.max_members + 1):
            for named in combinations(members, count):
                allowed = usable
                for member, bits in members.items():
                    allowed &= usable if member in named else ~bits
                for some in (allowed & ~unequal, allowed):
                    for core in oracle.find_unsat_cores(harmless, row, some, _TRIES):
                        found.update(dict.fromkeys(_find_true_parts(generaliser, sample, row, core)))
            if found and min(map(len, found)) <= _SHORT:
                break
        return list(found)


def _is_lemma(sample: Sample, chosen: tuple[int, ...], refute: Refute) -> bool:
    """Whether a clause is short and holds in all samples."""
    return len(sample.collect_elements(chosen)) <= _MAX_VARIABLES and refute(chosen) is None


def _find_true_parts(generaliser: Generaliser, sample: Sample, row: int, core: int) -> list[tuple[int, ...]]:
    """Return the shortest subsets of the core whose generalised clauses hold in all samples."""
    literals, refute = list(list_ones(core)), make_refuter(generaliser, sample, row, core)
    if len(literals) > _MAX_CORE_LITERALS:
        return []
    for size in range(1, min(_MAX_LITERALS, len(literals)) + 1):
        if found := [chosen for chosen in combinations(literals, size) if _is_lemma(sample, chosen, refute)]:
            return found
    return []


def _strengthen(
    oracle: CtiOracle, generaliser: Generaliser, row: int, clause: tuple[int, ...], usable: int
) -> tuple[int, ...]:
    """Replace literals by weaker ones as long as the clause that denies them stays true.

    ``term[q] = 1`` for all members q of a quorum may become ``term[q] < 2``.  The stronger clause excludes
    more states, so that fewer lemmas are needed.
    """
    sample, typed = oracle.sample, oracle.typed
    holds = [c if row >> i & 1 else typed.all & ~c for i, c in enumerate(typed.columns)]
    choices = [i for i in list_ones(usable) if holds[i] != typed.all]
    choices.sort(key=lambda i: holds[i].bit_count(), reverse=True)
    todo, refute = list(clause), make_refuter(generaliser, sample, row, usable)
    while todo:
        old = todo.pop(0)
        rest = [x for x in clause if x != old]
        weaker = [i for i in choices if i not in clause and not holds[old] & ~holds[i]]
        elements = len(sample.collect_elements(clause))
        for new in weaker:
            chosen = (*rest, new)
            if holds[new] == holds[old] and len(sample.collect_elements(chosen)) >= elements:
                continue  # it says the same of no fewer elements
            if _is_lemma(sample, chosen, refute):
                clause, todo = chosen, rest
                break
    return clause


def _map_members(sample: Sample) -> dict[Any, int]:
    """Map each member of a quorum, such as a server, to the bits of the atoms that mention it."""
    everything = [e for atom in sample.atoms for sort in atom.sorts for e in sample.list_elements(sort)]
    inside = {e for whole in everything if isinstance(whole, frozenset) for e in whole}
    members = dict.fromkeys(e for e in everything if e in inside)
    return {e: sum(1 << i for i, (_, own) in enumerate(sample.ground) if e in own) for e in members}


def _equates_parameter(atom: Atom) -> bool:
    """Whether the atom compares a part of the state with a parameter: ``term[s] = t``."""
    last = unfold_head(atom.term, {})
    if is_builtin(last, "/\\"):
        last = last.args[-1]
    return is_builtin(last, "=") and any(isinstance(a, Apply) and a.op in atom.parameters for a in last.args)
