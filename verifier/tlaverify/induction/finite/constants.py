"""Choose the values of the constants for which a question is decided."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from itertools import chain, islice
from textwrap import shorten
from typing import Any, Final

from msgspec import Struct, field

from tlaverify.check.ledger.model import QuestionPart
from tlaverify.encodings.finite.circuit import Assignment
from tlaverify.encodings.finite.ground import Limits, Precision
from tlaverify.induction.finite.problem import TOO_LARGE, FixedSystem, evaluate_claim
from tlaverify.induction.finite.steps import Core, NoAnswer, StepSolver
from tlaverify.induction.problem.finiteness import list_counted_sets
from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.hypotheses import module_assumption
from tlaverify.kernel.mentions import reached_subterms, symbols_in
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_choose
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Kind,
    Num,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.evaluate.evaluate import Interpretation, evaluate, truth
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import ORDER, Boolean, LazySet, Undefined, Value, is_lazy, to_text
from tlaverify.models.modelcheck.model import TlcModel
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.states.tlc.record import ModelRecord
from tlaverify.models.systems.initialisers import read_initialiser
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head
from tlaverify.obligations.context import ContextFact
from tlaverify.solvers.circuits import CircuitSolver
from tlaverify.solvers.schedule.options import Options

_MAX_VALUATIONS: Final = 16
"""If the assumptions allow no more values than this, all of them are checked."""
_MAX_CANDIDATES: Final = 1_000
_ASSUMPTION_MEMORY: Final = 50
_ASSUMPTION_BUDGET: Final = 0.001
"""The circuit of an assumption with CHOOSE is tiny, or else not worth deciding for each candidate."""
_SOLUTION_BUDGET: Final = 0.05
"""The share of a cell's budget for finding constants.  That is a few seconds."""
_SMALL_SIZE: Final = 3
"""Three is the least size at which a majority is neither one process nor all of them."""
_MAX_PROCESSES: Final = 7
"""Enough for a fault with ``N > 5 * T``, with an even and an odd N."""
_WITHOUT_CHOICES: Final = {"Naturals", "Integers", "FiniteSets", "Sequences"}
"""The library modules whose operators the evaluator computes without choosing."""

_Values = dict[Symbol, Value]


class FixedConstants(Struct, frozen=True):
    """The instances for which cells are decided.  There are none if no values were found.

    is_complete  whether the assumptions allow no other values, so that a result is about the module.
    model        the name of the TLC configuration that gives the values; else empty.
    replaced     the definitions that this configuration replaces.
    failure      why there are no instances, if the question is about them.
    unknowns     a set for each constant that ``--cinit`` leaves to the solver.  Later sets may use earlier
                 ones.
    """

    instances: Sequence[Instance] = ()
    is_complete: bool = False
    model: str = ""
    replaced: tuple[str, ...] = ()
    failure: str = ""
    unknowns: Mapping[Symbol, Term] = field(default_factory=dict)

    @property
    def is_given(self) -> bool:
        """Whether the user has chosen the values."""
        return self.is_complete or bool(self.model)

    def record(self) -> list[QuestionPart]:
        """Each choice of the constants, for the record of the question."""
        if self.unknowns:  # only the assumptions say which values they have
            return [QuestionPart("constants", self.describe(), origin="--cinit")]
        choices = (sorted(f"{c.name} = {to_text(v)}" for c, v in i.constants.items()) for i in self.instances)
        return [QuestionPart("constants", ", ".join(values) or "the module as written") for values in choices]

    def describe(self) -> str:
        """``N = 3, Op = {x, y}``; empty if the module has no constants."""
        if len(self.instances) > 1:
            return f"all {len(self.instances)} choices of the constants"
        if self.unknowns:
            return f"all {', '.join(constant.name for constant in self.unknowns)} that the assumptions allow"
        values = [pair for instance in self.instances for pair in _show_constants(instance)]
        text = ", ".join(
            f"{name} = {shorten(value, 50, placeholder=' ...')}" for name, value in values if name != value
        )
        if self.model and (text or self.replaced or not self.is_complete):
            return f"{text} ({self.model})" if text else f"the model in {self.model}"
        return text


def _show_constants(instance: Instance) -> Iterator[tuple[str, str]]:
    meaning = interpret_instance(instance, instance.definitions)
    for constant in instance.system.constants:
        if not constant.arity and not isinstance(value := evaluate(ref(constant), meaning), Undefined):
            yield constant.name, to_text(tabulate(value))


