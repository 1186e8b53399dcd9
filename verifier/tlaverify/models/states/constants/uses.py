"""Analyse how a specification uses its constants, to guess their intended values."""

from collections.abc import Iterator, Mapping
from typing import Final

from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import all_subterms, children, subterms
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.shapes import is_call
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Level,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.systems.system import TransitionSystem

_OPAQUE_ARGUMENTS: Final[Mapping[str, tuple[int, ...]]] = {
    "=": (0, 1),
    "\\in": (0,),
    "IF": (1, 2),
    "EXCEPT": (2,),
    "Append": (1,),
    ":>": (0, 1),
}
"""For each operator, the positions of the arguments that it only compares or stores."""
_SELECTIONS: Final = ("\\in", "\\cap", "\\")
_CONTAINERS: Final = frozenset({"{}", "<<>>", "REC", "CASE"})


class Uses:
    """The uses of constants in the modules outside the library."""

    def __init__(self, system: TransitionSystem) -> None:
        self._own: Final = system.own
        self._assumed: Final = symbols_in(conjunction([*system.assumed]), system.own)
        defined = (definition.body for definition in self._own.values())
        self._bodies: Final = [system.init, system.next, *system.assumed, *defined]
        self._parameters: Final[dict[Symbol, frozenset[int]]] = {}
        self._calculated: Final = frozenset(s for body in self._bodies for s in self._typed_uses(body))

    def is_argument(self, symbol: Symbol) -> bool:
        """Whether the constant occurs as an argument of a function."""
        stepwise = (d.body for d in self._own.values() if d.symbol.level is not Level.CONSTANT)
        return any(
            isinstance(t, Apply) and t.op.name in ("APPLY", "EXCEPT") and t.args[1] == ref(symbol)
            for t in all_subterms(stepwise)
        )

    def is_beside(self, symbol: Symbol) -> bool:
        r"""Whether the constant is added to a set that does not contain it, as in ``Nat \cup {NoTime}``."""
        single = builtin("{}", ref(symbol))
        return any(is_builtin(t, "\\cup") and single in t.args for t in all_subterms(self._bodies))

    def is_only_tested(self, symbol: Symbol) -> bool:
        r"""Whether the constant is a set that only selects among other values, as in ``x \in Exempt``."""
        terms = list(all_subterms(self._bodies))
        tests = [term for term in terms if is_builtin_of(term, _SELECTIONS) and term.args[1] == ref(symbol)]
        uses = [term for term in terms if ref(symbol) in children(term)]
        # An ASSUME may demand an element of its own, as in ``Root \in Admin``.
        return bool(tests) and len(tests) == len(uses) and symbol not in self._assumed

    def is_only_compared(self, symbol: Symbol) -> bool:
        """Whether the constant is only stored and compared with other values."""
        return symbol not in self._calculated

    def _typed_uses(self, body: Term) -> Iterator[Symbol]:
        """The symbols in type-specific positions, where a number, set, function or formula is required."""
        for term in subterms(body):
            found: list[Term] = []
            if isinstance(term, Bind):
                found = term.domains
                if term.binder not in (Binder.FUNCTION, Binder.MAP):
                    found.append(term.body)
            elif isinstance(term, Apply) and term.op.kind is Kind.BUILTIN:
                if term.op.name not in _CONTAINERS:
                    kept = _OPAQUE_ARGUMENTS.get(term.op.name, ())
                    found = [a for i, a in enumerate(term.args) if i not in kept]
            elif isinstance(term, Apply) and term.op in self._own:
                places = self._typed_parameters(self._own[term.op])
                found = [a for i, a in enumerate(term.args) if i in places]
            elif is_call(term):
                found = list(term.args)
            yield from (t.op for t in found if isinstance(t, Apply) and not t.args)

    def _typed_parameters(self, definition: Definition) -> frozenset[int]:
        """The indices of the parameters that the body uses in a type-specific position."""
        known = self._parameters.get(definition.symbol)
        if known is None:
            self._parameters[definition.symbol] = frozenset()  # provisional result for recursive occurrences
            inside = set(self._typed_uses(definition.body))
            known = frozenset(i for i, p in enumerate(definition.params) if p in inside)
            self._parameters[definition.symbol] = known
        return known
