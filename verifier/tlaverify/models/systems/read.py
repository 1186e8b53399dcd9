"""Read a transition system from its specification.

Source of the form ``Init /\\ [][Next]_v /\\ Fairness``: L. Lamport, "Specifying Systems", sections 8.1, 8.4.
"""

from collections.abc import Iterator

from msgspec import Struct, field

from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Definitions, Place, Sequent
from tlaverify.kernel.shapes import is_quantified
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Level,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import show
from tlaverify.language.semantics.problems import did_you_mean
from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit
from tlaverify.language.semantics.scope import Defined, Entry, InstanceEntry
from tlaverify.language.semantics.table import Table
from tlaverify.models.systems.actions import actions_of
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.obligations.cite import stated
from tlaverify.obligations.context import ContextFact


class Claim(Struct, frozen=True):
    """A theorem ``Spec => []P``: ``specification`` and ``invariant`` as the module writes them."""

    theorem: TheoremUnit
    specification: Term
    invariant: Term


def read_system(module: ModuleInfo, name: str = "") -> TransitionSystem:
    """The transition system that a definition or theorem of the module specifies.

    name  a definition (``Spec``, ``I!Spec``) or a theorem (``Safety``, ``line 12``) whose statement is ``Spec
          => ...``.  Empty: the specification in the module's theorems; else ``Spec``; else the last
          definition of that form over all variables; else the system of ``Init`` and ``Next``.

    Raises DiagnosticError if there is none, or if the formula does not specify a transition system.
    """
    if name:
        return read_formula(module, *_named(module, name))
    if claim := next(claims(module), None):
        return read_formula(module, claim.specification, claim.theorem.place)
    systems = [read_system(module, n) for n in specifications(module)]
    if systems:  # ``max`` takes the first of equals, and the last one is wanted
        return max(reversed(systems), key=lambda system: (system.name == "Spec", system.covers_all))
    init, relation = _definition(module, "Init"), _definition(module, "Next")
    if init is not None and relation is not None:
        return system_of(module, *(ref(d.definition.symbol) for d in (init, relation)))
    hints = ("write Spec == Init /\\ [][Next]_vars",)
    message = f"module {module.name} specifies no behaviours"
    raise error_at("specification", message, module.place, hints=hints)


def _shown(module: ModuleInfo, term: Term) -> str:
    return show(term, names=NamesAt(module.scope))


def system_of(module: ModuleInfo, init: Term, relation: Term) -> TransitionSystem:
    """The system of an initial predicate and a next-state relation, with all variables as subscript."""
    subscript = builtin("<<>>", *(ref(v) for v in module.variables))
    parts = _Parts([init], [(relation, subscript)])
    whole = builtin("/\\", init, builtin("[]", builtin("[]_", relation, subscript)))
    return _system(module, f"{_shown(module, init)}, {_shown(module, relation)}", whole, parts, module.place)


def in_module(system: TransitionSystem, module: ModuleInfo) -> TransitionSystem:
    """The same specification in a module that extends its own, with that module's ASSUMEs."""
    return replace(system, module=module, assumptions=_assumptions(module))


def with_replacements(system: TransitionSystem, replaced: Definitions) -> TransitionSystem:
    """Split the specification again, with other definitions for its temporal parts. It keeps its module.

    Raises DiagnosticError if the result specifies no transition system.
    """
    scope = replace(system.module.scope, definitions=Table(({**system.definitions, **replaced},)))
    split = read_formula(replace(system.module, scope=scope), system.specification, system.place)
    return replace(
        system,
        init=split.init,
        next=split.next,
        subscript=split.subscript,
        fairness=split.fairness,
        actions=split.actions,
    )


def _assumptions(module: ModuleInfo) -> tuple[ContextFact, ...]:
    return tuple(stated(module.scope, a, a.statement) for a in module.assumes)


