r"""Widen a type to a shape over whole sorts.  Such a type says what a value is, and not which values occur.

    [Proc -> {"idle", "cs"}]     becomes   [Proc -> STRING]
    SUBSET (Proc \X (0..3))      becomes   SUBSET (Proc \X Int)

The sorts are Int, BOOLEAN, STRING, the declared constants, and the sets whose elements only index functions.
A constant that an ASSUME makes a part of another set is no sort.
The domain of a function, a null value and the tags of variant records belong to the shape.
"""

from collections.abc import Callable, Iterator, Sequence
from functools import cached_property
from itertools import combinations

from msgspec import Struct

from tlaverify.induction.assumptions.constant_types import list_domains
from tlaverify.induction.problem.formulas import unite
from tlaverify.kernel.binders import bind, open_bind
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.shapes import is_declared
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.evaluate.sorts import Sort
from tlaverify.models.states.constants.sorts import sorts_of
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts, is_unbounded_choice, unfold_head

_BASIC_SETS = {"integer": "Int", "Boolean": "BOOLEAN", "string": "STRING"}


class _NoShape(Exception):
    """The type has a form from which no sort can be read."""


def widen_to_sorts(system: TransitionSystem, variable: Symbol, type_: Term) -> Term | None:
    """The shape of the variable's type; None if the type shows none."""
    try:
        return _Widener(system, dict(_list_supersets(system))).widen(type_, sorts_of(system).of(variable))
    except _NoShape:
        return None


def _list_supersets(system: TransitionSystem) -> Iterator[tuple[Term, Term]]:
    r"""The constants that the ASSUMEs make a part of another set, with that set.

    ``Proc \subseteq Nat`` does not count: it only says what the elements are made of.
    """
    for fact in (part for formula in system.assumed for part in all_conjuncts(formula, system.own)):
        if is_builtin(fact, "\\in") and is_builtin(fact.args[1], "SUBSET"):
            fact = builtin("\\subseteq", fact.args[0], fact.args[1].args[0])
        if is_builtin_of(fact, ("\\subseteq", "=")) and is_declared(fact.args[0]):
            part, whole = fact.args
            if not is_builtin_of(whole, ("Nat", "Int", "STRING")):
                yield part, whole


