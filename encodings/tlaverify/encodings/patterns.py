r"""Match the trigger of a law with a term, modulo the equations of a sequent.

Before: the trigger ``SelectSeq(Append(s, e), Test)``, the term ``SelectSeq(q'[p], LAMBDA x : x > 0)``, and
the hypothesis ``q' = [q EXCEPT ![a] = Append(q[a], 1)]``.
After:  ``q[a]`` for s, 1 for e, and ``LAMBDA x : x > 0`` for Test.

A match is only a guess, because ``q'[p]`` may have another value.  The solver finds out which.

Source for the operators: D. Miller, "A Logic Programming Language with Lambda-Abstraction, Function
Variables, and Simple Unification", 1991.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import batched, islice
from typing import Final

from tlaverify.kernel.binders import bind, exists, fresh, instantiate, lambda_, open_bind, open_lambda
from tlaverify.kernel.rewrite import beta, canonical, replace_symbols, replace_terms
from tlaverify.kernel.shapes import is_existential, is_function
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Lambda,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    is_builtin,
    ref,
)

type Head = Symbol | Binder | type[Term]

_MAX_ALIASES: Final = 12
"""The values that are tried for one term.  A nested EXCEPT has two for each level."""
_MAX_REPLACED: Final = 2
"""The parts of a term that one match may replace by their aliases."""


def read_head(term: Term) -> Head:
    """The outermost operator or binder."""
    if isinstance(term, Apply):
        return term.op
    return term.binder if isinstance(term, Bind) else type(term)


class Aliases:
    """What terms may be equal to, according to the equations that the hypotheses assert in some case.

    forms  the first-order symbols that stand for calls with operators as arguments.
    """

    def __init__(self, hypotheses: Sequence[Term], forms: Mapping[Term, Symbol] = frozendict()) -> None:
        self._calls = {form: call for call, form in forms.items() if isinstance(call, Lambda)}
        self._equal: dict[Term, list[Term]] = {}
        for left, right in (sides for h in hypotheses for sides in _list_equations(h)):
            self._equal.setdefault(left, []).append(right)
            self._equal.setdefault(right, []).append(left)

    def list_aliases(self, term: Term) -> list[Term]:
        """The nearest come first."""
        found = [term]
        for known in islice(found, _MAX_ALIASES):  # grows during the iteration
            found += (alias for alias in self._step(known) if alias not in found)
        return found[1 : _MAX_ALIASES + 1]

    def _step(self, term: Term) -> Iterator[Term]:
        yield from self._equal.get(term, ())
        if isinstance(term, Apply) and term.op in self._calls:
            yield beta(self._calls[term.op], term.args)
        elif is_builtin(term, "IF"):
            yield from term.args[1:]
        elif is_builtin(term, "DOMAIN"):
            yield builtin("..", Num(1), builtin("Len", *term.args))
        elif is_builtin(term, "APPLY"):
            yield from self._select(*term.args)
        elif is_existential(term) and len(term.bounds) > 1:
            bounds, body = open_bind(term)
            for first in bounds:
                yield bind(Binder.EXISTS, (first,), exists((b for b in bounds if b is not first), body))

    def _select(self, function: Term, argument: Term) -> Iterator[Term]:
        if is_builtin(function, "EXCEPT"):
            _, key, value = function.args
            if key == argument or not (isinstance(key, Str) and isinstance(argument, Str)):
                yield value
            yield builtin("APPLY", function.args[0], argument)
        elif is_builtin(function, "REC"):
            yield from (value for field, value in batched(function.args, 2, strict=True) if field == argument)
        elif is_function(function) and len(function.bounds) == 1:
            yield instantiate(function, (argument,))
        else:
            yield from (builtin("APPLY", alias, argument) for alias in self._step(function))


def _list_equations(formula: Term) -> Iterator[tuple[Term, ...]]:
    if is_builtin(formula, "="):
        yield formula.args
    elif is_builtin(formula, "/\\") or is_builtin(formula, "\\/"):
        yield from (sides for part in formula.args for sides in _list_equations(part))
    elif is_builtin(formula, "=>") or is_builtin(formula, "IF"):
        yield from (sides for part in formula.args[1:] for sides in _list_equations(part))


def match_trigger(
    trigger: Term, term: Term, variables: Collection[Symbol], aliases: Aliases, room: int = _MAX_REPLACED
) -> Iterator[dict[Symbol, Term]]:
    """The values of ``variables`` for which the trigger is the term, or may be equal to it."""
    matcher = _Matcher(variables)
    if matcher.match(trigger, term, frozenset()):
        yield matcher.values
    elif room and matcher.conflict:
        wanted, found = matcher.conflict
        for alias in aliases.list_aliases(found):
            if read_head(alias) == read_head(wanted):
                variant = replace_terms(term, {found: alias})
                yield from match_trigger(trigger, variant, variables, aliases, room - 1)


class _Matcher:
    """One attempt.  ``conflict`` has the parts of the trigger and of the term at which it has failed."""

    def __init__(self, variables: Collection[Symbol]) -> None:
        self.values: dict[Symbol, Term] = {}
        self.conflict: tuple[Term, Term] | None = None
        self._variables = variables

    def match(self, pattern: Term, term: Term, inner: frozenset[Symbol]) -> bool:
        """inner: the variables that the term binds around this part.  No value may contain them."""
        if isinstance(pattern, Apply) and pattern.op in self._variables:
            return self._assign(pattern, term, inner)
        if not _are_alike(pattern, term):
            self.conflict = (pattern, term) if term.free.isdisjoint(inner) else None
            return False
        if isinstance(pattern, Apply) and isinstance(term, Apply):
            return all(self.match(a, b, inner) for a, b in zip(pattern.args, term.args, strict=True))
        if isinstance(pattern, Bind) and isinstance(term, Bind):
            if not all(self.match(a, b, inner) for a, b in zip(pattern.domains, term.domains, strict=True)):
                return False
            bounds, body = open_bind(term)
            own = [bound.symbol for bound in bounds]
            return self.match(instantiate(pattern, [*map(ref, own)]), body, inner.union(own))
        if isinstance(pattern, Lambda) and isinstance(term, Lambda):
            parameters, body = open_lambda(term, rigid=True)
            return self.match(beta(pattern, tuple(map(ref, parameters))), body, inner.union(parameters))
        return pattern == term

    def _assign(self, pattern: Apply, term: Term, inner: frozenset[Symbol]) -> bool:
        """``P(s[i])`` matches a term that uses i only in ``s[i]``.  An earlier part must determine s."""
        value = term
        if pattern.args:
            holes = {replace_symbols(argument, self.values): fresh("x") for argument in pattern.args}
            body = replace_terms(term, {argument: ref(hole) for argument, hole in holes.items()})
            value = lambda_([*holes.values()], body)
        known = self.values.setdefault(pattern.op, value)
        return value.free.isdisjoint(inner) and (known == value or canonical(known) == canonical(value))


def _are_alike(pattern: Term, term: Term) -> bool:
    if read_head(pattern) != read_head(term):
        return False
    if isinstance(pattern, Bind) and isinstance(term, Bind):
        return [b.domain is None for b in pattern.bounds] == [b.domain is None for b in term.bounds]
    return not (isinstance(pattern, Apply) and isinstance(term, Apply)) or len(pattern.args) == len(term.args)
