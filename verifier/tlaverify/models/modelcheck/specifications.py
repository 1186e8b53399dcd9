"""Which of a module's specifications is meant if nothing names one.  Every command asks here."""

from collections.abc import Iterable, Iterator
from contextlib import suppress

from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError
from tlaverify.kernel.rewrite import canonical
from tlaverify.kernel.term import Term
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.modelcheck.results import Check, CheckKind
from tlaverify.models.systems.read import claims, read_formula, read_system, restrictions, specifications
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts, components, unfold_head


def own_spec(module: ModuleInfo) -> TransitionSystem | None:
    """The system of the module's definition ``Spec``; None if there is none."""
    with suppress(DiagnosticError):
        return read_system(module, "Spec") if isinstance(module.scope.lookup("Spec"), Defined) else None
    return None


def default_system(module: ModuleInfo) -> TransitionSystem:
    """The system that is meant if nothing names one.  Raises DiagnosticError."""
    return own_spec(module) or read_system(module)


def require_one_specification(module: ModuleInfo, checks: Iterable[Check]) -> None:
    """Raise DiagnosticError if the answers may depend on which specification ``default_system`` takes.

    The user has chosen one by calling it ``Spec``, or by stating all theorems about it.
    """
    if own_spec(module) is not None:
        return
    claimed = [read_formula(module, claim.specification, claim.theorem.place) for claim in claims(module)]
    chosen = default_system(module)
    if rivals := list_rivals(chosen, claimed or _list_defined(module), checks):
        raise refuse_rivals(f"module {module.name} has several specifications", [*rivals, chosen])


def note_rivals(system: TransitionSystem, checks: Iterable[Check]) -> Iterator[Diagnostic]:
    """A note if the default system is checked, and the module defines others that differ from it."""
    if rivals := list_rivals(system, _list_defined(system.module), checks):
        names = ", ".join(rival.name for rival in rivals)
        message = f"the answers are about {system.name}, not about {names}"
        hint = f"--spec {rivals[0].name} selects that one"
        yield Diagnostic("other-question", message, severity="note", hints=(hint,))


def _list_defined(module: ModuleInfo) -> list[TransitionSystem]:
    """Without those of a part of the system, such as an abstract specification that the module extends."""
    systems = [read_system(module, name) for name in specifications(module)]
    whole = [
        system for system in systems if system.find_variables(system.specification) >= {*module.variables}
    ]
    return whole or systems


def list_rivals(
    system: TransitionSystem, others: Iterable[TransitionSystem], checks: Iterable[Check]
) -> list[TransitionSystem]:
    """Those of the others for which one of the checks may have another answer."""
    is_temporal = any(check.kind is CheckKind.PROPERTY for check in checks)
    is_same = have_same_behaviours if is_temporal else have_same_steps
    return [*{other.name: other for other in others if not is_same(system, other)}.values()]


def refuse_rivals(problem: str, rivals: Iterable[TransitionSystem], *hints: str) -> DiagnosticError:
    """The error that asks the user to choose.  Without ``hints``, it offers ``--spec`` for each."""
    places = {rival.name: rival.place for rival in rivals}
    options = (f"--spec {name}" for name in places if name.isidentifier())
    hint = f"choose one with {' or '.join(options) or '--spec'}, or with SPECIFICATION in a configuration"
    marks = tuple(Annotation(place) for place in dict.fromkeys(places.values()))
    message = f"{problem}: {' and '.join(places)}"
    return DiagnosticError([Diagnostic("usage", message, marks, hints=hints or (hint,))])


def have_same_steps(one: TransitionSystem, other: TransitionSystem) -> bool:
    return (one.init, one.next) == (other.init, other.next)


def have_same_prefixes(one: TransitionSystem, other: TransitionSystem) -> bool:
    """Whether they allow the same finite behaviours, and so have the same invariants."""
    first, second = (system.find_variables(system.subscript) for system in (one, other))
    return have_same_steps(one, other) and {*restrictions(one)} == {*restrictions(other)} and first == second


def have_same_behaviours(one: TransitionSystem, other: TransitionSystem) -> bool:
    first, second = (set(components(system.subscript, system.definitions)) for system in (one, other))
    return have_same_steps(one, other) and {*one.fairness} == {*other.fairness} and first == second


def starts_within(narrow: TransitionSystem, wide: TransitionSystem) -> bool:
    """Whether the texts show that each initial state of ``narrow`` is one of ``wide``."""
    return _list_parts(wide.init, narrow) <= _list_parts(narrow.init, narrow)


def steps_within(narrow: TransitionSystem, wide: TransitionSystem) -> bool:
    r"""Whether the texts show that each step of ``narrow`` is one of ``wide``.

    That is so for a model that adds conjuncts or leaves out actions, as in ``MCNext == Next /\ n < 3``.
    """
    allowed = [_list_parts(step, narrow) for step in (wide.next, *(action.closed for action in wide.actions))]

    def is_allowed(step: Term) -> bool:
        parts = _list_parts(step, narrow)
        return any(own <= parts for own in allowed)

    return is_allowed(narrow.next) or all(is_allowed(action.closed) for action in narrow.actions)


def _list_parts(formula: Term, system: TransitionSystem) -> set[Term]:
    return {canonical(unfold_head(part, system.own)) for part in all_conjuncts(formula, system.own)}
