"""The Python names and expressions that stand for a module's symbols in generated code."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Final

from msgspec import Struct

from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import LetDef, Symbol
from tlaverify.models.evaluate.kinds import Kind

SIMPLE: Final = frozenset({"int", "str", "Boolean", "Model"})


def kind_name(values: Iterable[object]) -> str:
    """The common type of the objects, as for ``Var.kind``."""
    names = {type(v).__name__ for v in values}
    if len(names) == 1 and names <= SIMPLE:
        return names.pop()
    return "" if "int" in names or not names else "other"


@dataclass(frozen=True, slots=True)
class Var:
    """The Python variable for a bound variable.

    raw     whether its value can be a lazy set or function.
    delayed  whether it must be called to get its value (``computed.Delayed``).
    harmless  whether that may happen although the value is not needed (``TermCompiler.is_harmless``).
    entries  whether it is a ``computed.DelayedFunction``, whose entries can be computed one by one.
    truth   whether its value is Python's True or False; for an operator, whether its results are.
    kind    ``int``, ``str``, ``Boolean`` or ``Model`` if its value is known to have this type.  ``other`` if
            it is known not to be an integer, so that a function applied to it is not a sequence.  Else empty.
    of      the kind that all its possible values have (``evaluate.kinds``), if known.
    length  the number of components, if its value is known to be a tuple with that many; else 0.
    params  for an operator: for each parameter, whether its argument is passed as a ``Delayed``.
    let     for a symbol defined by LET: the definition, and the variables in whose scope it stands.
    entry   in a loop over ``DOMAIN f``: the source of f, and the Python variable for its value at this one.
    """

    text: str
    raw: bool = False
    delayed: bool = False
    harmless: bool = False
    entries: bool = False
    truth: bool = False
    kind: str = ""
    of: Kind | None = None
    length: int = 0
    params: tuple[bool, ...] = ()
    let: tuple[LetDef, Mapping[Symbol, Var]] | None = field(default=None, compare=False, repr=False)
    entry: tuple[str, str] | None = None

    def named(self, text: str) -> Var:
        return replace(self, text=text, entry=None)

    @property
    def code(self) -> str:
        """The expression for its value."""
        return f"{self.text}()" if self.delayed else self.text


class StateView(Struct, frozen=True):
    """A state in generated code.

    codes  the expression for each variable's value; None if it has no value yet.
    text   the expression for the whole state.
    assigned  the Python variables that an action has assigned.
    tracked   whether these may hold a ``tracking.CellChange`` in place of a value.
    """

    codes: Mapping[Symbol, str | None]
    text: str
    assigned: Mapping[Symbol, str] = {}
    tracked: bool = False

    @staticmethod
    def of(name: str, variables: Iterable[Symbol]) -> StateView:
        """The state stored in the Python variable ``name``."""
        return StateView({v: f"{name}[{i}]" for i, v in enumerate(variables)}, name)

    def with_value(self, variable: Symbol, code: str) -> StateView:
        """The state after the variable has got a value."""
        value = f"S.after({code}, {[*self.codes].index(variable)})" if self.tracked else code
        new = replace(self, codes={**self.codes, variable: value}, assigned={**self.assigned, variable: code})
        return replace(new, text=f"TrackedSuccessor(S, {new.row})" if self.tracked else new.row)

    @property
    def row(self) -> str:
        """The tuple of all that was assigned, with None for the other variables."""
        return f"({' '.join(f'{self.assigned.get(v)},' for v in self.codes)})"

    @property
    def known(self) -> frozenset[Symbol]:
        """The variables with a value."""
        return frozenset(v for v, code in self.codes.items() if code is not None)


class CodeScope(Struct, frozen=True):
    """The scope of generated code: the current state, the next state or None, and the bound variables.

    is_message  whether the value is only printed.
    """

    now: StateView
    after: StateView | None = None
    bound: Mapping[Symbol, Var] = {}
    is_message: bool = False

    def binding(self, names: Mapping[Symbol, Var]) -> CodeScope:
        """The scope with more bound variables."""
        return replace(self, bound={**self.bound, **names})
