"""Infer the sorts of declared symbols by unification.

TLA+ is untyped, so the result is a heuristic.  It is only used to choose values for symbols.  If a term is
used with two different sorts, the first one counts.
"""

from collections.abc import Callable, Container, Iterable, Mapping
from typing import Final

from tlaverify.kernel.operators import OPERATORS, PREDICATES
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Lambda, Let, Num, Str, Symbol, Term

_MAX_INLINED_TERMS: Final = 200_000
"""After this many terms, each definition is analysed once instead of once for each use."""


class Sort:
    r"""A sort: ``shape`` is "set", "integer", "function" and so on, or "" if it is unknown.

    parts    the sorts of the elements of a set, of the arguments and values of a function, or of the
             components of a tuple.
    fields   the sorts of the fields of a record.
    counted  whether numbers of this sort are compared by ``<`` or used in calculations.  Others may stand for
             elements of any sort, as in ``1..2 \cup Car``.
    mixed    whether it is used with different shapes, as a value for "none" often is.
    labels   the strings of this sort that the terms mention.
    numerals  likewise, the numbers.
    """

    __slots__ = ("_same", "counted", "fields", "labels", "mixed", "numerals", "parts", "shape")

    def __init__(self, shape: str = "", *parts: Sort, fields: Mapping[str, Sort] | None = None) -> None:
        self.shape = shape
        self.parts = parts
        self.fields = dict(fields or {})
        self.counted = False
        self.mixed = False
        self.labels: frozenset[str] = frozenset()
        self.numerals: frozenset[int] = frozenset()
        self._same: Sort | None = None

    @property
    def representative(self) -> Sort:
        """The representative of all sorts that are unified with this one."""
        while self._same is not None:
            self = self._same
        return self

    def unify(self, other: Sort) -> Sort:
        """Unify the two sorts; contradictions are ignored."""
        a, b = self.representative, other.representative
        if a is b:
            return a
        # The sort that says more comes first.
        if not a.shape or (a.shape == "function" and b.shape in ("tuple", "record")):
            a, b = b, a
        if not b.shape:
            if a._holds(b, 8):  # x = a and x = S \ {a}: x has values of two kinds
                b.mixed = True
            else:
                b._same = a
                a.mixed = a.mixed or b.mixed
        elif a.shape == b.shape:
            b._same = a
            a.counted = a.counted or b.counted
            a.labels |= b.labels
            a.numerals |= b.numerals
            a.mixed = a.mixed or b.mixed
            for x, y in zip(a.parts, b.parts, strict=False):
                x.unify(y)
            for name, sort in b.fields.items():
                a.fields.setdefault(name, sort).unify(sort)
        else:
            a.mixed = b.mixed = True
        return a

    def list_parts(self) -> list[Sort]:
        """This sort and all that occur in it."""
        found = [self.representative]
        for sort in found:  # grows during the iteration
            inner = (part.representative for part in (*sort.parts, *sort.fields.values()))
            found += [part for part in dict.fromkeys(inner) if part not in found]
        return found

    def _holds(self, other: Sort, depth: int) -> bool:
        """Whether ``other`` occurs in this sort.  Unifying them would then give an infinite sort."""
        parts = (*self.parts, *self.fields.values())
        return any(
            p.representative is other or (depth and p.representative._holds(other, depth - 1)) for p in parts
        )


def _set(element: Sort) -> Sort:
    return Sort("set", element)


def _integer(counted: bool = False) -> Sort:
    sort = Sort("integer")
    sort.counted = counted
    return sort


def _boolean() -> Sort:
    return Sort("Boolean")


Meaning = Sort | Callable[..., Sort]
Env = Mapping[Symbol, Meaning]