def choose_constants(
    system: TransitionSystem,
    model: TlcModel | None,
    formula: Term,
    only_model: bool,
    has_initialiser: bool = False,
) -> FixedConstants:
    """All values that the assumptions allow if they are few, else the model's, else small ones.

    formula     what is checked.
    only_model  whether the question is about the model.  Raises DiagnosticError if it then does not fit.
    has_initialiser  whether ``--cinit`` describes the model.  It may allow many values.
    """
    if not (model and only_model) and (allowed := _list_allowed(system, {})):
        return FixedConstants(allowed, is_complete=True)
    if model is not None:
        try:
            return _read_model(system, model, formula)
        except DiagnosticError:
            if only_model:
                raise
    if only_model and has_initialiser and (unknowns := find_unknowns(system)):
        return FixedConstants((Instance(system, {}, in_order=True),), is_complete=True, unknowns=unknowns)
    small = _SmallInstance(system if only_model else _cut_infinite_constants(system))
    return FixedConstants(small, failure=small.found[1] if only_model and not small else "")


class _SmallInstance(Sequence[Instance]):
    """At most one instance.  It is sought when it is first read: that can take longer than a proof."""

    def __init__(self, system: TransitionSystem) -> None:
        self._system = system

    @cached_property
    def found(self) -> tuple[Sequence[Instance], str]:
        """The instance, or else why there is none."""
        with suppress(NotExplored):
            return small_instances(self._system, _SMALL_SIZE, explores=False), ""
        if solved := tuple(islice(_solve_for_small_sets(self._system), 1)):
            return solved, ""
        try:  # thresholds such as N > 5 * T leave the solver no range, and take many tries
            return small_instances(self._system, _SMALL_SIZE, explores=False, is_patient=True), ""
        except NotExplored as error:
            return (), error.reason

    def __len__(self) -> int:
        return len(self.found[0])

    def __getitem__(self, index: Any) -> Any:
        return self.found[0][index]


def _solve_for_small_sets(system: TransitionSystem) -> Iterator[Instance]:
    """Let the solver find relations and functions, such as a ring, of which there are too many to try.

    A constant whose range no assumption gives, mostly a set of processes, gets its value as usual.
    """
    ranged = {constant for constant, _ in _list_all_ranges(system)}
    free = [constant for constant in system.constants if constant not in ranged]
    stated = (fact for fact in system.assumptions if isinstance(fact.hypothesis.statement, Term))
    pairs = zip(stated, system.assumed, strict=True)
    own = (fact for fact, formula in pairs if ranged.isdisjoint(_list_constants(formula, system)))
    simple = replace(system, assumptions=tuple(own))
    for size in range(_SMALL_SIZE, 1, -1):
        with suppress(NotExplored):
            (first,) = small_instances(simple, size, explores=False)
            given = {constant: first.constants[constant] for constant in free if constant in first.constants}
            found = solve_assumptions(system, given, find_unknowns(system, given))
            if not isinstance(found, Core | NoAnswer):
                yield first.for_system(system, constants=found)


def list_threshold_instances(system: TransitionSystem) -> Iterator[Instance]:
    """Instances with ever more processes.  A threshold that is too low may show only for some remainders."""
    terms = reached_subterms([system.next, *system.assumed], system.own)
    tests = [t for t in terms if is_builtin_of(t, ("=", "<", "<=")) and any(list_counted_sets(t, system.own))]
    varied = _list_constants(conjunction(tests), system)
    if isinstance(system, SystemWithExamples):  # a model without faults is no example here
        system = replace(system, examples={c: v for c, v in system.examples.items() if c not in varied})
    seen = []
    for size in range(2, _MAX_PROCESSES + 1) if varied else ():
        with suppress(NotExplored):
            sizes = dict.fromkeys(varied, size)
            (largest,) = small_instances(system, 2, sizes=sizes, explores=False)
            # The most faults are the worst case, but so is the least threshold that the ASSUMEs allow.
            numbers = [
                c for c in system.constants if c in varied and isinstance(largest.constants.get(c), int)
            ]
            others = (small_instances(system, 2, sizes=sizes | {c: 1}, explores=False)[0] for c in numbers)
            for instance in chain([largest], others):
                if instance.constants not in seen:
                    seen.append(instance.constants)
                    yield instance


def _cut_infinite_constants(system: TransitionSystem) -> TransitionSystem:
    r"""Replace each ``ASSUME Rounds = Nat \ {0}`` by a few of its numbers.

    Such an instance violates the real assumptions, so its counterexamples do not count.  It selects premises.
    """

    def cut(part: Term) -> Term:
        if not is_builtin(part, "=") or part.args[0] not in set(map(ref, system.constants)):
            return part
        constant, whole = part.args
        if not isinstance(_evaluate_exactly(whole, system, {}), LazySet):
            return part
        return builtin("=", constant, builtin("\\cap", builtin("..", Num(0), Num(_SMALL_SIZE)), whole))

    parts = [part for formula in system.assumed for part in all_conjuncts(formula, system.own)]
    if (smaller := [*map(cut, parts)]) == parts:
        return system
    fact = ContextFact(module_assumption(conjunction(smaller), "", system.place), usable=True)
    return replace(system, assumptions=(fact,))


