"""Static properties of terms: which variables they read, and whether their evaluation can fail."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import cache
from itertools import compress
from typing import Final, TypeGuard

from msgspec import Struct

from tlaverify.kernel.binders import open_first
from tlaverify.kernel.mentions import reached_subterms, symbols_under, variables_in
from tlaverify.kernel.operators import PREDICATES
from tlaverify.kernel.rewrite import children, conjuncts, expand_call, subterms
from tlaverify.kernel.sequent import Definition, Definitions
from tlaverify.kernel.shapes import is_call, is_image, split_arms
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Lambda,
    Let,
    LetDef,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.readings import is_project_copy
from tlaverify.models.evaluate.recursive_functions import recursive_constructor
from tlaverify.models.states.compile.lets import inline, must_inline
from tlaverify.models.states.overrides.run import FIXED_KEYS
from tlaverify.models.states.overrides.table import OVERRIDES, Effect, Override, override_of

_NONE: Final[frozenset[Symbol]] = frozenset()
_FORMULAS: Final = (Binder.FORALL, Binder.EXISTS)
_TOTAL: Final = ("TRUE", "FALSE", "<<>>", "REC", "{}", "'")
"""Operators that accept values of every kind.  Even ``=`` and ``\\cup`` do not."""
_LAZY: Final = frozenset({"Nat", "Int", "STRING", "SUBSET", "[->]", "RECSET", "\\X", "Seq"})
_EXPONENTIAL: Final = (
    OVERRIDES["TLC"]["Permutations"],
    OVERRIDES["Bags"]["SubBag"],
    OVERRIDES["SequencesExt"]["SetToSeqs"],
    OVERRIDES["SequencesExt"]["AllSubSeqs"],
    OVERRIDES["Graphs"]["SimplePath"],
)
_INFINITE: Final = frozenset({"Nat", "Int", "STRING", "Seq"})
_SETS: Final = frozenset(
    {"SUBSET", "UNION", "[->]", "RECSET", "\\X", "\\cup", "\\cap", "\\", "IF", "CASE", "{}"}
)


class Reads(Struct, frozen=True):
    """The variables that a term reads in the current state and in the next state."""

    now: frozenset[Symbol] = _NONE
    after: frozenset[Symbol] = _NONE

    def __or__(self, other: Reads) -> Reads:
        if other is NOTHING or other == self:
            return self
        return other if self is NOTHING else Reads(self.now | other.now, self.after | other.after)


NOTHING: Final = Reads()


def function_of_range(term: Term) -> Term | None:
    r"""The function f if the term is ``{f[x] : x \in DOMAIN f}`` for a variable f."""
    if not is_image(term) or len(term.bounds) > 1:
        return None
    x, domain = ref(term.bounds[0].symbol), term.bounds[0].domain
    if not is_builtin(domain, "DOMAIN") or (function := domain.args[0]) == x:
        return None
    is_variable = isinstance(function, Apply) and function.op.kind in (Kind.BOUND, Kind.VARIABLE)
    if not is_variable or any(children(function)) or term.body != builtin("APPLY", function, x):
        return None
    return function


def _is_temporal_operator(term: Term) -> bool:
    if isinstance(term, Bind):
        return term.binder.temporal
    return is_builtin_of(term, ("[]", "<>", "~>", "-+->", "WF_", "SF_"))


def _are_disjoint(tests: Sequence[Term]) -> bool:
    """Whether at most one test can hold, because each compares the same term with a different literal."""
    if len(tests) < 2:
        return True
    compared = [dict(_list_comparisons(test)) for test in tests]
    for term in compared[0]:
        literals = {own[term] for own in compared if term in own}
        # TLA+ does not say whether a number differs from a string.
        if len(literals) == len(tests) and len(set(map(type, literals))) == 1:
            return True
    return False


def _list_comparisons(test: Term) -> Iterator[tuple[Term, Term]]:
    """The two sides of each conjunct ``e = literal``."""
    for part in conjuncts(test):
        if is_builtin(part, "=") and isinstance(part.args[1], Num | Str):
            yield part.args[0], part.args[1]


class TermProperties:
    """Computes and caches static properties of terms under the given definitions.

    in_order  use TLC's semantics where TLA+ is underspecified or differs. For example, CASE takes the first
              arm that applies.
    replaced  the symbols to which a TLC configuration gives another meaning.
    like_tlc  as in ``Instance``.
    relied    the TLC-specific behaviours that compiled code depends on, each described in words.
    """

    def __init__(
        self,
        definitions: Definitions,
        in_order: bool = False,
        replaced: Collection[Symbol] = (),
        like_tlc: bool = False,
    ) -> None:
        self.replaced = replaced
        self.like_tlc = like_tlc
        self.in_order = in_order
        self.override_of: Final = cache(self._find_override)
        self.definitions = {s: d for s, d in definitions.items() if self.override_of(s) is None}
        """The definitions that may be unfolded.  Those of overrides are missing, so nothing bypasses one."""
        self.relied: dict[str, None] = {}
        self._bodies: dict[Symbol, Reads] = {}
        self._endless: dict[Term, bool] = {}
        self._strict: dict[Symbol, tuple[bool, ...]] = {}
        self._open_recursions: set[Symbol] = set()
        self._answers: defaultdict[str, dict[Term, bool]] = defaultdict(dict)
        """The results of ``_reaches``, by question."""
        self.reads: Final = cache(self._find_reads)
        self.total: Final = cache(self._find_total)
        self.depth: Final = cache(self._find_depth)

    def definition(self, term: Term) -> Definition | None:
        """The definition of the term's outermost operator.

        In an instance, a TLC configuration can also define constants and built-in operators.
        """
        return self.definitions.get(term.op) if isinstance(term, Apply) else None

    def _find_override(self, symbol: Symbol) -> Override | None:
        row = override_of(symbol)
        if row is None or symbol in self.replaced:
            return None
        if not self.like_tlc and is_project_copy(symbol):
            return None
        return None if row.differs and not self.in_order else row

    def override(self, term: Term) -> Override | None:
        """The implementation of the term's outermost operator; None if its definition applies."""
        if is_call(term):
            return self.override_of(term.op)
        return None

    def calls(self, term: Term, module: str, name: str) -> TypeGuard[Apply]:
        """Whether the term calls this override, without the further arguments of an INSTANCE."""
        row = OVERRIDES[module][name]
        return (
            isinstance(term, Apply) and self.override(term) is row and len(term.args) == len(row.parameters)
        )

    def by_value(self, definition: Definition) -> bool:
        """Whether the result depends only on the arguments' values, and no parameter is an operator."""
        return all(definition.leibniz) and not any(p.arity for p in definition.params)

    def _find_reads(self, term: Term) -> Reads:
        """The variables that the term reads, directly or through definitions."""
        if isinstance(term, Apply):
            if term.op.kind is Kind.VARIABLE:
                return Reads(frozenset((term.op,)))
            if is_builtin(term, "'"):
                inner = self.reads(term.args[0])
                return Reads(_NONE, inner.now | inner.after)
            if is_builtin(term, "ENABLED"):  # it binds the primed variables
                return Reads(self.reads(term.args[0]).now)
            definition = self.definition(term)
            if definition is not None and not definition.recursive and not self.by_value(definition):
                return self.reads(expand_call(definition, term.args))
        # Opening a LET copies its body, which takes too long if LETs are nested deeply.
        if isinstance(term, Let) and any(must_inline(d, term, self.definitions) for d in term.defs):
            first, rest = open_first(term)
            if must_inline(first, rest, self.definitions):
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
        if definition is None:
            return out
        out |= self.body_reads(definition)
        if definition.recursive and self._primes_arguments(definition):
            return Reads(out.now, out.now | out.after)
        return out

    def _primes_arguments(self, definition: Definition) -> bool:
        """Whether a parameter or a LET name is primed below the definition.  It may be any variable."""
        return any(term.free for term in self._primed_terms(definition))

    def _primed_terms(self, definition: Definition) -> Iterator[Term]:
        for term in reached_subterms([definition.body], self.definitions):
            if is_builtin_of(term, ("'", "UNCHANGED", "[]_", "<<>>_")):
                yield term.args[-1]

    def body_reads(self, definition: Definition) -> Reads:
        """The variables that the body of a definition reads."""
        found = self._bodies.get(definition.symbol)
        if found is None:
            found = self._all_reads(definition) if definition.recursive else self.reads(definition.body)
            self._bodies[definition.symbol] = found
        return found

    def _all_reads(self, definition: Definition) -> Reads:
        """Over-approximate a recursive operator's reads: all its variables, and the primed variables."""
        now = frozenset(variables_in(definition.body, self.definitions))
        if self._primes_arguments(definition):
            return Reads(now, now)
        primed = self._primed_terms(definition)
        return Reads(now, frozenset(v for term in primed for v in variables_in(term, self.definitions)))

    def constant(self, term: Term) -> bool:
        """Whether the term has the same value in all states."""
        # A constant is computed in advance, so it would print even in a branch that is never taken.
        return not term.free and self.reads(term) == NOTHING and not self.has_effects(term)

    def has_effects(self, term: Term) -> bool:
        """Whether it matters when, and how often, the term is evaluated."""
        does_io = self._has_effect("io", term, Effect.INPUT, Effect.OUTPUT)
        return does_io or self.random(term) or self.reads_run(term)

    def has_varying_loop(self, term: Term) -> bool:
        """Whether the term runs through a set or sequence that is not constant."""

        def loops(part: Term) -> bool:
            if isinstance(part, Bind) and function_of_range(part) is None:
                return not all(map(self.constant, part.domains))
            return isinstance(part, Lambda)

        return self._reaches("varying", term, loops)

    def may_be_slow(self, term: Term) -> bool:
        """Whether the term has a recursion, or builds a set that is much larger than its operands."""

        def is_slow(part: Term) -> bool:
            if (definition := self.definition(part)) is not None:
                return definition.recursive
            if isinstance(part, Let):
                return any(d.recursive for d in part.defs)
            if isinstance(part, Bind):
                return any(bound.domain is None for bound in part.bounds)
            return is_builtin_of(part, (*_LAZY, "ENABLED")) or self.override(part) in _EXPONENTIAL

        return self._reaches("slow", term, is_slow)

    def temporal(self, term: Term) -> bool:
        """Whether the term has a temporal operator."""
        return self._reaches("temporal", term, _is_temporal_operator, everywhere=True)

    def reads_run(self, term: Term) -> bool:
        """Whether the term may use the level, a register or a statistic, which are not in the state."""

        def asks(part: Term) -> bool:
            row = self.override(part)
            if row is None or row.effect is not Effect.RUN:
                return False
            key = next(iter(children(part)), None)
            has_key = self.calls(part, "TLC", "TLCGet") or self.calls(part, "TLC", "TLCSet")
            return not (has_key and isinstance(key, Str) and key.value in FIXED_KEYS)

        return self._reaches("run", term, asks, everywhere=True)

    def random(self, term: Term) -> bool:
        """Whether TLC draws a random value each time that it evaluates the term."""
        return self._has_effect("random", term, Effect.RANDOM)

    def _has_effect(self, question: str, term: Term, *effects: Effect) -> bool:
        def has_effect(part: Term) -> bool:
            row = self.override(part)
            return row is not None and row.effect in effects

        return self._reaches(question, term, has_effect)

    def _is_evaluated_again(self, definition: Definition) -> bool:
        """TLC evaluates a constant definition without parameters only once."""
        return bool(definition.params) or self.body_reads(definition) != NOTHING

    def has_binder(self, term: Term) -> bool:
        """Whether a variable is bound in the term, or in a definition that it uses."""
        return self._reaches("binder", term, lambda part: isinstance(part, Bind), everywhere=True)

    def _reaches(
        self, question: str, term: Term, is_wanted: Callable[[Term], bool], everywhere: bool = False
    ) -> bool:
        """Whether the term has a wanted part, also inside definitions.

        everywhere  whether to enter also those that are evaluated only once.

        With mutual recursion, a part's answer is final only if the whole search has found nothing.
        """
        known = self._answers[question]
        if term not in known:
            seen, todo = {term}, [term]
            while todo:
                part = todo.pop()
                if known.get(part) or is_wanted(part):
                    known[term] = True
                    return True
                inner = self.definition(part)
                body = [inner.body] if inner and (everywhere or self._is_evaluated_again(inner)) else []
                new = {p for p in (*children(part), *body) if known.get(p) is not False} - seen
                seen |= new
                todo += new
            known.update(dict.fromkeys(seen, False))
        return known[term]

    def formula(self, term: Term) -> bool:
        """Whether the term's value is always TRUE or FALSE."""
        if isinstance(term, Bind):
            return term.binder in _FORMULAS
        if isinstance(term, Let):
            return self.formula(term.body)
        if not isinstance(term, Apply):
            return False
        if (row := self.override(term)) is not None:
            return row.is_predicate
        definition = self.definition(term)
        if definition is not None:
            return not definition.recursive and self.formula(definition.body)
        if is_builtin_of(term, ("IF", "CASE")):
            return all(map(self.formula, split_arms(term.args)[1]))
        return is_builtin_of(term, PREDICATES)

    def exclusive(self, tests: Sequence[Term]) -> bool:
        """Whether the first true test decides a CASE: the tests are disjoint, or arms are taken in order."""
        apart = _are_disjoint(tests)
        if self.in_order and not apart:
            self.relied["CASE takes the first of its arms that apply"] = None
        return apart or self.in_order

    def lazy(self, term: Term) -> bool:
        """Whether the value can be a set or function that is infinite or too large to list."""
        if isinstance(term, Let | Lambda):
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
            return self._is_body_lazy(definition) or any(map(self.lazy, term.args))
        # An operator of a LET may be inlined.
        if term.op.kind is Kind.BOUND or is_builtin_of(term, ("\\cup", "\\cap", "\\", "'", "CASE")):
            return any(map(self.lazy, term.args))
        if is_builtin(term, "IF"):
            return any(map(self.lazy, term.args[1:]))
        if is_builtin(term, "UNION"):
            part = term.args[0]
            if is_builtin(part, "{}"):
                return self.lists_infinite_type(part)
            return is_image(part) and self.lazy(part.body)
        return is_builtin_of(term, _LAZY)

    def _is_body_lazy(self, definition: Definition) -> bool:
        if not definition.recursive:
            return self.lazy(definition.body)
        if definition.symbol in self._open_recursions:
            return False  # another case of the definition decides
        self._open_recursions.add(definition.symbol)
        try:
            return self.lazy(definition.body)
        finally:
            self._open_recursions.remove(definition.symbol)

    def lists_infinite_type(self, term: Term) -> bool:
        """Whether the term is a list such as ``{[S -> Nat]}``.  Its UNION serves only to test membership."""
        if not is_builtin(term, "{}"):
            return False
        return any(is_builtin_of(part, ("[->]", *_INFINITE)) and self.infinite(part) for part in term.args)

    def infinite(self, term: Term) -> bool:
        """Whether the value can be an infinite set."""
        if isinstance(term, Let):
            return any(map(self.infinite, children(term)))
        if isinstance(term, Bind):
            domains = (recursive_constructor(term) or term).domains
            return term.binder not in _FORMULAS and any(map(self.infinite, domains))
        definition = self.definition(term)
        if definition is not None:
            return not definition.recursive and self.infinite(definition.body)
        if is_builtin_of(term, _SETS):
            return any(map(self.infinite, term.args))
        return is_builtin_of(term, _INFINITE)

    def enumerates_infinite(self, term: Term) -> bool:
        """Whether finding the value can require enumerating an infinite set."""
        found = self._endless.get(term)
        if found is None:
            self._endless[term] = False  # provisional result for recursive occurrences
            found = self._endless[term] = self._find_infinite_search(term)
        return found

    def _find_infinite_search(self, term: Term) -> bool:
        # A filter and a recursive function stay lazy, so they enumerate nothing.
        if isinstance(term, Bind) and term.binder is not Binder.FILTER and not recursive_constructor(term):
            is_unbounded = term.binder in _FORMULAS and any(bound.domain is None for bound in term.bounds)
            if is_unbounded or any(map(self.infinite, term.domains)):
                return True
        if is_builtin_of(term, ("=", "\\subseteq")) and any(map(self.infinite, term.args)):
            return True
        if is_builtin(term, "ENABLED"):
            return any(map(self.infinite, self.all_of(term)))
        if any(map(self.enumerates_infinite, children(term))):
            return True
        definition = self.definition(term)
        return definition is not None and self.enumerates_infinite(definition.body)

    def all_of(self, term: Term) -> Iterator[Term]:
        """All subterms, also in the definitions that the term uses."""
        yield from subterms(term)
        for symbol in symbols_under([term], self.definitions):
            if symbol in self.definitions:
                yield from subterms(self.definitions[symbol].body)

    def _find_total(self, term: Term) -> bool:
        """Whether the term has a value in every state, so that it can be evaluated before it is needed."""
        if not isinstance(term, Apply):
            return isinstance(term, Num | Str)
        if self.definition(term) is not None:
            return False
        if is_builtin_of(term, _TOTAL):
            return all(map(self.total, term.args))
        return not term.args and term.op.kind in (Kind.VARIABLE, Kind.CONSTANT, Kind.BOUND)

    def needed(self, operator: Definition | LetDef) -> tuple[bool, ...]:
        """For each parameter, whether every call requires its value.  The others are evaluated on demand."""
        if isinstance(operator, LetDef):
            return self._find_needed(operator)
        if operator.symbol not in self._strict:
            self._strict[operator.symbol] = tuple(False for _ in operator.params)  # for mutual recursion
            self._strict[operator.symbol] = self._find_needed(operator)
        return self._strict[operator.symbol]

    def _find_needed(self, operator: Definition | LetDef) -> tuple[bool, ...]:
        """The greatest fixed point: an accumulator that a recursive call passes on is needed."""
        assumed = tuple(True for _ in operator.params)
        while True:
            own = {operator.symbol: assumed}
            found = tuple(self.is_strict_in(p, operator.body, own) for p in operator.params)
            if found == assumed or not operator.recursive:
                return found
            assumed = found

    def is_strict_in(
        self, symbol: Symbol, term: Term, assumed: Mapping[Symbol, tuple[bool, ...]] | None = None
    ) -> bool:
        """Whether evaluating the term always requires the value of ``symbol``.

        assumed  what ``needed`` says of the operator whose body is being analysed.
        """

        def strict(part: Term) -> bool:
            return self.is_strict_in(symbol, part, assumed)

        if symbol not in term.free:
            return False
        if isinstance(term, Bind):
            domain = term.bounds[0].domain
            return domain is not None and strict(domain)
        if isinstance(term, Let):
            return strict(term.body)
        if not isinstance(term, Apply):
            return False
        if term.op == symbol:
            return True
        if assumed and term.op in assumed:
            return any(map(strict, compress(term.args, assumed[term.op])))
        if (definition := self.definition(term)) is not None:
            return any(map(strict, compress(term.args, self.needed(definition))))
        if (row := self.override(term)) is not None:
            needed = [kind != "delayed" for kind in row.parameters]
            return any(map(strict, compress(row.own_arguments(term.args), needed)))
        if term.op.kind is Kind.BOUND or is_builtin(term, "ENABLED"):
            return False
        if is_builtin_of(term, ("/\\", "\\/", "=>", "CASE", "[]_", "<<>>_")):
            return strict(term.args[0])  # its value may make the others unnecessary
        if is_builtin(term, "EXCEPT"):  # outside the domain, the new value is not evaluated
            return any(map(strict, term.args[:2]))
        if is_builtin(term, "IF"):
            test, *values = term.args
            return strict(test) or all(map(strict, values))
        return any(map(strict, term.args))

    def _find_depth(self, term: Term) -> int:
        return 1 + max(map(self.depth, children(term)), default=0)
