r"""Make an unknown state that can be every state of an invariant.

A conjunct ``v \in T`` gives v an unknown element of T.  Others, such as ``\E A : v = F(A)``, are executed
like an initial predicate.  A variable that no conjunct assigns stays undefined.
"""

from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from typing import Final

from tlaverify.encodings.finite.circuit import Lit
from tlaverify.encodings.finite.elements import pick_element
from tlaverify.encodings.finite.environment import SymbolicFrame, Unassigned
from tlaverify.encodings.finite.ground import Grounder, Limits, Precision
from tlaverify.encodings.finite.numbers import compare_numbers
from tlaverify.encodings.finite.spaces import estimate_size
from tlaverify.encodings.finite.step import StepBuilder, SymbolicState, SymbolicStep
from tlaverify.encodings.finite.symbolic import ALWAYS, OpaqueSequence, Symbolic, SymbolicInt, TooLarge
from tlaverify.induction.assumptions.implied_types import read_implied_types
from tlaverify.induction.finite.problem import FixedSystem
from tlaverify.kernel.mentions import reached_subterms, symbols_under
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.term import Bind, Binder, Kind, Symbol, Term, builtin, is_builtin, is_builtin_of, ref
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head
from tlaverify.solvers.circuits import CircuitSolver

_MAX_LENGTH: Final = 16
"""A larger bound on a length is not used: the circuit of a sequence operator is quadratic in it."""

_Lengths = Callable[[Term], int | OpaqueSequence | None]


def make_state(system: FixedSystem, grounder: Grounder, formulas: Sequence[Term]) -> SymbolicStep:
    """The state lacks the variables without a type.  Its user must assert the formulas, besides its guard."""
    parts = tuple(
        unfold_head(part, system.definitions)
        for f in formulas
        for part in all_conjuncts(f, system.definitions)
    )
    implied = read_implied_types(parts, system.definitions)
    parts += tuple(builtin("\\in", ref(variable), type_) for variable, type_ in implied.items())

    def find_length(part: Term) -> int | None:
        if parts not in system.lengths:  # they cost more than the rest of the state, and serve each circuit
            system.lengths[parts] = _bound_lengths(system, parts)
        return system.lengths[parts].get(part)

    return _assign_variables(system, grounder, parts, find_length)


def _assign_variables(
    system: FixedSystem, grounder: Grounder, parts: Sequence[Term], lengths: _Lengths
) -> SymbolicStep:
    builder = StepBuilder(grounder, system.variables, None)
    guard, state = ALWAYS, SymbolicState()
    while len(state) < len(system.variables):
        if typed := _find_smallest_type(system, grounder, parts, state):
            variable, members, part = typed
            grounder.bound_length = partial(lengths, part)
            grounder.generated = system.generated.get(variable)
            try:
                state = {**state, variable: pick_element(grounder, members)}
            except TooLarge as error:
                error.term = error.term or part
                raise
            finally:
                grounder.bound_length = grounder.generated = None
        elif step := _execute_first(builder, parts, state):
            guard, state = grounder.combine.all_of((guard, step.guard)), step.state
        else:
            break
    return SymbolicStep(guard, state)


def _find_smallest_type(
    system: FixedSystem, grounder: Grounder, parts: Sequence[Term], state: SymbolicState
) -> tuple[Symbol, Symbolic, Term] | None:
    """A variable without a value, a set that contains it, and the conjunct that says so."""
    open_: dict[Term, Symbol] = {
        ref(variable): variable for variable in system.variables if variable not in state
    }
    found = []
    for part in parts:
        if is_builtin_of(part, ("\\in", "\\subseteq")) and part.args[0] in open_:
            type_ = part.args[1] if is_builtin(part, "\\in") else builtin("SUBSET", part.args[1])
            with suppress(Unassigned):
                members = grounder.value(type_, {}, SymbolicFrame(state, None, is_open=True))
                found += [] if members is None else [(open_[part.args[0]], members, part)]
    return min(found, key=lambda typed: estimate_size(grounder, typed[1]), default=None)


def _execute_first(builder: StepBuilder, parts: Sequence[Term], state: SymbolicState) -> SymbolicStep | None:
    """Execute a conjunct that assigns the same further variables in all its cases."""
    for part in parts:
        is_existential = isinstance(part, Bind) and part.binder is Binder.EXISTS
        if is_existential or is_builtin_of(part, ("=", "\\/", "IF")):
            with suppress(Unassigned):
                steps = builder.assign(part, state)
                if len(steps) == 1 and len(steps[0].state) > len(state):
                    return steps[0]
    return None


def _bound_lengths(system: FixedSystem, parts: Sequence[Term]) -> dict[Term, int]:
    """Prove from conjuncts such as ``Len(q) <= N`` how long the sequences of each type conjunct can be.

    In this state, a sequence has only a length.  All else that is said about it may be true.
    """
    about_lengths = [part for part in parts if _compares_length(system, part)]
    if not about_lengths:
        return {}
    grounder = system.make_grounder(Precision.EXACT, Limits())
    lengths: dict[Term, list[SymbolicInt]] = {}

    def make_opaque(part: Term) -> OpaqueSequence:
        lengths.setdefault(part, []).append(SymbolicInt(grounder.circuit.new_integer()))
        return OpaqueSequence(lengths[part][-1])

    def is_at_most(low: int | SymbolicInt, high: int | SymbolicInt) -> Lit:
        return compare_numbers(grounder.combine, "<=", low, high)

    assumed = system.pick_constants(grounder)
    frame = SymbolicFrame(_assign_variables(system, grounder, parts, make_opaque).state, None)
    solver = CircuitSolver(grounder.circuit, system.budget)
    solver.require(assumed.holds, *(is_at_most(0, length) for own in lengths.values() for length in own))
    for part in parts:
        if grounder.cuts:  # no bound would be trusted
            break
        if part in about_lengths or not isinstance(part, Bind):  # quantifiers cost most, and seldom help
            with suppress(TooLarge):
                solver.require(grounder.formula(part, {}, frame).holds)
    if grounder.cuts:
        return {}
    bounds = {}
    for part, own in lengths.items():
        if any(s.kind is Kind.VARIABLE for s in symbols_under([*children(part)][1:], system.definitions)):
            continue  # in a real state, such a type may have more sequences than here
        for bound in range(_MAX_LENGTH, -1, -1):
            if (
                solver.is_satisfiable([-grounder.circuit.and_([is_at_most(n, bound) for n in own])])
                is not False
            ):
                break
            bounds[part] = bound
    return bounds


def _compares_length(system: FixedSystem, part: Term) -> bool:
    """Whether it uses Len other than in ``1..Len(q)``, which only lists the indices."""
    terms = [*reached_subterms([part], system.definitions)]
    ends = sum(is_builtin(end, "Len") for term in terms if is_builtin(term, "..") for end in children(term))
    return sum(is_builtin(term, "Len") for term in terms) > ends
