"""A transition system with values for its constants, so that its states can be explored."""

from collections.abc import Callable, Collection, Container, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from functools import cached_property, lru_cache
from math import isqrt
from operator import itemgetter
from pathlib import Path
from typing import Any, Final, NamedTuple

from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.meter import Operation, charge, uninterrupted
from tlaverify.kernel.rewrite import all_subterms
from tlaverify.kernel.sequent import Definitions, Place
from tlaverify.kernel.term import Kind, Str, Symbol, Term, is_builtin, ref
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.places import Places
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.models.evaluate.reach import Reach
from tlaverify.models.evaluate.show import show_value
from tlaverify.models.evaluate.values import (
    Function,
    LazySet,
    Model,
    NoValue,
    Order,
    Undecided,
    Unlisted,
    Value,
    to_text,
)
from tlaverify.models.states.compile.computed import runtime
from tlaverify.models.states.compile.exact import SymbolValues
from tlaverify.models.states.compile.expressions import TermCompiler
from tlaverify.models.states.compile.facts import Reads, TermProperties
from tlaverify.models.states.compile.membership import element_of
from tlaverify.models.states.compile.source import GeneratedCode
from tlaverify.models.states.compile.successors import write_generator
from tlaverify.models.states.compile.views import CodeScope, Var
from tlaverify.models.states.explore import Reached, State, explore
from tlaverify.models.states.iterations import WorkCounter
from tlaverify.models.states.overrides.files import DataError
from tlaverify.models.states.overrides.run import Moment, TlcRun
from tlaverify.models.states.problems import (
    FAILURES,
    INFINITE,
    MIXED,
    REORDERED,
    AssertionFailed,
    Disputed,
    Fault,
    NotExplored,
)
from tlaverify.models.states.tracking import KEPT, TrackedSuccessor
from tlaverify.models.systems.system import Action, TransitionSystem
from tlaverify.models.systems.unfold import is_unbounded_choice

_TLC_ERRORS = (NoValue, KeyError, Disputed)
"""The failures of a TLC model that the evaluator may not overrule."""

_TYPICAL_NODES: Final = 50


class Notes(NamedTuple):
    """What an evaluation leaves behind besides its value."""

    departures: tuple[str, ...]
    relied: tuple[str, ...]
    cut: bool
    printed: tuple[str, ...]
    files: Mapping[Path, str]
    reads_environment: bool


