"""Blame the assumptions that no small constants satisfy."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import combinations

from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, builtin, ref
from tlaverify.language.semantics.printing import show
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.constants import are_satisfiable, small_instances
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.obligations.context import ContextFact


def require_instance(system: TransitionSystem, added: Sequence[str] = ()) -> None:
    """Raise DiagnosticError, and blame assumptions, if no small constants satisfy them all.

    added  the names of assumptions that are not in the module's text.
    """
    try:
        small_instances(system, 2)
        return
    except NotExplored as error:
        refused = error
    assumed = system.assumptions
    if _is_satisfiable(system, assumed):
        raise refused
    blamed = [f for f in assumed if _is_satisfiable(system, [a for a in assumed if a is not f])]
    if not blamed and _is_satisfiable(system, []):
        blamed = [f for f in assumed if not _is_satisfiable(system, [f])] or list(assumed)
    if not blamed:
        raise refused
    alone = [f for f in blamed if not _is_satisfiable(system, [f])]
    blamed = alone or blamed
    marks = []
    notes = []
    for fact in blamed:
        hypothesis = fact.hypothesis
        if hypothesis.name in added and isinstance(hypothesis.statement, Term):
            notes.append(f"--assume {show(hypothesis.statement)}")
        elif hypothesis.place is not None:
            marks.append(Annotation(hypothesis.place))
    message = "no small constants satisfy " + (
        "this assumption" if len(blamed) == 1 else "these assumptions together"
    )
    hint = "correct it, or give the constants values in a TLC configuration beside the module"
    raise DiagnosticError([Diagnostic("invariant", message, tuple(marks), notes=tuple(notes), hints=(hint,))])


def _is_satisfiable(system: TransitionSystem, assumptions: Sequence[ContextFact]) -> bool:
    return are_satisfiable(replace(system, assumptions=tuple(assumptions)))


def state_disjoint(system: TransitionSystem, constants: Mapping[Symbol, Value]) -> Iterator[Term]:
    r"""``S \cap T = {}`` for the constant sets that have common elements here."""
    values = [(c, constants[c]) for c in system.constants if c in constants]
    sets = [(c, v) for c, v in values if isinstance(v, frozenset)]
    for (s, some), (t, more) in combinations(sets, 2):
        if some & more:
            yield builtin("=", builtin("\\cap", ref(s), ref(t)), builtin("{}"))