def list_initialised(model: TlcModel, record: ModelRecord) -> list[ModelRecord]:
    """The record, with each choice that ``--cinit`` allows for the constants that the model leaves open.

    A symbolic search ranges over all of them at once, so it gets only an example.  Raises DiagnosticError.
    """
    system, name = assume_initialiser(model.system(), model), record.cinit
    known = dict(model.examples(system).examples)
    open_ = [constant for constant in system.constants if constant not in known]
    if model.possibly_replaced_in(system.assumed) or any(
        c.name in model.configuration.entries for c in open_
    ):
        message = f"--cinit {name} cannot be combined with the replacements in {model.name}"
        raise error_at("configuration", message, model.place)
    allowed, formula = _list_allowed(system, known), system.assumed[-1]
    allowed = () if record.symbolic and len(allowed) > 1 else allowed
    if allowed and all(truth(formula, interpret_instance(i, system.definitions)) is True for i in allowed):
        return [replace(record, initialised=tuple((c.name, i.constants[c]) for c in open_)) for i in allowed]
    found = solve_assumptions(system, known, find_unknowns(system, known))
    if isinstance(found, Core):
        problem, hint = "allows no constants", "it must agree with the configuration and the ASSUMEs"
    elif isinstance(found, NoAnswer):
        problem, hint = "gives no finite values that were found", "write C = e or C \\in S for each constant"
    elif record.symbolic:
        return [replace(record, initialised=tuple((c.name, found[c]) for c in open_), is_example=True)]
    else:
        problem = f"does not list at most {_MAX_VALUATIONS} choices of the constants"
        hint = "--symbolic searches all choices at once, and --set NAME=VALUE narrows them"
    raise error_at("configuration", f"--cinit {name} {problem}", model.place, hints=(hint,))


def assume_initialiser(system: TransitionSystem, model: TlcModel) -> TransitionSystem:
    """The system, with the model's ``--cinit`` as its last assumption.  Raises DiagnosticError."""
    name = model.record.cinit
    fact = ContextFact(
        module_assumption(read_initialiser(model.module, name), name, system.place), usable=True
    )
    return replace(system, assumptions=(*system.assumptions, fact))


def solve_assumptions(
    system: TransitionSystem, given: _Values, unknowns: Mapping[Symbol, Term]
) -> _Values | Core | NoAnswer:
    """Small values for the unknown constants, with which the evaluator confirms all assumptions."""
    if not all(constant in given or constant in unknowns for constant in system.constants):
        return NoAnswer.GAVE_UP
    fixed = FixedSystem((), system.definitions, given, unknowns=unknowns, assumed=tuple(system.assumed))
    search = StepSolver(replace(fixed, budget=_SOLUTION_BUDGET), Precision.INTEGERS, Limits())

    def confirm(model: Assignment) -> _Values | None:
        values = search.read_constants(model)
        if any(map(is_lazy, values.values())):  # an instance cannot have a function on all numbers
            return None
        meaning = fixed.interpret(values, None, search.read_witnesses(model))
        return values if all(evaluate_claim(f, meaning) is True for f in fixed.assumed) else None

    try:
        assumed = fixed.pick_constants(search.grounder)
        found = search.find([assumed.holds], confirm)
    except TOO_LARGE:
        return NoAnswer.GAVE_UP
    if isinstance(found, Core) and (found.cuts or assumed.holds != -assumed.fails):
        return NoAnswer.GAVE_UP
    return found


def _read_model(system: TransitionSystem, model: TlcModel, formula: Term) -> FixedConstants:
    try:
        finite = model.finite(system)
    except DiagnosticError:
        # For Apalache, the configuration may leave some constants to a predicate such as ConstInit.
        examples, given = model.examples(system), model.configuration
        is_plain = {*given.values, *given.replaced, *given.cases} == {c.name for c in examples.examples}
        if is_plain and (allowed := _list_allowed(system, dict(examples.examples))):
            return FixedConstants(allowed, model=model.name)
        raise
    instance = finite.instance
    for assumed in dict.fromkeys((*system.assumed, *instance.system.assumed)):
        fixed = FixedSystem.of(instance, [assumed], Options(), system.definitions)
        if truth(fixed.rename(assumed), fixed.interpret({}, None, ())) is False:
            message = f"the assumption {shorten(show(assumed, ONE_LINE), 80)} is false in {model.name}"
            raise error_at("configuration", message, model.place)
    if finite.other_behaviours:
        hint = "name the replacement itself with --spec"
        raise error_at(
            "configuration", f"{model.name} replaces the specification", model.place, hints=(hint,)
        )
    return FixedConstants(
        (instance,), model=model.name, replaced=finite.replaced_in([formula, *system.assumed])
    )


