"""Recognise a configuration for Apalache's inductive step, whose INIT is the candidate invariant itself.

Such a run says nothing about the real initial states, so the table takes the module's ``Init`` instead.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tlaverify.induction.premises.shapes import list_assigned
from tlaverify.induction.question.subject import Subject
from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import canonical
from tlaverify.kernel.term import Apply, Bind, Binder, Level, Symbol, Term, builtin, conjunction, ref
from tlaverify.language.semantics.printing import show
from tlaverify.language.semantics.readings import name_in_tlc
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.modelcheck.model import own_spec
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head


def starts_from_candidate(system: TransitionSystem, invariants: Sequence[Term]) -> bool:
    """Whether the initial predicate uses or restates the invariants, and the module has no other."""
    if _find_own_init(system) is not None:
        return False
    initial, candidate = (_list_parts(formula, system) for formula in (system.init, conjunction(invariants)))
    return bool(initial and candidate) and (candidate <= initial or initial <= candidate)


def with_own_init(subject: Subject, invariants: Sequence[Term], is_named: bool) -> Subject:
    """Add the module's own initial states if the configured ones are described by parts of the invariants."""
    system = subject.system
    if (own := _find_own_init(system)) is None:
        return subject
    initial, candidate = (_list_parts(formula, system) for formula in (system.init, conjunction(invariants)))
    if initial.isdisjoint(candidate) or _list_parts(own, system) <= initial:
        return subject
    if is_named and not candidate <= initial:  # a second specification may well begin with TypeOK
        return subject
    # The configured states need no check only if they satisfy the invariants by their very text.
    is_replaced = subject.model and subject.model.possibly_replaced_in([system.init, *invariants])
    init = own if candidate <= initial and not is_replaced else builtin("\\/", own, system.init)
    formula = replace(system, init=init).formula
    wider = replace(system, name=show(formula), init=init, fairness=(), specification=formula)
    message = (
        f"{show(system.init)} restates conjuncts of the invariant, so the table starts from {show(init)}"
    )
    note = Diagnostic("other-question", message, severity="note")
    return replace(subject, system=wider, step_start=system.init, warnings=(*subject.warnings, note))


def _find_own_init(system: TransitionSystem) -> Term | None:
    entry = system.module.scope.lookup("Init")
    if isinstance(entry, Defined) and not entry.definition.params and entry.info.level is Level.STATE:
        return ref(entry.definition.symbol)
    own = own_spec(system.module)
    return None if own is None else own.init


def _list_parts(formula: Term, system: TransitionSystem) -> set[Term]:
    """The conjuncts, also under ``\\E``, as far as they are about the state."""
    found = set()
    for part in (unfold_head(part, system.own) for part in all_conjuncts(formula, system.own)):
        if variables_in(part, system.own) and not part.free:
            found.add(canonical(part))
        if isinstance(part, Bind) and part.binder is Binder.EXISTS:
            found |= _list_parts(open_bind(part)[1], system)
    return found


def list_generated(subject: Subject) -> dict[Symbol, Term]:
    """The n of each variable that the start of Apalache's step draws with ``Gen(n)``."""
    system, found = subject.system, {}
    for variable, value in list_assigned(system, subject.step_start or builtin("TRUE")).items():
        head = unfold_head(value, system.own)
        while isinstance(head, Bind) and head.binder is Binder.FUNCTION:
            head = unfold_head(head.body, system.own)
        if isinstance(head, Apply) and name_in_tlc(head.op) == ("Apalache", "Gen") and not head.free:
            found[variable] = head.args[0]
    return found
