"""Find the values of a quantifier's variables for which a structure does not satisfy its body.

The structure is partial, so a formula may be neither surely true nor surely false.  A body is compiled to a
join: each negated atom supplies the rows of its table, and other variables range over their classes.
"""

import operator
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial
from itertools import chain
from typing import Any, Final, NamedTuple

from tlaverify.encodings import smt
from tlaverify.encodings.instantiation import GroundProblem, Quantifier
from tlaverify.encodings.normal_form import normalise
from tlaverify.encodings.smt import Expr
from tlaverify.encodings.statement import list_subterms
from tlaverify.solvers.instantiation.structure import Row, Structure, rank
from tlaverify.solvers.instantiation.terms import Classes

type _Env = list[Any]
"""The values of a quantifier's parameters, and then those of its variables."""
type _Reader = Callable[[_Env], Any]
"""The value of a term, which is None if it is unknown; or the result of a test."""

_ARITHMETIC: Final = {smt.PLUS: operator.add, smt.MINUS: operator.sub, smt.TIMES: operator.mul}


class _Stage(NamedTuple):
    """Each row of the source gives values to some variables, and is kept if it passes the tests."""

    source: Callable[[_Env], Iterable[Row]]
    slots: tuple[int, ...]
    tests: tuple[_Reader, ...]


