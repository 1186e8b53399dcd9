"""Choose instances of laws for the counts and sequences in a proof.

Each law is valid by itself, for example: if S is a subset of a finite T, it is no larger.  The solver then
decides about elements which premises hold, and by arithmetic which thresholds are large enough.

Sources: Berkovits and others, "Verification of threshold-based distributed algorithms by decomposition to
decidable logics", CAV 2019; von Gleissenthall, Bjørner and Rybalchenko, "Cardinalities and universal
quantifiers for verifying parameterized systems", PLDI 2016.
"""

from collections.abc import Iterable, Sequence
from enum import IntEnum, auto
from functools import partial
from itertools import combinations, islice, permutations, product
from math import prod
from typing import Final

from msgspec import Struct

from tlaverify.induction.problem.finiteness import CARDINALITY
from tlaverify.induction.problem.sites import Site, select_needed
from tlaverify.induction.tactics.sets import is_size
from tlaverify.induction.tactics.supersets import Domains, find_base
from tlaverify.induction.tactics.theory import Theory
from tlaverify.kernel.binders import forall, fresh, fresh_like, instantiate
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.rewrite import children, map_children, substitute, subterms
from tlaverify.kernel.shapes import is_existential, is_quantified, without_prime
from tlaverify.kernel.term import Apply, Bind, Bound, Symbol, Term, builtin, is_builtin, is_builtin_of, ref

_MAX_COMPARED: Final = 8
"""So many sets are all compared with each other.  Each pair gives the solver a new element."""
_MAX_TRIPLES: Final = 30


class Breadth(IntEnum):
    """Which laws a step gets."""

    GROWTH = auto()
    """A set of the goal includes its old value, or a set that the action has counted."""
    CHANGES = auto()
    """Such sets may also be empty, or differ by one element."""
    QUORUMS = auto()
    """Large sets intersect, and contain a correct process."""
    COVERS = auto()
    """All of that, and two sets may cover a third."""


class Terms(Struct, frozen=True):
    """The subterms of a step, by their origin.

    domains     those of its constants.
    are_ground  whether the sets that premises count matter only for these constants.
    """

    goal: Sequence[Site]
    action: Sequence[Site]
    premises: Sequence[Site]
    assumed: Sequence[Site]
    domains: Domains
    are_ground: bool = True

    @property
    def all(self) -> list[Site]:
        return [*self.goal, *self.action, *self.premises]