class _Widener(Struct, dict=True):
    """Each method gets the inferred sort of the set's elements.  It tells what a narrow type has left out."""

    system: TransitionSystem
    supersets: dict[Term, Term]

    def widen(self, type_: Term, sort: Sort) -> Term:
        sort = sort.representative
        cases = [*self._list_cases(type_, sort)]
        if not cases:
            return self._write_sort(sort, ())
        tag = _find_tag(cases, sort, lambda own: {*map(Str, own.labels), *self._list_labels(own)})
        is_optional = len(cases) > 1 and len(sort.labels) <= 1
        wider = (part for case in cases for part in self._widen_case(case, sort, tag, is_optional))
        return unite(dict.fromkeys(wider)) or type_

    def _list_cases(self, type_: Term, sort: Sort) -> Iterator[Term]:
        """The operands of a union, without the conditions that narrow them."""
        head = unfold_head(type_, self.system.own)
        if self._is_index_set(type_, sort):
            yield type_
        elif is_builtin(head, "\\cup"):
            yield from (case for part in head.args for case in self._list_cases(part, sort))
        elif is_builtin_of(head, ("\\", "\\cap")):
            yield from self._list_cases(head.args[0], sort)
        elif isinstance(head, Bind) and head.binder is Binder.FILTER:
            yield from self._list_cases(head.domains[0], sort)
        elif (superset := self.supersets.get(head)) is not None:
            # The ASSUMEs may form a cycle.
            others = {part: whole for part, whole in self.supersets.items() if part != head}
            yield from _Widener(self.system, others)._list_cases(superset, sort)
        elif head != builtin("{}"):
            yield head

    def _is_index_set(self, type_: Term, sort: Sort) -> bool:
        """Whether it is a set such as ``Proc == 1..N``, whose elements are only names.

        The specification must name nothing else of their sort.  Otherwise the set would rule that value out.
        """
        if type_ not in self._domains or sort not in self._index_sorts or sort.counted:
            return False
        parts = set(reached_subterms([self.supersets.get(type_, type_)], self.system.own))
        ends = [part.args for part in parts if is_builtin(part, "..")]
        spans = [
            (low.value, high.value) for low, high in ends if isinstance(low, Num) and isinstance(high, Num)
        ]
        outside = (n for n in sort.numerals if not any(low <= n <= high for low, high in spans))
        return parts >= {*map(Str, sort.labels), *map(Num, outside)}

    @cached_property
    def _domains(self) -> set[Term | None]:
        return list_domains(reached_subterms([self.system.init], self.system.own))

    @cached_property
    def _index_sorts(self) -> list[Sort]:
        parts = (part for v in self.system.variables for part in sorts_of(self.system).of(v).list_parts())
        return [part.parts[0].representative for part in parts if part.shape == "function"]

    def _widen_case(self, case: Term, sort: Sort, tag: Term | None, is_optional: bool) -> Iterator[Term]:
        """tag: the field that tells records of different forms apart.

        is_optional  whether a single string is a null value, as in ``Proc \\cup {"none"}``.
        """
        if is_declared(case) or self._is_index_set(case, sort) or is_builtin_of(case, ("BOOLEAN", "STRING")):
            yield case
        elif is_builtin_of(case, ("Nat", "Int", "..")):
            yield builtin("Int")
        elif is_builtin(case, "{}") and is_optional and len(case.args) == 1 and isinstance(case.args[0], Str):
            yield case
        elif is_builtin(case, "{}"):
            yield from (part for element in case.args for part in self._widen_element(element, sort))
        elif is_builtin(case, "RECSET"):
            fields = [
                (name, own if name == tag else self.widen(own, _get_field(sort, name)))
                for name, own in _list_fields(case)
            ]
            yield builtin("RECSET", *(term for pair in fields for term in pair))
        elif is_builtin(case, "\\X"):
            yield builtin("\\X", *(self.widen(own, _get_part(sort, i)) for i, own in enumerate(case.args)))
        elif is_builtin(case, "SUBSET"):
            yield builtin("SUBSET", self.widen(case.args[0], _get_part(sort, 0)))
        elif is_builtin_of(case, ("Seq", "[->]")):
            values = _get_part(sort, 1) if sort.shape == "function" else Sort()
            yield builtin(case.op.name, *case.args[:-1], self.widen(case.args[-1], values))
        elif is_builtin(case, "UNION") and isinstance(family := case.args[0], Bind):
            yield self._widen_partial_functions(family, sort)
        else:
            raise _NoShape

    def _widen_partial_functions(self, family: Bind, sort: Sort) -> Term:
        r"""For ``{[D -> T] : D \in SUBSET S}``, and for the sequences ``{[1..n -> T] : n \in 0..Limit}``."""
        bounds, functions = open_bind(family)
        if family.binder is not Binder.MAP or len(bounds) != 1 or not is_builtin(functions, "[->]"):
            raise _NoShape
        (bound,) = bounds
        domain, values = functions.args
        if domain == builtin("..", Num(1), ref(bound.symbol)):
            return self.widen(builtin("Seq", values), sort)
        if domain != ref(bound.symbol) or bound.domain is None:
            raise _NoShape
        domains = self.widen(bound.domain, Sort("set", _get_part(sort, 0)))
        wider = bind(Binder.MAP, (Bound(bound.symbol, domains),), self.widen(functions, sort))
        return builtin("UNION", wider)

    def _widen_element(self, element: Term, sort: Sort) -> Iterator[Term]:
        head = unfold_head(element, self.system.own)
        if isinstance(head, Str):
            yield builtin("STRING")
        elif isinstance(head, Num) or is_builtin_of(head, ("-.", "+", "-")):
            yield builtin("Int")
        elif is_builtin_of(head, ("TRUE", "FALSE")):
            yield builtin("BOOLEAN")
        elif is_declared(head) or is_unbounded_choice(head):  # a label, or a null value
            yield from (builtin("{}", label) for label in (element, *self._list_labels(sort)))
            if sort.shape in _BASIC_SETS:
                yield builtin(_BASIC_SETS[sort.shape])
            yield from self._list_sets(sort)
        else:
            raise _NoShape

    def _list_labels(self, sort: Sort) -> list[Term]:
        return [ref(c) for c in self.system.constants if not c.arity and sorts_of(self.system).of(c) is sort]

    def _list_sets(self, sort: Sort) -> list[Term]:
        """The declared constants that are sets of this sort."""
        sorts = ((c, sorts_of(self.system).of(c)) for c in self.system.constants if not c.arity)
        return [ref(c) for c, own in sorts if own.shape == "set" and _get_part(own, 0) is sort]

    def _write_sort(self, sort: Sort, around: Sequence[Sort]) -> Term:
        """For the elements of a collection that was always empty."""
        if sort in around:
            raise _NoShape
        around = (*around, sort)
        if known := unite([*self._list_sets(sort), *(builtin("{}", c) for c in self._list_labels(sort))]):
            return (
                builtin("\\cup", known, builtin(_BASIC_SETS[sort.shape]))
                if sort.shape in _BASIC_SETS
                else known
            )
        if sort.shape in _BASIC_SETS:
            return builtin(_BASIC_SETS[sort.shape])
        if sort.shape == "set":
            return builtin("SUBSET", self._write_sort(_get_part(sort, 0), around))
        if sort.shape == "tuple" and len(sort.parts) > 1:
            return builtin("\\X", *(self._write_sort(part.representative, around) for part in sort.parts))
        if sort.shape == "record" and sort.fields:
            fields = (
                (Str(n), self._write_sort(own.representative, around))
                for n, own in sorted(sort.fields.items())
            )
            return builtin("RECSET", *(term for pair in fields for term in pair))
        raise _NoShape


def _get_part(sort: Sort, number: int) -> Sort:
    return sort.parts[number].representative if number < len(sort.parts) else Sort()


def _get_field(sort: Sort, name: Term) -> Sort:
    return sort.fields.get(name.value, Sort()).representative if isinstance(name, Str) else Sort()


def _list_fields(records: Apply) -> list[tuple[Term, Term]]:
    return [*zip(records.args[::2], records.args[1::2], strict=True)]


def _find_tag(cases: Sequence[Term], sort: Sort, list_labels: Callable[[Sort], set[Term]]) -> Term | None:
    """The field whose strings or constants tell which other fields a record has.

    It must list all labels that the specification uses there.  Otherwise it would say that some never occur.
    """
    forms = [dict(_list_fields(case)) for case in cases if is_builtin(case, "RECSET")]
    if len({frozenset(form) for form in forms}) < 2:
        return None
    for name in forms[0]:
        listed = [{*own.args} for form in forms if is_builtin(own := form.get(name), "{}")]
        is_complete = list_labels(_get_field(sort, name)) == set[Term]().union(*listed)
        if (
            len(listed) == len(forms)
            and is_complete
            and all(a.isdisjoint(b) for a, b in combinations(listed, 2))
        ):
            return name
    return None