class Instance:
    """A transition system with values for its constants.

    constants  the values of the declared constants; a value for a defined symbol replaces its definition.
    replaced   definitions that replace others, or that define constants, as ``Op <- Other`` does in a TLC
               configuration.
    reach      which elements of infinite sets to try.
    names      strings and model values in the order that CHOOSE uses (``Order``).
    in_order   whether operators mean what TLC makes of them where TLA+ leaves it open: CASE takes the first
               of its arms that apply.  Otherwise it has no value if several arms apply and differ.
    like_tlc   whether to meet the errors that TLC meets, even where the result does not depend on them: in
               each branch of an action, and in ``e \\/ TRUE``.

    All methods raise NotExplored, with a place, if a term cannot be evaluated.
    """

    def __init__(
        self,
        system: TransitionSystem,
        constants: Mapping[Symbol, Value],
        replaced: Definitions | None = None,
        reach: Reach | None = None,
        names: Iterable[str] = (),
        in_order: bool = False,
        *,
        like_tlc: bool = False,
    ) -> None:
        self.system = system
        self.in_order = in_order
        self.constants = dict(constants)
        self.replaced = dict(replaced or {})
        self.names = tuple(names)
        self.order = Order((*self.names, *_names_in(system.module)))
        self._source = GeneratedCode(Places(system.module.scope))
        self.reach = reach or Reach()
        definitions = {**system.definitions, **self.replaced}
        for symbol in constants:
            definitions.pop(symbol, None)
        self.facts: Final = TermProperties(definitions, in_order, {*self.replaced, *constants}, like_tlc)
        """The properties of terms, after the replacements of the configuration."""
        self.reads: Final = self.facts.reads
        self.reads_run: Final = self.facts.reads_run
        self.run: Final = TlcRun(self.order, like_tlc)
        self.work: Final = WorkCounter(is_bounded=not like_tlc)
        self._globals: Final = runtime(self.run, self.reach)
        """The names of generated code.  It looks up ``step`` each time, so a new limit applies at once."""
        self._globals.update(KEPT=KEPT, TrackedSuccessor=TrackedSuccessor, step=self.work.make_step(None))
        self._meaning = SymbolValues(
            self.constants, definitions, lambda: self._globals["step"](), self.run, self.facts
        )
        self.interpretation: Final = self._meaning.interpretation
        """The constants and definitions for the evaluator, which shares no code with generated functions."""
        self._writer: Final = TermCompiler(
            system.variables, self.facts, self._globals, self._source, self._meaning, work=self.work
        )
        self._questions: dict[Callable[..., Any], Callable[..., Any]] = {}
        """For a compiled function, another one that asks the evaluator for the same value."""
        self._functions: dict[tuple[object, ...], Callable[..., Any]] = {}
        self._sizes: dict[object, int] = {}
        """For each compiled function, the estimate of ``_size``."""
        self._actions: list[Callable[[State], Iterator[State]]] = []

    def for_system(
        self,
        system: TransitionSystem,
        more: Definitions | None = None,
        *,
        constants: Mapping[Symbol, Value] | None = None,
        reach: Reach | None = None,
    ) -> Instance:
        """An instance of another system, with the same constants and surroundings.

        more  definitions that its module lacks.  ``constants`` and ``reach`` override this instance's.
        """
        other = Instance(
            system,
            {**self.constants, **(constants or {})},
            {**(more or {}), **self.replaced},
            reach or self.reach,
            self.names,
            in_order=self.in_order,
            like_tlc=self.run.like_tlc,
        )
        other.run.config, other.run.files = self.run.config, self.run.files
        other.work.is_bounded = self.work.is_bounded
        return other

    def specified(self) -> Instance:
        """The instance without the configuration's replacements for definitions such as Nat."""
        constants = {s: v for s, v in self.constants.items() if s.kind is Kind.CONSTANT or self._is_null(s)}
        replaced = {s: d for s, d in self.replaced.items() if s.kind is Kind.CONSTANT}
        if len(constants) == len(self.constants) and len(replaced) == len(self.replaced):
            return self
        return Instance(self.system, constants, replaced, self.reach, self.names, in_order=self.in_order)

    def _is_null(self, symbol: Symbol) -> bool:
        r"""Whether ``None = None`` only gives a name to the value of ``None == CHOOSE v : v \notin S``."""
        value, definition = self.constants[symbol], self.system.definitions.get(symbol)
        if not (definition and isinstance(value, Model) and is_unbounded_choice(choice := definition.body)):
            return False
        others = {name: other for name, other in self.constants.items() if name != symbol}
        if any(name.kind is not Kind.CONSTANT for name in others):
            return False  # two such definitions may be equal, and two model values never are
        is_fresh = not any(value == v or (isinstance(v, frozenset) and value in v) for v in others.values())
        denied = choice.body.args[0] if is_builtin(choice.body, "~") else None
        return is_fresh and is_builtin(denied, "\\in") and denied.args[0] == ref(choice.bounds[0].symbol)

    @property
    def relied(self) -> tuple[str, ...]:
        """Describe in words the TLC-specific behaviours that computed values may depend on."""
        return tuple(self.facts.relied)

    @property
    def departures(self) -> tuple[str, ...]:
        """Describe in words what has been evaluated although TLC cannot, or to another value."""
        return tuple(self.run.departures)

    def note_departure(self, text: str) -> None:
        self.run.departures[text] = None

    def notes(self) -> Notes:
        return Notes(
            departures=self.departures,
            relied=self.relied,
            cut=self.reach.cut,
            printed=tuple(self.run.printed),
            files=self.run.files.states,
            reads_environment=self.run.files.reads_environment,
        )

    def take_notes(self) -> Notes:
        """What this copy of an instance has met in a worker, for ``note_all`` in the main process."""
        notes, self.run.printed = self.notes(), {}
        return notes

    def note_all(self, notes: Notes) -> None:
        self.run.departures.update(dict.fromkeys(notes.departures))
        self.facts.relied.update(dict.fromkeys(notes.relied))
        self.reach.cut |= notes.cut
        self.run.files.states.update(notes.files)
        self.run.files.reads_environment |= notes.reads_environment
        for line in notes.printed:
            self.run.add_line(line)

    def note_value(self, value: Value) -> None:
        """Record a departure if TLC cannot store this value of a variable."""
        if type(value) is int:
            self._globals["sized"](value)
        elif isinstance(value, frozenset):
            kinds = {tuple if kind is Function else kind for kind in set(map(type, value))}
            if len(kinds - {Model}) > 1:
                self.note_departure(MIXED)

    def strict(self) -> Instance:
        """Return the instance with pure TLA+ semantics; ``self`` if no TLC-specific behaviour is used."""
        if not self.facts.relied:
            return self
        return Instance(self.system, self.constants, self.replaced, self.reach, self.names)

    def initial(self) -> Iterator[State]:
        """Yield the initial states; some may occur twice."""
        return self._guarded(self._generator(self.system.init, self.system.place, True)(None))

    def successors(self, state: State) -> Iterator[State]:
        """Yield the successors of a state; some may occur twice."""
        for _, after in self.steps(state):
            yield after

    def steps(self, state: State) -> Iterator[tuple[int, State]]:
        """Like ``successors``, but with the index of the action in ``system.actions``."""
        if not self._actions:
            self._actions = [self._generator(a.closed, a.place, False) for a in self.system.actions]
        try:
            for i, action in enumerate(self._actions):
                self.count_calls(action)
                for after in action(state):
                    yield i, after
        except FAILURES as error:
            raise self.failure(error) from None

    def action(self, number: int) -> Callable[[State], list[State]]:
        """A function that gives all successors of a state under one of ``system.actions``.

        Unlike ``steps``, it takes every outcome of each random choice.  It raises NotExplored.
        """
        own = self.system.actions[number]
        return self._enumerated(self._generator(own.closed, own.place, False), own.closed)

    def all_initial(self) -> Iterable[State]:
        """Like ``initial``, with every outcome of each random choice."""
        if self.reads_run(self.system.init):  # the level is 0, because no state exists yet
            return self._in_turn(lambda _: self.initial(), self.system.init, (), level=0)
        if not self.facts.random(self.system.init):
            return self.initial()
        return self._enumerated(lambda _: self.initial(), self.system.init)(())

    def successors_in_turn(
        self, action: Term, bindings: Mapping[Symbol, Value], state: State, level: int
    ) -> Iterator[State]:
        """Like ``action``, but the effects of a step happen only when its successor is asked for."""
        generator = self._generator(action, self.system.place, False, tuple(bindings))
        self.count_calls(generator)
        return self._in_turn(lambda before: generator(before, *bindings.values()), action, state, level)

    def _in_turn(
        self, generator: Callable[[State], Iterator[State]], formula: Term, state: State, level: int
    ) -> Iterator[State]:
        if self.facts.random(formula):
            generator = self.run.dice.all_outcomes(generator)
        states, moment = self._guarded(generator(state)), Moment(level)
        while True:
            with self.run.at(moment):
                found = next(states, None)
            if found is None:
                return
            yield found

    def _enumerated(
        self, generator: Callable[[State], Iterator[State]], formula: Term
    ) -> Callable[[State], list[State]]:
        compiled = generator
        if self.facts.random(formula):
            generator = self.run.dice.all_outcomes(generator)

        def states(state: State) -> list[State]:
            self.count_calls(compiled)
            try:
                return list(generator(state))
            except FAILURES as error:
                raise self.failure(error) from None

        return states

    @property
    def has_random_steps(self) -> bool:
        """Whether TLC draws a random value when it takes a step."""
        return self.facts.random(self.system.next)

    def remembering[T](self, formula: Term, test: Callable[[State], T]) -> Callable[[State], T]:
        """Test a state formula only once for each combination of the values that it reads."""
        read = self.reads(formula).now
        places = [i for i, variable in enumerate(self.system.variables) if variable in read]
        select: Callable[[State], object] = itemgetter(*places) if places else lambda _: ()
        known: dict[object, T] = {}

        def remembered(state: State) -> T:
            values = select(state)
            try:
                return known[values]
            except KeyError:
                pass  # an error of the test must not look like a consequence of this one
            return known.setdefault(values, test(state))

        return remembered

    @property
    def definitions(self) -> Definitions:
        """The system's definitions after the replacements, without those with a value or an override."""
        return self.facts.definitions

    @cached_property
    def own_definitions(self) -> Definitions:
        """``definitions`` without the library's.  Those would only confuse a report."""
        library = library_modules()
        return {s: d for s, d in self.definitions.items() if s.scope not in library or s in self.replaced}

    def steady_predicate(self, term: Term, params: Sequence[Symbol] = ()) -> Callable[..., bool]:
        """Like ``predicate``, but it fails rather than hold for only some outcomes of a random choice."""
        holds = self.predicate(term, params)
        if not self.facts.random(term):
            return holds
        outcomes = self.run.dice.all_outcomes(lambda args: [self.call(holds, *args)])

        def always(*args: Any) -> bool:
            if not self.call(holds, *args):
                return False
            if not all(outcomes(args)):
                raise Unlisted("it is false for some outcomes of a random choice")
            return True

        return always

    def show_constants(self, among: Container[Symbol]) -> str:
        """``Node = {n1, n2}, Max = 2``, for those of these constants that have a value."""
        shown = (c for c in self.system.constants if c in among and c in self.constants)
        return ", ".join(f"{c.name} = {show_value(self.constants[c])}" for c in shown)

    def by_variable(self, state: State) -> dict[Symbol, Value]:
        return dict(zip(self.system.variables, state, strict=True))

    def show_state(self, state: State) -> str:
        """``x = 1, y = {}``."""
        return ", ".join(f"{v.name} = {show_value(value)}" for v, value in self.by_variable(state).items())

    def explore(
        self,
        limit: int,
        keep: Callable[[State], bool] | None = None,
        until: Callable[[State], bool] | None = None,
    ) -> Reached:
        """The reachable states, at most ``limit``; see ``explore.explore``."""
        return explore(self, limit, keep, until)

    def allow(
        self,
        count: int | None,
        answers: int | None = None,
        charged_as: Operation | None = None,
        pulse: Callable[[], None] = lambda: None,
    ) -> None:
        """From now on, raise OutOfSteps after ``count`` iterations, or after the evaluator was asked for
        ``answers`` values that generated code cannot compute.  None sets no limit.

        charged_as  what the meter counts for each iteration of a long evaluation.
        pulse       is called with each such charge.
        """
        self._globals["step"] = self.work.make_step(count, charged_as, pulse)
        self._meaning.answers = answers

    @contextmanager
    def allowing(
        self, count: int | None, answers: int | None = None, charged_as: Operation | None = None
    ) -> Iterator[None]:
        """Like ``allow``, inside a ``with``.

        An exploration that is paused keeps the rest of its own limit.
        """
        before = self._globals["step"], self._meaning.answers
        self.allow(count, answers, charged_as)
        try:
            yield
        finally:
            self._globals["step"], self._meaning.answers = before

    @contextmanager
    def charging(self, operation: Operation) -> Iterator[None]:
        """Inside the ``with``, iterations have no total limit, and each costs as much as ``operation``."""
        before = self._globals["step"]
        self._globals["step"] = self.work.make_step(None, operation)
        try:
            yield
        finally:
            self._globals["step"] = before

    @contextmanager
    def trying(self, count: int) -> Iterator[None]:
        """Like ``allowing``, for generating the steps of an action that TLC would only test.

        Raises NotExplored if only a part of an infinite set was tried.  Neither that nor the order of the
        conjuncts is recorded as a departure.
        """
        cut, reordered = self.reach.cut, REORDERED in self.run.departures
        try:
            self.reach.cut = False
            with uninterrupted(), self.allowing(count):  # no other job may see the flag meanwhile
                yield
            if self.reach.cut:
                raise NotExplored(INFINITE)
        finally:
            self.reach.cut = cut
            if not reordered:
                self.run.departures.pop(REORDERED, None)

    def _generator(self, formula: Term, place: Place, initial: bool, params: Sequence[Symbol] = ()) -> Any:
        key = formula, tuple(params), initial, place
        if key not in self._functions:
            bound = {p: Var(self._writer.fresh("p")) for p in params}
            self._functions[key] = self._compiling(
                formula, lambda: self._globals[write_generator(self._writer, formula, initial, place, bound)]
            )
        return self._functions[key]

    def arguments(self, action: Action, before: State, after: State) -> tuple[Value, ...] | None:
        """The first values of the action's parameters for which the pair of states is a step of it.

        None if a parameter has no domain, or if the pair is not a step of the action.
        """
        parameters = action.parameters
        own = [b.symbol for b in parameters]
        if any(b.domain is None for b in parameters):
            return None
        domains = [self.members(b.domain, own[:i]) for i, b in enumerate(parameters) if b.domain is not None]
        holds = self.predicate(action.formula, own)
        states = (before, after) if self.reads(action.formula).after else (before,)

        def search(chosen: tuple[Value, ...]) -> tuple[Value, ...] | None:
            if len(chosen) == len(own):
                return chosen if self.call(holds, *states, *chosen) else None
            items = self.call(domains[len(chosen)], before, *chosen)
            found = (search((*chosen, v)) for v in items)
            return next((f for f in found if f is not None), None)

        return search(())

    def function(self, term: Term, params: Sequence[Symbol] = ()) -> Callable[..., Value]:
        """A Python function that evaluates the term.

        Its arguments are a state, the next state if the term refers to it, and the values of the free
        variables ``params``.
        """
        return self._function(term, params, self._writer.value)

    def predicate(self, term: Term, params: Sequence[Symbol] = ()) -> Callable[..., bool]:
        """Like ``function``, but for a formula: the result is Python's True or False."""
        return self._function(term, params, self._writer.truth)

    def members(self, term: Term, params: Sequence[Symbol] = ()) -> Callable[..., Sequence[Value]]:
        """Like ``function``, but return a set's elements in order. ``reach`` bounds an infinite set."""

        def write(term: Term, here: CodeScope) -> str:
            return f"reached({self._writer.raw(term, here)})"

        return self._function(term, params, write)

    def constant_elements(
        self, term: Term, bindings: Mapping[Symbol, Value], most: int
    ) -> Sequence[Value] | None:
        """A set's elements in order; None unless it is the same in all states and has ``most`` or fewer."""
        if self.reads(term) != Reads() or not self.is_trackable(term):
            return None
        own = {symbol: value for symbol, value in bindings.items() if symbol in term.free}
        found = self.call(self._function(term, [*own], self._writer.raw), (), *own.values())
        if not isinstance(found, frozenset | LazySet):
            return None
        size = found.size() if isinstance(found, LazySet) else len(found)
        if size is None or size > most:
            return None
        elements: Sequence[Value] = self.call(lambda: list(self._globals["each"](found)))
        return elements

    def _function(
        self, term: Term, params: Sequence[Symbol], write: Callable[..., str]
    ) -> Callable[..., Any]:
        w = self._writer

        def define() -> Any:
            bound = {p: Var(w.fresh("p")) for p in params}
            here = w.whole_step(bound)
            found = w.define_function(term, bound, write(term, here))
            if w.like_tlc and not w.facts.enumerates_infinite(term):  # then each failure is final
                return found
            question = w.ask_evaluator(term, here, truth=write == w.truth)
            self._questions[found] = w.define_function(term, bound, question)
            return found

        key = term, tuple(params), write.__name__
        if key not in self._functions:
            self._functions[key] = self._compiling(term, define)
        return self._functions[key]

    @cached_property
    def _tracking_writer(self) -> TermCompiler:
        return self._writer.tracking()

    def is_trackable(self, term: Term) -> bool:
        """Whether the states alone determine the term's value."""
        return not self.reads_run(term) and not self.facts.random(term)

    def tracked(
        self, term: Term, params: Mapping[Symbol, frozenset[Value]], action: bool, split: Collection[Symbol]
    ) -> Callable[..., Any]:
        """Compile a formula, or the generator of an action, for the states of ``tracking.py``.

        The arguments are as for ``function``.  The code raises FAILURES, also in some cases in which the
        ordinary code has a result.

        params  the free variables, with all values that they will get.
        split   the variables whose entries are worth reading one by one.
        """
        w = self._tracking_writer
        w.split = split
        bound = {p: element_of(values).named(w.fresh("p")) for p, values in params.items()}

        def write() -> Any:
            if action:
                return w.names[write_generator(w, term, False, None, bound)]
            return w.define_function(term, bound, w.truth(term, w.whole_step(bound)))

        return self._compiling(term, write)

    def _size(self, term: Term) -> int:
        """Estimate the nodes that one call evaluates.

        Small terms have overhead, large ones are cut short.
        """
        nodes = sum(1 for _ in reached_subterms([term], self.own_definitions))
        return isqrt(_TYPICAL_NODES * nodes)

    def count_calls(self, function: object, calls: int = 1) -> None:
        """Charge the meter for calls of a function that this instance has made."""
        self.work.count_nodes(calls * self._sizes.get(function, 1))

    def value(self, term: Term, *states: State, given: Mapping[Symbol, Value] = {}) -> Value:
        """The value of a term in as many of the states as it reads.  ``given`` binds its free variables."""
        found: Value = self._evaluate(self.function, term, states, given)
        return found

    def holds(self, formula: Term, *states: State, given: Mapping[Symbol, Value] = {}) -> bool:
        """Like ``value``, for a formula."""
        return bool(self._evaluate(self.predicate, formula, states, given))

    def _evaluate(
        self, compile_: Callable[..., Any], term: Term, states: Sequence[State], given: Mapping[Symbol, Value]
    ) -> Any:
        read = states[: 2 if self.reads(term).after else 1] or [()]
        return self.call(compile_(term, [*given]), *read, *given.values())

    def call(self, function: Callable[..., Any], *args: Any) -> Any:
        """Call a function that this instance has made.  Raises NotExplored with the place of a failure."""
        self.count_calls(function)
        try:
            return function(*args)
        except FAILURES as error:
            asked = self._questions.get(function)
            final = _TLC_ERRORS if self._writer.like_tlc else AssertionFailed
            if asked is not None and not isinstance(error, final):
                with suppress(*FAILURES):  # the evaluator can decide FALSE /\ e even if e has no value
                    return asked(*args)
            raise self.failure(error) from None

    def _guarded(self, states: Iterator[State]) -> Iterator[State]:
        try:
            yield from states
        except FAILURES as error:
            raise self.failure(error) from None

    def _compiling(self, term: Term, write: Callable[[], Callable[..., Any]]) -> Callable[..., Any]:
        before = self._source.characters
        try:
            found = write()
        except SyntaxError:  # Python limits the nesting of expressions
            raise NotExplored("a formula is nested too deeply", self.system.place) from None
        except FAILURES as error:
            raise self.failure(error) from None
        charge(Operation.CODE_CHARACTER, self._source.characters - before)
        self._sizes[found] = self._size(term)
        return found

    def failure(self, error: BaseException) -> NotExplored:
        """The error to raise for an exception of generated code, with the place in the module."""
        term, place = self._source.place_of(error)
        words = _words(error)
        if isinstance(error, DataError):
            return NotExplored(words, error.place or place, (error.hint,))
        hints = (error.hint,) if isinstance(error, Undecided) and error.hint else ()
        if isinstance(error, AssertionFailed):
            return NotExplored(words, place, hints, Fault.ASSERTION)
        # A function is a dictionary, so an argument outside its domain gives a KeyError.
        fault = Fault.NO_VALUE if isinstance(error, NoValue | KeyError) else None
        if term is None:
            return NotExplored(words, place, hints, fault)
        return self._source.refused(term, words, place, hints, fault)


@lru_cache(4)  # a search makes many instances of one module
def _names_in(module: ModuleInfo) -> tuple[str, ...]:
    """The strings in the module's definitions, in the order of the text."""
    terms = all_subterms(definition.body for definition in module.definitions.values())
    return tuple(term.value for term in terms if isinstance(term, Str))


def _words(error: BaseException) -> str:
    if isinstance(error, Unlisted):
        return str(error)
    if isinstance(error, KeyError):
        return f"a function is applied to {to_text(error.args[0])}, outside its domain"
    if isinstance(error, RecursionError):
        return "its recursion is too deep or infinite"
    return "it applies an operator to values of the wrong kind"