class LawChoice:
    """The laws for one step.

    laws       calls of predicates, each of which a theorem states for all arguments.
    equations  the elements of the named sets, and the ends of sequences.  They need no theorem.
    inclusions for each law about a subset, its premise.
    lemmas     the names of those that say which supersets are finite.
    """

    def __init__(self, theory: Theory, terms: Terms, breadth: Breadth) -> None:
        self._theory, self._terms, self._breadth = theory, terms, breadth
        self._notation, self._names, self._supersets = theory.notation, theory.names, theory.supersets
        self.laws: Final[dict[Term, Symbol]] = {}
        self.equations: Final[dict[Term, None]] = {}
        self.lemmas: Final[dict[str, None]] = {}
        self.inclusions: Final[dict[Term, Term]] = {}
        self._wholes: Final[dict[Site, Site | None]] = {}
        if counted := self._list_counted(terms.all):
            if breadth >= Breadth.QUORUMS:
                counted = list(dict.fromkeys(own for site in counted for own in self._specialise(site)))
            self._relate_counts(counted)
        self._mention_ends()

    def _state(self, law: Symbol, *arguments: Site) -> Site:
        scope = tuple(dict.fromkeys(bound for argument in arguments for bound in argument.scope))
        stated = Site(Apply(law, tuple(argument.term for argument in arguments)), scope)
        self.laws[stated.close(stated.term)] = law
        return stated

    def _state_size(self, law: str, *sets: Site) -> None:
        stated = self._state(self._theory.size_laws[law], *sets)
        if law == "Included":
            self.inclusions[stated.close(stated.term)] = stated.close(self._state_inclusion(*sets))

    def _state_inclusion(self, part: Site, whole: Site) -> Term:
        """The inclusion for all indices in the domain, as nothing is known about ``sent[r - 1]`` outside."""
        entries = (entry.args for entry in self._list_entries(part))
        indices = {index: Bound(fresh("index"), builtin("DOMAIN", function)) for function, index in entries}
        values = {index: ref(bound.symbol) for index, bound in indices.items()}
        sides = (map_children(site.term, lambda own: values.get(own, own)) for site in (part, whole))
        return forall(indices.values(), builtin("\\subseteq", *sides))

    def _is_simple(self, site: Site) -> bool:
        """Whether the solver has few values for the site's variables."""
        return all(b.domain and not is_builtin(self._notation.unfold(b.domain), "SUBSET") for b in site.scope)

    def _list_counted(self, sites: Iterable[Site]) -> list[Site]:
        sizes = (Site(site.term.args[0], site.scope) for site in sites if is_size(site.term))
        return list(dict.fromkeys(filter(self._is_simple, sizes)))

    def _specialise(self, members: Site) -> list[Site]:
        """``Voters(m.value)`` for each value that the proof has named, or else for two messages."""
        bound = {bound.symbol: bound.domain for bound in members.scope}
        if (
            not bound
            or not self._names.is_named(members.term)
            or members in self._list_counted([*self._terms.goal, *self._terms.action])
        ):
            return [members]
        find_sort = partial(self._supersets.find_sort, domains={**self._terms.domains, **bound})
        choices: list[Sequence[Term]] = []
        for argument in members.term.args:
            sort = find_sort(argument)
            alike = [c for c in map(ref, self._terms.domains) if sort and find_sort(c) == sort]
            choices.append([argument] if argument.free.isdisjoint(bound) else alike)
        if 0 < prod(map(len, choices)) <= _MAX_COMPARED and self._terms.are_ground:
            return [Site(Apply(members.term.op, arguments), ()) for arguments in product(*choices)]
        copies = {symbol: ref(fresh_like(symbol)) for symbol in bound}
        scope = tuple(
            Bound(copies[s].op, domain and substitute(domain, copies)) for s, domain in bound.items()
        )
        return [members, Site(substitute(members.term, copies), scope)]

    def _describe(self, members: Site) -> None:
        """Say what the elements of a set are, and why it is finite."""
        if members in self._wholes:
            return
        self._wholes[members] = None
        self._state_size("Sized", members)
        if self._names.is_named(members.term) and (shown := self._notation.expand_call(members.term)):
            self.equations[members.close(builtin("=", members.term, shown))] = None
        domains = {**self._terms.domains, **{bound.symbol: bound.domain for bound in members.scope}}
        found = self._supersets.find(members.term, domains)
        if found and (lemma := self._supersets.prove_finite(found)):
            self.lemmas[lemma] = None
            whole = self._wholes[members] = Site(found, select_needed(members.scope, found))
            if whole != members:
                self._describe(whole)
                self._state_size("Included", members, whole)

    def _may_meet(self, *sets: Site) -> bool:
        """False if the supersets suggest elements of different kinds."""
        kinds = []
        for whole in filter(None, map(self._wholes.get, sets)):
            parts = (find_base(part, self._notation) for part in self._supersets.list_parts(whole.term))
            kinds.append({_has_structures(part) for part in parts if not is_builtin(part, "{}")})
        return all(first & second for first, second in combinations(filter(None, kinds), 2))

    def _list_constant_sets(self) -> list[Site]:
        """Those that an ASSUME counts, and those from which an action may take any messages."""
        assumed = (s for s in self._terms.assumed if is_size(s.term) and s.term.op == CARDINALITY)
        found = [site for site in self._list_counted(assumed) if not site.scope]
        for domain in self._terms.domains.values():
            if is_builtin(domain, "SUBSET") and is_builtin(domain.args[0], "\\cup"):
                found += (Site(part, ()) for part in domain.args[0].args if self._notation.is_constant(part))
        return found

    def _relate_counts(self, counted: Sequence[Site]) -> None:
        new, guards = self._list_counted(self._terms.goal), self._list_counted(self._terms.action)
        has_changes = self._breadth in (Breadth.CHANGES, Breadth.COVERS)
        for members in counted:
            self._describe(members)
            if has_changes:
                self._state_size("Inhabited", members)
            if has_changes and not new and not members.scope:  # as in ``IF readers = 1 THEN ...``
                self._state_size("Single", members)
        is_few = self._breadth >= Breadth.QUORUMS and len(counted) <= _MAX_COMPARED
        for first, second in permutations(counted, 2):
            if not self._may_meet(first, second):
                continue
            is_changed = (first in new) != (second in new) and _have_one_shape(first.term, second.term)
            if is_few or is_changed or (first in guards) != (second in guards) or not self._wholes[first]:
                self._state_size("Included", first, second)
            if is_changed and has_changes:
                self._state_size("Changed", first, second)
        if self._breadth >= Breadth.QUORUMS:
            self._relate_quorums([s for s in counted if not self._notation.is_constant(s.term)])
        if self._breadth >= Breadth.COVERS and is_few:
            small = (
                c for c in self._list_constant_sets() if c not in counted and self._is_small(c, counted[0])
            )
            triples = (
                (whole, *pair) for whole, pair in product(counted, combinations([*counted, *small], 2))
            )
            likely = (sets for sets in triples if sets[0] not in sets[1:] and self._may_meet(*sets))
            for sets in islice(likely, _MAX_TRIPLES):
                self._state_size("Covered", *sets)

    def _relate_quorums(self, counted: Sequence[Site]) -> None:
        constants, is_few = self._list_constant_sets(), len(counted) <= _MAX_COMPARED
        for members in constants:
            self._describe(members)
        for members, constant in product([*counted, *constants], constants):
            may_be_part = members != constant and self._may_meet(members, constant)
            if may_be_part and (is_few or self._is_small(constant, members)):
                self._state_size("Included", members, constant)
        for first, second in combinations(counted, 2):
            whole = self._wholes[first] or self._wholes[second]
            are_rivals = _have_one_shape(first.term, second.term) and self._have_one_source(first, second)
            if whole and (is_few or are_rivals) and self._may_meet(first, second):
                parts = (c for c in constants if c != whole and self._may_meet(c, whole))
                faulty = [part for part in parts if self._is_small(part, whole)]
                if not faulty or not _have_one_shape(first.term, second.term):  # one may leave out the faulty
                    faulty.append(Site(builtin("{}"), ()))
                for other in faulty:
                    self._describe(other)
                    self._state_size("Overlapping", first, second, whole, other)

    def _is_small(self, constant: Site, members: Site) -> bool:
        """False if the fixed constants make it a majority, as the correct processes are."""
        whole = self._wholes[members]
        size, total = (self._theory.count(site.term) if site else None for site in (constant, whole))
        return size is None or total is None or 2 * size <= total

    def _list_entries(self, members: Site) -> list[Apply]:
        """The entries of variables, such as ``sent[r]``, from which a named set selects."""
        parts = subterms(self._notation.unfold(members.term))
        return [
            part for part in parts if is_builtin(part, "APPLY") and {*part.args} <= {*children(members.term)}
        ]

    def _have_one_source(self, first: Site, second: Site) -> bool:
        return self._list_entries(first) == self._list_entries(second)

    def _mention_ends(self) -> None:
        """State each predicate over a sequence for the appended element, whose index no trigger has."""
        for site in self._terms.goal:
            term = site.term
            if not is_quantified(term):
                continue
            indices = term.bounds[0].domain
            if is_builtin(indices, "DOMAIN"):
                last: Term = builtin("Len", *indices.args)
            elif is_builtin(indices, "..") and is_builtin(indices.args[1], "Len"):
                last = indices.args[1]
            else:
                continue
            appends = any(is_builtin_of(other.term, ("Append", "\\o")) for other in self._terms.action)
            if len(term.bounds) == 1 and appends and mentions_next(last, {}):
                inside, holds = builtin("\\in", last, indices), instantiate(term, [last])
                sides = (holds, term) if is_existential(term) else (term, holds)
                self.equations[site.close(builtin("=>", inside, builtin("=>", *sides)))] = None


def _have_one_shape(first: Term, second: Term) -> bool:
    first, second = (without_prime(term) for term in (first, second))
    return isinstance(first, Apply) and isinstance(second, Apply) and first.op == second.op


def _has_structures(members: Term) -> bool:
    return isinstance(members, Bind) or is_builtin_of(members, ("RECSET", "\\X", "SUBSET"))