def specifications(module: ModuleInfo) -> tuple[str, ...]:
    """The names of the definitions, extended ones included, that specify a transition system."""
    return tuple(
        name
        for name, entry in module.exports.items()
        if isinstance(entry, Defined) and not entry.definition.params and entry.info.level is Level.TEMPORAL
        if is_specification(module, ref(entry.definition.symbol), _place(module, entry))
    )


def claims(module: ModuleInfo) -> Iterator[Claim]:
    """The module's own theorems that state an invariant of a system."""
    for theorem in module.theorems:
        claim = read_claim(module, theorem)
        if claim is not None:
            yield claim


def read_claim(module: ModuleInfo, theorem: TheoremUnit) -> Claim | None:
    """The claim of a theorem ``Spec => []P``; None for other theorems."""
    sides = implication(theorem.statement)
    if sides is None:
        return None
    invariants = []
    for part in conjuncts(_unfolded(module, sides[1])):
        inner = _unfolded(module, part)
        if not is_builtin(inner, "[]") or level_of(inner.args[0], module.definitions) > Level.STATE:
            return None
        invariants.append(inner.args[0])
    if not is_specification(module, sides[0], theorem.place):
        return None
    return Claim(theorem, sides[0], conjunction(invariants))


def is_specification(module: ModuleInfo, term: Term, place: Place) -> bool:
    """Whether the formula has an initial predicate and a next-state relation."""
    try:
        _parts(module, term, place)
    except DiagnosticError:
        return False
    return True


def implication(statement: Term | Sequent) -> tuple[Term, Term] | None:
    """The two sides of ``Spec => Q`` or of ``ASSUME Spec PROVE Q``; None for other statements."""
    if isinstance(statement, Sequent):
        given = [e for e in statement.context if isinstance(e, Term)]
        if not given or len(given) != len(statement.context):
            return None
        return conjunction(given), statement.goal
    if is_builtin(statement, "=>"):
        return statement.args[0], statement.args[1]
    return None


def _unfolded(module: ModuleInfo, term: Term) -> Apply:
    """Expand the definitions at the top of the term.  TRUE stands for whatever is no application."""
    expanded = unfold_head(term, module.definitions)
    return expanded if isinstance(expanded, Apply) else builtin("TRUE")


def find_entry(module: ModuleInfo, name: str) -> Entry | None:
    """The entry for a name, or for a path such as ``I!J!Op``."""
    head, *rest = name.split("!")
    entry = module.scope.lookup(head)
    for part in rest:
        entry = entry.members.get(part) if isinstance(entry, InstanceEntry) else None
    return entry


def _definition(module: ModuleInfo, name: str) -> Defined | None:
    entry = find_entry(module, name)
    return entry if isinstance(entry, Defined) and not entry.definition.params else None


def _named(module: ModuleInfo, name: str) -> tuple[Term, Place]:
    entry = _definition(module, name)
    if entry is not None:
        return ref(entry.definition.symbol), _place(module, entry)
    theorem = next((t for t in module.theorems if name in (t.id, t.name)), None)
    if theorem is not None:
        sides = implication(theorem.statement)
        if sides is not None:
            return sides[0], theorem.place
        message = f"{name} is not a theorem about a specification"
        raise error_at("specification", message, theorem.place, hints=("Spec => []P is one",))
    defined = [n for n, e in module.exports.items() if isinstance(e, Defined)]
    hints = did_you_mean(name, [*defined, *(t.id for t in module.theorems)])
    message = f"module {module.name} defines no `{name}` without parameters"
    raise error_at("unknown-identifier", message, module.place, hints=hints)


def _place(module: ModuleInfo, entry: Defined) -> Place:
    return entry.definition.place or module.place


class _Parts(Struct):
    """The conjuncts of a specification, sorted: ``steps`` are the [A]_v under []."""

    init: list[Term] = field(default_factory=list)
    steps: list[tuple[Term, Term]] = field(default_factory=list)
    fairness: list[Term] = field(default_factory=list)


