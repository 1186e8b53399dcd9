"""The facts that a proof could cite, ranked by relevance to the goal.

A fact is relevant if it shares symbols with the goal. Rare symbols count more. The symbols of each relevant
fact then count as symbols of the goal.  Source: J. Meng and L. Paulson, "Lightweight relevance filtering for
machine-generated resolution problems", 2009.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence, Set
from functools import cached_property
from itertools import filterfalse
from math import log
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.spelling import assumption_text
from tlaverify.kernel import mentions
from tlaverify.kernel.binders import open_bind, placeholder
from tlaverify.kernel.operators import RELATIONS
from tlaverify.kernel.rewrite import conjuncts, replace_symbols
from tlaverify.kernel.rules import prefix
from tlaverify.kernel.sequent import Hypothesis, New, Sequent
from tlaverify.kernel.shapes import is_universal
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bound,
    Kind,
    Level,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.scope import Entry, FactEntry, InstanceEntry
from tlaverify.obligations.cite import stated
from tlaverify.obligations.context import Context
from tlaverify.obligations.replace import terms_of

_COMMON_OPERATORS: Final = frozenset((
    "/\\", "\\/", "~", "=>", "<=>", "=", "TRUE", "FALSE", "\\in", "IF", "CASE", "{}", "<<>>", "APPLY", "'",
    "BOOLEAN", "STRING", "+", "-", "<", "<=", "..", "Nat", "Int",
))  # fmt: skip
"""Built-in operators that are too common to indicate relevance."""


_SAME_RELATION_WEIGHT: Final = 1.25
"""A slight preference: the shared symbols still matter more than a shared relation."""

_FIRST_THRESHOLD: Final = 0.6
_CONVERGENCE: Final = 2.4
"""The parameters p and c that Meng and Paulson (2009) recommend for their relevance filter."""


class HornClause(Struct, frozen=True):
    """A lemma: for all values of ``variables``, ``premises`` give ``conclusions``."""

    variables: frozenset[Symbol]
    premises: tuple[Term, ...]
    conclusions: tuple[Term, ...]


class Citable(Struct, frozen=True, dict=True):
    """A theorem or assumption that BY can name.

    symbols  the symbols in its statement (``collect_symbols``).
    heads    the relations in its conclusion (``find_heads``).
    level    the highest level of a term in its statement.
    schema   whether it declares operators, so that it can only be used through instances.
    assumed  whether an assumption states it, so that a search offers it to every step.
    rule     whether it is a schema that concludes one of these operators, as an induction rule does.
    bound_names  if it is cited by its text, the names that this text binds.
    """

    name: str
    hypothesis: Hypothesis
    symbols: frozenset[Symbol]
    level: Level = Level.CONSTANT
    schema: bool = False
    assumed: bool = False
    rule: bool = False
    heads: frozenset[str] = frozenset()
    bound_names: frozenset[str] = frozenset()

    @cached_property
    def lemma(self) -> HornClause | None:
        return _read_lemma(self.hypothesis.statement)


def list_citable_facts(context: Context, assumes: Sequence[FactEntry] = ()) -> tuple[Citable, ...]:
    """The theorems and assumptions that a proof in this context may cite, in the order of the module.

    assumes  the ASSUMEs whose own text is quoted if they have no name.
    """
    entries = {id(e): e for e in _list_entries(context.scope.names.values())}
    found: dict[Term | Sequent, Citable] = {}
    names = NamesAt(context.scope)
    for entry in entries.values():
        fact = stated(context.scope, entry, entry.statement).hypothesis
        found.setdefault(fact.statement, _make_citable(entry.name, fact, entry.assumed, context))
    for other in context.before:  # an assumption without a name is cited by its formula
        fact = other.hypothesis
        if not isinstance(fact.statement, Term) or not fact.name.startswith("line "):
            continue
        if fact.statement in found:  # a lemma gives it a name, as in generated modules
            found[fact.statement] = replace(found[fact.statement], assumed=True)
        else:
            text = assumption_text(fact.statement, assumes, context.scope)
            quoted = _make_citable(text or show(fact.statement, ONE_LINE, names=names), fact, True, context)
            # A word without a meaning here is bound, or else harmless, like a keyword or a field.
            words = re.findall(r"(?<![\\\w])\w+", quoted.name)
            found[fact.statement] = replace(quoted, bound_names=frozenset(filterfalse(names.means, words)))
    return tuple(found.values())


def _make_citable(name: str, fact: Hypothesis, assumed: bool, context: Context) -> Citable:
    sequent = fact.statement if isinstance(fact.statement, Sequent) else Sequent((), fact.statement)
    operators = {e.symbol for e in sequent.context if isinstance(e, New) and e.symbol.arity}
    conclusion = prefix(sequent.goal)[1]
    return Citable(
        name,
        hypothesis=fact,
        symbols=collect_symbols((fact.statement,)),
        level=max(level_of(t, context.definitions) for t in terms_of((fact.statement,))),
        schema=bool(operators),
        assumed=assumed,
        rule=isinstance(conclusion, Apply) and conclusion.op in operators,
        heads=find_heads(conclusion),
    )


def _read_lemma(statement: Term | Sequent) -> HornClause | None:
    """The theorem as a lemma; None if it declares operators or has a nested ASSUME/PROVE as an assumption."""
    sequent = statement if isinstance(statement, Sequent) else Sequent((), statement)
    values: dict[Symbol, Term] = {}
    variables: list[Bound] = []
    premises: list[Term] = []

    def declare(*bounds: Bound) -> None:
        variables.extend(bounds)
        premises.extend(builtin("\\in", ref(b.symbol), b.domain) for b in bounds if b.domain is not None)

    for element in sequent.context:
        if isinstance(element, Term):
            premises += conjuncts(replace_symbols(element, values))
        elif isinstance(element, Sequent) or element.symbol.arity:
            return None
        else:
            variable = placeholder(f"?{element.symbol.name}")
            declare(Bound(variable, element.domain and replace_symbols(element.domain, values)))
            values[element.symbol] = ref(variable)
    goal = replace_symbols(sequent.goal, values)
    while True:
        if is_builtin(goal, "=>"):
            premises += conjuncts(goal.args[0])
            goal = goal.args[1]
        elif is_universal(goal):
            bounds, goal = open_bind(goal)
            declare(*bounds)
        else:
            return HornClause(frozenset(b.symbol for b in variables), tuple(premises), tuple(conjuncts(goal)))


def find_heads(goal: Term) -> frozenset[str]:
    r"""Return the built-in relations, such as ``<`` or ``\in``, in the conclusion of a formula."""
    if is_builtin(goal := prefix(goal)[1], "/\\"):
        return frozenset(h for part in goal.args for h in find_heads(part))
    return frozenset([goal.op.name] if is_builtin_of(goal, RELATIONS) else [])


def _list_entries(entries: Iterable[Entry]) -> Iterator[FactEntry]:
    for entry in entries:
        if isinstance(entry, InstanceEntry) and not entry.params:
            yield from (e for e in _list_entries(entry.members.values()) if not e.library)
        elif isinstance(entry, FactEntry) and (entry.theorem or entry.assumed) and not entry.params:
            yield entry


def collect_symbols(statements: Iterable[Term | Sequent]) -> frozenset[Symbol]:
    """The operators, constants and variables in the statements, without the common built-in operators."""
    return frozenset(
        s
        for term in terms_of(statements)
        for s in mentions.symbols_in(term)
        if s.kind is not Kind.BOUND and not (s.kind is Kind.BUILTIN and s.name in _COMMON_OPERATORS)
    )


def select_relevant(
    facts: Sequence[Citable], symbols: Iterable[Symbol], most: int, heads: Set[str] = frozenset()
) -> list[Citable]:
    """The facts most relevant to the given symbols, at most ``most`` of them, the best first.

    heads  the relations in the goal: a fact that concludes one of them ranks higher.
    """
    near = set(symbols)
    left = [f for f in facts if f.symbols]
    count = Counter(symbol for fact in left for symbol in fact.symbols)
    weight = {s: 1.0 + 2.0 / log(n + 1.0) for s, n in count.items()}

    def score(fact: Citable) -> float:
        shared = sum(weight[s] for s in fact.symbols if s in near)
        other = sum(1 for s in fact.symbols if s not in near)
        nearer = 1.0 if heads.isdisjoint(fact.heads) else _SAME_RELATION_WEIGHT
        return nearer * shared / (shared + other) if shared else 0.0

    out: list[Citable] = []
    threshold = _FIRST_THRESHOLD
    while left and len(out) < most:
        scored = sorted(((score(f), -n, f) for n, f in enumerate(left)), key=lambda s: (-s[0], s[1]))
        taken = [f for s, _, f in scored if s >= threshold][: most - len(out)]
        if not (taken := taken or [f for s, _, f in scored[:1] if s > 0]):
            break
        out.extend(taken)
        gone = set(map(id, taken))
        left = [f for f in left if id(f) not in gone]
        near.update(s for f in taken for s in f.symbols)
        threshold += (1 - threshold) / _CONVERGENCE
    return out
