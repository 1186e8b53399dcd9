"""Derive scopes for the finite search from models of the exact queries.

Z3 gives a model for an exact query even if its answer is "unknown".  Such a model is only a candidate, and
only the values of the query's own terms are meaningful.  From these come the integers, the numbers of
elements in constant sets, and the lengths of sequences in the scope.

The finite encoding then searches for a counterexample in this scope, and the evaluator must confirm it.  The
model itself proves and refutes nothing.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Final

from tlaverify.encodings.encode import NotApplicable, encode
from tlaverify.encodings.finite.scope import SearchBounds
from tlaverify.encodings.names import name_of, symbol_text
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.term import Kind, Symbol
from tlaverify.kernel.verdict import Answer
from tlaverify.solvers.incremental import IncrementalSolver
from tlaverify.solvers.sexpr import Sexpr, integer_of, read, written
from tlaverify.solvers.z3_library import Refused

_SOURCES: Final = (
    ("sorted", True),
    ("typed-def", False),
    ("typed-def", True),
    ("untyped", False),
    ("untyped", True),
)
"""Pairs of an encoding and a flag for model-based instantiation, which is slower but gives better models."""

_MAX_RESOURCE_UNITS: Final = 200_000
"""Z3's resource units for each query."""

_MAX_PARTS: Final = 8
"""Each part of an encoding costs a query, and any one model can enlarge the scope."""
_MAX_QUERY_CHARS: Final = 400_000
"""For a longer query, a model takes seconds and is rarely found."""

_MAX_TERMS: Final = 4_000
_MAX_NUMBERS: Final = 12
_MAX_ELEMENTS: Final = 7
"""The circuit of a set of subsets doubles with each element."""
_MAX_SEQUENCE_LENGTH: Final = 8
_MIN_SEQUENCE_LENGTH: Final = 2
_LARGEST_INTERVAL: Final = 64


def scopes_of_models(
    obligation: Obligation, numerals: Iterable[int], base: SearchBounds
) -> Iterator[SearchBounds]:
    """Yield different scopes: ``base`` extended by the values in a model of one of the obligation's queries.

    numerals  the numbers that the obligation mentions.
    """
    seen = {base}
    wanted = list(numerals)
    constants = {s.name: s for s in obligation.declared if s.kind is Kind.CONSTANT and s.arity == 0}
    for encoding, instantiate in _SOURCES:
        try:
            queries = encode(obligation, encoding)
        except (NotApplicable, RecursionError):
            continue
        for query in queries[:_MAX_PARTS]:
            if len(query.text) > _MAX_QUERY_CHARS:
                continue
            found = _model_values(query.text, instantiate)
            scope = base if found is None else _scope(found, constants, wanted, base)
            if scope not in seen:
                seen.add(scope)
                yield scope


@dataclass(slots=True)
class _ModelValues:
    """The values of a query's terms in a model.

    numbers   the integers, those of constants first.
    values    the integer values of constants.
    elements  for each constant, the values that are elements of it.
    longest   the length of the longest sequence.
    """

    numbers: dict[int, None] = field(default_factory=dict)
    values: dict[str, int] = field(default_factory=dict)
    elements: dict[str, dict[str, None]] = field(default_factory=dict)
    longest: int = 0


def _scope(
    found: _ModelValues, constants: dict[str, Symbol], numerals: list[int], base: SearchBounds
) -> SearchBounds:
    """``base`` extended by the values in the model; ``base`` itself if it contains them already."""
    usual = set(base.integers())
    numbers = [n for n in dict.fromkeys((*found.numbers, *numerals)) if n not in usual]
    sizes = {constants[s]: min(len(e), _MAX_ELEMENTS) for s, e in found.elements.items() if s in constants}
    for name, value in found.values.items():
        if name in constants and 1 <= value <= _LARGEST_INTERVAL:
            sizes[constants[name]] = value
    if (
        not numbers
        and found.longest <= _MIN_SEQUENCE_LENGTH
        and all(n == base.models for n in sizes.values())
    ):
        return base
    return replace(
        base,
        numbers=tuple(sorted(numbers[:_MAX_NUMBERS])),
        sizes=tuple(sizes.items()),
        longest=min(max(found.longest, _MIN_SEQUENCE_LENGTH), _MAX_SEQUENCE_LENGTH),
    )


