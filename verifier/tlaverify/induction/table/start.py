"""Recognise a configuration for Apalache's inductive step, whose INIT is the candidate invariant itself.

Such a run says nothing about the real initial states, so the table takes the module's ``Init`` instead.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tlaverify.induction.question.subject import Subject
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import canonical
from tlaverify.kernel.term import Bind, Level, Term, conjunction, is_builtin_of, ref
from tlaverify.language.semantics.printing import show
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.modelcheck.model import own_spec
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head


def starts_from_candidate(system: TransitionSystem, invariants: Sequence[Term]) -> bool:
    """Whether the initial predicate states the invariants, and is not the one that the module intends."""
    own = _find_own_init(system)
    if own is not None and _list_parts(own, system) <= _list_parts(system.init, system):
        return False
    initial, candidate = (_list_parts(formula, system) for formula in (system.init, conjunction(invariants)))
    shared = initial & candidate
    # A real initial predicate may share TypeOK with the candidate, but each has more.
    return bool(shared) and (shared in (initial, candidate) or _assumes_more_than_types(shared))


def _assumes_more_than_types(parts: set[Term]) -> bool:
    return any(isinstance(part, Bind) or is_builtin_of(part, ("=>", "\\/", "~", "<", "<=")) for part in parts)


def with_own_init(subject: Subject) -> Subject:
    """The subject with the module's own initial predicate, if it has one."""
    system = subject.system
    if (init := _find_own_init(system)) is None:
        return subject
    formula = replace(system, init=init).formula
    own = replace(system, name=show(formula), init=init, fairness=(), specification=formula)
    message = f"{show(system.init)} assumes the invariant, so {show(init)} is taken for the initial predicate"
    note = Diagnostic("other-question", message, severity="note")
    return replace(subject, system=own, has_own_init=True, warnings=(*subject.warnings, note))


def _find_own_init(system: TransitionSystem) -> Term | None:
    entry = system.module.scope.lookup("Init")
    if isinstance(entry, Defined) and not entry.definition.params and entry.info.level is Level.STATE:
        return ref(entry.definition.symbol)
    own = own_spec(system.module)
    return None if own is None else own.init


def _list_parts(formula: Term, system: TransitionSystem) -> set[Term]:
    """The conjuncts, as far as they are about the state."""
    parts = (unfold_head(part, system.own) for part in all_conjuncts(formula, system.own))
    return {canonical(part) for part in parts if variables_in(part, system.own)}
