"""Make the problem for a system and a property: choose the type invariant, and name the goal."""

from __future__ import annotations

from msgspec import Struct

from tlaverify.induction.assumptions.consistency import require_instance
from tlaverify.induction.assumptions.types_from_states import mentions_strings, read_typing
from tlaverify.induction.problem.additions import Additions
from tlaverify.induction.problem.counting import eliminate_counting
from tlaverify.induction.problem.dependencies import list_frozen_facts
from tlaverify.induction.problem.problem import NotSearched, Problem
from tlaverify.induction.problem.types import Typing, find_typing
from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Term, builtin, ref
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem


class SafetyGoal(Struct, frozen=True):
    """A state predicate to prove, and its name in the module; the name is empty if it has none.

    steps, conjectures  as in ``Problem``.
    """

    term: Term
    name: str
    steps: tuple[Term, ...] = ()
    conjectures: tuple[Term, ...] = ()


def make_problem(
    system: TransitionSystem, goal: SafetyGoal, typing: Typing, additions: Additions | None = None
) -> Problem:
    plain = eliminate_counting(goal.term, system.definitions)
    additions = additions or Additions(system.module.name)
    return Problem(
        system,
        goal=goal.term,
        name=goal.name,
        typing=typing,
        additions=additions,
        plain=plain,
        steps=goal.steps,
        conjectures=goal.conjectures,
    )


def choose_typing(
    system: TransitionSystem, name: str = "", additions: Additions | None = None, partial: bool = False
) -> Typing:
    """The type invariant, with the facts about frozen variables.

    name     the definition to use; if empty, ``find_typing`` or ``read_typing`` finds one.
    partial  whether variables may have no type (``Typing.missing``).  Some proofs need none.

    Raises NotSearched if a variable has no type, or NotExplored if there are no states to take it from.
    """
    found = find_typing(system, name)
    given = () if found is None else found.types.values()
    if not name and (len(given) < len(system.variables) or any(map(mentions_strings, given))):
        found = read_typing(system, found.types if found else None) or found
    untyped = [v.name for v in system.variables if found is None or v not in found.types]
    if found is None or untyped:
        said = f"{name} gives no types" if name else "no definition gives the types of the variables"
        if found is not None:
            said = f"no set was found for the values of {' and '.join(untyped)}"
        hints = ("write TypeOK == /\\ x \\in S ... and name it with --types",)
        place = system.module.source.place(system.module.node.span)
        error: DiagnosticError = NotSearched(error_at("invariant", said, place, hints=hints).diagnostics)
        try:
            require_instance(system, () if additions is None else tuple(additions.assumed))
        except NotExplored as refused:
            if refused.fault:  # a proof must not hide it
                raise
            error = refused  # the table needs no states
        if name or not partial:
            raise error
        found = replace(found or Typing({}, builtin("TRUE")), missing=error)
    return found.with_facts(list_frozen_facts(system))


def make_goal(module: ModuleInfo, formula: Term) -> SafetyGoal:
    """Make the goal for a state predicate. A LOCAL definition gives no name, as a proof cannot use it."""
    entry = module.exports.get(formula.op.name) if isinstance(formula, Apply) else None
    named = isinstance(entry, Defined) and ref(entry.definition.symbol) == formula
    return SafetyGoal(formula, formula.op.name if named and isinstance(formula, Apply) else "")
