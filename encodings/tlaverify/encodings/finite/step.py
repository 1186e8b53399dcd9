r"""Compute the next state from an action, or the first state from a predicate.

``x' = e`` gives x the value of e, whatever its type, so a step that leaves the types is found.  ``x' \in S``,
``\E`` and ``\/`` add inputs with which the solver makes their choices.  For each real step, some values of
these inputs give its next state, and do not make the guard fail.

Source: J. Kukovec, T.-H. Tran and I. Konnov, "Extracting symbolic transitions from TLA+ specifications",
2018.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import product
from typing import Final, NamedTuple

from tlaverify.encodings.finite.choose import list_arms
from tlaverify.encodings.finite.circuit import FALSE, TRUE, Lit
from tlaverify.encodings.finite.combine import SETS, elements_of
from tlaverify.encodings.finite.elements import pick_witness
from tlaverify.encodings.finite.environment import PRIME, Env, SymbolicFrame, Unassigned, bind_row
from tlaverify.encodings.finite.ground import Grounder
from tlaverify.encodings.finite.quantifiers import ground_domains, keep_relevant
from tlaverify.encodings.finite.spaces import as_space, estimate_size
from tlaverify.encodings.finite.symbolic import (
    ALWAYS,
    NEVER,
    UNDEFINED,
    Choice,
    ListedSet,
    Space,
    Symbolic,
    Ternary,
    TooLarge,
    or_undefined,
    two_valued,
)
from tlaverify.kernel.shapes import is_existential
from tlaverify.kernel.term import Apply, Bind, Kind, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import Value

_MAX_EXPANDED: Final = 64
"""``\\E`` is expanded up to so many cases, whose parameters are concrete.  Further ones are unknowns."""

SymbolicState = dict[Symbol, Symbolic]


class SymbolicStep(NamedTuple):
    """A state, and the condition under which the action or the predicate allows it."""

    guard: Ternary
    state: SymbolicState


class _Part(NamedTuple):
    """A formula.  ``is_primed``: its unprimed variables are those that get values."""

    term: Term
    env: Env
    is_primed: bool


class StepBuilder:
    """Executes formulas symbolically.  The methods raise what the grounder raises.

    before     the state before the step; None for an initial predicate.
    fill       gives a value to a variable that the formula does not assign.  By default, it is undefined.
    on_large   gives a value to a variable whose assignment is too large.  A guard then counts as undefined.
    """

    def __init__(
        self,
        grounder: Grounder,
        variables: Sequence[Symbol],
        before: SymbolicState | None,
        fill: Callable[[Symbol], Symbolic] = lambda _: Choice({}),
        on_large: Callable[[Symbol], Symbolic] | None = None,
    ) -> None:
        self._grounder, self._combine = grounder, grounder.combine
        self._variables, self._before, self._fill, self._on_large = variables, before, fill, on_large
        self._bits: Final = {variable: grounder.dependencies.bit_of(variable) for variable in variables}
        self._now: Final = SymbolicFrame(before or {}, None)
        self._room = float(_MAX_EXPANDED)

    def build(
        self, formula: Term, env: Env | None = None, given: SymbolicState | None = None
    ) -> SymbolicStep:
        """One step that stands for all steps of the formula.  The ``given`` variables have their values."""
        try:
            steps = self.assign(formula, given or {}, env)
        except Unassigned as error:
            (variable,) = error.args
            if variable not in self._bits:
                raise TooLarge from None
            self._grounder.give_up(ref(variable) if self._before is None else builtin("'", ref(variable)))
            return self.build(formula, env, {**(given or {}), variable: self._fill(variable)})
        filled = {v: self._fill(v) for v in self._variables if any(v not in step.state for step in steps)}
        return self.merge([SymbolicStep(guard, filled | own) for guard, own in steps])

    def assign(self, formula: Term, given: SymbolicState, env: Env | None = None) -> list[SymbolicStep]:
        """A step for each set of variables that the formula may assign.  Raises Unassigned."""
        return self._execute(_Part(formula, env or {}, self._before is None), given)

    def merge(self, steps: Sequence[SymbolicStep]) -> SymbolicStep:
        """Let the solver take one of the steps.  They assign the same variables."""
        steps = [step for step in steps if step.guard != NEVER]
        if not steps:
            return SymbolicStep(NEVER, {variable: Choice({}) for variable in self._variables})
        if all(step.state == steps[0].state for step in steps):
            return SymbolicStep(self._combine.any_of(step.guard for step in steps), steps[0].state)
        return self._select(list(zip(self._grounder.circuit.one_of(len(steps)), steps, strict=True)))

    def _select(self, branches: Sequence[tuple[Lit, SymbolicStep]]) -> SymbolicStep:
        state = {}
        for variable in branches[0][1].state:
            cases = [(guard, step.state[variable]) for guard, step in branches]
            state[variable] = or_undefined(self._combine.merge(cases))
        return SymbolicStep(self._combine.cases([(guard, step.guard) for guard, step in branches]), state)

    def _group(self, steps: Iterable[SymbolicStep]) -> list[SymbolicStep]:
        groups: dict[frozenset[Symbol], list[SymbolicStep]] = {}
        for step in steps:
            if step.guard != NEVER:
                groups.setdefault(frozenset(step.state), []).append(step)
        return [self.merge(group) for group in groups.values()]

    def _make_frame(self, part: _Part, state: SymbolicState) -> SymbolicFrame:
        after = SymbolicFrame(state, None, is_open=True)
        if part.is_primed:
            return after
        is_action = self._grounder.dependencies.close(part.term, part.env)[1] & PRIME
        return SymbolicFrame(self._now.state, after) if is_action else self._now

    def _may_assign(self, part: _Part, state: SymbolicState) -> bool:
        _, mask = self._grounder.dependencies.close(part.term, part.env)
        if not (part.is_primed or mask & PRIME):
            return False
        return any(mask & bit and variable not in state for variable, bit in self._bits.items())

    def _unfold(self, part: _Part) -> _Part:
        term, env = self._grounder.unfold(part.term, part.env)
        if is_builtin(term, "'") and not part.is_primed:
            return self._unfold(_Part(term.args[0], env, True))
        return _Part(term, env, part.is_primed)

    def _execute(self, part: _Part, state: SymbolicState) -> list[SymbolicStep]:
        if not self._may_assign(part, state):
            return self._test(part, state)
        self._grounder.spend(1)
        part = self._unfold(part)
        term = part.term
        if is_existential(term):
            return self._execute_exists(term, part, state)
        if not isinstance(term, Apply) or term.op.kind is not Kind.BUILTIN:
            return self._test(part, state)
        name, args = term.op.name, term.args
        if name == "/\\":
            return self._conjoin(list(self._list_conjuncts(part)), state)
        if name == "\\/":
            return self._group(step for arg in args for step in self._execute(part._replace(term=arg), state))
        if name in ("IF", "CASE"):
            return self._execute_arms(term, part, state)
        if name in _EQUIVALENTS:
            return self._execute(part._replace(term=_EQUIVALENTS[name](*args)), state)
        if name == "UNCHANGED" and not part.is_primed:
            return self._keep(part._replace(term=args[0]), state)
        for target, source in {"=": [args, args[::-1]], "\\in": [args], "\\subseteq": [args]}.get(name, ()):
            if (variable := self._find_target(part._replace(term=target), state)) is not None:
                with suppress(Unassigned):
                    return self._assign_variable(variable, name, part._replace(term=source), state)
        return self._test(part, state)

    def _test(self, part: _Part, state: SymbolicState) -> list[SymbolicStep]:
        try:
            guard = self._grounder.formula(part.term, part.env, self._make_frame(part, state))
        except TooLarge:
            if self._on_large is None or self._grounder.is_spent:
                raise
            guard = UNDEFINED
        return [] if guard == NEVER else [SymbolicStep(guard, state)]

    def _find_target(self, part: _Part, state: SymbolicState) -> Symbol | None:
        term, _, is_primed = self._unfold(part)
        if is_primed and isinstance(term, Apply) and term.op in self._bits and term.op not in state:
            return term.op
        return None

    def _assign_variable(
        self, variable: Symbol, relation: str, source: _Part, state: SymbolicState
    ) -> list[SymbolicStep]:
        grounder, guard = self._grounder, ALWAYS
        try:
            value = or_undefined(grounder.value(source.term, source.env, self._make_frame(source, state)))
            if relation != "=":
                members = value if relation == "\\in" else Space("SUBSET", (value,))
                value, guard = self._pick(members)
            elif isinstance(value, Space):  # a model must be able to read it
                elements, defined = grounder.list_elements(value)
                value = or_undefined(self._combine.restrict(self._combine.make_set(elements), defined))
            elif isinstance(value, Value):
                value = tabulate(value)
        except TooLarge as error:
            error.term = error.term or source.term
            if self._on_large is None or grounder.is_spent:
                raise
            value = self._on_large(variable)
        return [SymbolicStep(guard, {**state, variable: value})]

    def _pick(self, members: Symbolic) -> tuple[Symbolic, Ternary]:
        if isinstance(members, SETS) and not elements_of(members):
            return Choice({}), NEVER
        element = pick_witness(self._grounder, members)
        if isinstance(members, ListedSet) and all(isinstance(e, Value) for e, _ in members.items):
            members = or_undefined(self._combine.make_set(members.items))  # a lookup instead of a search
        return element, self._grounder.member(element, members)

    def _keep(self, part: _Part, state: SymbolicState) -> list[SymbolicStep]:
        """Execute UNCHANGED."""
        state, others, todo = dict(state), [], [part]
        for item in todo:  # grows during the iteration
            term, env = self._grounder.unfold(item.term, item.env)
            if is_builtin(term, "<<>>"):
                todo += (_Part(arg, env, False) for arg in term.args)
            elif isinstance(term, Apply) and term.op in self._bits and term.op not in state:
                state[term.op] = self._now.state[term.op]
            else:
                others.append(_Part(builtin("=", builtin("'", term), term), env, False))
        return self._conjoin(others, state)

    def _list_conjuncts(self, part: _Part) -> Iterator[_Part]:
        inner = self._unfold(part)
        if is_builtin(inner.term, "/\\"):
            for arg in inner.term.args:
                yield from self._list_conjuncts(inner._replace(term=arg))
        else:
            yield part

    def _conjoin(self, parts: Sequence[_Part], state: SymbolicState) -> list[SymbolicStep]:
        """Execute the first conjunct that can be, and then the others."""
        if not parts:
            return [SymbolicStep(ALWAYS, state)]
        waiting: list[Unassigned] = []
        for index, part in enumerate(parts):
            try:
                first = self._execute(part, state)
            except Unassigned as error:
                waiting.append(error)
                continue
            others = [*parts[:index], *parts[index + 1 :]]
            return self._group(
                step for guard, own in first for step in self._guard(guard, self._conjoin(others, own))
            )
        raise waiting[0]

    def _guard(self, condition: Ternary, steps: Iterable[SymbolicStep]) -> list[SymbolicStep]:
        return [SymbolicStep(self._combine.all_of((condition, guard)), state) for guard, state in steps]

    def _execute_arms(self, term: Apply, part: _Part, state: SymbolicState) -> list[SymbolicStep]:
        arms = list_arms(self._grounder, term, part.env, self._make_frame(part, state))
        branches = [(guard, self._execute(part._replace(term=arm), state)) for guard, arm in arms]
        steps = [step for guard, own in branches for step in self._guard(two_valued(guard), own)]
        applies = self._grounder.circuit.any_case([guard for guard, _ in arms])
        is_plain = all(len(own) == 1 for _, own in branches) and len({frozenset(s.state) for s in steps}) == 1
        if applies == TRUE and is_plain:  # the tests select the state, so no input is needed
            return [self._select([(guard, own[0]) for guard, own in branches])]
        return self._group([*steps, *self._allow_anything(-applies, steps, state)])

    def _allow_anything(
        self, condition: Lit, others: Sequence[SymbolicStep], state: SymbolicState
    ) -> list[SymbolicStep]:
        """The step for a formula without a known meaning.  It leaves undefined what the others assign."""
        undefined: SymbolicState = {variable: Choice({}) for step in others[:1] for variable in step.state}
        return [SymbolicStep(Ternary(FALSE, -condition), undefined | state)]

    def _execute_exists(self, term: Bind, part: _Part, state: SymbolicState) -> list[SymbolicStep]:
        grounder, room = self._grounder, self._room
        columns: list[list[tuple[Symbolic, Ternary]]] = []
        try:
            domains = ground_domains(grounder, term, part.env, self._make_frame(part, state))
            for bound, domain in zip(term.bounds, domains, strict=True):
                if isinstance(domain, SETS):
                    domain = ListedSet(keep_relevant(grounder, term, bound.symbol, elements_of(domain)))
                columns.append(self._list_parameters(domain))
                self._room /= max(1, len(columns[-1]))
            steps = []
            for row in product(*columns):
                body = _Part(term.body, bind_row(term, [value for value, _ in row], part.env), part.is_primed)
                steps += self._guard(
                    self._combine.all_of(guard for _, guard in row), self._execute(body, state)
                )
            return self._group(steps)
        finally:
            self._room = room

    def _list_parameters(self, domain: Symbolic) -> list[tuple[Symbolic, Ternary]]:
        """The elements of a small set, or else one unknown element."""
        space = as_space(self._grounder, domain)
        is_exponential = space is not None and space.op in ("SUBSET", "[->]")
        if is_exponential or estimate_size(self._grounder, domain) > self._room:
            return [self._pick(domain)]
        elements, defined = self._grounder.list_elements(domain)
        listed = [(v, two_valued(self._grounder.circuit.and_((defined, guard)))) for v, guard in elements]
        return listed if defined == TRUE else [*listed, (Choice({}), Ternary(FALSE, defined))]


_EQUIVALENTS: Final[Mapping[str, Callable[[Term, Term], Term]]] = {
    "=>": lambda test, then: builtin("IF", test, then, builtin("TRUE")),
    "[]_": lambda action, subscript: builtin("\\/", action, builtin("UNCHANGED", subscript)),
    "<<>>_": lambda action, subscript: builtin("/\\", action, builtin("~", builtin("UNCHANGED", subscript))),
}
