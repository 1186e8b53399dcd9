r"""Make random interpretations that are likely to satisfy the premises of a claim.

Purely random states rarely satisfy an invariant, and never follow a specification.  So the guide reads
formulas as TLC reads an action: ``x = e``, ``x \in S`` and ``x \subseteq S`` give x a value if it has none.
A disjunction or an ``\E`` is a random choice, with backtracking, and ``[]F`` is imposed on each further
state.  A symbol that is read before it has a value gets a random one.

The guide only proposes.  A mistake in it cannot make a theorem count as false.
"""

from collections.abc import Sequence
from itertools import product
from typing import Final, NamedTuple

from tlaverify.check.falsify.claim import TheoremClaim
from tlaverify.check.falsify.draw import Lookup, Values
from tlaverify.check.falsify.interpretation import ClaimMachine, SmallInterpretation, needs_table
from tlaverify.kernel.shapes import is_quantified
from tlaverify.kernel.term import Apply, Bind, Binder, Level, Symbol, Term, is_builtin, is_builtin_of
from tlaverify.models.evaluate import compare
from tlaverify.models.evaluate.enabled import open_root
from tlaverify.models.evaluate.frames import Env, Frame, Thunk
from tlaverify.models.evaluate.lazy import Powerset
from tlaverify.models.evaluate.sorts import Sorts
from tlaverify.models.evaluate.values import Function, Result, Undefined, Value
from tlaverify.models.evaluate.work import Work

_MAX_DEAD_ENDS: Final = 150
"""After so many failed choices, the rest of the budget is better spent on another interpretation."""
_TRIES: Final = 3
"""How often a random value is drawn again if it leads to a dead end."""
_CYCLE_CHANCE: Final = 0.7
"""How often a behaviour with a repeated state ends in that cycle, and not in stuttering."""
_PROGRESS_CHANCE: Final = 0.9
"""How often UNCHANGED is the last choice.  Stuttering is always possible, and shows little."""


class _Task(NamedTuple):
    """A formula that should have the truth value ``wanted`` in a frame."""

    term: Term
    env: Env
    frame: Frame
    wanted: bool