def interpret_instance(instance: Instance, definitions: Definitions) -> Interpretation:
    """The meaning of constant formulas in the instance."""
    known = {symbol: own for symbol, own in definitions.items() if symbol not in instance.constants}
    return FixedSystem((), known, instance.constants, instance.order).interpret({}, None, ())


def _list_allowed(system: TransitionSystem, given: _Values) -> tuple[Instance, ...]:
    """An instance for each solution of the assumptions; none if there may be more than a few."""
    parts = [
        unfold_head(p, system.own) for formula in system.assumed for p in all_conjuncts(formula, system.own)
    ]
    found, todo = [], [given]
    for values in todo:  # grows during the iteration
        closed = [part for part in parts if _list_constants(part, system) <= values.keys()]
        if any(_is_false(part, system, values) for part in closed):
            continue
        if all(constant in values for constant in system.constants):
            found.append(values)
            continue
        choices = (choice for part in parts for choice in _list_choices(part, system, values))
        if (best := min(choices, key=len, default=None)) is None or len(todo) > _MAX_CANDIDATES:
            return ()
        todo += best
    return () if len(found) > _MAX_VALUATIONS else tuple(Instance(system, v, in_order=True) for v in found)


def _is_false(formula: Term, system: TransitionSystem, values: _Values) -> bool:
    """Whether the constant formula is false, however CHOOSE chooses."""
    if isinstance(value := _evaluate_exactly(formula, system, values), Boolean):
        return not value
    fixed = FixedSystem((), system.definitions, values, memory=_ASSUMPTION_MEMORY)
    if truth(formula, fixed.interpret({}, None, ())) is not False:
        return False
    grounder = fixed.make_grounder(Precision.EXACT, Limits())
    try:
        holds = grounder.formula(formula, {}, grounder.nowhere).holds
    except TOO_LARGE:
        return False
    return (
        not grounder.cuts
        and CircuitSolver(grounder.circuit, _ASSUMPTION_BUDGET).is_satisfiable([holds]) is False
    )


def find_unknowns(system: TransitionSystem, given: Collection[Symbol] = ()) -> dict[Symbol, Term]:
    """A set for each constant that is not given; none unless the assumptions give one to all."""
    ranges = _list_all_ranges(system)
    ranges.sort(key=lambda pair: not is_builtin(pair[1], "{}"))  # ``N = 4`` says more than ``N \in Nat``
    found: dict[Symbol, Term] = {}
    while ready := [
        (c, s)
        for c, s in ranges
        if c not in found and c not in given and _list_constants(s, system) <= {*given, *found}
    ]:
        found.update(ready[:1])
    return found if {*given, *found} >= {*system.constants} else {}


def _list_all_ranges(system: TransitionSystem) -> list[tuple[Symbol, Term]]:
    parts = (part for formula in system.assumed for part in all_conjuncts(formula, system.own))
    return [pair for part in parts for pair in _list_ranges(unfold_head(part, system.own), system)]


def _list_constants(term: Term, system: TransitionSystem) -> set[Symbol]:
    return {symbol for symbol in symbols_in(term, system.definitions) if symbol.kind is Kind.CONSTANT}


def _list_ranges(part: Term, system: TransitionSystem) -> Iterator[tuple[Symbol, Term]]:
    r"""For ``C = e``, ``C \in S`` or ``C \subseteq S``, yield C with the set of its values."""
    if not is_builtin_of(part, ("=", "\\in", "\\subseteq")):
        return
    for left, right in (part.args, part.args[::-1]) if is_builtin(part, "=") else (part.args,):
        members = {"=": builtin("{}", right), "\\subseteq": builtin("SUBSET", right)}.get(part.op.name, right)
        yield from ((c, members) for c in system.constants if not c.arity and ref(c) == left)


def _list_choices(part: Term, system: TransitionSystem, values: _Values) -> Iterator[list[_Values]]:
    """Yield the extensions of the values to a constant whose range this assumption lists."""
    for constant, members in _list_ranges(part, system):
        is_ready = constant not in values and _list_constants(members, system) <= values.keys()
        listed = _evaluate_exactly(members, system, values) if is_ready else None
        if isinstance(listed, frozenset) and not is_lazy(listed):
            yield [{**values, constant: value} for value in ORDER.sorted(listed)]


def _evaluate_exactly(term: Term, system: TransitionSystem, values: _Values) -> Value | None:
    """The value, unless TLA+ leaves it open.  The evaluator alone would pick one for a CHOOSE."""
    terms = reached_subterms([term], system.own)
    if any(is_choose(part) for part in terms):
        return None
    library = {
        s.scope for s in symbols_in(term, system.own) if s.kind is Kind.DEFINED and s not in system.own
    }
    if library - _WITHOUT_CHOICES:
        return None
    value = evaluate(term, Interpretation(values, definitions=system.definitions))
    return None if isinstance(value, Undefined) else tabulate(value)
