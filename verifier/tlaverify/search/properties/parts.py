r"""Split a temporal property into parts, and read fairness conditions.

    Init /\ [][A]_v /\ \A p \in S : P(p) ~> Q(p)    has an initial part, a safety part and a liveness part.

The proof checks every rewriting here, so a wrong one can only make the proof fail.
"""

from collections.abc import Iterator
from itertools import product
from typing import Final

from msgspec import Struct, field

from tlaverify.kernel.binders import bind, fresh, open_bind
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.rigidity import is_rigid
from tlaverify.kernel.shapes import build_implication, is_universal
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Level,
    Symbol,
    Term,
    builtin,
    conjunction,
    free_name,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)
from tlaverify.language.semantics.levels import level_of
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.proof_search.shapes import state_fair_step

TRUE: Final = builtin("TRUE")
FALSE: Final = builtin("FALSE")
_MAX_LISTED: Final = 4
"""Each listed element gets a part of its own, with its own proof."""


class FairAction(Struct, frozen=True):
    """For all ``bounds``: if ``enabled`` eventually always holds, ``taken`` holds infinitely often.

    strong   whether it suffices that ``enabled`` holds infinitely often.
    formula  the condition for one value of the bounds, such as ``WF_v(A(p))``.
    source   the conjunct of the specification, or the hypothesis of the property, that states it.
    """

    bounds: tuple[Bound, ...]
    enabled: Term
    taken: Term
    strong: bool
    formula: Term
    source: Term

    def list_instances(self, variables: tuple[Bound, ...]) -> Iterator[FairAction]:
        """The condition for these variables in place of the bound ones, where the domains are the same."""
        if not self.bounds:
            return
        for row in product(*([v for v in variables if v.domain == b.domain] for b in self.bounds)):
            values = {b.symbol: ref(v.symbol) for b, v in zip(self.bounds, row, strict=True)}
            enabled, taken, formula = (
                substitute(t, values) for t in (self.enabled, self.taken, self.formula)
            )
            yield replace(self, bounds=(), enabled=enabled, taken=taken, formula=formula)


class Initially(Struct, frozen=True):
    """The predicate holds in each initial state."""

    predicate: Term


class Always(Struct, frozen=True):
    """``[](trigger => []formula)``, where the formula is a state predicate or ``[A]_v``."""

    formula: Term
    trigger: Term = TRUE


class Liveness(Struct, frozen=True):
    """The form of each behaviour that violates a liveness property.

    trigger  holds in some state. It includes the initial predicate if that state is the first one.
    pending  state predicates that hold from that state on.
    later    state predicates and actions that eventually always hold, each with the formula that says so.
    fair     fairness conditions that hold besides those of the specification.
    steps    the actions in ``later`` that hold from the trigger on.
    """

    trigger: Term
    pending: tuple[Term, ...]
    later: tuple[tuple[Term, Term], ...]
    fair: tuple[FairAction, ...]
    steps: tuple[Term, ...] = ()


type Claim = Initially | Always | Liveness


class PropertyPart(Struct, frozen=True):
    r"""``\A bounds : formula``, a conjunct of a property. ``claim`` implies the formula."""

    bounds: tuple[Bound, ...]
    formula: Term
    claim: Claim


class Variables:
    """Makes variables with distinct names that are free in the module."""

    def __init__(self, system: TransitionSystem) -> None:
        self._scope = system.module.scope.names
        self.names: Final[list[str]] = []

    def declare(self, name: str) -> Symbol:
        name = free_name(name.partition("$")[0], lambda n: n in self._scope or n in self.names)
        self.names.append(name)
        return fresh(name)

    def open(self, term: Bind) -> tuple[tuple[Bound, ...], Term]:
        return open_bind(term, lambda symbol: self.declare(symbol.name))


class _Violation(Struct):
    """A ``Liveness`` under construction. ``moved`` says that the trigger need not be the first state."""

    trigger: list[Term] = field(default_factory=list)
    pending: list[Term] = field(default_factory=list)
    later: list[tuple[Term, Term]] = field(default_factory=list)
    fair: list[FairAction] = field(default_factory=list)
    steps: list[Term] = field(default_factory=list)
    moved: bool = False


