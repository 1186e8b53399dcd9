"""Determine which property of which specification the user means."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from tlaverify.infer.cti.refusal import NotSearched
from tlaverify.infer.premises.assumptions import require_instance
from tlaverify.infer.premises.types_from_states import read_typing, speaks_of_strings
from tlaverify.infer.problem.additions import Additions
from tlaverify.infer.problem.counting import without_counting
from tlaverify.infer.problem.frozen import frozen_facts
from tlaverify.infer.problem.problem import Problem
from tlaverify.infer.problem.types import Typing, find_typing
from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.operators import is_formula
from tlaverify.kernel.term import Apply, Level, Term, builtin, is_builtin, ref
from tlaverify.semantics.levels import level_of
from tlaverify.semantics.load import library_modules
from tlaverify.semantics.problems import did_you_mean
from tlaverify.semantics.program import ModuleInfo
from tlaverify.semantics.scope import Defined
from tlaverify.syntax import ast
from tlaverify.systems.opened import opened
from tlaverify.systems.read import claims, read_claim, read_system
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
    module: ModuleInfo, wanted: str = "", specification: str = "", typing: str = "",
    additions: Additions | None = None,
) -> Problem:
    """The problem for the names that the user gave.

    wanted         the property: a state predicate P, ``[]P``, or a theorem ``Spec => []P``.  If empty, the
                   first such theorem without a proof.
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


def read_goal(module: ModuleInfo, wanted: str) -> SafetyGoal:
    """The state predicate that the user means; for ``wanted`` see ``read_problem``.  Raises
    DiagnosticError."""
    entry = module.scope.lookup(wanted) if wanted else None
    if isinstance(entry, Defined) and not entry.definition.params:
        term: Term = ref(entry.definition.symbol)
        inner = opened(term, module.definitions)
        if is_builtin(inner, "[]"):
            return SafetyGoal(inner.args[0], _name(inner.args[0]))
        if level_of(term, module.definitions) <= Level.STATE:
            return SafetyGoal(term, wanted)
        raise _refused(module, f"{wanted} is neither a state predicate P nor []P")
    theorem = next((t for t in module.theorems if wanted and wanted in (t.id, t.name)), None)
    if theorem is not None:
        claim = read_claim(module, theorem)
        if claim is None:
            raise _refused(module, f"{wanted} does not claim an invariant", ("Spec => []P does",))
        return SafetyGoal(claim.invariant, _name(claim.invariant), theorem.id)
    if wanted:
        known = [n for n, e in module.exports.items() if isinstance(e, Defined)]
        raise _refused(
            module, f"the module has no definition or theorem {wanted}", did_you_mean(wanted, known)
        )
    for claim in claims(module):
        if claim.theorem.node.proof is None or isinstance(claim.theorem.node.proof, ast.Omitted):
            return SafetyGoal(claim.invariant, _name(claim.invariant), claim.theorem.id)
    names = ", ".join(state_predicates(module)) or "P"
    raise _refused(module, "no property is named", (f"name a state predicate with --property: {names}",))


def state_predicates(module: ModuleInfo) -> Iterator[str]:
    """The names of the module's state predicates, except ``Init``."""
    library = library_modules()
    for name, entry in module.exports.items():
        own = isinstance(entry, Defined) and entry.definition.symbol.scope not in library
        if own and isinstance(entry, Defined) and not entry.definition.params and name != "Init":
            body = opened(entry.definition.body, module.definitions)
            if level_of(body, module.definitions) is Level.STATE and is_formula(body):
                yield name


def _name(term: Term) -> str:
    return term.op.name if isinstance(term, Apply) and not term.args else ""


def _refused(module: ModuleInfo, message: str, hints: tuple[str, ...] = ()) -> DiagnosticError:
    return error_at("invariant", message, module.source.place(module.node.span), hints=hints)
