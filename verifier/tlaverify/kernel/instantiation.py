r"""The rule that replaces declared symbols by values: the NEW symbols of a schema, or a module's parameters.

A theorem holds for all values of its declared symbols.  But an expression is more than a value: it can change
from state to state, and an operator can read its argument in another state.  So the rule has side conditions:

1. Levels.  A variable gets at most a state function.  If a constant gets a value that is not constant, only
   terms of constant level are instantiated: they read that value in one state.
2. Leibniz.  An operator that may read its argument in another state is only applied to rigid arguments.
3. ENABLED.  ENABLED, WF, SF, ``\cdot`` and ``-+->`` quantify over the variables in other states.  They are
   instantiated only if their variables are replaced by different variables.

Source: L. Lamport, "Specifying Systems", sections 17.5.5 and 17.8; ADR 049.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from functools import cached_property
from typing import Final

from tlaverify.kernel.binders import eta, fresh, let, open_let, with_level
from tlaverify.kernel.declarations import declared_in, free_locals, is_closed, map_terms
from tlaverify.kernel.leibniz import is_leibniz_operator
from tlaverify.kernel.levels import Levels
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import map_children, substitute, subterms
from tlaverify.kernel.rigidity import is_rigid
from tlaverify.kernel.sequent import Definitions, New, Sequent
from tlaverify.kernel.shapes import is_variable
from tlaverify.kernel.substitution import require_fresh
from tlaverify.kernel.term import (
    Apply,
    Kind,
    Lambda,
    Let,
    LetDef,
    Level,
    Symbol,
    Term,
    builtin,
    is_builtin_of,
    ref,
)

BINDS_VARIABLES: Final = ("ENABLED", "WF_", "SF_", "\\cdot", "-+->")
"""The operators that quantify over the values of variables in other states."""


class NotInstantiable(Exception):
    """A side condition of the instantiation rule does not hold; the message says which."""


class Instantiation:
    """The replacement of declared symbols by ``values``.

    definitions  all definitions that the terms and the values use.
    variables    all variables that the terms may depend on, replaced or not.
    parameters   the parameters of ``I(p) == INSTANCE ...``: fresh variables, which may occur in the values.
    copy         for a defined symbol, the symbol of its instantiated definition; None if it keeps its
                 meaning.  A copy takes ``parameters`` before its own arguments.

    Raises NotInstantiable if a value does not fit its symbol.
    """

    def __init__(
        self,
        values: Mapping[Symbol, Term],
        definitions: Definitions,
        *,
        variables: Collection[Symbol] = (),
        parameters: Sequence[Symbol] = (),
        copy: Callable[[Symbol], Symbol | None] = lambda _: None,
    ) -> None:
        self._values, self._definitions, self._copy = values, definitions, copy
        self._parameters = tuple(map(eta, parameters))
        self._levels = Levels()
        self._holes = {symbol: self._hole(symbol, value) for symbol, value in values.items()}
        self._flexible = [s for s, v in values.items() if self._levels.of(v) > s.level]
        self._not_leibniz = {
            s for s, v in values.items() if isinstance(v, Lambda) and not is_leibniz_operator(v, definitions)
        }
        self.top_level: Final = max(map(self._levels.of, values.values()), default=Level.CONSTANT)
        self.renames_variables: Final = self._keeps_apart(variables)

    def _hole(self, symbol: Symbol, value: Term) -> Symbol:
        """Check the value of a symbol.  Returns a fresh variable that is rigid if the value is."""
        require_fresh(value.free)
        arity = len(value.params) if isinstance(value, Lambda) else 0
        if symbol.kind not in (Kind.CONSTANT, Kind.VARIABLE) or arity != symbol.arity:
            raise NotInstantiable(f"`{symbol.name}` cannot be replaced by this value")
        if any(map(is_closed, free_locals(value))):
            raise NotInstantiable(f"the value of `{symbol.name}` uses a NEW symbol outside its scope")
        level = self._levels.of(value)
        if symbol.kind is Kind.VARIABLE and level > Level.STATE:
            raise NotInstantiable(f"the value of the variable `{symbol.name}` is not a state function")
        return fresh(symbol.name, arity, rigid=level is Level.CONSTANT and all(v.rigid for v in value.free))

    def apply(self, term: Term) -> Term:
        """The instance of a term.  Raises NotInstantiable if a side condition does not hold."""
        if self._flexible and self._levels.of(term) is not Level.CONSTANT:
            name = self._flexible[0].name
            raise NotInstantiable(f"it is not constant, and the value of the constant `{name}` can change")
        return substitute(self._walk(term), {self._holes[s]: v for s, v in self._values.items()})

    def _walk(self, term: Term) -> Term:
        """The term with holes for the replaced symbols, and copies for the definitions that use them."""
        if isinstance(term, Let):
            return self._raise_levels(term, map_children(term, self._walk))
        if not isinstance(term, Apply):
            return map_children(term, self._walk)
        if not self.renames_variables:
            self._check_bound_variables(term)
        out = map_children(term, self._walk)
        assert isinstance(out, Apply)
        op = term.op
        if op in self._not_leibniz and not all(map(is_rigid, out.args)):
            raise NotInstantiable(f"the operator for `{op.name}` reads its argument in another state")
        if op in self._holes:
            return Apply(self._holes[op], out.args)
        copy = self._copy(op) if op.kind is Kind.DEFINED else None
        return out if copy is None else Apply(copy, (*self._parameters, *out.args))

    def _raise_levels(self, before: Let, after: Term) -> Term:
        """Give the operators of an instantiated LET an upper bound for their new levels."""
        if not isinstance(after, Let) or after is before:
            return after
        if all(d.symbol.level >= self.top_level for d in after.defs):
            return after
        defs, body = open_let(after)
        raised = []
        for d in defs:
            symbol = with_level(d.symbol, max(d.symbol.level, self.top_level))
            raised.append(LetDef(symbol, d.params, d.body, d.recursive))
        return let(raised, body)

    def _check_bound_variables(self, term: Apply) -> None:
        """Check the third side condition for the outermost operator of a term."""
        name = term.op.name.rstrip("_")
        if term.op in self.binding_operators:
            raise NotInstantiable(f"`{name}` has a parameter under ENABLED, WF or SF")
        if not is_builtin_of(term, BINDS_VARIABLES):
            return
        if not all(v.rigid for v in term.free):
            raise NotInstantiable(f"it has a parameter under {name}")
        symbols = symbols_in(term, self._definitions)
        for symbol in symbols:
            if symbol.kind is Kind.OPAQUE and symbol.level is not Level.CONSTANT:
                raise NotInstantiable(f"it has the NEW symbol `{symbol.name}` under {name}")
        if not self._keeps_apart([s for s in symbols if s.kind is Kind.VARIABLE]):
            raise NotInstantiable(f"its {name} cannot be written as a formula about the next state")

    def _keeps_apart(self, variables: Collection[Symbol]) -> bool:
        """Whether different variables replace these variables."""
        targets = {self._values.get(v, ref(v)) for v in variables}
        are_variables = all(is_variable(t) for t in targets)
        return are_variables and len(targets) == len(variables)

    @cached_property
    def binding_operators(self) -> frozenset[Symbol]:
        """The defined operators that may put an argument under one of ``BINDS_VARIABLES``."""
        found: set[Symbol] = set()
        left = [d for d in self._definitions.values() if d.params and d.symbol.level is not Level.CONSTANT]
        while more := [d.symbol for d in left if any(_binds(t, found) for t in subterms(d.body))]:
            found.update(more)
            left = [d for d in left if d.symbol not in found]
        return frozenset(found)

    def binds_parameter(self, term: Term) -> bool:
        """Whether the outermost operator may put a parameter under one of ``BINDS_VARIABLES``."""
        return _binds(term, self.binding_operators)


def _binds(term: Term, operators: Collection[Symbol]) -> bool:
    binds = is_builtin_of(term, BINDS_VARIABLES) or (isinstance(term, Apply) and term.op in operators)
    return binds and not all(v.rigid for v in term.free)


def instantiate_schema(schema: Sequent, values: Mapping[Symbol, Term], definitions: Definitions) -> Sequent:
    r"""A closed sequent with values for some constants that it declares.  It follows from the sequent.

    ``NEW c \in S`` becomes the assumption ``value \in S``.  Raises NotInstantiable.
    """
    own = {s for s in declared_in(schema) if is_closed(s) and s.kind is Kind.CONSTANT}
    if schema.boxed or not own.issuperset(values):
        raise NotInstantiable("only the NEW constants of a closed sequent can be replaced")
    instance = map_terms(schema, Instantiation(values, definitions).apply)
    assert isinstance(instance, Sequent)
    context: list[New | Term | Sequent] = []
    for element in instance.context:
        if not isinstance(element, New) or element.symbol not in values:
            context.append(element)
        elif element.domain is not None:
            context.append(builtin("\\in", values[element.symbol], element.domain))
    return Sequent(tuple(context), instance.goal)
