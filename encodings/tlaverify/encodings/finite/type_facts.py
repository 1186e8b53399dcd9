"""Infer the types of an obligation's symbols from its facts, its goal and the definitions."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping
from typing import Final

from tlaverify.kernel.binders import bind, open_bind
from tlaverify.kernel.mentions import reached, symbols_in
from tlaverify.kernel.operators import OPERATORS
from tlaverify.kernel.rewrite import conjuncts, expand_call, subterms
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Level,
    Str,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
)


class TypeFacts:
    """The facts about the symbols.

    terms      the facts and the goal.
    conjuncts  the conjuncts of the facts and of the goal's antecedents.
    """

    def __init__(self, facts: Iterable[Term], goal: Term, definitions: Mapping[Symbol, Definition]) -> None:
        self.definitions: Final = definitions
        self._hinted: list[Term] | None = None
        known = [*facts]
        self.terms: Final = [*known, goal]
        self.conjuncts: Final = list(self._flat([*known, *self._antecedents(goal)]))

    def _antecedents(self, goal: Term) -> Iterator[Term]:
        """The antecedents of the goal: A and B for ``A => (B => C)``."""
        unfolded = self.unfold_head(goal)
        while is_builtin(unfolded, "=>"):
            yield unfolded.args[0]
            unfolded = self.unfold_head(unfolded.args[1])

    def _flat(self, facts: Iterable[Term]) -> Iterator[Term]:
        """The conjuncts of the facts, with the definitions at their roots expanded."""
        for fact in facts:
            unfolded = self.unfold_head(fact)
            if is_builtin(unfolded, "/\\"):
                yield from self._flat(unfolded.args)
            else:
                yield unfolded

    def unfold_head(self, term: Term) -> Term:
        """Expand the definition at the root of the term, repeatedly."""
        for _ in range(50):
            if not isinstance(term, Apply) or term.op.kind is not Kind.DEFINED:
                break
            definition = self.definitions.get(term.op)
            if definition is None or definition.recursive or any(p.arity for p in definition.params):
                break
            term = expand_call(definition, term.args)
        return term

    def typing_fact(self, symbol: Symbol) -> tuple[str, Term] | None:
        r"""Find the fact that types the symbol: ``("\in", S)``, ``("\subseteq", S)`` or ``("=", e)``.

        If there is none, a conjunct of a definition such as TypeOK can give the type of a variable.  It is
        only a hint, and is not assumed.
        """
        fact = self._typing_in(symbol, self.conjuncts)
        if fact is None and symbol.kind is Kind.VARIABLE:
            fact = self._typing_in(symbol, self._hints(), ("\\in", "\\subseteq"))
        return fact

    def _hints(self) -> list[Term]:
        """The conjuncts of state-level definitions without parameters."""
        if self._hinted is None:
            bodies = [
                d.body
                for d in self.definitions.values()
                if not d.params and not d.recursive and d.symbol.level is Level.STATE
            ]
            self._hinted = list(self._flat(b for b in bodies if isinstance(b, Apply)))
        return self._hinted

    def _typing_in(
        self, symbol: Symbol, facts: Iterable[Term], relations: Container[str] = ("\\in", "\\subseteq", "=")
    ) -> tuple[str, Term] | None:
        facts = list(facts)
        for fact in facts:
            if is_builtin_of(fact, relations):
                left, right = fact.args
                if (
                    is_symbol(left, symbol)
                    and symbol not in self.symbols_of([right])
                    and not is_primed(right)
                ):
                    return fact.op.name, right
        return self._pointwise_typing(symbol, facts) or self._family_typing(symbol, facts)

    def _family_typing(self, symbol: Symbol, facts: Iterable[Term]) -> tuple[str, Term] | None:
        r"""Read ``\A q \in Quorum : q \subseteq S`` as ``Quorum \subseteq SUBSET S``, for a constant."""
        for fact in facts if symbol.kind is Kind.CONSTANT else ():
            if not isinstance(fact, Bind) or fact.binder is not Binder.FORALL or len(fact.bounds) != 1:
                continue
            (bound,), body = open_bind(fact)
            if bound.domain is None or not is_symbol(bound.domain, symbol):
                continue
            for member, base in (part.args for part in conjuncts(body) if is_builtin(part, "\\subseteq")):
                used = symbols_in(base, self.definitions)
                if is_symbol(member, bound.symbol) and symbol not in used and bound.symbol not in used:
                    return "\\subseteq", builtin("SUBSET", base)
        return None

    def _pointwise_typing(self, symbol: Symbol, facts: Iterable[Term]) -> tuple[str, Term] | None:
        r"""Find a fact ``\A x \in S : f[x] \in T`` about f; return ``("pointwise", [x \in S |-> T])``."""
        for fact in facts:
            if not isinstance(fact, Bind) or fact.binder is not Binder.FORALL or len(fact.bounds) != 1:
                continue
            (bound,), body = open_bind(fact)
            if bound.domain is None:
                continue
            for part in conjuncts(body):
                if not is_builtin(part, "\\in"):
                    continue
                left, right = part.args
                if not is_builtin(left, "APPLY"):
                    continue
                if not is_symbol(left.args[0], symbol):
                    continue
                if is_symbol(left.args[1], bound.symbol) and symbol not in self.symbols_of([right]):
                    return "pointwise", bind(Binder.FUNCTION, (bound,), right)
        return None

    def symbols_of(self, terms: Iterable[Term]) -> set[Symbol]:
        """The declared symbols that the terms mention, directly or through definitions."""
        wholes = reached(terms, self.definitions)
        return {s for t in wholes for s in symbols_in(t) if s.kind in (Kind.CONSTANT, Kind.VARIABLE)}

    def strings(self) -> list[str]:
        """The string literals in the terms and the definitions that they use."""
        parts = (t for whole in reached(self.terms, self.definitions) for t in subterms(whole))
        return list(dict.fromkeys(t.value for t in parts if isinstance(t, Str)))[:60]

    def ends_interval(self, symbol: Symbol) -> bool:
        """Whether the interval ``1..symbol`` occurs, so that the number is the size of a set."""
        return any(
            is_builtin(t, "..") and is_symbol(t.args[1], symbol)
            for whole in reached(self.terms, self.definitions)
            for t in subterms(whole)
        )

    def is_set(self, symbol: Symbol) -> bool:
        """Whether the symbol is used as a set."""
        for whole in [*self.terms, *(d.body for d in self.definitions.values())]:
            for t in subterms(whole):
                if isinstance(t, Bind) and any(
                    b.domain is not None and is_symbol(b.domain, symbol) for b in t.bounds
                ):
                    return True
                # The library defines these two, so OPERATORS does not have the kinds of their arguments.
                if (
                    isinstance(t, Apply)
                    and t.op.name in ("IsFiniteSet", "Cardinality")
                    and any(is_symbol(a, symbol) for a in t.args)
                ):
                    return True
                if is_builtin_of(t, OPERATORS):
                    kinds = OPERATORS[t.op.name].kinds(len(t.args))
                    if any(k == "set" and is_symbol(a, symbol) for k, a in zip(kinds, t.args, strict=True)):
                        return True
        return False


def is_symbol(term: Term, symbol: Symbol) -> bool:
    """Whether the term is just that symbol."""
    return isinstance(term, Apply) and term.op == symbol and not term.args


def is_primed(term: Term) -> bool:
    """Whether the term itself refers to the next state."""
    return any(is_builtin_of(t, ("'", "UNCHANGED")) for t in subterms(term))
