"""Find the smallest false part of a formula, and the values that make it false.

For a membership, a note explains why a value is not an element, or a set not a subset, of another set.
"""

from collections.abc import Iterable, Iterator, Mapping
from itertools import chain, islice, product
from typing import Final

from msgspec import Struct

from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.shapes import is_existential
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Let, Term, is_builtin, is_builtin_of
from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.frames import Env, Frame, Thunk
from tlaverify.models.evaluate.lazy import FunctionSet, Powerset, RecordSet, Sequences
from tlaverify.models.evaluate.machine import Machine
from tlaverify.models.evaluate.parts import Cup
from tlaverify.models.evaluate.show import show_value
from tlaverify.models.evaluate.values import Boolean, FiniteFunction, LazySet, Undefined, Value, domain, pairs
from tlaverify.models.evaluate.work import Work

_MAX_DEPTH: Final = 40
"""A recursive definition can be unfolded without an end."""
_MAX_PARTS: Final = 6
_MAX_ROWS: Final = 50_000
"""The values of a quantifier's variables multiply, and an explanation must not delay the verdict."""
_MAX_MAGNITUDE: Final = 1_000
"""A set of integers may be infinite, so witnesses are only sought near 0."""


class Blame(Struct, frozen=True):
    """A formula on the path from the goal to its smallest false part.

    values    the values of its bound variables.
    primed    whether the formula is about the next state.
    holds     whether the formula is TRUE, because it occurs under a negation; else it is FALSE.
    note      an additional explanation, if there is one.
    culprit   the element that the note is about, if any.
    parts     for the last reason, the values of its subexpressions.
    conjunct  whether it is one of several conjuncts.
    each      for the last reason, if it is a disjunction: why each disjunct is false.
    """

    term: Term
    values: tuple[tuple[str, Value], ...]
    primed: bool
    holds: bool = False
    note: str = ""
    culprit: Value | None = None
    parts: tuple[tuple[Term, Value], ...] = ()
    conjunct: bool = False
    each: tuple[tuple[Term, Blame], ...] = ()


def why_false(machine: Machine, goal: Term, frame: Frame) -> list[Blame]:
    """The path from the goal to its smallest false part, one reason for each level."""
    return list(_Formula(machine, goal, {}, frame).follow(depth=0))


