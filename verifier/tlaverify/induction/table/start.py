"""Choose the initial states of a table.  They include the module's own, unless --spec names others.

Apalache's users check an inductive step with an INIT that restates the invariant.  Such a run says nothing
about the real initial states, and no test of the text recognises every such INIT.
"""

from collections.abc import Sequence
from itertools import takewhile

from tlaverify.induction.assumptions.shapes import list_assigned, list_typed
from tlaverify.induction.question.subject import Subject
from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.mentions import symbols_under, variables_in
from tlaverify.kernel.rewrite import canonical
from tlaverify.kernel.shapes import is_existential, is_function
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Level, Symbol, Term, builtin, conjunction, is_builtin, ref
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.printing import show
from tlaverify.language.semantics.readings import name_in_tlc
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.modelcheck.specifications import own_spec
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head


def starts_from_candidate(system: TransitionSystem, invariants: Sequence[Term]) -> bool:
    """Whether the initial predicate uses or restates the invariants, and the module has no other."""
    if _find_own_init(system) is not None:
        return False
    initial, candidate = (_list_parts(formula, system) for formula in (system.init, conjunction(invariants)))
    return bool(initial and candidate) and (candidate <= initial or initial <= candidate)


def with_own_init(subject: Subject, invariants: Sequence[Term]) -> Subject:
    """Add the module's own initial states to those of another initial predicate."""
    system = subject.system
    own = _find_own_init(system)
    if own is None or unfold_head(own, system.own) == unfold_head(system.init, system.own):
        return subject
    initial, candidate = (_list_parts(formula, system) for formula in (system.init, conjunction(invariants)))
    restates = bool(candidate) and candidate <= initial
    extends = not restates and _list_conjuncts(own, system) <= _list_conjuncts(system.init, system)
    harmless, narrowing = _list_added_parts(system, own, extends)
    if narrowing:
        message = f"a state of {show(own)} is checked only if it can satisfy {show(conjunction(narrowing))}"
        subject = _with_note(subject, message)
    own = conjunction([own, *harmless, *narrowing])
    if (harmless or narrowing) and _list_conjuncts(own, system) == _list_conjuncts(system.init, system):
        return subject
    if not restates and (subject.is_named or _has_other_actions(subject)):
        message = f"the table starts from {show(system.init)}, so {show(own)} is not checked"
        return _with_note(subject, message)
    # The configured states need no check only if they satisfy the invariants by their very text.
    is_replaced = subject.model and subject.model.possibly_replaced_in([system.init, *invariants])
    hints = []
    if restates and not is_replaced:
        init = own
        message = f"{show(system.init)} restates the invariant, so the table starts from {show(own)}"
    else:
        init = builtin("\\/", own, system.init)
        hints.append("to leave it out, name a whole specification with --spec")
        message = f"the table starts from the module's own {show(own)}, besides {show(system.init)}"
    formula = replace(system, init=init).formula
    wider = replace(system, name=show(formula), init=init, fairness=(), specification=formula)
    bounds = _list_generated(system) if restates or _restates_one(system, invariants) else {}
    return _with_note(replace(subject, system=wider, step_start=system.init, bounds=bounds), message, *hints)


def _with_note(subject: Subject, message: str, *hints: str) -> Subject:
    note = Diagnostic("other-question", message, severity="note", hints=hints)
    return replace(subject, warnings=(*subject.warnings, note))


def _list_added_parts(system: TransitionSystem, own: Term, extends: bool) -> tuple[list[Term], list[Term]]:
    """What the configured predicate says about the variables that are added later, such as history variables.

    Returns the parts that cannot exclude a state of Init, and those that might.

    extends  whether the predicate only adds to Init.  If not, a part about old variables is a claim to check.
    """
    definitions = system.definitions
    known, free = set(variables_in(own, definitions)), _list_added_variables(system, own)
    harmless, others = [], []
    for part in all_conjuncts(system.init, system.own):
        head = unfold_head(part, system.own)
        defined = set()
        if is_builtin(head, "=") and known.issuperset(variables_in(head.args[1], definitions)):
            defined = {variable for variable in free if ref(variable) == head.args[0]}
        if defined:
            harmless.append(part)
            free -= defined
            known |= defined
        else:
            others.append(part)
    narrowing = []
    for part in others:
        mentioned = set(variables_in(part, definitions))
        has_constants = not set(system.constants).isdisjoint(symbols_under([part], definitions))
        if mentioned and mentioned <= free and not has_constants:
            harmless.append(part)
        elif mentioned & free and (extends or mentioned <= free):
            narrowing.append(part)
    return harmless, narrowing