class Matcher:
    """Compiles each quantifier once, for all models of one structure."""

    def __init__(self, problem: GroundProblem, classes: Classes, structure: Structure) -> None:
        self._quantifiers, self._classes, self._structure = problem.quantifiers, classes, structure
        self._goals: Final = [goal.name for goal in problem.assertions[-1:]]  # the goal is asserted last
        self._joins: Final[dict[tuple[str, bool], list[_Stage]]] = {}
        self._probes: Final[dict[str, list[_Reader]]] = {}
        self._blind: Final[set[str]] = set()

    def list_rows(self, name: str, arguments: Row, is_false: bool) -> Iterator[Row]:
        """The values for which the body is surely false; or else those for which it is not surely true."""
        quantifier = self._quantifiers[name]
        if (name, is_false) not in self._joins:
            self._joins[name, is_false] = self._plan_join(quantifier, is_false)
        env: _Env = [*arguments, *[None] * len(quantifier.bound)]
        return (tuple(env[len(arguments) :]) for _ in self._run(self._joins[name, is_false], 0, env))

    def is_surely(self, name: str, value: bool, arguments: Row) -> bool:
        """Whether the quantifier has this value: by the model if its atom is live, and else by its body."""
        if (known := self._structure.tables[name].get(arguments)) is not None:
            return known == value
        key, derived = (name, value, arguments), self._structure.derived
        if key not in derived:
            derived[key] = (next(self.list_rows(name, arguments, not value), None) is None) == value
        return bool(derived[key])

    def is_doubtful(self, name: str, values: Row) -> bool:
        """An instance seldom helps if a variable ranges over all of U, or if its numbers are all new."""
        quantifier = self._quantifiers[name]
        if name not in self._probes:
            has_numbers = any(variable.sort == smt.INT for variable in quantifier.bound)
            terms = [e for e in list_subterms(quantifier.body) if not e.free.isdisjoint(quantifier.bound)]
            own = [e for e in terms if e.op is smt.APPLY and not _is_about_types(e) and not rank(e, True)]
            atoms = [e for e in terms if e.name in self._quantifiers]
            wanted = own + atoms if own and has_numbers else []
            # A hypothesis about all elements of a set may need one that no formula names, but seldom does.
            if quantifier.trigger:
                wanted = [term for term in quantifier.trigger if term.name == "in!"]
            self._probes[name] = [self._compile_existence(e, _number(quantifier)) for e in wanted]
        probes = self._probes[name]
        return name in self._blind or bool(probes and not _any(probes, [*values]))

    def _run(self, stages: Sequence[_Stage], depth: int, env: _Env) -> Iterator[None]:
        source, slots, tests = stages[depth]
        structure, is_last = self._structure, depth + 1 == len(stages)
        for row in source(env) if structure.steps < structure.max_steps else ():
            structure.steps += 1
            for slot, value in zip(slots, row):  # noqa: B905 (the check takes a tenth of the time)
                env[slot] = value
            for test in tests:
                if not test(env):
                    break
            else:
                if is_last:
                    yield
                else:
                    yield from self._run(stages, depth + 1, env)

    def _plan_join(self, quantifier: Quantifier, is_false: bool) -> list[_Stage]:
        slots, body, unset, stages = _number(quantifier), quantifier.body, list(quantifier.bound), []
        parts = sorted(body.args if body.op is smt.OR else [body], key=lambda part: rank(part, True) > 0)
        while unset:
            atom = _choose_source(quantifier, parts, unset)
            own = [variable for variable in unset if variable in atom.args] if atom else unset[:1]
            atoms = [atom] if atom else []
            is_set = own[0].sort == smt.U and rank(atom or body, True) > 0  # a quantifier reads it
            if is_set and not quantifier.trigger:
                atoms += _list_uses(quantifier, own)
            if atoms:
                source: _Reader = partial(_chain, [self._compile_source(a, own, unset, slots) for a in atoms])
            else:
                domain = self._structure.domains[self._classes.of_variable(quantifier, own[0])]
                # A goal ``\E n \in Nat`` needs a candidate even if the problem has no other number.
                default = [0] if own[0].sort == smt.INT else []
                source = partial(lambda values, default, _: zip(values or default), domain, default)
                if own[0].sort == smt.U and not quantifier.trigger:
                    self._blind.add(quantifier.name)
            unset = [variable for variable in unset if variable not in own]
            tests = [self._compile_filter(p, is_false, quantifier) for p in parts if p.free.isdisjoint(unset)]
            parts = [part for part in parts if not part.free.isdisjoint(unset)]
            if not (unset or is_false):  # an axiom is only wanted for the terms that exist
                terms = (t for t in quantifier.trigger if t.op is smt.APPLY and t.name != "in!")
                tests += (self._compile_existence(term, slots) for term in terms)
            stages.append(_Stage(source, tuple(slots[variable] for variable in own), tuple(tests)))
        return stages

    def _compile_filter(self, part: Expr, is_false: bool, quantifier: Quantifier) -> _Reader:
        slots = _number(quantifier)
        if is_false:
            return self._compile_test(part, False, slots)
        if part.op is smt.NOT and part.args[0].op is smt.APPLY and not rank(part, True):
            # A guard about an unknown term fails.  But a cast is only made by the instance that it guards,
            # and so is the ``F(n)`` of a goal ``\E n : x \in F(n)``.
            (guard,) = part.args
            read_row, table = self._compile_row(guard.args, slots), self._structure.tables[guard.name]
            may_create = guard.name == "isint!" or quantifier.name in self._goals
            return lambda env: table.get(row := read_row(env), False) or (may_create and None in row)
        return _negate(self._compile_test(part, True, slots))

    def _compile_source(
        self, atom: Expr, own: Sequence[Expr], unset: Sequence[Expr], slots: Mapping[Expr, int]
    ) -> _Reader:
        """The rows of the atom's table that agree with its known arguments, reduced to the own variables."""
        known = tuple(n for n, argument in enumerate(atom.args) if argument.free.isdisjoint(unset))
        wanted = tuple(atom.args.index(variable) for variable in own)
        read_known = self._compile_row([atom.args[n] for n in known], slots)
        table, derived, key = (
            self._structure.tables[atom.name],
            self._structure.derived,
            (atom.name, known, wanted),
        )

        def list_rows(env: _Env) -> Iterable[Row]:
            index: Any = derived.get(key)
            if index is None:
                index = derived[key] = {}
                self._structure.steps += len(table)
                for row, value in table.items():
                    if value is not False:
                        rows = index.setdefault(tuple([row[n] for n in known]), {})
                        rows[tuple([row[n] for n in wanted])] = None
            return index.get(read_known(env), ())  # type: ignore[no-any-return]

        return list_rows

    def _compile_existence(self, e: Expr, slots: Mapping[Expr, int]) -> _Reader:
        """Whether the structure has a value for the application."""
        read_row, table = self._compile_row(e.args, slots), self._structure.tables[e.name]
        return lambda env: read_row(env) in table

    def _compile_row(self, terms: Sequence[Expr], slots: Mapping[Expr, int]) -> _Reader:
        if len(terms) > 1 and all(term in slots for term in terms):
            return operator.itemgetter(*(slots[term] for term in terms))
        readers = [self._compile_term(term, slots) for term in terms]
        return lambda env: tuple([read(env) for read in readers])

    def _compile_term(self, e: Expr, slots: Mapping[Expr, int]) -> _Reader:
        if e in slots:
            return operator.itemgetter(slots[e])
        if e.sort == smt.BOOL:
            return self._compile_test(e, True, slots)
        if e.op is smt.LITERAL:
            number = int(e.name)
            return lambda _: number
        if e.op is smt.ITE:
            is_true, is_false = (self._compile_test(e.args[0], value, slots) for value in (True, False))
            first, second = (self._compile_term(branch, slots) for branch in e.args[1:])

            def read_branch(env: _Env) -> Any:
                if is_true(env):
                    return first(env)
                return second(env) if is_false(env) else None

            return read_branch
        read_row = self._compile_row(e.args, slots)
        if e.op is smt.APPLY:
            look_up = self._structure.tables[e.name].get
            return lambda env: look_up(read_row(env))
        compute: Any = operator.neg if len(e.args) == 1 else _ARITHMETIC.get(e.op)
        return lambda env: None if compute is None or None in (row := read_row(env)) else compute(*row)

    def _compile_test(self, e: Expr, value: bool, slots: Mapping[Expr, int]) -> _Reader:
        """Whether the formula surely has the value."""
        if e.op is smt.NOT:
            return self._compile_test(e.args[0], not value, slots)
        if e.op in (smt.AND, smt.OR):
            parts = sorted(e.args, key=lambda part: rank(part, True) > 0)
            tests = [self._compile_test(part, value, slots) for part in parts]
            return partial(_all if (e.op is smt.AND) == value else _any, tests)
        if e.op is smt.LITERAL:
            return lambda _: (e is smt.TRUE) == value
        if e in slots:
            slot = slots[e]
            return lambda env: env[slot] == value
        if e.op is smt.ITE:  # only in the test of a term's IF
            return self._compile_test(normalise(e), value, slots)
        read_row = self._compile_row(e.args, slots)
        if e.name in self._quantifiers:
            is_surely = partial(self.is_surely, e.name, value)
            return lambda env: None not in (row := read_row(env)) and is_surely(row)
        # A term that does not exist yet has the right type, or each type would create terms without end.
        is_hoped = value and (e.name in ("isint!", "in!") or (e.op is smt.LE and e.args[0].op is smt.LITERAL))
        if e.op is not smt.APPLY:
            compare = operator.eq if e.op is smt.EQ else operator.le
            return lambda env: is_hoped if None in (row := read_row(env)) else compare(*row) == value
        look_up = self._structure.tables[e.name].get
        return lambda env: is_hoped if None in (row := read_row(env)) else look_up(row, False) == value