class _Formula(Struct, frozen=True):
    """A formula with all that gives it its value.  ``primed`` and ``holds`` are as in ``Blame``."""

    machine: Machine
    term: Term
    env: Env
    frame: Frame
    primed: bool = False
    holds: bool = False

    def follow(self, depth: int, conjunct: bool = False) -> Iterator[Blame]:
        """The path from a formula that is FALSE, or TRUE if ``holds`` is set."""
        here = Blame(self.term, self._list_bound_values(), self.primed, self.holds, conjunct=conjunct)
        below = None if depth > _MAX_DEPTH else self._below()
        if below is None:
            yield self._last(here, depth)
            return
        is_shown = not isinstance(self.term, Let) and not is_builtin_of(self.term, ("'", "/\\", "\\/"))
        if is_shown:
            yield here
        yield from below.follow(depth + 1, is_builtin(self.term, "/\\") or (conjunct and not is_shown))

    def _below(self) -> _Formula | None:
        """Find the subformula that determines the truth value."""
        m, term, env, frame, holds = self.machine, self.term, self.env, self.frame, self.holds
        if isinstance(term, Bind):
            return self._instance(term)
        if isinstance(term, Let):
            return replace(self, term=term.body, env=m.opened(term, env))
        if not isinstance(term, Apply):
            return None
        if term.op.kind is Kind.DEFINED:
            definition = m.definitions.get(term.op)
            if definition is None or definition.recursive or (holds and term.args):
                return None
            return replace(self, term=definition.body, env=m.arguments(definition.params, term.args, env))
        if is_builtin(term, "~"):
            return replace(self, term=term.args[0], holds=not holds)
        if is_builtin(term, "'") and frame.following is not None:
            return replace(self, term=term.args[0], frame=frame.following, primed=True)
        if is_builtin(term, "=>") and not holds:
            return replace(self, term=term.args[1])
        if is_builtin(term, "IF"):
            test = m.truth(term.args[0], env, frame)
            if not isinstance(test, Undefined):
                return replace(self, term=term.args[1 if test else 2])
        if is_builtin(term, "\\/" if holds else "/\\"):
            return next((replace(self, term=p) for p in term.args if m.truth(p, env, frame) is holds), None)
        return None

    def _instance(self, term: Bind) -> _Formula | None:
        r"""Find the instance that decides a quantifier. A false \E needs a one-element domain."""
        instances = rows(self.machine, term, self.env, self.frame)
        if term.binder is not (Binder.EXISTS if self.holds else Binder.FORALL):
            is_bounded = term.binder is Binder.EXISTS and all(b.domain is not None for b in term.bounds)
            if not is_bounded or len(few := list(islice(instances, 2))) != 1:
                return None
            instances = iter(few)
        for inner in instances:
            if self.machine.truth(term.body, inner, self.frame) is self.holds:
                return replace(self, term=term.body, env=inner)
        return None

    def _last(self, here: Blame, depth: int) -> Blame:
        culprit, note = (None, "") if self.holds else self._note()
        parts = tuple(self._parts())
        each: tuple[tuple[Term, Blame], ...] = ()
        if is_builtin(self.term, "\\/") and not self.holds and depth <= _MAX_DEPTH:
            each = tuple((t, [*replace(self, term=t).follow(depth + 1)][-1]) for t in self.term.args)
        return replace(here, note=note, culprit=culprit, parts=parts, each=each)

    def _list_bound_values(self) -> tuple[tuple[str, Value], ...]:
        """The values of the bound variables that occur in the term, in the order of the text."""
        out = []
        for symbol in (s for s in symbols_in(self.term) if s in self.term.free):
            found = self.env.get(symbol)
            value = self.machine.force(found, self.frame) if isinstance(found, Thunk) else found
            if isinstance(value, Value):
                out.append((symbol.name, value))
        return tuple(out)

    def _note(self) -> tuple[Value | None, str]:
        m, term, env, frame = self.machine, self.term, self.env, self.frame
        if is_existential(term):
            few = list(islice(rows(m, term, env, frame), 1))
            return None, "none does" if few else "there is none to choose from"
        if is_builtin(term, "ENABLED"):
            return None, "no next state makes it true"
        if is_builtin(term, "[]_"):
            return None, "the action is false, and the variables change"
        if is_builtin_of(term, ("\\in", "\\subseteq")):
            left, right = m.value(term.args[0], env, frame), m.value(term.args[1], env, frame)
            if not isinstance(left, Undefined) and not isinstance(right, Undefined):
                return why_not_member(left, right, m.work, inside=is_builtin(term, "\\subseteq"))
        return None, ""

    def _parts(self) -> Iterator[tuple[Term, Value]]:
        """The values of the largest subexpressions that do not depend on variables bound in the formula."""
        seen: dict[Term, None] = {}
        todo = [self.term]
        while todo and len(seen) < _MAX_PARTS:
            t = todo.pop()
            if not isinstance(t, Apply) or t in seen or is_builtin(t, "ENABLED"):
                continue
            if t is not self.term and self._is_informative(t):
                value = self.machine.value(t, self.env, self.frame)
                if not isinstance(value, (Undefined, Boolean)):
                    seen[t] = None
                    yield t, value
                    continue
            todo.extend(reversed(t.args))

    @staticmethod
    def _is_informative(t: Apply) -> bool:
        """Whether the expression's value is worth showing, as for a variable or a function application."""
        if t.op.kind is Kind.BUILTIN:
            return t.op.name in ("APPLY", "DOMAIN", "+", "-", "*", "%", "\\div", "'")
        if t.op.kind is Kind.DEFINED:
            return bool(t.args) or t.op.name not in ("Nat", "Int", "Real", "STRING", "BOOLEAN")
        return t.op.kind is not Kind.BOUND