class TemporalReader:
    """Reads the temporal formulas of one system."""

    def __init__(self, system: TransitionSystem, variables: Variables) -> None:
        self._system, self._variables = system, variables

    def list_parts(
        self, term: Term, bounds: tuple[Bound, ...] = (), given: tuple[Term, ...] = ()
    ) -> Iterator[PropertyPart]:
        """The parts of ``given => term``."""
        head = self._unfold_head(term)
        inner = self._unfold_head(head.args[0]) if is_builtin(head, "[]") else None
        if is_builtin(head, "/\\") and self._is_temporal(head):
            for part in head.args:
                yield from self.list_parts(part, bounds, given)
        elif is_builtin(head, "=>") and self._is_temporal(head.args[1]):
            yield from self.list_parts(head.args[1], bounds, (*given, head.args[0]))
        elif (opened := self._open_universal(head)) is not None:
            yield from self.list_parts(opened[1], (*bounds, *opened[0]), given)
        elif inner is not None and (opened := self._open_universal(inner)) is not None:
            yield from self.list_parts(builtin("[]", opened[1]), (*bounds, *opened[0]), given)
        elif inner is not None and is_builtin_of(inner, ("[]", "~>")):  # a second box says nothing more
            yield from self.list_parts(inner, bounds, given)
        elif is_builtin(inner, "/\\") and self._is_temporal(inner):
            for part in inner.args:
                yield from self.list_parts(builtin("[]", part), bounds, given)
        else:
            formula = build_implication(given, head)
            yield PropertyPart(
                bounds, formula, self._read_safety(head, given) or self._read_liveness(formula)
            )

    def list_fairness(self, source: Term) -> Iterator[FairAction]:
        """The fairness conditions that a formula implies."""

        def read(term: Term, bounds: tuple[Bound, ...]) -> Iterator[FairAction]:
            head = self._unfold_head(term)
            if is_builtin(head, "/\\"):
                for part in head.args:
                    yield from read(part, bounds)
            elif (opened := self._open_universal(head)) is not None:
                yield from read(opened[1], (*bounds, *opened[0]))
            elif (found := self._read_condition(head)) is not None:
                used = {s for t in (head, *(b.domain for b in bounds if b.domain)) for s in t.free}
                if all(b.symbol in used for b in bounds):
                    yield FairAction(bounds, *found, head, source)

        return read(source, ())

    def _read_condition(self, term: Term) -> tuple[Term, Term, bool] | None:
        """The fields ``enabled``, ``taken`` and ``strong`` of a single fairness condition."""
        if is_builtin_of(term, ("WF_", "SF_")):
            step = state_fair_step(term)
            return builtin("ENABLED", step), step, is_builtin(term, "SF_")
        if (again := self._match_under(term, True, "[]", "<>")) is not None:
            if self._find_level(again) is Level.ACTION:
                return TRUE, again, False
            return negation(again), FALSE, False
        if is_builtin_of(term, ("\\/", "=>")) and len(term.args) == 2:  # an INSTANCE spells out WF and SF
            taken, positive = self._match_under(term.args[1], True, "[]", "<>"), is_builtin(term, "\\/")
            for strong, operators in ((False, ("[]", "<>")), (True, ("<>", "[]"))):
                idle = self._match_under(term.args[0], positive, *operators)
                if taken is not None and idle is not None and self._find_level(idle) <= Level.STATE:
                    return negation(idle), taken, strong
        return None

    def _read_safety(self, term: Term, given: tuple[Term, ...]) -> Initially | Always | None:
        constant = [g for g in given if self._find_level(g) is Level.CONSTANT]

        if not self._is_temporal(term):
            return Initially(build_implication(constant, term))
        if (formula := self._match_under(term, True, "[]")) is not None:
            initial = [g for g in given if self._find_level(g) is Level.STATE]
            start = conjunction([self._system.init, *initial]) if initial else TRUE
            return Always(build_implication(constant, formula), start)
        inner = self._unfold_head(term.args[0]) if is_builtin(term, "[]") else None
        if is_builtin(inner, "=>") and self._find_level(inner.args[0]) <= Level.STATE:
            formula = self._match_under(inner.args[1], True, "[]")
            return None if formula is None else Always(build_implication(constant, formula), inner.args[0])
        return None

    def _read_liveness(self, formula: Term) -> Liveness:
        found = _Violation()
        self._assume(formula, False, found, False)
        trigger = found.trigger if found.moved else [self._system.init, *found.trigger]
        pending, later, fair = tuple(found.pending), tuple(found.later), tuple(found.fair)
        return Liveness(conjunction(trigger), pending, later, fair, tuple(found.steps))

    def _assume(self, term: Term, positive: bool, found: _Violation, moved: bool) -> None:
        """Add consequences of the formula, or of its negation. ``moved``: it holds at the trigger."""
        signed, term = term if positive else negation(term), self._unfold_head(term)
        if (level := self._find_level(term)) is Level.CONSTANT:
            found.pending.append(signed)
        elif level is Level.STATE:
            if moved == found.moved:
                found.trigger.append(signed)
        elif is_builtin(term, "~"):
            self._assume(term.args[0], not positive, found, moved)
        elif is_builtin(term, "/\\" if positive else "\\/"):
            for part in term.args:
                self._assume(part, positive, found, moved)
        elif is_builtin(term, "=>") and not positive:
            self._assume(term.args[0], True, found, moved)
            self._assume(term.args[1], False, found, moved)
        elif is_builtin(term, "~>"):
            spelled = builtin("[]", builtin("=>", term.args[0], builtin("<>", term.args[1])))
            self._assume(spelled, positive, found, moved)
        elif is_builtin_of(term, ("WF_", "SF_")) and not positive:
            step = state_fair_step(term)
            outer, inner = ("<>", "[]") if is_builtin(term, "WF_") else ("[]", "<>")
            self._assume(builtin(outer, builtin(inner, builtin("ENABLED", step))), True, found, moved)
            self._assume(builtin("[]", builtin("<>", step)), False, found, moved)
        elif fair := list(self.list_fairness(signed)):
            found.fair += fair
        elif (formula := self._match_under(term, positive, "<>", "[]")) is not None:
            found.later.append((formula, signed))
        elif (formula := self._match_under(term, positive, "[]")) is not None:
            if self._find_level(formula) <= Level.STATE:
                found.pending.append(formula)
            else:
                found.later.append((formula, builtin("<>", signed)))
                found.steps.append(formula)
        elif is_builtin(term, "<>" if positive else "[]") and not found.moved:
            found.moved, found.trigger = True, []
            self._assume(term.args[0], positive, found, True)

    def _match_under(self, term: Term, positive: bool, *operators: str) -> Term | None:
        """F if the formula, or its negation, is these operators applied to a non-temporal F."""
        if not operators:
            if self._is_temporal(term):
                return None
            return term if positive else negation(term)
        head = self._unfold_head(term)
        if is_builtin(head, "~"):
            return self._match_under(head.args[0], not positive, *operators)
        written = operators[0] if positive else {"[]": "<>", "<>": "[]"}[operators[0]]
        if is_builtin(head, written):
            return self._match_under(head.args[0], positive, *operators[1:])
        commutes = Binder.FORALL if written == "[]" else Binder.EXISTS
        if isinstance(head, Bind) and head.binder is commutes and len(operators) == 1:
            bounds, body = open_bind(head)
            if (inner := self._match_under(body, positive, *operators)) is not None:
                whole = bind(commutes, bounds, inner if positive else negation(inner))
                return whole if positive else negation(whole)
        return None

    def _open_universal(self, term: Term) -> tuple[tuple[Bound, ...], Term] | None:
        """Open a universal quantifier with constant domains around a temporal formula."""
        if not is_universal(term) or not self._is_temporal(term):
            return None
        constant = all(
            b.domain is not None and self._find_level(b.domain) is Level.CONSTANT for b in term.bounds
        )
        return self._variables.open(term) if constant else None

    def _unfold_head(self, term: Term) -> Term:
        """Unfold the definitions at the top of a temporal formula, and spell out ``\\A p \\in {0, 1}``."""
        if not self._is_temporal(term):
            return term
        head = unfold_head(term, self._system.definitions)
        if not is_universal(head):
            return head
        (first, *rest), body = open_bind(head)
        inner = for_all(tuple(rest), body)
        each = [substitute(inner, {first.symbol: e}) for e in list_elements(first.domain, self._system)]
        return self._unfold_head(conjunction(each)) if each else head

    def _find_level(self, term: Term) -> Level:
        return level_of(term, self._system.definitions)

    def _is_temporal(self, term: Term) -> bool:
        return self._find_level(term) is Level.TEMPORAL


def list_elements(domain: Term | None, system: TransitionSystem) -> tuple[Term, ...]:
    """The elements of a set, if its definition lists a few constants.

    The types then have a part for each element, such as ``pc[0]``, and none for a variable.
    """
    found = None if domain is None or domain.free else unfold_head(domain, system.definitions)
    elements = found.args if is_builtin(found, "{}") and is_rigid(found) else ()
    return elements if len(elements) <= _MAX_LISTED else ()


def for_all(bounds: tuple[Bound, ...], body: Term) -> Term:
    """One quantifier for each bound, because a domain may mention earlier variables."""
    for bound in reversed(bounds):
        body = bind(Binder.FORALL, (bound,), body)
    return body


def for_some(bounds: tuple[Bound, ...], body: Term) -> Term:
    for bound in reversed(bounds):
        body = bind(Binder.EXISTS, (bound,), body)
    return body


def implies(premises: list[Term] | tuple[Term, ...], conclusion: Term) -> Term:
    return build_implication([p for p in premises if p != TRUE], conclusion)


def prime(term: Term) -> Apply:
    return builtin("'", term)