def _list_added_variables(system: TransitionSystem, own: Term) -> set[Symbol]:
    """Those that the module's own Init cannot have forgotten: a later module has them, or Next lacks them."""
    definitions, scope = system.definitions, system.module.scope
    entry, spec = scope.lookup("Next"), own_spec(system.module)
    steps = entry.definition.body if isinstance(entry, Defined) else (spec or system).next
    known = set(variables_in(own, definitions))
    earlier, homes = set(takewhile(lambda name: name != "Init", scope.names)), {v.scope for v in known}
    forgotten = {v for v in variables_in(steps, definitions) if v.name in earlier or v.scope in homes}
    if spec and _list_conjuncts(spec.init, system) <= _list_conjuncts(own, system):
        forgotten.update(variables_in(spec.next, definitions))
    return set(system.variables) - forgotten - known


def _has_other_actions(subject: Subject) -> bool:
    """Whether the configuration's SPECIFICATION shares no action with the module's own ``Spec``."""
    system, model, spec = subject.system, subject.model, own_spec(subject.system.module)
    if model is None or spec is None or not model.configuration.named("specification"):
        return False
    shared = set(symbols_under([spec.next], system.own)).intersection(
        symbols_under([system.next], system.own)
    )
    levels = {level_of(system.own[s].body, system.definitions) for s in shared if s in system.own}
    return spec.next != system.next and Level.ACTION not in levels


def _restates_one(system: TransitionSystem, invariants: Sequence[Term]) -> bool:
    """Whether the initial predicate has all of an invariant that says more than types.

    The others are then the properties that it implies.  Any second initial predicate may begin with TypeOK.
    """
    initial = _list_parts(system.init, system)
    for invariant in invariants:
        parts = _list_parts(invariant, system)
        if parts <= initial and not all(list_typed(system, part) for part in parts):
            return True
    return False


def _find_own_init(system: TransitionSystem) -> Term | None:
    """``Init``, with what the module's own ``Spec`` adds to it about other variables."""
    entry, spec = system.module.scope.lookup("Init"), own_spec(system.module)
    if not isinstance(entry, Defined) or entry.definition.params or entry.info.level is not Level.STATE:
        return None if spec is None else spec.init
    init = ref(entry.definition.symbol)
    if spec is None or not _list_conjuncts(init, system) < _list_conjuncts(spec.init, system):
        return init
    if spec.init == system.init:  # the question is about this very specification
        return spec.init
    known = set(variables_in(init, system.definitions))
    parts = all_conjuncts(spec.init, system.own)
    return conjunction(
        [init, *(p for p in parts if not known.issuperset(variables_in(p, system.definitions)))]
    )


def _list_conjuncts(formula: Term, system: TransitionSystem) -> set[Term]:
    return {canonical(unfold_head(part, system.own)) for part in all_conjuncts(formula, system.own)}


def _list_parts(formula: Term, system: TransitionSystem) -> set[Term]:
    """The conjuncts, also under ``\\E``, as far as they are about the state."""
    found = set()
    for part in (unfold_head(part, system.own) for part in all_conjuncts(formula, system.own)):
        if variables_in(part, system.own) and not part.free:
            found.add(canonical(part))
        if is_existential(part):
            found |= _list_parts(open_bind(part)[1], system)
    return found


def _list_generated(system: TransitionSystem) -> dict[Symbol, Term]:
    """The n of each variable that the initial predicate draws with ``Gen(n)``."""
    found = {}
    for variable, value in list_assigned(system, system.init).items():
        head = unfold_head(value, system.own)
        while is_function(head):
            head = unfold_head(head.body, system.own)
        if isinstance(head, Apply) and name_in_tlc(head.op) == ("Apalache", "Gen") and not head.free:
            found[variable] = head.args[0]
    return found
