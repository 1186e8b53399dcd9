r"""Extract constraints on single constants from the ASSUMEs: ``Mode \in {"fast", "safe"}``, ``Max > 9``."""

from collections.abc import Iterator, Mapping
from typing import Final

from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import all_subterms
from tlaverify.kernel.term import Apply, Kind, Num, Symbol, Term, is_builtin, is_builtin_of, ref
from tlaverify.models.evaluate.evaluate import Interpretation, evaluate, truth
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import ORDER, Boolean, Model, Undefined, Value, is_lazy
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts

_MAX_STEPS: Final = 30_000
"""The largest number of steps for one evaluation."""
_MAX_SUBSETS: Final = 10
"""The subsets of larger sets are not tried."""

Constants = Mapping[Symbol, Value]


class AssumedConstraints:
    """The conjuncts of the ASSUMEs, with the constants that they mention."""

    def __init__(self, system: TransitionSystem) -> None:
        self._system = system
        self._parts: Final[list[tuple[Term, frozenset[Symbol]]]] = [
            (part, self.constants_in(part))
            for s in system.assumed
            for part in all_conjuncts(s, system.definitions)
        ]

    def constants_in(self, term: Term) -> frozenset[Symbol]:
        """The declared constants that the term mentions, directly or through definitions."""
        return frozenset(s for s in symbols_in(term, self._system.definitions) if s.kind is Kind.CONSTANT)

    def verdicts(self, new: Symbol, chosen: Constants) -> Iterator[bool | None]:
        """Evaluate the conjuncts that mention the new constant and only constants with values.

        Yields None for a conjunct whose truth is unknown.
        """
        for part, constants in self._parts:
            if new in constants and constants <= chosen.keys():
                found = truth(part, self._meaning(chosen))
                yield None if isinstance(found, Undefined) else found

    def value(self, term: Term, chosen: Constants) -> Value | None:
        """The value of a constant term; None if it is undefined or unknown."""
        if not self.constants_in(term) <= chosen.keys():
            return None
        found = evaluate(term, self._meaning(chosen))
        return None if isinstance(found, Undefined) else tabulate(found)

    def _meaning(self, chosen: Constants) -> Interpretation:
        return Interpretation(dict(chosen), definitions=self._system.definitions, steps=_MAX_STEPS)

    def among(self, symbol: Symbol, chosen: Constants) -> list[Value] | None:
        r"""Return the values that an ASSUME ``c = e`` or ``c \in S`` allows for c, or None."""
        for part, _ in self._parts:
            if not isinstance(part, Apply) or not part.args or ref(symbol) not in part.args[:2]:
                continue
            if is_builtin(part, "="):
                other = part.args[part.args[0] == ref(symbol)]
                value = self.value(other, chosen)
                if value is not None:
                    return [] if is_lazy(value) else [value]  # no instance has an infinite constant
            elif is_builtin(part, "\\in") and part.args[0] == ref(symbol):
                whole = part.args[1]
                if is_builtin(whole, "SUBSET"):
                    continue
                found = self.value(whole, chosen)
                if isinstance(found, frozenset) and not any(map(_has_parts, found)):
                    return list(ORDER.sorted(found))
        return None

    def subsets(self, symbol: Symbol, chosen: Constants) -> Iterator[Value]:
        r"""The subsets of S, largest first, for an ASSUME ``c \subseteq S`` with a constant-free S."""
        for part, _ in self._parts:
            whole = _superset(part, symbol)
            if whole is None or self.constants_in(whole):
                continue
            found = self.value(whole, chosen)
            if isinstance(found, frozenset) and len(found) <= _MAX_SUBSETS:
                items = ORDER.sorted(found)
                chosen_by = sorted(range(1 << len(items)), key=lambda n: -n.bit_count())
                yield from (frozenset(e for i, e in enumerate(items) if n >> i & 1) for n in chosen_by)

    def proper_subsets(self, symbol: Symbol, chosen: Constants) -> Iterator[Value]:
        r"""A nonempty subset of each size, for an ASSUME such as ``Faulty \subseteq Proc``."""
        for part, _ in self._parts:
            whole = _superset(part, symbol)
            if whole and isinstance(found := self.value(whole, chosen), frozenset):
                items = ORDER.sorted(found)[:_MAX_SUBSETS]
                yield from (frozenset(items[:size]) for size in range(1, len(items)))

    def is_typed(self, symbol: Symbol) -> bool:
        """Whether an ASSUME says which set the constant is an element or a subset of."""
        parts = (part for part, _ in self._parts if is_builtin_of(part, ("\\in", "\\subseteq")))
        return any(part.args[0] == ref(symbol) for part in parts)

    def related(self, symbol: Symbol) -> set[Symbol]:
        """The other constants that occur in an ASSUME together with this one."""
        return {c for _, constants in self._parts if symbol in constants for c in constants} - {symbol}

    def numerals(self, symbol: Symbol) -> list[int]:
        """The numbers that occur in ASSUMEs about the constant."""
        parts = (part for part, constants in self._parts if symbol in constants)
        return sorted({term.value for term in all_subterms(parts) if isinstance(term, Num)})


def _superset(part: Term, symbol: Symbol) -> Term | None:
    r"""The set S if the formula is ``c \subseteq S`` or ``c \in SUBSET S``."""
    if not isinstance(part, Apply) or not part.args or part.args[0] != ref(symbol):
        return None
    if is_builtin(part, "\\subseteq"):
        return part.args[1]
    whole = part.args[1] if is_builtin(part, "\\in") else None
    return whole.args[0] if is_builtin(whole, "SUBSET") else None


def _has_parts(value: Value) -> bool:
    """Whether the value is a set or function.  There are often too many of these to try them all."""
    return not isinstance(value, Boolean | int | Model | str)
