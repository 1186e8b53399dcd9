r"""Instantiate the laws of the library at the terms of a sequent.

Before: ``SelectSeq(q', Test)`` occurs in the sequent, and ``q' = Append(q, e)`` is a hypothesis.
After:  the laws of ``SelectSeq(q, Test)`` and of ``SelectSeq(Append(q, e), Test)`` are added, in this order.

A law is a lemma ``ASSUME NEW ... PROVE LET t == ... IN ...`` of a module in ``LawSet``.  Each definition of
that LET is a trigger.  A term under a quantifier gets its law for all values of the bound variables.
"""

import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache
from itertools import islice, permutations
from typing import Final

from msgspec import Struct

from tlaverify.encodings.instances import spell_like
from tlaverify.encodings.lemmas import Lemmas, expand_definitions, read_statements
from tlaverify.encodings.patterns import Aliases, Head, match_trigger, read_head
from tlaverify.encodings.sites import TermSite, generalise, list_sites
from tlaverify.kernel.binders import bind, fresh, lambda_, open_bind, open_let
from tlaverify.kernel.declarations import declared_in
from tlaverify.kernel.instantiation import NotInstantiable
from tlaverify.kernel.rewrite import beta, canonical, children, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.shapes import is_choose
from tlaverify.kernel.term import Apply, Binder, Lambda, Let, Num, Symbol, Term, builtin
from tlaverify.kernel.work import at_most


class LawSet(Struct, frozen=True):
    """A library module of laws, and how far to go with them.

    operators    the module is only read for a sequent that has or expands one of these.
    most         the largest number of instances for one sequent.  The goal's terms get theirs first.
    generations  how often the terms of an instance may get instances in turn.
    is_open      whether terms with bound variables get instances, too.
    has_pairs    whether each trigger is a pair ``<<a, b>>``, which two different terms must match.
    """

    module: str
    operators: frozenset[str]
    most: int
    generations: int = 0
    is_open: bool = False
    has_pairs: bool = False

    def is_needed(self, statements: Sequence[Term], lemmas: Lemmas) -> bool:
        """Whether the statements have one of the operators, or had it before it was expanded."""
        found = (lemmas.notation.operators, _collect_operators(tuple(statements)))
        return not all(map(self.operators.isdisjoint, found))


SELECTIONS: Final = LawSet("ImplicitSelections", frozenset({"SelectSeq"}), 24, generations=3, is_open=True)
POSITIONS: Final = LawSet("ImplicitPositions", frozenset({"SelectSeq"}), 4, is_open=True)
COMPARISONS: Final = LawSet("ImplicitComparisons", frozenset({"SelectSeq"}), 8, has_pairs=True)
BAGS: Final = LawSet("ImplicitBags", frozenset({"BagCardinality"}), 16, generations=3, is_open=True)
COUNTS: Final = LawSet("ImplicitCounts", frozenset({"Len", "DOMAIN"}), 16, generations=2, is_open=True)
NUMBERS: Final = LawSet("ImplicitNumbers", frozenset({"CHOOSE"}), 4)
CHOICES: Final = LawSet("ImplicitChoices", frozenset({"CHOOSE", "\\E", "[->]"}), 12)
SEQUENCES: Final = LawSet("ImplicitSequences", frozenset({"Seq", "Len"}), 8)
POWERS: Final = LawSet("ImplicitPowers", frozenset({"^"}), 48, generations=1)
PICKS: Final = LawSet("ImplicitPicks", frozenset({"CHOOSE"}), 6, is_open=True)
SIZES: Final = LawSet("ImplicitSizes", frozenset({"Cardinality", "IsFiniteSet", "BagCardinality"}), 0)
"""These say that a term is a sum.  They get into a query only through the laws that ``sums`` derives."""


class _Law(Struct, frozen=True):
    name: str
    variables: tuple[Symbol, ...]
    trigger: Term


def instantiate_laws(laws: LawSet, known: Sequence[Term], goal: Term, lemmas: Lemmas) -> list[Fact]:
    """Closed instances that follow from ``lemmas.stated``.  Those of inner terms come first."""
    statements = (goal, *known)
    if not laws.is_needed(statements, lemmas):
        return []
    chooser = _Chooser(Triggers(laws, Aliases(known, lemmas.notation.forms), lemmas), laws)
    if laws.has_pairs:
        chooser.visit_pairs(statements)
    else:
        for statement in statements:
            chooser.visit(statement, laws.generations)
    return chooser.facts


