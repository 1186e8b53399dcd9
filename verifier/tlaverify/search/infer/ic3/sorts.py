r"""The constant sets over which the variables of lemmas range, and patterns for the elements of other sets.

A *pattern* is a term with sorted variables.  The patterns of ``[type : {"2a"}, bal : Ballot] \cup {None}``
are ``[type |-> "2a", bal |-> b]`` and ``None``.  Their instances cover the set, and may exceed it.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from itertools import product
from math import prod
from typing import Final

from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.induction.problem.formulas import uses_operator
from tlaverify.induction.problem.types import INDICES
from tlaverify.kernel.binders import free_variables, fresh, open_bind
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import canonical, map_children, substitute
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_filter, is_image
from tlaverify.kernel.term import (
    Apply,
    Bound,
    Kind,
    Num,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)
from tlaverify.models.evaluate.partial_functions import match_partial_functions
from tlaverify.models.evaluate.values import Value
from tlaverify.models.systems.unfold import unfold_head

NAT: Final = builtin("Nat")
_MAX_PATTERNS: Final = 256
"""Each combination of labels in a record is a pattern, and each pattern gives several atoms."""


class RangeSorts:
    """The sorts of one system.

    types         those of the variables, and of the constants whose values are unknown.
    list_members  gives the elements of a sort in one small instance.  It raises one of TOO_LARGE.
    of            the sort of each variable that was made here.
    """

    def __init__(
        self,
        definitions: Definitions,
        types: Mapping[Symbol, Term],
        list_members: Callable[[Term], Sequence[Value]],
    ) -> None:
        self.definitions: Final = definitions
        self.types: Final = types
        self.list_members: Final = list_members
        self.of: Final[dict[Symbol, Term]] = {}
        self._by_meaning: Final[dict[Term, Term]] = {}

    @property
    def used(self) -> list[Term]:
        return list(dict.fromkeys(self.of.values()))

    def make_variable(self, members: Term) -> Apply:
        """A new variable.  Sets with the same definition are one sort, which keeps the first name."""
        meaning = canonical(unfold_head(members, self.definitions))
        symbol = fresh("x")
        self.of[symbol] = self._by_meaning.setdefault(meaning, members)
        return ref(symbol)

    def reads_state(self, term: Term) -> bool:
        """Whether the term mentions a variable, or a constant whose value is unknown."""
        return any(s in self.types or s.kind is Kind.VARIABLE for s in symbols_in(term, self.definitions))

    def is_fixed(self, term: Term) -> bool:
        """Whether the term has one value in each instance."""
        return not term.free and not self.reads_state(term)

    def is_number(self, sort: Term) -> bool:
        members = self.list_members(sort)
        return bool(members) and all(isinstance(member, int) for member in members)

    def is_infinite(self, sort: Term) -> bool:
        return uses_operator(sort, self.definitions, ("Nat", "Int"))

    def rename(self, term: Term) -> Term:
        """The term with new variables, so that an atom can relate it to itself."""
        return substitute(term, {v: self.make_variable(self.of[v]) for v in free_variables(term)})

    def generalise_heads(self, term: Term) -> Term:
        """``q[i]`` for ``Head(q)``.  A lemma about the head of a queue needs one about all its entries."""
        indices: dict[Term, Term] = {}

        def visit(part: Term) -> Term:
            if not isinstance(part, Apply):
                return part
            part = map_children(part, visit)
            if is_builtin(part, "Head") and any(map(self._is_sequence, self.list_types(part.args[0]))):
                return builtin("APPLY", *part.args, indices.setdefault(part, self.make_variable(INDICES)))
            return part

        return visit(term)

    def _is_sequence(self, type_: Term) -> bool:
        return is_builtin(self.strip_filters(type_), "Seq")

    def list_variable_sorts(self, patterns: Iterable[Term]) -> list[Term]:
        """The sorts of the patterns that are just a variable."""
        return [self.of[one.op] for one in patterns if isinstance(one, Apply) and one.op in self.of]

    def is_powerset(self, members: Term) -> bool:
        return is_builtin(unfold_head(members, self.definitions), "SUBSET")

    def is_structure(self, members: Term) -> bool:
        """Whether the elements are sets or functions."""
        return is_builtin_of(self.strip_filters(members), ("SUBSET", "[->]", "Seq", "RECSET", "\\X", "UNION"))

    def find_member_sort(self, family: Term) -> Term | None:
        """For a sort of sets, such as the quorums, a sort that has the elements of those sets."""
        sets = [one for one in self.list_members(family) if isinstance(one, frozenset)]
        united = frozenset[Value]().union(*sets)
        return next((sort for sort in self.used if united and united <= {*self.list_members(sort)}), None)

    def list_patterns(self, members: Term) -> list[Term]:
        """There are none if the kind of the elements is unknown.  Raises TooLarge."""
        head = unfold_head(members, self.definitions)
        if members == INDICES and uses_operator(
            conjunction([*self.types.values()]), self.definitions, ["Seq"]
        ):
            return [self.make_variable(INDICES)]
        if is_builtin(head, "\\cup"):
            return [pattern for part in head.args for pattern in self.list_patterns(part)]
        if is_builtin_of(head, ("\\", "\\cap")):
            return self.list_patterns(head.args[0])
        if is_builtin(head, "{}"):
            return list(head.args)
        if is_builtin(head, "BOOLEAN"):
            return [builtin("TRUE"), builtin("FALSE")]
        if is_builtin(head, "\\X"):
            return [builtin("<<>>", *row) for row in self._combine(head.args)]
        if is_builtin(head, "RECSET"):
            return [_make_record(head.args[::2], row) for row in self._combine(head.args[1::2])]
        if is_image(head):
            bounds, body = open_bind(head)
            return [substitute(body, values) for values in self.list_bindings(bounds)]
        if is_filter(head) and (base := head.bounds[0].domain) and not self._is_family(head, base):
            return self.list_patterns(base)
        if self.is_fixed(head):
            return [self.make_variable(members)]
        return self._list_by_type(head)

    def _is_family(self, members: Term, base: Term) -> bool:
        """A constant selection of subsets, such as the majorities, is a sort of its own."""
        return self.is_fixed(members) and self.is_powerset(base)

    def list_bindings(self, bounds: Sequence[Bound]) -> list[dict[Symbol, Term]]:
        """Each choice of patterns for bound variables.  One without a pattern stays as it is."""
        rows: list[dict[Symbol, Term]] = [{}]
        for bound in bounds:
            longer = []
            for row in rows:
                patterns = self.list_patterns(substitute(bound.domain, row)) if bound.domain else []
                longer += [{**row, bound.symbol: pattern} for pattern in patterns] or [row]
            rows = longer[:_MAX_PATTERNS]
        return rows

    def _combine(self, parts: Sequence[Term]) -> Iterator[tuple[Term, ...]]:
        columns = [self.list_patterns(part) for part in parts]
        if prod(map(len, columns)) > _MAX_PATTERNS:
            raise TooLarge
        return product(*columns)

    def _list_by_type(self, members: Term) -> list[Term]:
        """The patterns of a set that depends on the state or on a bound variable."""
        if is_builtin(members, ".."):
            return [self.make_variable(INDICES if is_builtin(members.args[1], "Len") else NAT)]
        if is_builtin(members, "DOMAIN"):
            return [key for type_ in self.list_types(members.args[0]) for key in self.list_keys(type_)]
        found = []
        for type_ in self.list_types(members):
            head = unfold_head(type_, self.definitions)
            if is_builtin(head, "SUBSET"):
                found += self.list_patterns(head.args[0])
            elif self.is_fixed(type_) and (sort := self.find_member_sort(type_)):
                found.append(self.make_variable(sort))
        return found

    def list_keys(self, functions: Term) -> list[Term]:
        """The patterns for the arguments of the functions or sequences in a set."""
        head = unfold_head(functions, self.definitions)
        if is_builtin(head, "Seq"):
            return [self.make_variable(INDICES)]
        if is_builtin(head, "[->]"):
            return self.list_patterns(head.args[0])
        partial = self.match_partial(head)
        return self.list_patterns(partial[0]) if partial else []

    def match_partial(self, functions: Term) -> tuple[Term, Term] | None:
        r"""K and V for ``UNION {[D -> V] : D \in SUBSET K}``."""
        found = match_partial_functions(functions.args[0]) if is_builtin(functions, "UNION") else None
        if found is None:
            return None
        domains = self.strip_filters(found[0])
        return (domains.args[0], found[1]) if is_builtin(domains, "SUBSET") else None

    def strip_filters(self, members: Term) -> Term:
        """The unfolded set, or the one from which it selects."""
        head = unfold_head(members, self.definitions)
        while is_filter(head) and head.bounds[0].domain:
            head = unfold_head(head.bounds[0].domain, self.definitions)
        return head

    def list_types(self, term: Term) -> list[Term]:
        """Sets of which one has the value of a path such as ``queue[p][1].body``; none if unknown."""
        head = unfold_head(term, self.definitions)
        if not isinstance(head, Apply):
            return []
        if (type_ := self.types.get(head.op) or self.of.get(head.op)) is not None:
            return self._split_union(type_)
        if is_builtin(head, "Tail"):
            return self.list_types(head.args[0])
        if not is_builtin_of(head, ("APPLY", "Head")):
            return []
        key = head.args[1] if head.args[1:] else Num(1)
        parts = (self._find_part(whole, key) for whole in self.list_types(head.args[0]))
        return [type_ for part in parts if part for type_ in self._split_union(part)]

    def require_entries(self, formula: Term) -> Term:
        r"""An atom with the conditions under which its parts have values: ``i \in DOMAIN q /\ q[i] < 3``.

        Without them, the prover could make it true or false at will.
        """
        conditions: dict[Term, None] = {}

        def visit(term: Term) -> None:
            if not isinstance(term, Apply) or is_builtin_of(term, ("IF", "CASE", "/\\", "\\/", "=>")):
                return
            for part in term.args:
                visit(part)
            if is_builtin(term, "Head"):
                conditions[negation(builtin("=", term.args[0], builtin("<<>>")))] = None
            elif is_builtin(term, "APPLY"):
                types = map(self.strip_filters, self.list_types(term.args[0]))
                if any(is_builtin(one, "Seq") or self.match_partial(one) for one in types):
                    conditions[builtin("\\in", term.args[1], builtin("DOMAIN", term.args[0]))] = None

        visit(formula)
        return conjunction([*conditions, formula])

    def _split_union(self, members: Term) -> list[Term]:
        head = unfold_head(members, self.definitions)
        if is_builtin(head, "\\cup"):
            return [one for part in head.args for one in self._split_union(part)]
        return [members]

    def _find_part(self, functions: Term, key: Term) -> Term | None:
        head = self.strip_filters(functions)
        if is_builtin_of(head, ("[->]", "Seq")):
            return head.args[-1]
        if is_builtin_of(head, ("RECSET", "\\X")):
            return list_fields(head).get(key)
        if partial := self.match_partial(head):
            return partial[1]
        if self.is_structure(head):
            return None
        # A set of records may be given by its elements, as in {Request(c) : c \in Clock}.
        records = (unfold_head(pattern, self.definitions) for pattern in self.list_patterns(head))
        fields = (
            list_fields(record).get(key) for record in records if is_builtin_of(record, ("REC", "<<>>"))
        )
        return next(iter(self.list_variable_sorts(filter(None, fields))), None)


def list_fields(structure: Apply) -> dict[Term, Term]:
    """The parts of a record or a tuple, or of a set of these, by their keys."""
    if is_builtin_of(structure, ("REC", "RECSET")):
        return dict(zip(structure.args[::2], structure.args[1::2], strict=True))
    return {Num(index): part for index, part in enumerate(structure.args, 1)}


def _make_record(names: Sequence[Term], values: Sequence[Term]) -> Term:
    return builtin("REC", *(part for pair in zip(names, values, strict=True) for part in pair))