class Sorts:
    """The sorts of declared symbols, inferred from the terms given to ``analyse``.

    nulls  constants that may stand for "none" in several sorts, and so must not unify these.
    """

    def __init__(self, definitions: Definitions, nulls: Container[Symbol] = ()) -> None:
        self._definitions = definitions
        self._nulls = nulls
        self._symbols: dict[Symbol, Sort] = {}
        self._bodies: dict[Symbol, tuple[tuple[Sort, ...], Sort]] = {}
        self._steps = 0

    def of(self, symbol: Symbol) -> Sort:
        """The sort of a constant or variable; for an operator, the sort of its values."""
        return self._symbols.setdefault(symbol, Sort()).representative

    def find(self, term: Term) -> Sort:
        """The sort of a term, which is analysed for that."""
        return self._sort(term, {}).representative

    def analyse(self, terms: Iterable[Term]) -> None:
        """Infer sorts from the terms and from the definitions that they use."""
        for term in terms:
            self._sort(term, {})

    def _sort(self, term: Term, env: Env) -> Sort:
        self._steps += 1
        if isinstance(term, Num):
            number = _integer()
            number.numerals = frozenset([term.value])
            return number
        if isinstance(term, Str):
            string = Sort("string")
            string.labels = frozenset([term.value])
            return string
        if isinstance(term, Bind):
            return self._bind(term, env)
        if isinstance(term, Let):
            return self._let(term, env)
        if not isinstance(term, Apply):
            return Sort()
        kind = term.op.kind
        if kind is Kind.BUILTIN:
            return self._builtin(term, env).representative
        if kind is Kind.BOUND:
            known = env.get(term.op)
            if callable(known):
                return known(*(self._sort(a, env) for a in term.args)) if term.args else Sort()
            return known.representative if known is not None else Sort()
        if kind is Kind.DEFINED:
            return self._defined(term, env).representative
        for a in term.args:
            self._sort(a, env)
        return Sort() if term.op in self._nulls else self.of(term.op)

    def _operator(self, term: Term, env: Env) -> Meaning:
        """The sort of an argument, or a function from sorts to sorts if it is an operator."""
        if not isinstance(term, Lambda):
            return self._sort(term, env)

        def call(*args: Sort) -> Sort:
            return self._sort(term.body, {**env, **dict(zip(term.params, args, strict=False))})

        return call

    def _defined(self, term: Apply, env: Env) -> Sort:
        definition = self._definitions.get(term.op)
        if definition is None and term.op.scope == "FiniteSets" and term.args:
            _element(self._sort(term.args[0], env))
        if definition is None:
            return Sort()
        args = [self._operator(a, env) for a in term.args]
        # If possible, each call is analysed by itself, because the calls may have different sorts.
        known = self._bodies.get(term.op)
        if known is None and (not args or definition.recursive or self._steps > _MAX_INLINED_TERMS):
            params = tuple(Sort() for _ in args)
            out = Sort()
            self._bodies[term.op] = known = (params, out)
            out.unify(self._sort(definition.body, dict(zip(definition.params, params, strict=True))))
        if known is None:
            return self._sort(definition.body, dict(zip(definition.params, args, strict=True)))
        for param, arg in zip(known[0], args, strict=True):
            if isinstance(arg, Sort):
                param.unify(arg)
        return known[1]

    def _let(self, term: Let, env: Env) -> Sort:
        inner = dict(env)
        for d in term.defs:
            if d.params:
                result = Sort()
                inner[d.symbol] = lambda *args, result=result: result
                params: Env = {p: Sort() for p in d.params}
                result.unify(self._sort(d.body, {**inner, **params}))
            else:
                inner[d.symbol] = self._sort(d.body, inner)
        return self._sort(term.body, inner)

    def _bind(self, term: Bind, env: Env) -> Sort:
        inner = dict(env)
        own = []
        for bound in term.bounds:
            element = Sort()
            if bound.domain is not None:
                self._sort(bound.domain, env).unify(_set(element))
            inner[bound.symbol] = element
            own.append(element)
        body = self._sort(term.body, inner)
        if term.binder is Binder.MAP:
            return _set(body)
        if term.binder is Binder.FILTER:
            return _set(own[0])
        if term.binder is Binder.CHOOSE:
            return own[0]
        if term.binder is Binder.FUNCTION:
            return Sort("function", own[0] if len(own) == 1 else Sort("tuple", *own), body)
        return body.unify(_boolean())

    def _builtin(self, term: Apply, env: Env) -> Sort:
        name, args = term.op.name, [self._sort(a, env) for a in term.args]
        if name in ("=", "\\in", "\\subseteq", "<", "<="):
            if name == "=":
                args[0].unify(args[1])
            elif name == "\\in":
                args[1].unify(_set(args[0]))
            elif name == "\\subseteq":
                args[0].unify(_set(Sort())).unify(args[1])
            else:
                args[0].unify(_integer(True)), args[1].unify(_integer(True))
            return _boolean()
        if name in PREDICATES:
            for a, kind in zip(args, OPERATORS[name].kinds(len(args)), strict=True):
                if kind in ("formula", "action"):
                    a.unify(_boolean())
            return _boolean()
        if name in _NUMBERS:
            for a in args:
                a.unify(_integer(True))
            return _set(_integer()) if name == ".." else _integer(True)
        if name in ("IF", "CASE"):
            for a in args[:1] if name == "IF" else args[: len(args) // 2 * 2 : 2]:
                a.unify(_boolean())
            values = args[1:] if name == "IF" else [*args[1::2], *(args[-1:] if len(args) % 2 else ())]
            return _all_one(values)
        rule = _RULES.get(name)
        return rule(term, args) if rule is not None else Sort()


def _all_one(sorts: Iterable[Sort]) -> Sort:
    out = Sort()
    for sort in sorts:
        out = out.unify(sort)
    return out


def _application(term: Apply, args: list[Sort]) -> Sort:
    function, x = args[0].representative, term.args[1]
    if function.shape == "record" or isinstance(x, Str):
        name = x.value if isinstance(x, Str) else ""
        return function.unify(Sort("record", fields={name: Sort()})).fields.get(name, Sort())
    if function.shape == "tuple":
        position = x.value - 1 if isinstance(x, Num) else 0
        return function.parts[position] if 0 <= position < len(function.parts) else Sort()
    value = Sort()
    function.unify(Sort("function", args[1], value))
    return value


def _update(term: Apply, args: list[Sort]) -> Sort:
    _application(term, args).unify(args[2])
    return args[0]


def _record(term: Apply, args: list[Sort]) -> Sort:
    names = [n.value for n in term.args[::2] if isinstance(n, Str)]
    return Sort("record", fields=dict(zip(names, args[1::2], strict=True)))


def _record_set(term: Apply, args: list[Sort]) -> Sort:
    elements = [_element(a) for a in args[1::2]]
    names = [n.value for n in term.args[::2] if isinstance(n, Str)]
    return _set(Sort("record", fields=dict(zip(names, elements, strict=True))))


def _element(sort: Sort) -> Sort:
    element = Sort()
    found = sort.unify(_set(element))
    return found.parts[0] if found.shape == "set" else element


def _sequence(sort: Sort) -> Sort:
    found = sort.unify(Sort("function", _integer(), Sort()))
    return found if found.shape == "function" else Sort("function", _integer(), Sort())


def _domain(term: Apply, args: list[Sort]) -> Sort:
    argument = Sort()
    args[0].unify(Sort("function", argument, Sort()))
    return _set(argument)


_NUMBERS: Final = frozenset(o.name for o in OPERATORS.values() if {*o.takes} == {"number"})
_RULES: Final[dict[str, Callable[[Apply, list[Sort]], Sort]]] = {
    "'": lambda t, a: a[0],
    "BOOLEAN": lambda t, a: _set(_boolean()),
    "STRING": lambda t, a: _set(Sort("string")),
    "Nat": lambda t, a: _set(_integer()),
    "Int": lambda t, a: _set(_integer()),
    "\\cup": lambda t, a: _all_one((_set(Sort()), *a)),
    "\\cap": lambda t, a: _all_one((_set(Sort()), *a)),
    "\\": lambda t, a: _all_one((_set(Sort()), *a)),
    "SUBSET": lambda t, a: _set(_set(_element(a[0]))),
    "UNION": lambda t, a: _set(_element(_element(a[0]))),
    "{}": lambda t, a: _set(_all_one(a)),
    "\\X": lambda t, a: _set(Sort("tuple", *map(_element, a))),
    "APPLY": _application,
    "DOMAIN": _domain,
    "[->]": lambda t, a: _set(Sort("function", _element(a[0]), _element(a[1]))),
    "EXCEPT": _update,
    "<<>>": lambda t, a: Sort("tuple", *a),
    "REC": _record,
    "RECSET": _record_set,
    "Seq": lambda t, a: _set(Sort("function", _integer(), _element(a[0]))),
    "Len": lambda t, a: (_sequence(a[0]), _integer())[1],
    "Append": lambda t, a: (_sequence(a[0]).parts[1].unify(a[1]), _sequence(a[0]))[1],
    "Head": lambda t, a: _sequence(a[0]).parts[1],
    "Tail": lambda t, a: _sequence(a[0]),
    "SubSeq": lambda t, a: _sequence(a[0]),
    "\\o": lambda t, a: _all_one((_sequence(a[0]), _sequence(a[1]))),
}
