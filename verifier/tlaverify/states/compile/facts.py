"""Static properties of terms: which variables they read, and whether their evaluation can fail."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from tlaverify.evaluate.recursive_functions import recursive_constructor
from tlaverify.kernel.binders import open_first
from tlaverify.kernel.mentions import reached, variables_in
from tlaverify.kernel.operators import OPERATORS, PREDICATES
from tlaverify.kernel.rewrite import children, conjuncts, expand_call, subterms
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Lambda,
    Let,
    Num,
    Str,
    Symbol,
    Term,
    is_builtin,
    is_builtin_of,
)
from tlaverify.states.compile.lets import inline, must_inline

_NONE: Final[frozenset[Symbol]] = frozenset()
_FORMULAS: Final = (Binder.FORALL, Binder.EXISTS)
_PARTIAL: Final = frozenset(
    o.name for o in OPERATORS.values()
    if o.name == "UNION" or (o.partial and o.name != "CASE")
    or {*o.takes} & {"number", "sequence", "function"}
)
"""Operators that are undefined for some arguments."""
_LAZY: Final = frozenset({"Nat", "Int", "STRING", "SUBSET", "[->]", "RECSET", "\\X", "Seq"})
_INFINITE: Final = frozenset({"Nat", "Int", "STRING", "Seq"})
_SETS: Final = frozenset(
    {"SUBSET", "UNION", "[->]", "RECSET", "\\X", "\\cup", "\\cap", "\\", "IF", "CASE", "{}"}
)


@dataclass(frozen=True, slots=True)
class Reads:
    """The variables that a term reads in the current state and in the next state."""

    now: frozenset[Symbol] = _NONE
    after: frozenset[Symbol] = _NONE

    def __or__(self, other: Reads) -> Reads:
        if other is NOTHING or other == self:
            return self
        return other if self is NOTHING else Reads(self.now | other.now, self.after | other.after)


NOTHING: Final = Reads()


def _is_partial(term: Apply) -> bool:
    return term.op.name in _PARTIAL or (term.op.name == "CASE" and len(term.args) % 2 == 0)


class TermProperties:
    """Computes and caches static properties of terms under the given definitions.

    in_order  use TLC's semantics where TLA+ is underspecified or differs. For example, CASE takes the first
              arm that applies.
    relied    the TLC-specific behaviours that compiled code depends on, each described in words.
    """

    def __init__(self, definitions: Mapping[Symbol, Definition], in_order: bool = False) -> None:
        self.definitions = definitions
        self.in_order = in_order
        self.relied: dict[str, None] = {}
        self._reads: dict[Term, Reads] = {}
        self._bodies: dict[Symbol, Reads] = {}
        self._total: dict[Term, bool] = {}
        self._by_level: dict[Term, bool] = {}
        self._random: dict[Term, bool] = {}
        self._endless: dict[Term, bool] = {}
        self._total_bodies: dict[Symbol, bool] = {}
        self._depths: dict[Term, int] = {}

    def definition(self, term: Term) -> Definition | None:
        """The definition of the term's outermost operator.

        In an instance, a TLC configuration can also define constants and built-in operators.
        """
        return self.definitions.get(term.op) if isinstance(term, Apply) else None

    def by_value(self, definition: Definition) -> bool:
        """Whether the result depends only on the arguments' values, and no parameter is an operator."""
        return all(definition.leibniz or (True,) * len(definition.params)) and not any(
            p.arity for p in definition.params
        )

    def reads(self, term: Term) -> Reads:
        """The variables that the term reads, directly or through definitions."""
        found = self._reads.get(term)
        if found is None:
            found = self._reads[term] = self._find_reads(term)
        return found

    def _find_reads(self, term: Term) -> Reads:
        if isinstance(term, Apply):
            if term.op.kind is Kind.VARIABLE:
                return Reads(frozenset((term.op,)))
            if is_builtin(term, "'"):
                inner = self.reads(term.args[0])
                return Reads(_NONE, inner.now | inner.after)
            if is_builtin(term, "ENABLED"):
                return Reads(self.reads(term.args[0]).now)
            definition = self.definition(term)
            if definition is not None and not definition.recursive and not self.by_value(definition):
                return self.reads(expand_call(definition, term.args))
        if isinstance(term, Let):
            first, rest = open_first(term)
            if not first.recursive and must_inline(first, rest, self.definitions):
                return self.reads(inline(first, rest))
            return self.reads(first.body) | self.reads(rest)
        out = NOTHING
        for part in children(term):
            out |= self.reads(part)
        if is_builtin(term, "UNCHANGED"):
            return Reads(out.now, out.now)
        if is_builtin_of(term, ("[]_", "<<>>_")):
            return out | Reads(_NONE, self.reads(term.args[1]).now)
        definition = self.definition(term)
        return out if definition is None else out | self.body_reads(definition)

    def body_reads(self, definition: Definition) -> Reads:
        """The variables that the body of a definition reads."""
        found = self._bodies.get(definition.symbol)
        if found is None:
            found = self._all_reads(definition) if definition.recursive else self.reads(definition.body)
            self._bodies[definition.symbol] = found
        return found

    def _all_reads(self, definition: Definition) -> Reads:
        """Over-approximate a recursive operator's reads: all its variables, and the primed variables."""
        now, after = set[Symbol](), set[Symbol]()
        for body in reached([definition.body], self.definitions):
            for t in subterms(body):
                if isinstance(t, Apply) and t.op.kind is Kind.VARIABLE:
                    now.add(t.op)
                elif is_builtin_of(t, ("'", "UNCHANGED")):
                    after.update(variables_in(t.args[0], self.definitions))
        return Reads(frozenset(now), frozenset(after))

    def constant(self, term: Term) -> bool:
        """Whether the term has the same value in all states."""
        return (
            not term.free and self.reads(term) == NOTHING and not (self.random(term) or self.by_level(term))
        )

    def by_level(self, term: Term) -> bool:
        """Whether the term reads ``TLCGet("level")``, the number of states on a path to the current one."""
        found = self._by_level.get(term)
        if found is None:
            self._by_level[term] = False  # provisional result for recursive occurrences
            definition = self.definition(term)
            asks = isinstance(term, Apply) and term.op.name == "TLCGet" and term.args == (Str("level"),)
            parts = (*children(term), *([definition.body] if definition else []))
            found = self._by_level[term] = asks or any(map(self.by_level, parts))
        return found

    def random(self, term: Term) -> bool:
        """Whether TLC draws a RandomElement each time that it evaluates the term.

        It evaluates a constant definition without parameters only once.
        """
        found = self._random.get(term)
        if found is None:
            self._random[term] = False  # provisional result for recursive occurrences
            found = self._random[term] = self.in_order and self._find_random(term)
        return found

    def _find_random(self, term: Term) -> bool:
        if isinstance(term, Apply) and (term.op.scope, term.op.name) == ("TLC", "RandomElement"):
            return True
        definition = self.definition(term)
        again = definition is not None and (definition.params or self.body_reads(definition) != NOTHING)
        return any(map(self.random, children(term))) or bool(
            definition and again and self.random(definition.body)
        )

    def formula(self, term: Term) -> bool:
        """Whether the term's value is always TRUE or FALSE."""
        if isinstance(term, Bind):
            return term.binder in _FORMULAS
        if isinstance(term, Let):
            return self.formula(term.body)
        if not isinstance(term, Apply):
            return False
        definition = self.definition(term)
        if definition is not None:
            return not definition.recursive and self.formula(definition.body)
        if is_builtin(term, "IF"):
            return self.formula(term.args[1]) and self.formula(term.args[2])
        if is_builtin(term, "CASE"):
            values = (*term.args[1::2], *(term.args[-1:] if len(term.args) % 2 else ()))
            return all(map(self.formula, values))
        return is_builtin_of(term, PREDICATES)

    def exclusive(self, tests: Sequence[Term]) -> bool:
        """Whether the first true test decides a CASE: the tests are disjoint, or arms are taken in order."""
        apart = self._disjoint(tests)
        if self.in_order and not apart:
            self.relied["CASE takes the first of its arms that apply"] = None
        return apart or self.in_order

    def _disjoint(self, tests: Sequence[Term]) -> bool:
        """Whether at most one test can hold, because each compares the same term with a different literal."""
        compared = [
            {p.args[0]: p.args[1] for p in conjuncts(t)
             if is_builtin(p, "=") and isinstance(p.args[1], Num | Str)}
            for t in tests
        ]
        return len(tests) < 2 or any(
            all(term in c for c in compared)
            and len({c[term] for c in compared}) == len(tests) and len({type(c[term]) for c in compared}) == 1
            for term in compared[0]
        )

    def lazy(self, term: Term) -> bool:
        """Whether the value can be a set or function that is infinite or too large to list."""
        if isinstance(term, Let):
            return any(map(self.lazy, children(term)))
        if isinstance(term, Bind):
            if term.binder is Binder.CHOOSE:
                return recursive_constructor(term) is not None
            if term.binder is Binder.MAP:
                return self.infinite(term)
            domain = term.bounds[0].domain
            kinds = (Binder.FILTER, Binder.FUNCTION)
            return term.binder in kinds and domain is not None and self.lazy(domain)
        if not isinstance(term, Apply):
            return False
        definition = self.definition(term)
        if definition is not None:
            # the value can be that of an argument
            return not definition.recursive and any(map(self.lazy, (definition.body, *term.args)))
        if term.op.kind is Kind.BUILTIN:
            if term.op.name in ("\\cup", "\\cap", "\\", "'"):
                return any(map(self.lazy, term.args))
            if term.op.name == "IF":
                return any(map(self.lazy, term.args[1:]))
            if term.op.name == "UNION":
                part = term.args[0]
                return isinstance(part, Bind) and part.binder is Binder.MAP and self.lazy(part.body)
            return term.op.name in _LAZY
        return False

    def infinite(self, term: Term) -> bool:
        """Whether the value can be an infinite set."""
        if isinstance(term, Let):
            return any(map(self.infinite, children(term)))
        if isinstance(term, Bind):
            bounds = term.bounds if (function := recursive_constructor(term)) is None else function.bounds
            return term.binder not in _FORMULAS and any(
                b.domain is not None and self.infinite(b.domain) for b in bounds
            )
        definition = self.definition(term)
        if definition is not None:
            return not definition.recursive and self.infinite(definition.body)
        if not isinstance(term, Apply) or term.op.kind is not Kind.BUILTIN:
            return False
        return term.op.name in _INFINITE or (term.op.name in _SETS and any(map(self.infinite, term.args)))

    def enumerates_infinite(self, term: Term) -> bool:
        """Whether finding the value can require enumerating an infinite set."""
        found = self._endless.get(term)
        if found is None:
            self._endless[term] = False  # provisional result for recursive occurrences
            found = self._endless[term] = self._find_infinite_search(term)
        return found

    def _find_infinite_search(self, term: Term) -> bool:
        if isinstance(term, Bind) and term.binder is not Binder.FILTER and (
            recursive_constructor(term) is None
        ) and any(
            term.binder in _FORMULAS if b.domain is None else self.infinite(b.domain) for b in term.bounds
        ):
            return True
        if (is_builtin(term, "=") or is_builtin(term, "\\subseteq")) and any(
            map(self.infinite, children(term))
        ):
            return True
        if is_builtin(term, "ENABLED"):
            return any(map(self.infinite, self.all_of(term)))
        definition = self.definition(term)
        return any(map(self.enumerates_infinite, children(term))) or (
            definition is not None and self.enumerates_infinite(definition.body)
        )

    def all_of(self, term: Term) -> Iterator[Term]:
        """All subterms, also in the definitions that the term uses."""
        todo, seen = [term], set[Symbol]()
        while todo:
            for t in subterms(todo.pop()):
                yield t
                inner = self.definition(t)
                if inner is not None and inner.symbol not in seen:
                    seen.add(inner.symbol)
                    todo.append(inner.body)

    def total(self, term: Term) -> bool:
        """Whether the term has a value in every state, so that it can be evaluated before it is needed."""
        found = self._total.get(term)
        if found is None:
            found = self._total[term] = self._find_total(term)
        return found

    def _find_total(self, term: Term) -> bool:
        if isinstance(term, Let | Lambda):
            return False
        if isinstance(term, Bind) and (term.binder is Binder.CHOOSE or term.bounds[0].domain is None):
            return False
        if isinstance(term, Apply):
            op, definition = term.op, self.definition(term)
            if definition is not None:
                if not self._total_body(definition):
                    return False
            elif (op.kind is Kind.BUILTIN and _is_partial(term)) or (op.kind is Kind.BOUND and term.args):
                return False
        return all(map(self.total, children(term)))

    def _total_body(self, definition: Definition) -> bool:
        found = self._total_bodies.get(definition.symbol)
        if found is None:
            self._total_bodies[definition.symbol] = False
            found = self._total_bodies[definition.symbol] = self.total(definition.body)
        return found

    def is_strict_in(self, symbol: Symbol, term: Term) -> bool:
        """Whether evaluating the term always requires the value of ``symbol``."""
        if symbol not in term.free:
            return False
        if isinstance(term, Bind):
            domain = term.bounds[0].domain
            return domain is not None and self.is_strict_in(symbol, domain)
        if isinstance(term, Let):
            return self.is_strict_in(symbol, term.body)
        if not isinstance(term, Apply):
            return False
        if term.op == symbol:
            return True
        definition = self.definition(term)
        if definition is not None:
            return not definition.recursive and any(
                self.is_strict_in(symbol, a) and self.is_strict_in(p, definition.body)
                for p, a in zip(definition.params, term.args, strict=True)
            )
        if is_builtin_of(term, ("/\\", "\\/", "=>", "CASE")):
            return self.is_strict_in(symbol, term.args[0])
        if is_builtin(term, "IF"):
            test, *values = term.args
            return self.is_strict_in(symbol, test) or all(self.is_strict_in(symbol, v) for v in values)
        return any(self.is_strict_in(symbol, a) for a in term.args)

    def depth(self, term: Term) -> int:
        found = self._depths.get(term)
        if found is None:
            found = self._depths[term] = 1 + max(map(self.depth, children(term)), default=0)
        return found
