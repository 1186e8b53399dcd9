r"""State a failure condition as a theorem: the case fails if and only if the condition holds.

    ASSUME  NEW a \in Acceptors, Kept, Forget(a)
    PROVE   ~Kept' <=> (\E m \in sent' : a = m.acc /\ m.bal # 0)

The same ``Sequent`` is proved and printed, so that the user sees exactly what the prover has confirmed.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from tlaverify.explain.counterexample.focus import FailingCase
from tlaverify.kernel.binders import bind, fresh
from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.rewrite import conjuncts, subterms, with_symbols
from tlaverify.kernel.sequent import Definition, Naming, New, Obligation, Path, Sequent
from tlaverify.kernel.term import (
    Apply,
    Binder,
    Bound,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    negation,
    ref,
)
from tlaverify.language.semantics.printing import Writer
from tlaverify.obligations.replace import terms_of


@dataclass(frozen=True, slots=True)
class ConditionTheorem:
    """A theorem about the failure of a case.

    given  its assumptions.
    says   its conclusion.
    about  the formula that fails.
    exact  whether the condition is equivalent to the failure of ``about``, not only necessary for it.
    """

    given: tuple[Term | Sequent, ...]
    says: Term
    about: Term
    exact: bool

    def obligation(self, case: FailingCase) -> Obligation:
        """The theorem as an obligation, with the case's definitions."""
        base = case.obligation
        facts = tuple(assume(fact, base.definitions) for fact in self.given)
        name = f"{base.id}/{'exactly' if self.exact else 'only'}"
        return replace(base, id=name, hypotheses=facts, goal=self.says)

    def sequent(self, case: FailingCase) -> Sequent:
        """Return the theorem as a sequent, with NEW for each constant that the module does not declare."""
        facts = list(self.given)
        used = _operators((*facts, self.says))
        local = [s for s in case.obligation.declared if s in used and _is_local(s, case.obligation)]
        news = []
        for i, symbol in enumerate(local):
            domains = (d for f in facts if (d := _domain(f, symbol)) is not None)
            domain = next((d for d in domains if _operators([d]).isdisjoint(local[i:])), None)
            if domain is not None:
                facts.remove(builtin("\\in", ref(symbol), domain))
            news.append(New(symbol, domain))
        return Sequent((*news, *facts), self.says)


def theorems_of(case: FailingCase, formula: Term) -> tuple[ConditionTheorem, ...]:
    """Return candidate theorems for ``formula``, the strongest first.

    They state that the formula is equivalent to the failure of the enclosing definition, equivalent to the
    failure of the false subformula, or necessary for the failure of that subformula.
    """
    part = case.obligation.goal
    given = (*case.given, *case.inside)
    found = [
        ConditionTheorem(given, builtin("<=>", negation(part), formula), part, True),
        ConditionTheorem(given, builtin("=>", negation(part), formula), part, False),
    ]
    if case.home is not None:
        some = _some(case.own, [*case.inside, *conjuncts(formula)])
        found.insert(
            0, ConditionTheorem(case.given, builtin("<=>", negation(case.home), some), case.home, True)
        )
    return tuple(found)


def theorem_text(theorem: ConditionTheorem, case: FailingCase, width: int) -> str:
    """The theorem in TLA+, such that it can be copied into the module."""
    names = case.obligation.names
    here = None if names is None else _InModule(names, case.obligation)
    return Writer(here, width).statement(theorem.sequent(case))


def _some(constants: Sequence[Symbol], facts: Sequence[Term]) -> Term:
    r"""The formula ``\E constants : /\ facts``, in which facts ``c \in S`` become domains."""
    left = list(dict.fromkeys(facts))
    bounds = []
    for symbol in constants:
        domain = next((d for f in left if (d := _domain(f, symbol)) is not None), None)
        if domain is not None:
            left.remove(builtin("\\in", ref(symbol), domain))
        bounds.append((symbol, domain))
    out = conjunction(left)
    for symbol, domain in reversed(bounds):
        bound = fresh(symbol.name)
        out = bind(Binder.EXISTS, (Bound(bound, domain),), with_symbols(out, {symbol: bound}))
    return out


def _domain(fact: Term | Sequent, symbol: Symbol) -> Term | None:
    r"""The set S if the fact is ``symbol \in S``."""
    if is_builtin(fact, "\\in") and fact.args[0] == ref(symbol):
        return fact.args[1]
    return None


def _operators(statements: Iterable[Term | Sequent]) -> set[Symbol]:
    return {t.op for whole in terms_of(statements) for t in subterms(whole) if isinstance(t, Apply)}


def _is_local(symbol: Symbol, obligation: Obligation) -> bool:
    """Whether the symbol is declared or defined by the proof or the case, not by a module."""
    home = obligation.id.split("!", 1)[0]
    return symbol.scope == "case" or symbol.scope.startswith(f"{home}!")


class _InModule:
    """The module's names around a proof.  Symbols that the proof declares or defines have no name there."""

    def __init__(self, names: Naming, obligation: Obligation) -> None:
        self._names = names
        self._obligation = obligation
        self._own = {s.name for s in obligation.declared if _is_local(s, obligation)}

    def path(self, symbol: Symbol) -> Path | None:
        return None if _is_local(symbol, self._obligation) else self._names.path(symbol)

    def means(self, name: str) -> bool:
        return name not in self._own and self._names.means(name)

    def definition(self, symbol: Symbol) -> Definition | None:
        return self._names.definition(symbol)