def _number(quantifier: Quantifier) -> dict[Expr, int]:
    return {variable: n for n, variable in enumerate((*quantifier.params, *quantifier.bound))}


def _choose_source(quantifier: Quantifier, parts: Sequence[Expr], unset: Sequence[Expr]) -> Expr | None:
    """The application whose table supplies the next variables; None if the first ranges over its class."""

    def count_unset(atom: Expr) -> int:
        return len({argument for argument in atom.args if argument in unset})

    def is_direct(atom: Expr) -> bool:
        return all(argument in unset or argument.free.isdisjoint(unset) for argument in atom.args)

    for term in reversed(list_subterms(*quantifier.trigger)):
        if term.op is smt.APPLY and term.sort != smt.BOOL and count_unset(term):
            return term
    guards = [
        p.args[0] for p in parts if p.op is smt.NOT and p.args[0].op is smt.APPLY and count_unset(p.args[0])
    ]
    plain = [atom for atom in guards if not rank(atom, True)]
    # The type of a set is a quantifier.  Other values are not known to have it, and would need witnesses.
    for_sets = [atom for atom in guards if any(a in unset and a.sort == smt.U for a in atom.args)]
    return max(plain or for_sets, key=lambda atom: (is_direct(atom), count_unset(atom)), default=None)


def _list_uses(quantifier: Quantifier, variables: Sequence[Expr]) -> list[Expr]:
    """Terms such as ``Cardinality(Q)``.  A lemma about all sets is needed for the sets that occur in them."""
    terms = (e for e in list_subterms(quantifier.body) if e.op is smt.APPLY and e.sort != smt.BOOL)
    return [e for e in terms if e.args == tuple(variables)]


def _chain(sources: Sequence[_Reader], env: _Env) -> Iterable[Row]:
    first, *others = sources
    return dict.fromkeys(chain(first(env), *(other(env) for other in others))) if others else first(env)


def _is_about_types(e: Expr) -> bool:
    return e.name in ("in!", "i2u!") or (e.sort == smt.BOOL and len(e.args) == 1)


def _negate(test: _Reader) -> _Reader:
    return lambda env: not test(env)


def _all(tests: Sequence[_Reader], env: _Env) -> bool:
    for test in tests:  # noqa: SIM110 (a generator takes twice as long)
        if not test(env):
            return False
    return True


def _any(tests: Sequence[_Reader], env: _Env) -> bool:
    for test in tests:  # noqa: SIM110
        if test(env):
            return True
    return False