class Triggers:
    """The laws of one module, in the notation of one sequent.

    heads  the operators and binders of the terms that may get a law.
    """

    def __init__(self, laws: LawSet, aliases: Aliases, lemmas: Lemmas) -> None:
        self._module = laws.module
        self._lemmas = lemmas
        self._aliases = aliases
        self._laws = _read_laws(laws.module, lemmas.list_visible(laws.module))
        triggers = (law.trigger for own in self._laws.values() for law in own)
        heads = {read_head(part) for t in triggers for part in (children(t) if laws.has_pairs else (t,))}
        self._calls = {
            form: call
            for call, form in lemmas.notation.forms.items()
            if isinstance(call, Lambda) and read_head(call.body) in heads
        }
        self.heads: Final[set[Head]] = {*heads, *self._calls}

    def is_site(self, term: Term) -> bool:
        return read_head(term) in self.heads

    def restore_call(self, term: Term) -> Term:
        """The call with operators as arguments, if the term is its first-order form."""
        if isinstance(term, Apply) and term.op in self._calls:
            return beta(self._calls[term.op], term.args)
        return term

    def instantiate_at(self, term: Term) -> Iterator[Fact]:
        """The laws whose triggers match the term.  They have its free variables."""
        term = self.restore_call(term)
        for law in self._laws.get(read_head(term), ()):
            for found in match_trigger(law.trigger, term, law.variables, self._aliases):
                values = [found.get(variable) or _make_arbitrary(variable) for variable in law.variables]
                with suppress(NotInstantiable):
                    yield _spell_premise(self._lemmas.instantiate_law(self._module, law.name, values), term)


class _Chooser:
    def __init__(self, triggers: Triggers, laws: LawSet) -> None:
        self.facts: list[Fact] = []
        self._set = laws
        self._triggers = triggers
        self._visited: set[TermSite] = set()
        self._stated: set[Term] = set()

    def visit(self, formula: Term, generations: int) -> None:
        """Add the instances for the terms of a closed formula."""
        for site in self._list_sites(formula):
            if len(self._stated) >= self._set.most:
                return
            if site not in self._visited:
                self._visited.add(site)
                for fact in self._triggers.instantiate_at(site.term):
                    self._add(generalise(fact, site.bounds), generations)

    def visit_pairs(self, formulas: Sequence[Term]) -> None:
        """Add the instances for two closed terms, which may stand in different formulas."""
        sites = dict.fromkeys(site for formula in formulas for site in self._list_sites(formula))
        terms = [self._triggers.restore_call(site.term) for site in islice(sites, self._set.most)]
        for pair in permutations(terms, 2):
            for fact in self._triggers.instantiate_at(builtin("<<>>", *pair)):
                self._add(fact, 0)

    def _add(self, fact: Fact, generations: int) -> None:
        key = canonical(fact.term)
        if key in self._stated or len(self._stated) >= self._set.most:
            return
        self._stated.add(key)
        # The encoder simplifies a hypothesis with those before it, so the terms that it creates come first.
        if generations:
            self.visit(fact.term, generations - 1)
        self.facts.append(fact)

    def _list_sites(self, formula: Term) -> list[TermSite]:
        if self._triggers.heads.isdisjoint(_list_heads(formula)):
            return []
        found = [*filter(self._triggers.is_site, subterms(formula))]
        if self._set.is_open and any(term.free for term in found):
            sites = list_sites(formula, self._triggers.is_site)
            return [site if site.term.free else TermSite(site.term) for site in sites]
        return [TermSite(term) for term in reversed(found) if not term.free]


def _spell_premise(fact: Fact, term: Term) -> Fact:
    """The premise of the axiom of CHOOSE is discharged only if a law concludes it with the same names."""
    return (
        spell_like(fact, bind(Binder.EXISTS, *open_bind(term))) if is_choose(term) and not term.free else fact
    )


def _make_arbitrary(variable: Symbol) -> Term:
    """A value for a variable that only another trigger of the law uses."""
    return lambda_([fresh("x") for _ in range(variable.arity)], Num(0)) if variable.arity else Num(0)


@lru_cache(64)
def _read_laws(module: str, visible: frozenset[Symbol]) -> Mapping[Head, Sequence[_Law]]:
    """The laws by the heads of their triggers, in the order of the module."""
    laws: dict[Head, list[_Law]] = {}
    with at_most(sys.maxsize, "read the laws"):  # the caller's budget must not depend on what is cached
        for name, statement in read_statements(module).items():
            assert isinstance(statement.goal, Let), f"{name} has no trigger"
            for definition in open_let(statement.goal)[0]:
                trigger = expand_definitions(module, visible, definition.body)
                laws.setdefault(read_head(trigger), []).append(
                    _Law(name, (*declared_in(statement),), trigger)
                )
    return laws


@lru_cache(4096)  # obligations share most of their hypotheses
def _list_heads(formula: Term) -> frozenset[Head]:
    with at_most(sys.maxsize, "read a fact"):  # the caller's budget must not depend on what is cached
        return frozenset(map(read_head, subterms(formula)))


@lru_cache(1)  # one set of laws after the other asks about the same sequent
def _collect_operators(formulas: tuple[Term, ...]) -> frozenset[str]:
    return frozenset[str]().union(*map(_list_operators, formulas))


@lru_cache(4096)
def _list_operators(formula: Term) -> frozenset[str]:
    heads = _list_heads(formula)
    return frozenset(h.name if isinstance(h, Symbol) else h.value for h in heads if not isinstance(h, type))