class Guide(ClaimMachine):
    """Builds one interpretation of a claim.

    _standing  the formulas that are imposed on every state from now on.
    _trail     the assignments so far, for backtracking; the frame is None for a constant.
    """

    def __init__(self, claim: TheoremClaim, sorts: Sorts, source: Values, work: Work) -> None:
        self._meanings: Final[dict[Symbol, Value | Lookup]] = {
            symbol: source.draw_operator(sorts.of(symbol)) for symbol in claim.symbols if needs_table(symbol)
        }
        super().__init__(self._meanings, claim.definitions, work)
        self._claim, self._sorts, self._source, self._random = claim, sorts, source, source.random
        self._symbols: Final = frozenset(claim.symbols)
        self._frames: Final[list[Frame]] = []
        self._standing: Final[list[_Task]] = []
        self._trail: Final[list[tuple[Symbol, Frame | None]]] = []
        self._dead_ends = 0

    def start(self, against: bool) -> bool:
        """Choose the constants and the first step; False if the premises could not be satisfied.

        against  whether to try to make the conclusion FALSE, too.
        """
        first = self._add_frame()
        self._add_frame()
        premises = [_Task(premise, {}, first, True) for premise in self._claim.premises]
        refutation = [*premises, _Task(self._claim.conclusion, {}, first, False)]
        return (against and self._impose(refutation)) or self._impose(premises)

    def walk(self, length: int) -> SmallInterpretation:
        """Extend the behaviour to ``length`` steps if possible, and close it to a lasso."""
        reserve = self.work.steps // 2  # for judging the behaviour
        while len(self._frames) <= length and self.work.steps > reserve:
            last = self._frames[-1]
            self._add_frame()
            if not self._impose([task._replace(frame=last) for task in self._standing]):
                self._frames.pop()
                break
        return self._close_lasso()

    def _add_frame(self) -> Frame:
        frame = Frame({}, None)
        if self._frames:
            self._frames[-1].following = frame
        self._frames.append(frame)
        return frame

    def _close_lasso(self) -> SmallInterpretation:
        """Give all remaining symbols values, and choose the cycle."""
        symbols = self._claim.symbols
        for symbol, frame in product(symbols, self._frames):
            self._complete(symbol, frame)
        constants = {s: self._meanings[s] for s in symbols if s in self._meanings}
        states = [{s: frame.state[s] for s in symbols if s in frame.state} for frame in self._frames]
        if not self._standing:
            return SmallInterpretation(constants, states, self._random.randrange(len(states)))
        # Only the steps that were made are known to be allowed, so the cycle ends in a repeated state.
        cycles = [(states.index(state), end) for end, state in enumerate(states) if state in states[:end]]
        if cycles and self._random.random() < _CYCLE_CHANCE:
            loop, end = max(cycles, key=lambda cycle: 2 * cycle[1] - cycle[0])  # long and late: often fair
            return SmallInterpretation(constants, states[:end], loop)
        return SmallInterpretation(constants, states, len(states) - 1)

    # Symbols and their values

    def _constant(self, term: Apply, env: Env, frame: Frame) -> Result:
        self._complete(term.op, frame)
        return super()._constant(term, env, frame)

    def _read(self, symbol: Symbol, frame: Frame | None) -> Result:
        if frame is not None and symbol not in frame.state:
            self._complete(symbol, frame)
        return super()._read(symbol, frame)

    def _is_open(self, symbol: Symbol, frame: Frame) -> bool:
        """Whether the symbol still needs a value.  The frames that ENABLED makes are not ours to fill."""
        if symbol.level is Level.CONSTANT:
            return symbol not in self._meanings and symbol in self._symbols
        return symbol not in frame.state and symbol in self._symbols and frame in self._frames

    def _complete(self, symbol: Symbol, frame: Frame) -> None:
        if not self._is_open(symbol, frame):
            return
        if needs_table(symbol):
            self._assign(symbol, frame, self._random.randrange(3))
        else:
            self._assign(symbol, frame, self._source.draw_value(self._sorts.of(symbol)))

    def _assign(self, symbol: Symbol, frame: Frame, value: Value) -> None:
        if symbol.level is Level.CONSTANT:
            self._meanings[symbol] = value
            self._trail.append((symbol, None))
        else:
            frame.state[symbol] = value
            self._trail.append((symbol, frame))

    def _charge(self, value: Value) -> None:
        """Pay for the size of a value, which may double in each step of the behaviour."""
        self.work.spend(value.bit_length() // 8 if isinstance(value, int) else 1)
        if isinstance(value, (frozenset, tuple, Function)):
            for part in value.values() if isinstance(value, Function) else value:
                self._charge(part)

    def _undo(self, mark: int) -> None:
        if len(self._trail) > mark:  # cached values of definitions may rest on these assignments
            for recent in self._frames[-2:]:
                recent.memo.clear()
        while len(self._trail) > mark:
            symbol, frame = self._trail.pop()
            if frame is None:
                del self._meanings[symbol]
                self._rigid.memo.clear()
            else:
                del frame.state[symbol]

    # The search

    def _impose(self, tasks: Sequence[_Task]) -> bool:
        """Assign symbols so that no task is known to fail.  If that fails, nothing is assigned."""
        self._dead_ends = 0
        return self._try([tasks], [])

    def _try(self, choices: Sequence[Sequence[_Task]], todo: list[_Task]) -> bool:
        """Solve the first choice that is compatible with the stack ``todo``."""
        mark, standing = len(self._trail), len(self._standing)
        for choice in choices:
            if self._solve([*todo, *reversed(choice)]):
                return True
            self._undo(mark)
            del self._standing[standing:]
            self._dead_ends += 1
            if self._dead_ends > _MAX_DEAD_ENDS:
                break
        return False

    def _solve(self, todo: list[_Task]) -> bool:
        while todo:
            self.work.spend()
            task = self._unfold(todo.pop())
            choices = self._split(task)
            if choices is None:
                target = self._target(task)
                if target is not None:
                    return self._solve_for(task, target, todo)
                if not self._passes(task):
                    return False
            elif len(choices) == 1:
                todo += reversed(choices[0])
            else:
                return self._try(choices, todo)
        return True

    def _unfold(self, task: _Task) -> _Task:
        """Expand definitions and parameters at the root, and move into negations and primes."""
        term, env, frame, wanted = task
        while True:
            self.work.spend()
            given = env.get(term.op) if isinstance(term, Apply) else None
            if isinstance(given, Thunk):
                term, env = given.term, given.env
            elif is_builtin(term, "~"):
                term, wanted = term.args[0], not wanted
            elif is_builtin(term, "'") and frame.following is not None:
                term, frame = term.args[0], frame.following
            elif (opened := open_root(self, term, env)) is not None:
                term, env = opened
            else:
                return _Task(term, env, frame, wanted)

    def _split(self, task: _Task) -> list[list[_Task]] | None:
        """The ways to solve a compound formula, each a list of tasks; None for an atomic formula."""
        term, env, frame, wanted = task
        if is_quantified(term):
            parts = [_Task(term.body, inner, frame, wanted) for inner in self._instances(term, env, frame)]
            return self._combine(parts, (term.binder is Binder.FORALL) == wanted)
        if is_builtin_of(term, ("/\\", "\\/")):
            parts = [_Task(arg, env, frame, wanted) for arg in term.args]
            return self._combine(parts, (term.op.name == "/\\") == wanted)
        if is_builtin(term, "=>"):
            parts = [_Task(term.args[0], env, frame, not wanted), _Task(term.args[1], env, frame, wanted)]
            return self._combine(parts, not wanted)
        if is_builtin(term, "IF"):
            test = self.truth(term.args[0], env, frame)
            return [[_Task(term.args[1 if test is True else 2], env, frame, wanted)]]
        if is_builtin(term, "[]" if wanted else "<>"):
            inner = _Task(term.args[0], env, frame, wanted)
            if frame is self._frames[0]:
                self._standing.append(inner)
            return [[inner]]
        return None

    def _combine(self, parts: list[_Task], all_needed: bool) -> list[list[_Task]]:
        if all_needed:
            return [parts]
        self._random.shuffle(parts)
        if self._random.random() < _PROGRESS_CHANCE:
            parts.sort(key=lambda part: is_builtin(part.term, "UNCHANGED"))
        return [[part] for part in parts]

    def _instances(self, term: Bind, env: Env, frame: Frame) -> list[Env]:
        """Values for the variables of a quantifier: all of a small set, and a few of any other."""
        instances = [env]
        for bound in term.bounds:
            values: Sequence[Value] = self.work.ints[:_TRIES]
            if bound.domain is not None:
                values = self._elements(self.value(bound.domain, env, frame))
            self.work.spend(len(instances) * len(values))
            instances = [{**inner, bound.symbol: value} for inner in instances for value in values]
        return instances

    def _elements(self, among: Result) -> Sequence[Value]:
        if isinstance(among, Undefined):
            return ()
        if isinstance(among, frozenset):
            return self.work.order.sorted(among)
        drawn = (self._source.draw_element(among) for _ in range(_TRIES))
        return [value for value in dict.fromkeys(drawn) if value is not None]

    def _target(self, task: _Task) -> tuple[Symbol, Frame] | None:
        """The symbol without a value on the left of ``=``, ``\\in`` or ``\\subseteq``, and its frame."""
        if not task.wanted or not is_builtin_of(task.term, ("=", "\\in", "\\subseteq")):
            return None
        left = self._unfold(task._replace(term=task.term.args[0]))
        if not isinstance(left.term, Apply) or not left.wanted or needs_table(left.term.op):
            return None
        return (left.term.op, left.frame) if self._is_open(left.term.op, left.frame) else None

    def _solve_for(self, task: _Task, target: tuple[Symbol, Frame], todo: list[_Task]) -> bool:
        """Give the target a value that the right side allows, and solve the rest."""
        assert isinstance(task.term, Apply)
        right = self.value(task.term.args[1], task.env, task.frame)
        if isinstance(right, Undefined):
            return False
        if not self._is_open(*target):  # the right side has read it
            return self._passes(task) and self._solve(todo)
        values = [right]
        if task.term.op.name != "=":
            if not compare.is_set(right):
                return False
            values = list(self._elements(right if task.term.op.name == "\\in" else Powerset(right)))
            self._random.shuffle(values)
        mark = len(self._trail)
        for value in values[:_TRIES]:
            self._charge(value)
            self._assign(*target, value)
            if self._try([()], todo):
                return True
            self._undo(mark)
            if self._dead_ends > _MAX_DEAD_ENDS:
                break
        return False

    def _passes(self, task: _Task) -> bool:
        """Whether an atomic formula may have the wanted value.  Temporal formulas are not known yet."""
        mark = len(self._trail)
        held = self.truth(task.term, task.env, task.frame)
        for _ in range(_TRIES):
            if held is task.wanted or len(self._trail) == mark:  # only new random values can change it
                break
            self._undo(mark)
            held = self.truth(task.term, task.env, task.frame)
        return held is task.wanted or isinstance(held, Undefined)
