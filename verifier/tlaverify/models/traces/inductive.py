r"""Recognise theorems that state that steps preserve an invariant: ``P /\ [Next]_v => P'``."""

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Sequent
from tlaverify.kernel.shapes import is_call
from tlaverify.kernel.term import Level, Term, builtin, is_builtin
from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit
from tlaverify.models.systems.read import Claim, read_claim, read_system
from tlaverify.models.systems.system import TransitionSystem


def read_invariant(module: ModuleInfo, theorem: TheoremUnit) -> tuple[Claim, TransitionSystem] | None:
    r"""The invariant that the theorem is about, and its system.

    For ``Spec => []P``, the theorem names the system.  For ``P /\ [Next]_v => P'``, it is the module's
    specification.

    None for other theorems, and if the module has no specification with these actions.
    """
    claim = read_claim(module, theorem)
    if claim is not None:
        return claim, read_system(module, theorem.id)
    if (step := _preserved(theorem.statement)) is None:
        return None
    try:
        system = read_system(module)
    except DiagnosticError:
        return None
    kept, premise = step
    actions = {symbol for symbol in symbols_in(premise, system.own) if symbol.level is Level.ACTION}
    if actions and actions.isdisjoint(symbols_in(system.next, system.own)):  # of another specification
        return None
    return Claim(theorem, system.formula, kept), system


def invariant_to_infer(module: ModuleInfo, theorem: TheoremUnit) -> str:
    """The name of the theorem's invariant; empty if ``verify infer`` cannot refer to it by name."""
    try:
        found = read_invariant(module, theorem)
    except DiagnosticError:
        return ""
    term = None if found is None else found[0].invariant
    if not is_call(term) or term.args:
        return ""
    known = term.op.level is Level.STATE and module.scope.lookup(term.op.name) is not None
    return term.op.name if known else ""


def _preserved(statement: Term | Sequent) -> tuple[Term, Term] | None:
    """The formula P and the whole premise, if the statement assumes P and concludes ``P'``."""
    given: list[Term] = []
    if isinstance(statement, Sequent):
        given = [e for e in statement.context if isinstance(e, Term)]
        statement = statement.goal
    while is_builtin(statement, "=>"):
        given.append(statement.args[0])
        statement = statement.args[1]
    if not is_builtin(statement, "'"):
        return None
    kept, premise = statement.args[0], builtin("/\\", *given)
    return (kept, premise) if kept in conjuncts(premise) else None
