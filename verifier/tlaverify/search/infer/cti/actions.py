r"""Ground an action as the prover sees it: an expression without a value may be anything.

A guard without a value may be true. An assignment ``v' = e`` *escapes* if e has no value or is outside the
type of v. The second state of a circuit satisfies the types, so an escape needs a literal of its own.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from itertools import product
from math import prod
from typing import Final

from tlaverify.encodings.finite.circuit import FALSE, TRUE, Lit
from tlaverify.encodings.finite.combine import TooLarge
from tlaverify.encodings.finite.step import StatePair
from tlaverify.induction.problem.definedness import Definedness
from tlaverify.induction.problem.dependencies import find_assigned_variable
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.term import Apply, Bind, Binder, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.evaluate.values import Value
from tlaverify.models.systems.unfold import unfold_head

_MAX_CASES: Final = 20_000
"""Each combination of values is grounded separately, so more would not fit into a circuit."""

Values = Mapping[Symbol, Value]


@dataclass(frozen=True, slots=True)
class GroundAction:
    """``possible`` says that the states are a step, apart from the variables whose assignments escape.

    escapes  for each variable, that its assignment escapes in such a step.
    """

    possible: Lit
    escapes: Mapping[Symbol, Lit] = field(default_factory=dict)


class ActionGrounder:
    """``types`` has the variables whose assignments may escape. Methods raise TooLarge."""

    def __init__(self, pair: StatePair, types: Mapping[Symbol, Term]) -> None:
        self._pair, self._types, self._circuit = pair, types, pair.circuit
        self._definitions: Final = pair.grounder.definitions
        self._definedness: Final = Definedness(self._definitions)
        self._unfolded: Final[dict[Term, Term | None]] = {}
        self._grounded: Final[dict[tuple[object, ...], GroundAction]] = {}

    def ground(self, action: Term, values: Values) -> GroundAction:
        """Ground the action for these values of its free variables."""
        key = action, frozenset((s, values[s]) for s in action.free)
        if key not in self._grounded:
            try:
                self._grounded[key] = self._ground(action, values)
            except TooLarge:
                if self._pair.grounder.is_spent:
                    raise
                self._grounded[key] = self._guess(action)
        return self._grounded[key]

    def _guess(self, action: Term) -> GroundAction:
        """Stand in for a formula with too many values, so that the rest of the system can be searched.

        A guard may hold, an assignment changes nothing, and any other formula is false. The prover decides
        whether the real formula preserves the invariant.
        """
        if (term := self._unfolded[action]) is None:
            return GroundAction(TRUE)
        if (variable := find_assigned_variable(term)) is None:
            return GroundAction(FALSE)
        return GroundAction(self._pair.formula(builtin("UNCHANGED", ref(variable))).holds)

    def disjoin(self, cases: Iterable[GroundAction]) -> GroundAction:
        cases = list(cases)
        return GroundAction(self._circuit.or_(c.possible for c in cases), self._escapes(cases))

    def _ground(self, action: Term, values: Values) -> GroundAction:
        if action not in self._unfolded:
            primed = mentions_next(action, self._definitions)
            self._unfolded[action] = unfold_head(action, self._definitions) if primed else None
        if (term := self._unfolded[action]) is None:
            return GroundAction(-self._pair.formula(action, values).fails)
        if is_builtin(term, "/\\"):
            return self._conjoin(self.ground(part, values) for part in term.args)
        if is_builtin(term, "\\/"):
            return self.disjoin(self.ground(part, values) for part in term.args)
        if is_builtin(term, "IF"):
            test, yes, no = term.args
            arms = ((test, yes), (builtin("~", test), no))
            return self.disjoin(self._conjoin(self.ground(part, values) for part in arm) for arm in arms)
        if (
            isinstance(term, Bind)
            and term.binder is Binder.EXISTS
            and (rows := self._list_rows(term, values))
        ):
            return self.disjoin(
                self._conjoin(self._ground_with_guards(guard, term.body, {**values, **row}))
                for guard, row in rows
            )
        holds = self._pair.formula(term, values).holds
        if not isinstance(term, Apply) or (variable := find_assigned_variable(term)) not in self._types:
            return GroundAction(holds)
        assert variable is not None
        inside = builtin(
            "\\in" if is_builtin(term, "=") else "\\subseteq", term.args[1], self._types[variable]
        )
        typed = builtin("/\\", self._definedness.state_condition(term.args[1]), inside)
        try:
            escapes = -self._pair.formula(typed, values).holds
        except TooLarge:  # the prover decides
            escapes = FALSE
        return GroundAction(self._circuit.or_((holds, escapes)), {variable: escapes})

    def _ground_with_guards(self, guard: Lit, body: Term, values: Values) -> Iterator[GroundAction]:
        yield GroundAction(guard)
        yield self.ground(body, values)

    def _list_rows(self, term: Bind, values: Values) -> list[tuple[Lit, Values]]:
        """The values of a quantifier's variables, with guards. Empty if they cannot be listed."""
        grounder, domains = self._pair.grounder, []
        for bound in term.bounds:
            domain = (
                None if bound.domain is None else grounder.value(bound.domain, dict(values), self._pair.now)
            )
            if domain is None:
                return []
            try:
                domains.append([(v, guard) for v, guard in grounder.items(domain) if guard != FALSE])
            except TooLarge:
                return []
        if prod(map(len, domains)) > _MAX_CASES:
            raise TooLarge
        grounder.spend(prod(map(len, domains)))
        symbols = [b.symbol for b in term.bounds]
        rows: list[tuple[Lit, Values]] = []
        for row in product(*domains):
            guards = [guard for _, guard in row]
            elements = [element for element, _ in row]
            rows.append((self._circuit.and_(guards), dict(zip(symbols, elements, strict=True))))
        return rows

    def _conjoin(self, parts: Iterable[GroundAction]) -> GroundAction:
        grounded = []
        for part in parts:
            if part.possible == FALSE:
                return part
            grounded.append(part)
        possible = self._circuit.and_(p.possible for p in grounded)
        return GroundAction(possible, self._escapes(grounded, possible))

    def _escapes(self, parts: Iterable[GroundAction], guard: Lit = TRUE) -> dict[Symbol, Lit]:
        cases: dict[Symbol, list[Lit]] = {}
        for part in parts:
            for variable, escapes in part.escapes.items():
                cases.setdefault(variable, []).append(escapes)
        return {v: self._circuit.and_((guard, self._circuit.or_(own))) for v, own in cases.items()}
