"""The built-in operators of terms.  The table in this module has one row for each, with all its properties.

The elaborator produces no others.  A new operator needs a row here, a value in ``evaluate`` and a rule in
``encodings``, both registered under its name.
"""

from collections.abc import Callable
from dataclasses import dataclass
from itertools import cycle, islice
from typing import Final

from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Lambda, Level, Symbol, Term


@dataclass(frozen=True, slots=True)
class Operator:
    """The properties of a built-in operator.

    takes     the kinds of its arguments: ``formula`` (also temporal), ``action``, ``state`` (without primes),
              ``set``, ``number``, ``sequence``, ``function``, ``field``, ``any``.
    repeated  it takes any number of arguments; ``takes`` is repeated.
    gives     the kind of its value.
    meaning   its syntax or its name.
    level     the minimal level of an application; None: the maximum of the arguments' levels.
    infinite  its value may be an infinite set, or a set with too many elements to enumerate.
    module    the standard module that defines it.  It has a name only where that module is extended or
              instantiated.
    """

    name: str
    takes: tuple[str, ...]
    repeated: bool
    gives: str
    meaning: str
    level: Level | None = None
    infinite: bool = False
    module: str = ""

    def kinds(self, count: int) -> tuple[str, ...]:
        """The kinds of its arguments if there are ``count`` of them."""
        return tuple(islice(cycle(self.takes), count))


def _row(
    name: str,
    signature: str,
    meaning: str,
    level: Level | None = None,
    *,
    infinite: bool = False,
    module: str = "",
) -> Operator:
    """signature: ``set set -> set``; ``any * -> set`` for any number of arguments."""
    takes, _, gives = signature.partition("-> ")
    kinds = tuple(takes.replace("*", "").split())
    return Operator(name, kinds, "*" in takes, gives, meaning, level=level, infinite=infinite, module=module)


_ACTION, _TEMPORAL = Level.ACTION, Level.TEMPORAL

OPERATORS: Final[dict[str, Operator]] = {o.name: o for o in (
    # logic
    _row("TRUE", "-> formula", "truth"),
    _row("FALSE", "-> formula", "falsity"),
    _row("/\\", "formula * -> formula", "conjunction"),
    _row("\\/", "formula * -> formula", "disjunction"),
    _row("~", "formula -> formula", "negation"),
    _row("=>", "formula formula -> formula", "implication"),
    _row("<=>", "formula formula -> formula", "equivalence"),
    _row("IF", "formula any any -> any", "IF(test, then, else)"),
    _row("CASE", "formula any * -> any", "CASE(p1, e1, ..., pn, en[, other])"),
    _row("=", "any any -> formula", "equality"),
    # sets
    _row("BOOLEAN", "-> set", "{TRUE, FALSE}"),
    _row("STRING", "-> set", "all strings", infinite=True),
    _row("\\in", "any set -> formula", "membership"),
    _row("\\subseteq", "set set -> formula", "inclusion"),
    _row("\\cup", "set set -> set", "union of two"),
    _row("\\cap", "set set -> set", "intersection"),
    _row("\\", "set set -> set", "difference"),
    _row("UNION", "set -> set", "union of a set of sets"),
    _row("{}", "any * -> set", "enumeration"),
    _row("SUBSET", "set -> set", "powerset", infinite=True),
    _row("\\X", "set * -> set", "Cartesian product (flat)", infinite=True),
    # functions, tuples, records; r.f is APPLY(r, "f") and f[a, b] is APPLY(f, <<a, b>>)
    _row("APPLY", "function any -> any", "f[e]"),
    # no module can write this operator, so no proof can assume anything about its values
    _row("UNSPECIFIED", "any any -> any", "f[e] if e does not match the tuple pattern of f"),
    _row("DOMAIN", "function -> set", "domain"),
    _row("[->]", "set set -> set", "[S -> T]", infinite=True),
    # nested and several updates are nested EXCEPTs
    _row("EXCEPT", "function any any -> function", "EXCEPT(f, e, v): [f EXCEPT ![e] = v]"),
    _row("<<>>", "any * -> sequence", "tuple"),
    _row("REC", "field any * -> function", 'REC("f1", e1, ..., "fn", en)'),
    _row("RECSET", "field set * -> set", 'RECSET("f1", S1, ...)', infinite=True),
    # actions and temporal logic
    _row("'", "state -> any", "prime", _ACTION),
    _row("UNCHANGED", "state -> formula", "UNCHANGED e", _ACTION),
    _row("[]_", "action state -> formula", "[]_(A, v): [A]_v", _ACTION),
    _row("<<>>_", "action state -> formula", "<<>>_(A, v): <<A>>_v", _ACTION),
    _row("\\cdot", "action action -> formula", "action composition", _ACTION),
    _row("ENABLED", "action -> formula", "ENABLED A", Level.STATE),
    _row("[]", "formula -> formula", "always", _TEMPORAL),
    _row("<>", "formula -> formula", "eventually", _TEMPORAL),
    _row("~>", "formula formula -> formula", "leads to", _TEMPORAL),
    _row("-+->", "formula formula -> formula", "guarantees", _TEMPORAL),
    _row("WF_", "state action -> formula", "WF_(v, A): WF_v(A)", _TEMPORAL),
    _row("SF_", "state action -> formula", "SF_(v, A): SF_v(A)", _TEMPORAL),
    # interpreted operators of the standard modules (library/*.tla marks them with a pragma)
    _row("Nat", "-> set", "naturals", infinite=True, module="Naturals"),
    _row("+", "number number -> number", "sum", module="Naturals"),
    _row("-", "number number -> number", "difference", module="Naturals"),
    _row("*", "number number -> number", "product", module="Naturals"),
    _row("^", "number number -> number", "power", module="Naturals"),
    _row("\\div", "number number -> number", "floored quotient", module="Naturals"),
    _row("%", "number number -> number", "remainder, with divisor > 0", module="Naturals"),
    _row("<", "number number -> formula", "less (> is turned round)", module="Naturals"),
    _row("<=", "number number -> formula", "less or equal (>= is turned round)", module="Naturals"),
    _row("..", "number number -> set", "integer interval", module="Naturals"),
    _row("&", "number number -> number", "bitwise and of naturals", module="Bitwise"),
    _row("Int", "-> set", "integers", infinite=True, module="Integers"),
    _row("-.", "number -> number", "negative", module="Integers"),
    _row("Real", "-> set", "reals", infinite=True, module="Reals"),
    _row("/", "number number -> real", "quotient", module="Reals"),
    _row("Infinity", "-> real", "greater than all reals", module="Reals"),
    _row("Seq", "set -> set", "Seq(S)", infinite=True, module="Sequences"),
    _row("Len", "sequence -> number", "length", module="Sequences"),
    _row("Append", "sequence any -> sequence", "Append(s, e)", module="Sequences"),
    _row("Head", "sequence -> any", "first", module="Sequences"),
    _row("Tail", "sequence -> sequence", "all but the first", module="Sequences"),
    _row("\\o", "sequence sequence -> sequence", "concatenation", module="Sequences"),
    _row("SubSeq", "sequence number number -> sequence", "SubSeq(s, m, n)", module="Sequences"),
)}  # fmt: skip
"""All operators by name.  Derived forms never occur in terms: ``#``, ``\\notin``, ``>``, ``>=``, ``\\equiv``
are rewritten (``a # b`` is ``~(a = b)``, ``a >= b`` is ``b <= a``, ...)."""


