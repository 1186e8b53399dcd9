"""Determine which property of which specification the user means."""

from __future__ import annotations

from dataclasses import dataclass, replace

from tlaverify.infer.cti.refusal import NotSearched
from tlaverify.infer.premises.assumptions import require_instance
from tlaverify.infer.premises.types_from_states import read_typing, speaks_of_strings
from tlaverify.infer.problem.additions import Additions
from tlaverify.infer.problem.counting import without_counting
from tlaverify.infer.problem.frozen import frozen_facts
from tlaverify.infer.problem.problem import Problem
from tlaverify.infer.problem.types import Typing, find_typing
from tlaverify.infer.subject import named_check
from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.term import Apply, Term, builtin, ref
from tlaverify.modelcheck.results import CheckKind
from tlaverify.semantics.program import ModuleInfo
from tlaverify.semantics.scope import Defined
from tlaverify.systems.read import read_system
from tlaverify.systems.system import TransitionSystem


@dataclass(frozen=True, slots=True)
class SafetyGoal:
    """A state predicate to prove.

    name     its name in the module; empty if it has none.
    claimed  the theorem that states it for a specification; empty if the user named no theorem.
    """

    term: Term
    name: str
    claimed: str = ""


def read_problem(
    module: ModuleInfo, wanted: str, specification: str = "", typing: str = "",
    additions: Additions | None = None,
) -> Problem:
    """The problem for the names that the user gave.

    wanted         the property: a state predicate P, ``[]P``, or a theorem ``Spec => []P``.
    specification  the formula that describes the system; if empty, ``read_system`` finds it.
    typing         the type invariant; if empty, ``find_typing`` or ``read_typing`` finds it.

    Raises DiagnosticError.
    """
    goal = read_goal(module, wanted)
    system = read_system(module, specification or goal.claimed)
    return problem_of(system, goal, typed(system, typing, additions), additions)


def problem_of(
    system: TransitionSystem, goal: SafetyGoal, typing: Typing, additions: Additions | None = None
) -> Problem:
    plain = without_counting(goal.term, system.definitions)
    return Problem(system, goal.term, goal.name, typing, additions or Additions(system.module.name), plain)


def typed(
    system: TransitionSystem, name: str = "", additions: Additions | None = None, partial: bool = False
) -> Typing:
    """The type invariant, with the facts about frozen variables.

    name     the definition to use; if empty, ``find_typing`` or ``read_typing`` finds one.
    partial  whether variables may have no type (``Typing.missing``).  Some proofs need none.

    Raises NotSearched if a variable has no type.
    """
    found = find_typing(system, name)
    told = () if found is None else found.types.values()
    if not name and (len(told) < len(system.variables) or any(map(speaks_of_strings, told))):
        found = read_typing(system, found.types if found else None) or found
    untyped = [v.name for v in system.variables if found is None or v not in found.types]
    if found is None or untyped:
        require_instance(system, () if additions is None else tuple(additions.assumed))
        said = f"{name} gives no types" if name else "no definition gives the types of the variables"
        if found is not None:
            said = f"no set is found for the values of {' and '.join(untyped)}"
        hints = ("write TypeOK == /\\ x \\in S ... and name it with --types",)
        error = NotSearched(_refused(system.module, said, hints).diagnostics)
        if name or not partial:
            raise error
        found = replace(found or Typing({}, builtin("TRUE")), missing=error)
    return found.with_frozen(frozen_facts(system))


def goal_of(module: ModuleInfo, formula: Term) -> SafetyGoal:
    """The goal for a state predicate.  It has a name only if that means the predicate in a module that
    extends this one, which is not so for a LOCAL definition."""
    entry = module.exports.get(formula.op.name) if isinstance(formula, Apply) else None
    named = isinstance(entry, Defined) and ref(entry.definition.symbol) == formula
    return SafetyGoal(formula, formula.op.name if named and isinstance(formula, Apply) else "")


def read_goal(module: ModuleInfo, wanted: str) -> SafetyGoal:
    """The state predicate that a name means; for ``wanted`` see ``read_problem``.  Raises DiagnosticError."""
    check, system = named_check(module, wanted)
    if check.kind is not CheckKind.INVARIANT or check.formula is None:
        raise _refused(module, f"{wanted} is neither a state predicate P nor []P")
    return replace(goal_of(module, check.formula), claimed="" if system is None else wanted)


def _refused(module: ModuleInfo, message: str, hints: tuple[str, ...] = ()) -> DiagnosticError:
    return error_at("invariant", message, module.source.place(module.node.span), hints=hints)