def rows(machine: Machine, term: Bind, env: Env, frame: Frame) -> Iterator[Env]:
    """The values of a quantifier's variables, as environments; for infinite domains, only some of them."""
    columns: list[Iterable[Value]] = []
    for bound in term.bounds:
        if bound.domain is None:
            columns.append((*machine.work.witnesses, *machine.work.models))
            continue
        domain = machine.value(bound.domain, env, frame)
        listed = domain if isinstance(domain, Undefined) else compare.elements(domain, machine.work)
        if not isinstance(listed, Undefined):
            columns.append(listed)
            continue
        machine.truth(term, env, frame)  # this records the value for which an infinite quantifier is false
        if not isinstance(domain, LazySet):
            columns.append(())
        elif len(term.bounds) == 1:
            columns.append(
                chain(_sample_members(domain, machine.work), _small_integers(domain, machine.work))
            )
        else:
            columns.append(tuple(_sample_members(domain, machine.work)))
    symbols = [b.symbol for b in term.bounds]
    found_rows = ((x,) for x in columns[0]) if len(columns) == 1 else product(*columns)
    for row in islice(found_rows, _MAX_ROWS):
        yield {**env, **dict(zip(symbols, row, strict=True))}


def _sample_members(domain: LazySet, work: Work) -> Iterator[Value]:
    """Witnesses and samples that are in the set."""
    yield from (x for x in work.witnesses if compare.member(x, domain, work) is True)
    yield from domain.samples(work)


def _small_integers(domain: LazySet, work: Work) -> Iterator[Value]:
    """Integers in the set, in the order of their distance from 0."""
    for n in range(_MAX_MAGNITUDE):
        yield from (x for x in (n, -n) if compare.member(x, domain, work) is True)


def why_not_member(value: Value, within: Value, work: Work, inside: bool = False) -> tuple[Value | None, str]:
    r"""Explain why ``value \in within``, or with ``inside`` set ``value \subseteq within``, is false.

    Returns the element of ``value`` that is not in ``within``, or None if the text is about ``value`` itself.
    The text is empty if there is nothing to add.

        f \in [S -> Nat]  where f[1] = -1      None, "[1] is -1, which is not in Nat"
    """
    if isinstance(within, Powerset):
        return why_not_member(value, within.base, work, inside=True)
    if not inside:
        return None, _member(value, within, work)
    found = _outside(value, within, work)
    return (None, "") if found is None else (found, _member(found, within, work))


def _outside(value: Value, within: Value, work: Work) -> Value | None:
    """The first element of ``value`` that is not in ``within``."""
    listed = compare.elements(value, work)
    if isinstance(listed, Undefined):
        return None
    return next((x for x in listed if compare.member(x, within, work) is False), None)


def _member(value: Value, within: Value, work: Work) -> str:
    """Explain why the value is not an element; empty if there is nothing to add."""
    if isinstance(within, Powerset):
        odd = _outside(value, within.base, work)
        return "" if odd is None else f"{show_value(odd)} is not in {_set(within.base)}"
    if isinstance(within, Cup):
        # the intended set is the one whose records have the same fields
        return _member(value, within.left, work) or _member(value, within.right, work)
    if isinstance(within, RecordSet) and isinstance(value, FiniteFunction):
        fields = within.sets()
        return _values(pairs(value), fields, work) if pairs(value).keys() == fields.keys() else ""
    if isinstance(within, FunctionSet) and isinstance(value, FiniteFunction):
        if compare.equal(domain(value), within.domain, work) is False:
            return f"its domain is {show_value(domain(value))}"
        return _values(pairs(value), dict.fromkeys(pairs(value), within.codomain), work)
    if isinstance(within, Sequences) and isinstance(value, tuple):
        for i, item in enumerate(value, 1):
            if compare.member(item, within.base, work) is False:
                return f"[{i}] is {show_value(item)}, which is not in {_set(within.base)}"
    return ""


def _values(items: Mapping[Value, Value], fields: Mapping[Value, Value], work: Work) -> str:
    bad = [k for k, s in fields.items() if compare.member(items[k], s, work) is False]
    if not bad or any(_tag(fields[k], items[k]) for k in bad):
        return ""
    key, within = bad[0], fields[bad[0]]
    place = f".{key}" if isinstance(key, str) else f"[{show_value(key)}]"
    deeper = _member(items[key], within, work)
    if deeper.startswith((".", "[")):
        return place + deeper
    return f"{place} is {show_value(items[key])}, which is not in {_set(within)}"


def _tag(within: Value, value: Value) -> bool:
    """Whether the field is a tag: a single fixed string that identifies a kind of record."""
    return isinstance(value, str) and isinstance(within, frozenset) and len(within) == 1


def _set(value: Value) -> str:
    text = show_value(value)
    return text if len(text) <= 40 else "the set that is required"