def _names(test: Callable[[Operator], object]) -> frozenset[str]:
    return frozenset(o.name for o in OPERATORS.values() if test(o))


PREDICATES: Final = _names(lambda o: o.gives == "formula")
"""Operators whose value is always Boolean."""

CONNECTIVES: Final = _names(lambda o: o.gives == "formula" and {*o.takes} == {"formula"} and o.level is None)
"""``/\\``, ``\\/``, ``~``, ``=>`` and ``<=>``."""

RELATIONS: Final = _names(
    lambda o: o.gives == "formula" and len(o.takes) == 2 and {*o.takes} <= {"any", "set", "number"}
)
"""Those that compare two values: ``=``, ``\\in``, ``\\subseteq``, ``<``, ``<=``."""

NUMBERS: Final = _names(lambda o: o.gives == "number")
SEQUENCES: Final = _names(lambda o: o.gives == "sequence")

BUILDERS: Final = _names(lambda o: o.infinite and o.takes)
"""Sets that contain everything built from elements of other sets: ``SUBSET S``, ``[S -> T]``, ``S \\X T``."""


SET_OPERATIONS: Final = _names(lambda o: o.gives == "set" and o.takes == ("set", "set") and not o.infinite)
"""``\\cup``, ``\\cap`` and ``\\``."""

OPERATOR_LEVEL: Final = {o.name: o.level for o in OPERATORS.values() if o.level is not None}
"""The minimal level of an application.  For operators not listed, it is the maximum over the arguments."""

STANDARD_MODULE: Final = {o.name: o.module for o in OPERATORS.values() if o.module}
"""The standard module that defines an operator."""

_FORMULAS: Final = (Binder.FORALL, Binder.EXISTS, Binder.TEMPORAL_FORALL, Binder.TEMPORAL_EXISTS)


def is_formula(term: Term, predicate: Callable[[Symbol], bool] | None = None) -> bool:
    """Whether the value of ``term`` is Boolean, whatever the values of its parts are.

    A CASE is not: if no test is true, its value is unspecified.

    predicate  tells whether a symbol that is not built in has only Boolean values; if None, no such symbol
               counts as Boolean.
    """
    if isinstance(term, Bind):
        return term.binder in _FORMULAS
    if not isinstance(term, Apply):
        return False
    if term.op.kind is not Kind.BUILTIN:
        return predicate is not None and predicate(term.op)
    if term.op.name == "IF":
        return is_formula(term.args[1], predicate) and is_formula(term.args[2], predicate)
    return term.op.name in PREDICATES or (term.op.name == "'" and is_formula(term.args[0], predicate))


def is_operator(term: Term) -> bool:
    """Whether the term is a LAMBDA, or an operator without its arguments."""
    return len(term.args) < term.op.arity if isinstance(term, Apply) else isinstance(term, Lambda)
