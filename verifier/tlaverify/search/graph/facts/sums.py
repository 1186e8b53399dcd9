"""Theorems about a RECURSIVE sum, with proofs by induction: its value, and its change in a step.

The steps of an invariance proof cite these theorems and leave the recursive definition folded. The theorems
have their own hypotheses (a finite range, integer summands), so their proofs need no invariant.

A sum over a set or a number changes by the changes of its summands, if at most two of them change. A sum over
a sequence changes by the summand of the element that is appended or removed.

``sum_proofs/`` has the TLA+ text for each kind of range. In that text, ``Total(T)`` is the sum over T,
``Term(i)`` is the summand, ``Range`` is the specification's range, ``Elements`` is the type of a sequence's
elements, and ``Recursion`` lists the definitions that one step of the recursion needs.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Iterator
from functools import cache
from importlib.resources import files
from typing import Final

from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.template import template_units
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import Kind, Symbol, Term, free_name, is_builtin, ref
from tlaverify.search.infer.problem.problem import Problem
from tlaverify.search.infer.problem.sums import INDEX, RecursiveSum, sums_in
from tlaverify.search.infer.problem.type_structure import TypeStructure

SUMS: Final = "sums"
"""Among the facts of a step, stands for the theorems about all sums of the proof."""

_LIBRARIES: Final = {
    "set": "FiniteSetTheorems",
    "number": "NaturalsInduction",
    "sequence": "SequenceTheorems",
}
_UNFOLDED: Final = ("Total", "Term", "Range", "Summable", "Bounds")
_DEFINED: Final = (
    *_UNFOLDED,
    "Elements",
    "Part",
    "Split",
    "Induction",
    "Value",
    "Frame",
    "Difference",
    "Change",
)
_BOUND: Final = "PSTUabinqx"


class SumTheorems:
    """The definitions and theorems about one sum.

    prefix    begins their names.
    elements  the type of the elements, for a sum over a sequence.
    taken     the names that the module has.
    """

    def __init__(self, sum_: RecursiveSum, prefix: str, elements: Term | None, taken: Container[str]) -> None:
        self.sum, self.library, self._elements = sum_, _LIBRARIES[sum_.over], elements
        preferred = {name: prefix + name for name in _DEFINED} | {name: name for name in _BOUND}
        self._names = {old: free_name(new, taken.__contains__, first=2) for old, new in preferred.items()}

    @property
    def value(self) -> str:
        """The name of the theorem about the sum in one state."""
        return self._names["Value"]

    @property
    def change(self) -> str:
        """The name of the theorem about the sum in a step."""
        return self._names["Change"]

    @property
    def definitions(self) -> tuple[str, ...]:
        """The definitions that a step needs with the theorems."""
        return tuple(self._names[n] for n in (*_UNFOLDED, "Part" if self._elements is None else "Elements"))

    def units(self, write: Callable[[Term], str], recursion: Iterable[str]) -> Iterator[ModuleUnit]:
        """Yield the definitions and theorems. ``recursion`` names the definitions of the recursive step."""
        names, sum_ = self._names | {"Recursion": ", ".join(recursion)}, self.sum
        over, index = (ref(Symbol(names[name], Kind.CONSTANT, scope="draft")) for name in "Ti")
        yield ModuleUnit("", f"{names['Total']}({names['T']})", write(sum_.at(over)))
        yield ModuleUnit(
            "", f"{names['Term']}({names['i']})", write(substitute(sum_.summand, {INDEX: index}))
        )
        yield ModuleUnit("", names["Range"], write(sum_.range))
        if self._elements is not None:
            yield ModuleUnit("", names["Elements"], write(self._elements))
        yield from template_units(_template(sum_.over), names)


def sum_theorems(problem: Problem, formulas: Iterable[Term], taken: Container[str]) -> list[SumTheorems]:
    """The theorems about each sum that the formulas mention, unless its sequence has no known type."""
    structure = TypeStructure(problem.system.definitions)
    found: list[SumTheorems] = []
    prefixes: set[str] = set()
    for sum_ in sums_in(formulas, problem.system.definitions):
        elements = None
        if sum_.over == "sequence":
            types = (
                structure.unfolded(t)
                for p, t in structure.state_parts(problem.typing.types)
                if p.term == sum_.range
            )
            if (elements := next((t.args[0] for t in types if is_builtin(t, "Seq")), None)) is None:
                continue
        prefixes.add(prefix := free_name(sum_.call.op.name, prefixes.__contains__, first=2))
        found.append(SumTheorems(sum_, prefix, elements, taken))
    return found


@cache
def _template(over: str) -> str:
    return (files(__package__) / "sum_proofs" / f"{over}.txt").read_text(encoding="utf-8")
