"""Infer the types of an obligation's symbols from its facts, its goal and the definitions."""

from collections.abc import Container, Iterable, Iterator, Sequence
from functools import cached_property
from typing import Final

from tlaverify.kernel.binders import bind, open_bind
from tlaverify.kernel.mentions import mentions_next, reached, reached_subterms, symbols_in
from tlaverify.kernel.operators import OPERATORS
from tlaverify.kernel.rewrite import all_subterms, conjuncts
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_universal
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Level,
    Str,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head


class TypeFacts:
    """The facts about the symbols.

    terms      the facts and the goal.
    conjuncts  the conjuncts of the facts and of the goal's antecedents.
    """

    def __init__(self, facts: Iterable[Term], goal: Term, definitions: Definitions) -> None:
        self.definitions: Final = definitions
        known = [*facts]
        self.terms: Final = [*known, goal]
        self.conjuncts: Final = self._split([*known, *self._antecedents(goal)])

    def _antecedents(self, goal: Term) -> Iterator[Term]:
        """The antecedents of the goal: A and B for ``A => (B => C)``."""
        while is_builtin(goal := unfold_head(goal, self.definitions), "=>"):
            antecedent, goal = goal.args
            yield antecedent

    def _split(self, facts: Iterable[Term]) -> list[Term]:
        """The conjuncts of the facts, with the definitions at their roots expanded."""
        parts = (part for fact in facts for part in all_conjuncts(fact, self.definitions))
        return [unfold_head(part, self.definitions) for part in parts]

    def list_actions(self) -> list[Term]:
        """The conjuncts that describe the step.  A fact ``Inv'`` is only a property of the next state."""
        return [c for c in self.conjuncts if not is_builtin(c, "'") and mentions_next(c, self.definitions)]

    def typing_fact(self, symbol: Symbol) -> tuple[str, Term] | None:
        r"""Find the fact that types the symbol: ``("\in", S)``, ``("\subseteq", S)`` or ``("=", e)``.

        If there is none, a conjunct of a definition such as TypeOK can give the type of a variable.  It is
        only a hint, and is not assumed.
        """
        fact = self._typing_in(symbol, self.conjuncts)
        if fact is None and symbol.kind is Kind.VARIABLE:
            fact = self._typing_in(symbol, self._hints, ("\\in", "\\subseteq"))
        return fact

    @cached_property
    def _hints(self) -> list[Term]:
        """The conjuncts of state-level definitions without parameters."""
        plain = (d for d in self.definitions.values() if not d.params and not d.recursive)
        return self._split(
            d.body for d in plain if d.symbol.level is Level.STATE and isinstance(d.body, Apply)
        )

    def _typing_in(
        self, symbol: Symbol, facts: Sequence[Term], relations: Container[str] = ("\\in", "\\subseteq", "=")
    ) -> tuple[str, Term] | None:
        for fact in facts:
            if is_builtin_of(fact, relations):
                left, right = fact.args
                is_about_symbol = left == ref(symbol) and symbol not in self.symbols_of([right])
                if is_about_symbol and not mentions_next(right, self.definitions):
                    return fact.op.name, right
        return self._pointwise_typing(symbol, facts) or self._family_typing(symbol, facts)

    def _family_typing(self, symbol: Symbol, facts: Iterable[Term]) -> tuple[str, Term] | None:
        r"""Read ``\A q \in Quorum : q \subseteq S`` as ``Quorum \subseteq SUBSET S``, for a constant."""
        for bound, body in _open_universals(facts if symbol.kind is Kind.CONSTANT else ()):
            if bound.domain != ref(symbol):
                continue
            for member, base in (part.args for part in conjuncts(body) if is_builtin(part, "\\subseteq")):
                used = symbols_in(base, self.definitions)
                if member == ref(bound.symbol) and symbol not in used and bound.symbol not in used:
                    return "\\subseteq", builtin("SUBSET", base)
        return None

    def _pointwise_typing(self, symbol: Symbol, facts: Iterable[Term]) -> tuple[str, Term] | None:
        r"""Find a fact ``\A x \in S : f[x] \in T`` about f; return ``("pointwise", [x \in S |-> T])``."""
        for bound, body in _open_universals(facts):
            entry = builtin("APPLY", ref(symbol), ref(bound.symbol))
            for left, right in (part.args for part in conjuncts(body) if is_builtin(part, "\\in")):
                if bound.domain is not None and left == entry and symbol not in self.symbols_of([right]):
                    return "pointwise", bind(Binder.FUNCTION, (bound,), right)
        return None

    def symbols_of(self, terms: Iterable[Term]) -> set[Symbol]:
        """The declared symbols that the terms mention, directly or through definitions."""
        wholes = reached(terms, self.definitions)
        return {s for t in wholes for s in symbols_in(t) if s.kind in (Kind.CONSTANT, Kind.VARIABLE)}

    def strings(self) -> list[str]:
        """The string literals in the terms and the definitions that they use."""
        parts = reached_subterms(self.terms, self.definitions)
        return list(dict.fromkeys(t.value for t in parts if isinstance(t, Str)))[:60]

    def ends_interval(self, symbol: Symbol) -> bool:
        """Whether the interval ``1..symbol`` occurs, so that the number is the size of a set."""
        parts = reached_subterms(self.terms, self.definitions)
        return any(is_builtin(t, "..") and t.args[1] == ref(symbol) for t in parts)

    def is_set(self, symbol: Symbol) -> bool:
        """Whether the symbol is used as a set."""
        wholes = [*self.terms, *(d.body for d in self.definitions.values())]
        own = ref(symbol)
        return any(own in _list_set_operands(t) for t in all_subterms(wholes))


def _list_set_operands(term: Term) -> Sequence[Term | None]:
    """The parts that the outermost operator uses as sets."""
    if isinstance(term, Bind):
        return [b.domain for b in term.bounds]
    # The library defines these two, so OPERATORS does not have the kinds of their arguments.
    if isinstance(term, Apply) and term.op.name in ("IsFiniteSet", "Cardinality"):
        return term.args
    if is_builtin_of(term, OPERATORS):
        kinds = OPERATORS[term.op.name].kinds(len(term.args))
        return [a for kind, a in zip(kinds, term.args, strict=True) if kind == "set"]
    return ()


def _open_universals(facts: Iterable[Term]) -> Iterator[tuple[Bound, Term]]:
    for fact in facts:
        if is_universal(fact) and len(fact.bounds) == 1:
            (bound,), body = open_bind(fact)
            yield bound, body
