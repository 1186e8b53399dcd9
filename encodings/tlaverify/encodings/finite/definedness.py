r"""The condition under which an exploration evaluates a formula without an error (ADR 113).

The grounder is more lenient than TLC: ``f[x] = 1 /\ FALSE`` is FALSE for it, even if x is outside the domain.
So this module visits the subterms in TLC's order, and requires a value for each one that is reached.
The condition is sufficient, but not necessary.  It is FALSE for recursion, ENABLED and unbounded quantifiers.
"""

from collections.abc import Hashable, Iterator, Sequence
from typing import Final

from tlaverify.encodings.finite.binding import list_rows
from tlaverify.encodings.finite.choose import list_arms
from tlaverify.encodings.finite.circuit import FALSE, TRUE, Lit
from tlaverify.encodings.finite.combine import MAX_ELEMENTS, SETS, elements_of
from tlaverify.encodings.finite.elements import pick_element
from tlaverify.encodings.finite.environment import PRIME, Env, SymbolicFrame, bind_row
from tlaverify.encodings.finite.ground import Grounder
from tlaverify.encodings.finite.numbers import is_between
from tlaverify.encodings.finite.spaces import estimate_size, list_fields
from tlaverify.encodings.finite.step import SymbolicState
from tlaverify.encodings.finite.symbolic import (
    Cases,
    Choice,
    ListedSet,
    Space,
    Symbolic,
    SymbolicFunction,
    SymbolicInt,
    SymbolicSet,
    TooLarge,
    or_undefined,
    split,
)
from tlaverify.kernel.shapes import is_existential
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Symbol, Term, builtin, is_builtin, is_builtin_of
from tlaverify.models.evaluate.kinds import Kind as ValueKind
from tlaverify.models.evaluate.kinds import all_alike, function_of, join, kind_of, set_of
from tlaverify.models.evaluate.rules import NATIVE
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import LazySet, Value

_MAX_INTEGER: Final = 2**31 - 1
"""TLC reports an overflow beyond it."""
_LARGEST_INCREMENT: Final = 100
"""A counter that begins small overflows only after millions of such steps, which no brief run takes."""
_UNSUPPORTED: Final = ("ENABLED", "UNCHANGED", "[]_", "<<>>_")
_COMPARING: Final = ("=", "\\in", "\\subseteq", "\\cap", "\\cup", "\\", "{}")

_Conjunct = tuple[Term, Env]