def _parts(module: ModuleInfo, term: Term, place: Place) -> _Parts:
    """Sort the conjuncts of a specification.  Raises DiagnosticError if it specifies no transition system."""
    parts = _Parts()
    _sort(module, term, parts, place)
    if not parts.steps:
        message = f"`{_shown(module, term)}` has no next-state relation: it has no conjunct [][Next]_vars"
        raise error_at("specification", message, place)
    if not parts.init:
        raise error_at("specification", f"`{_shown(module, term)}` has no initial predicate", place)
    return parts


def _sort(module: ModuleInfo, term: Term, parts: _Parts, place: Place) -> None:
    if level_of(term, module.definitions) <= Level.STATE:
        parts.init.append(term)
        return
    if _is_liveness(module, term):
        parts.fairness.append(term)
        return
    inner = unfold_head(term, module.definitions)
    if is_builtin(inner, "/\\"):
        for part in inner.args:
            _sort(module, part, parts, place)
        return
    if is_builtin(inner, "[]"):
        step = _unfolded(module, inner.args[0])
        if is_builtin(step, "[]_"):
            parts.steps.append((step.args[0], step.args[1]))
            return
    if isinstance(inner, Bind) and inner.binder is Binder.TEMPORAL_EXISTS:
        message = f"`{_shown(module, term)}` is neither an initial predicate nor [][Next]_vars nor fairness"
        raise error_at("specification", message, place)
    parts.fairness.append(term)  # such as []P; ``restrictions`` tells these from liveness


def restrictions(system: TransitionSystem) -> tuple[Term, ...]:
    """The conjuncts in ``system.fairness`` that a finite prefix of a behaviour may violate: ``[]P``."""
    return tuple(f for f in system.fairness if not _is_liveness(system.module, f))


def _is_prefix_independent(module: ModuleInfo, term: Term) -> bool:
    """Whether the formula is ``[]<>F`` or ``<>[]F``, whose truth does not depend on any finite prefix."""
    outer = _unfolded(module, term)
    inner = _unfolded(module, outer.args[0]) if is_builtin_of(outer, ("[]", "<>")) else outer
    return {outer.op.name, inner.op.name} == {"[]", "<>"}


def _is_liveness(module: ModuleInfo, term: Term) -> bool:
    """Whether the formula is a liveness property, which rules out no finite prefix of a behaviour."""
    inner = unfold_head(term, module.definitions)
    if is_builtin(inner, "~"):
        return _is_prefix_independent(module, inner.args[0])
    if is_quantified(inner):
        return _is_liveness(module, inner.body)
    if not isinstance(inner, Apply) or inner.op.kind is not Kind.BUILTIN:
        return False
    name, args = inner.op.name, inner.args
    if name in ("/\\", "\\/"):
        return bool(args) and all(_is_liveness(module, a) for a in args)
    if name == "[]":
        return _is_liveness(module, args[0])
    return name in ("WF_", "SF_", "<>", "~>") or (name == "=>" and _is_liveness(module, args[1]))


def read_formula(module: ModuleInfo, term: Term, place: Place) -> TransitionSystem:
    """The system that the formula specifies.  Raises DiagnosticError if it specifies none."""
    return _system(module, _shown(module, term), term, _parts(module, term, place), place)


def _system(module: ModuleInfo, name: str, whole: Term, parts: _Parts, place: Place) -> TransitionSystem:
    """Build the system.  Several [][A]_v are combined: [][[A]_v /\\ [B]_w]_<<v, w>>."""
    if len(parts.steps) == 1:
        relation, subscript = parts.steps[0]
    else:
        relation = builtin("/\\", *(builtin("[]_", a, v) for a, v in parts.steps))
        subscript = builtin("<<>>", *(v for _, v in parts.steps))
    actions = actions_of(module, relation, place)
    return TransitionSystem(
        name,
        module,
        conjunction(parts.init),
        next=relation,
        subscript=subscript,
        fairness=tuple(parts.fairness),
        actions=actions,
        assumptions=_assumptions(module),
        place=place,
        specification=whole,
    )