_LOGIC: Final = "(set-logic ALL)"


def _model_values(text: str, instantiate: bool) -> _ModelValues | None:
    """The values in a model of the query; None if there is no model within the budget."""
    solver = IncrementalSolver(
        _MAX_RESOURCE_UNITS,
        options={
            "smt.auto_config": False,
            "smt.mbqi": instantiate,
            "smt.case_split": 3,
            "smt.random_seed": 0,
        },
    )
    solver.push()  # with a pushed scope, Z3 keeps a candidate model even if the answer is "unknown"
    solver.add(text.replace(_LOGIC, "", 1))
    if (answer := solver.ask()) is Answer.UNSAT:
        return None
    if _SORT_OF_SET.search(text):
        return _read_universes(solver) if answer is Answer.SAT else None
    commands = [c for c in read(text) if isinstance(c, list)]
    sorts = {str(c[1]): c[3] for c in commands if c[0] == "declare-fun"}
    constants = [str(c[1]) for c in commands if c[0] == "declare-fun" and not c[2] and c[3] == "Int"]
    ground = _Terms(sorts)
    for command in commands:
        if command[0] == "assert":
            ground.add(command[1])
    terms = list(ground.found.values())
    elements = [t[1] for t in terms if t[0] == _MEMBER]
    try:
        values = solver.values([*constants, *map(written, (*terms, *elements))])
    except Refused:  # there is no model if the budget was used up early
        return None
    out = _ModelValues()
    for name, value in zip(constants, values, strict=False):
        number = integer_of(value)
        if number is not None:
            out.values[name_of(name)] = number
            out.numbers[number] = None
    named = dict(zip(map(written, elements), values[len(constants) + len(terms) :], strict=True))
    for term, value in zip(terms, values[len(constants) :], strict=False):
        _read(term, value, named, out)
    return out


def _read_universes(solver: IncrementalSolver) -> _ModelValues:
    """The elements of each constant set that has a sort of its own."""
    out = _ModelValues()
    for name, number in re.findall(_SORT_OF_SET.pattern + r"!val!(\d+)", solver.read_model()):
        out.elements.setdefault(name, {})[number] = None
    return out


_SORT_OF_SET: Final = re.compile(r"\|sort in\? ([^|]*):")
_MEMBER: Final = symbol_text("in!")
_ARITHMETIC: Final = frozenset({"+", "-", "*", "div", "mod"})
_BINDERS: Final = frozenset({"forall", "exists"})


class _Terms:
    """The ground terms of a script that are integers or memberships.

    sorts  the sorts of the symbols that the script declares.
    """

    def __init__(self, sorts: Mapping[str, Sexpr]) -> None:
        self._sorts: Final = sorts
        self.found: Final[dict[str, list[Sexpr]]] = {}

    def add(self, term: Sexpr, bound: frozenset[str] = frozenset()) -> bool:
        """Add the ground terms in ``term``; returns whether ``term`` itself is ground.

        bound  the bound variables.
        """
        if isinstance(term, str):
            return term not in bound
        head = term[0]
        if head in _BINDERS:
            return self.add(term[2], bound | {str(variable[0]) for variable in term[1]})
        if head == "!":
            return self.add(term[1], bound)
        parts = [self.add(part, bound) for part in term[1:]]
        ground = all(parts)
        relevant = head == _MEMBER or head in _ARITHMETIC or self._sorts.get(str(head)) == "Int"
        if ground and relevant and len(self.found) < _MAX_TERMS:
            self.found[written(term)] = term
        return ground


def _read(term: list[Sexpr], value: Sexpr, named: Mapping[str, Sexpr], out: _ModelValues) -> None:
    """Record the number, length or element that the term denotes."""
    name, number = name_of(str(term[0])), integer_of(value)
    if number is not None:
        out.numbers[number] = None
        if name == "len!" or name.endswith(".len"):
            out.longest = max(out.longest, number)
        if name == "u2i!" and isinstance(term[1], str):
            out.values[name_of(term[1])] = number
    elif term[0] == _MEMBER and value == "true" and isinstance(term[2], str):
        out.elements.setdefault(name_of(term[2]), {})[written(named[written(term[1])])] = None