class TermDefinedness:
    """The conditions for terms that assign no variable.  The methods raise what the grounder raises."""

    def __init__(self, grounder: Grounder) -> None:
        self.grounder: Final = grounder
        self._circuit: Final = grounder.circuit
        self._known: Final[dict[Hashable, Lit]] = {}
        self._is_excused = FALSE

    def excuse_counters(self) -> None:
        """Ignore an overflow, but no other error, in the states whose numbers are already near the limit."""
        limit, unknowns = _MAX_INTEGER - _LARGEST_INCREMENT, map(SymbolicInt, self._circuit.integer_inputs)
        have_room = [is_between(self.grounder.combine, number, -limit, limit) for number in unknowns]
        self._is_excused = -self._circuit.and_(have_room)

    def check_formula(self, term: Term, env: Env, frame: SymbolicFrame, is_guard: bool = False) -> Lit:
        """That the formula is TRUE or FALSE.  In a guard of an action, TLC evaluates every disjunct."""
        has_value = self.check_term(term, env, frame, is_guard)
        return self._circuit.and_((has_value, self._circuit.or_(self.grounder.formula(term, env, frame))))

    def check_term(self, term: Term, env: Env, frame: SymbolicFrame, is_guard: bool = False) -> Lit:
        """That the term has a value, and so has each subterm that is evaluated."""
        grounder = self.grounder
        closure, mask = grounder.dependencies.close(term, env)
        key = closure, mask and grounder.dependencies.view(frame, mask), is_guard
        if key not in self._known:
            grounder.spend(1)
            term, env = grounder.unfold(term, env)
            found = self._circuit.and_([*self._check_parts(term, env, frame, is_guard)])
            if found != FALSE:
                found = self._circuit.and_((found, self._check_value(grounder.value(term, env, frame))))
            self._known[key] = found
        return self._known[key]

    def _check_parts(self, term: Term, env: Env, frame: SymbolicFrame, is_guard: bool) -> Iterator[Lit]:
        if isinstance(term, Bind):
            is_listed, rows = self.list_bindings(term, env, frame)
            yield is_listed
            check = self.check_term if term.binder in (Binder.MAP, Binder.FUNCTION) else self.check_formula
            yield from (self._circuit.or_((-g, check(term.body, own, frame, is_guard))) for own, g in rows)
        elif is_builtin_of(term, ("/\\", "\\/", "=>")):
            yield from self._check_connective(term, env, frame, is_guard)
        elif is_builtin_of(term, ("IF", "CASE")):
            yield from (self.check_formula(test, env, frame) for test in term.args[:-1:2])
            for applies, arm in list_arms(self.grounder, term, env, frame):
                yield self._circuit.or_((-applies, self.check_term(arm, env, frame, is_guard)))
        elif is_builtin(term, "'"):
            yield FALSE if frame.following is None else self.check_term(term.args[0], env, frame.following)
        elif isinstance(term, Apply):
            yield from self._check_operands(term, env, frame)

    def _check_connective(self, term: Apply, env: Env, frame: SymbolicFrame, is_guard: bool) -> Iterator[Lit]:
        is_reached = TRUE
        for operand in term.args:
            yield self._circuit.or_((-is_reached, self.check_formula(operand, env, frame, is_guard)))
            holds, fails = self.grounder.formula(operand, env, frame)
            if term.op.name != "\\/":
                is_reached = self._circuit.and_((is_reached, holds))
            elif not is_guard:
                is_reached = self._circuit.and_((is_reached, fails))
            if is_reached == FALSE:
                return

    def _check_operands(self, term: Apply, env: Env, frame: SymbolicFrame) -> Iterator[Lit]:
        if not self._is_strict(term.op, env):
            yield FALSE
            return
        yield from (self.check_term(operand, env, frame) for operand in term.args)
        if is_builtin(term, "EXCEPT"):  # an exploration warns of an update outside the domain
            inside = builtin("\\in", term.args[1], builtin("DOMAIN", term.args[0]))
            yield self.grounder.formula(inside, env, frame).holds
        if is_builtin(term, "="):  # TLC lists the sets that it compares
            sides = (or_undefined(self.grounder.value(operand, env, frame)) for operand in term.args)
            yield from (FALSE for side in sides if estimate_size(self.grounder, side) > MAX_ELEMENTS)
        if is_builtin_of(term, _COMPARING):  # the grounder takes for granted that values of two kinds differ
            operands = [or_undefined(self.grounder.value(operand, env, frame)) for operand in term.args]
            kinds = [_find_kind(o) for o in operands if not isinstance(o, Space | LazySet)]
            if is_builtin(term, "\\in") and len(kinds) == len(operands):
                kinds[0] = set_of(kinds[0])
            yield FALSE if join(kinds) is None else TRUE
        # The grounder does not look at the second set if the first is empty.
        if is_builtin_of(term, ("\\subseteq", "\\cap", "\\cup", "\\")):
            yield from (self._is_set(self.grounder.value(operand, env, frame)) for operand in term.args)

    def _is_strict(self, op: Symbol, env: Env) -> bool:
        """Whether the symbol evaluates its operands and nothing else.  Its term has been unfolded."""
        if op.kind is Kind.BUILTIN:
            return op.name not in _UNSUPPORTED
        if op.kind is Kind.BOUND:
            return isinstance(env.get(op), Symbolic)
        return op.kind is Kind.VARIABLE or op in self.grounder.constants or (op.scope, op.name) in NATIVE

    def list_bindings(self, term: Bind, env: Env, frame: SymbolicFrame) -> tuple[Lit, list[tuple[Env, Lit]]]:
        """That the domains can be listed, and each binding of the variables with its guard."""
        conditions, columns = [], []
        for bound in term.bounds:
            if bound.domain is None:
                return FALSE, []
            elements, is_whole = self.grounder.list_elements(self.grounder.value(bound.domain, env, frame))
            conditions += [self.check_term(bound.domain, env, frame), is_whole]
            columns.append(elements)
        rows = [(bind_row(term, row, env), guard) for row, guard in list_rows(self.grounder, columns)]
        return self._circuit.and_(conditions), rows

    def _check_value(self, value: Symbolic | None) -> Lit:
        circuit = self._circuit
        if isinstance(value, Choice | Cases):
            return circuit.any_case([circuit.and_((g, self._check_value(case))) for g, case in split(value)])
        if isinstance(value, SymbolicInt):
            fits = is_between(self.grounder.combine, value, -_MAX_INTEGER, _MAX_INTEGER)
            return circuit.or_((fits, self._is_excused))
        if isinstance(value, Space):
            parts = list_fields(value).values() if value.op == "RECSET" else value.parts
            return circuit.and_([self._is_set(part) for part in parts])
        if isinstance(value, int):
            is_fine = abs(value) <= _MAX_INTEGER
        elif isinstance(value, SymbolicSet):  # the grounder takes for granted that 1 and "a" differ
            is_fine = all_alike(value.keys)
        elif isinstance(value, frozenset):
            is_fine = all_alike(value)
        else:
            is_fine = isinstance(value, Value | SymbolicFunction)
        return TRUE if is_fine else FALSE

    def _is_set(self, value: Symbolic | None) -> Lit:
        cases = split(or_undefined(value))
        return self._circuit.any_case([g for g, case in cases if isinstance(case, (*SETS, LazySet, Space))])


