"""Read the specification among the premises of a theorem."""

from collections.abc import Sequence
from contextlib import suppress

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.term import Term, conjunction
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.models.systems.read import is_specification, read_formula, read_system, specifications
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import is_fairness


def read_premises(module: ModuleInfo, premises: Sequence[Term], place: Place) -> TransitionSystem | None:
    """The specification among the premises of a theorem, with any WF and SF beside it; None without one.

    Other premises are made for the sake of an argument.  So is ``Inv /\\ [][Next /\\ ~A]_v``, if the module
    has named specifications, and none has these initial states and steps.
    """
    parts = list(premises)
    named = [part for part in parts if is_specification(module, part, place)][:1]
    if named:
        parts = [*named, *(part for part in parts if is_fairness(part, module.definitions))]
    whole = conjunction(parts)
    if named or is_specification(module, whole, place):
        with suppress(DiagnosticError):
            system = read_formula(module, whole, place)
            others = [] if named else [read_system(module, name) for name in specifications(module)]
            if not others or any((s.init, s.next) == (system.init, system.next) for s in others):
                return system
    return None
