r"""Split actions and invariants into ground instances, each of which reads few cells.

    \E p \in {1, 2} : A(p) \/ B(p)     gives   A(1), B(1), A(2), B(2)
    f \in [{1, 2} -> T]                gives   DOMAIN f = {1, 2}, f[1] \in T, f[2] \in T

The instances are in the order in which generated code evaluates the whole formula.
"""

from collections.abc import Callable, Sequence
from functools import cache, partial
from itertools import product
from typing import Any, Final

from msgspec import Struct

from tlaverify.kernel.binders import forall, fresh, open_bind
from tlaverify.kernel.rewrite import expand_call, subterms
from tlaverify.kernel.shapes import is_call, is_variable
from tlaverify.kernel.term import Apply, Bind, Binder, Bound, Level, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.evaluate.values import Value
from tlaverify.models.modelcheck.keys import KeySpace
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.unfold import unfold_head

type Bindings = tuple[tuple[Symbol, Value], ...]
"""Values for the free variables of a term."""
type GroundTerm = tuple[Term, Bindings]

_MAX_INSTANCES: Final = 128
"""Each instance costs a lookup in each state."""


class GroundCode(Struct, frozen=True):
    """Code from ``Instance.tracked``, and the arguments that follow the states."""

    function: Callable[..., Any]
    arguments: tuple[Value, ...]


def ground_actions(instance: Instance, action: Term) -> list[GroundTerm]:
    """Actions whose disjunction is the given one.  Raises NotExplored."""
    return _Splitter(instance, Binder.EXISTS).split(action, (), _MAX_INSTANCES)


def tlc_actions(instance: Instance, action: Term) -> list[GroundTerm]:
    """Like ``ground_actions``, but split only the outermost disjunctions and quantifiers, as TLC does."""
    try:
        unfold = partial(unfold_head, definitions=instance.definitions)
        return _Splitter(instance, Binder.EXISTS, unfold).split(action, (), _MAX_INSTANCES)
    except NotExplored:  # the first step reports the error, with a trace
        return [(action, ())]


def ground_conjuncts(instance: Instance, formula: Term, bindings: Bindings) -> list[GroundTerm]:
    """Formulas whose conjunction implies the given one.  Raises NotExplored."""
    return _Splitter(instance, Binder.FORALL).split(formula, bindings, _MAX_INSTANCES)


def compile_ground(space: KeySpace, parts: Sequence[GroundTerm], action: bool) -> list[GroundCode]:
    """The code of each part.  Instances of one term share a function.  Raises NotExplored."""
    params: dict[Term, dict[Symbol, frozenset[Value]]] = {term: {} for term, _ in parts}
    for term, bindings in parts:
        for symbol, value in bindings:
            if symbol in term.free:
                params[term][symbol] = params[term].get(symbol, frozenset()) | {value}
    functions = {term: space.instance.tracked(term, own, action, space.split) for term, own in params.items()}
    return [GroundCode(functions[t], tuple(dict(bindings)[s] for s in params[t])) for t, bindings in parts]


class _Splitter:
    def __init__(
        self, instance: Instance, binder: Binder, unfold: Callable[[Term], Term] | None = None
    ) -> None:
        self._instance, self._binder = instance, binder
        self._junction = "/\\" if binder is Binder.FORALL else "\\/"
        # All instances of a term get the same fresh variables, so that they can share their code.
        self._opened, self._rewritten = cache(open_bind), cache(unfold or self._rewrite)

    def split(self, term: Term, bindings: Bindings, room: int) -> list[GroundTerm]:
        cases = self._cases(self._rewritten(term), bindings, room)
        if cases is None or len(cases) > room:
            return [(term, bindings)]
        return [part for case, own in cases for part in self.split(case, own, room // len(cases))]

    def _cases(self, term: Term, bindings: Bindings, room: int) -> list[GroundTerm] | None:
        if is_builtin(term, self._junction):
            return [(part, bindings) for part in term.args]
        if not isinstance(term, Bind) or term.binder is not self._binder:
            return None
        bounds, body = self._opened(term)
        columns = []
        for bound in bounds:
            if bound.domain is None:
                return None
            elements = self._instance.constant_elements(bound.domain, dict(bindings), room)
            if elements is None:
                return None
            if self._binder is Binder.EXISTS and bound.symbol not in body.free:
                elements = elements[:1]  # as in generated code, which does not repeat the steps
            columns.append([(bound.symbol, element) for element in elements])
            room //= len(elements) or 1
        return [(body, (*bindings, *row)) for row in product(*columns)]

    def _expanded(self, term: Term) -> Term:
        """Unlike ``unfold_head``, this keeps a LET, whose definitions are evaluated only once."""
        while isinstance(term, Apply) and (found := self._instance.own_definitions.get(term.op)):
            if found.recursive or not all(map(_is_cheap, term.args)):
                break
            term = expand_call(found, term.args)
        return term

    def _rewrite(self, term: Term) -> Term:
        term = self._expanded(term)
        if self._binder is not Binder.FORALL or not is_builtin(term, "\\in") or not _is_cell(term.args[0]):
            return term
        function, functions = term.args[0], self._expanded(term.args[1])
        if not is_builtin(functions, "[->]"):
            return term
        (domain, values), x = functions.args, fresh("x")
        if self._instance.reads(values).now:
            return term  # for an empty domain, the parts would not notice that the range is undefined
        entries = forall([Bound(x, domain)], builtin("\\in", builtin("APPLY", function, ref(x)), values))
        return builtin("/\\", builtin("=", builtin("DOMAIN", function), domain), entries)


def _is_cheap(argument: Term) -> bool:
    """Whether an argument may be computed again at each use, which an expanded call does."""
    for part in subterms(argument):
        is_costly = is_call(part) and (part.args or part.op.level is not Level.CONSTANT)
        if is_costly or isinstance(part, Bind):
            return False
    return True


def _is_cell(term: Term) -> bool:
    if is_builtin(term, "APPLY"):
        return _is_cell(term.args[0])
    return is_variable(term)