def _find_kind(value: Symbolic) -> ValueKind | None:
    """The kind that all possible values share, so that TLC can compare them; None if there is none."""
    if isinstance(value, Choice | Cases):
        return join(_find_kind(case) for _, case in split(value))
    if isinstance(value, SymbolicSet | ListedSet):
        return set_of(join(_find_kind(element) for element, _ in elements_of(value)))
    if isinstance(value, SymbolicFunction):
        results = {key: _find_kind(item) for key, item in value.items.items()}
        return function_of(join(map(kind_of, results)), results)
    if isinstance(value, SymbolicInt):
        return kind_of(0)
    return kind_of(tabulate(value)) if isinstance(value, Value) else None


class StepDefinedness:
    """The condition for an action, or for an initial predicate if ``before`` is None.

    Unlike ``StepBuilder``, it never reorders conjuncts.  It raises Unassigned if one reads a variable early.
    """

    def __init__(
        self, terms: TermDefinedness, variables: Sequence[Symbol], before: SymbolicState | None
    ) -> None:
        self._terms, self._variables, self._before = terms, variables, before
        self._grounder, self._circuit = terms.grounder, terms.grounder.circuit

    def check(self, formula: Term) -> Lit:
        """That each branch of the formula ends at a false guard, or gives all variables a value."""
        return self._execute([(formula, {})], {})

    def _execute(self, conjuncts: Sequence[_Conjunct], assigned: SymbolicState, path: Lit = TRUE) -> Lit:
        """The condition for the rest of a branch, which is taken only if ``path`` holds."""
        if path == FALSE:
            return TRUE
        if not conjuncts:
            return TRUE if len(assigned) == len(self._variables) else -path
        self._grounder.spend(1)
        term, env = self._grounder.unfold(*conjuncts[0])
        conditions = list(self._execute_first(term, env, conjuncts[1:], assigned))
        return self._circuit.or_((-path, self._circuit.and_(conditions)))

    def _execute_first(
        self, term: Term, env: Env, rest: Sequence[_Conjunct], assigned: SymbolicState
    ) -> Iterator[Lit]:
        grounder, terms = self._grounder, self._terms
        frame = SymbolicFrame(assigned, None, is_open=True)
        may_assign = True
        if self._before is not None:
            frame = SymbolicFrame(self._before, frame)
            may_assign = bool(grounder.dependencies.close(term, env)[1] & PRIME)

        if may_assign and is_builtin(term, "/\\"):
            yield self._execute([*((part, env) for part in term.args), *rest], assigned)
        elif may_assign and is_builtin(term, "\\/"):
            yield from (self._execute([(part, env), *rest], assigned) for part in term.args)
        elif may_assign and is_existential(term):
            is_listed, rows = terms.list_bindings(term, env, frame)
            yield is_listed
            yield from (self._execute([(term.body, own), *rest], assigned, guard) for own, guard in rows)
        elif may_assign and is_builtin_of(term, ("IF", "CASE")):
            yield from (terms.check_formula(test, env, frame) for test in term.args[:-1:2])
            arms = list_arms(grounder, term, env, frame)
            yield self._circuit.or_([applies for applies, _ in arms])
            yield from (self._execute([(arm, env), *rest], assigned, applies) for applies, arm in arms)
        elif is_builtin(term, "UNCHANGED"):
            yield self._execute([*self._list_unchanged(term.args[0], env), *rest], assigned)
        elif is_builtin_of(term, ("=", "\\in")) and (variable := self._find_target(term, env, assigned)):
            yield terms.check_term(term.args[1], env, frame)
            value, holds = or_undefined(grounder.value(term.args[1], env, frame)), TRUE
            if estimate_size(grounder, value) > MAX_ELEMENTS:
                raise TooLarge
            if term.op.name == "\\in":
                yield grounder.list_elements(value)[1]
                members, value = value, pick_element(grounder, value)
                holds = -grounder.member(value, members).fails
            yield self._execute(rest, {**assigned, variable: value}, holds)
        else:
            yield terms.check_formula(term, env, frame, is_guard=True)
            yield self._execute(rest, assigned, grounder.formula(term, env, frame).holds)

    def _list_unchanged(self, term: Term, env: Env) -> Iterator[_Conjunct]:
        term, env = self._grounder.unfold(term, env)
        if is_builtin(term, "<<>>"):
            for part in term.args:
                yield from self._list_unchanged(part, env)
        else:
            yield builtin("=", builtin("'", term), term), env

    def _find_target(self, relation: Apply, env: Env, assigned: SymbolicState) -> Symbol | None:
        """The variable on the left side, if the relation gives it a value."""
        term, env = self._grounder.unfold(relation.args[0], env)
        if self._before is not None:
            if not is_builtin(term, "'"):
                return None
            term, env = self._grounder.unfold(term.args[0], env)
        if isinstance(term, Apply) and term.op in self._variables and term.op not in assigned:
            return term.op
        return None
