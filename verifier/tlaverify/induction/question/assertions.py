"""The calls of ``Assert`` in a specification.  No proof and no cell covers them, so they need states."""

from collections.abc import Sequence
from contextlib import suppress

from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.mentions import symbols_under
from tlaverify.kernel.term import Term
from tlaverify.language.semantics.readings import name_in_tlc
from tlaverify.models.modelcheck.results import ASSERTIONS, Check, CheckKind, Finding, Status
from tlaverify.models.states.constants import SIZES, small_instances
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem
lazy from tlaverify.models.modelcheck.instances import check_small_instances


def calls_assert(system: TransitionSystem, invariants: Sequence[Term]) -> bool:
    return _mentions_assert([system.init, system.next, *invariants], system)


def _mentions_assert(terms: Sequence[Term], system: TransitionSystem) -> bool:
    used = symbols_under(terms, system.definitions)
    return any(name_in_tlc(symbol) == ("TLC", "Assert") for symbol in used)


def sample_assertions(
    system: TransitionSystem, invariants: Sequence[Term], limit: int, instances: Sequence[Instance] = ()
) -> Finding:
    """Look for a failed Assert in ``limit`` states of each instance, or else of small ones."""
    chosen = list(instances)
    for size in () if instances else (*SIZES, 1):
        with suppress(NotExplored):
            chosen += small_instances(system, size, explores=False)
    # For the evaluator, a failed Assert is only a formula without a known value.
    like_tlc = [
        Instance(one.system, one.constants, one.replaced, one.reach, one.names, in_order=True, like_tlc=True)
        for one in chosen
    ]
    for instance in like_tlc:
        instance.work.is_bounded = True
    # The model checker evaluates an invariant only as a check.
    checks = [Check(CheckKind.INVARIANT, f"#{number}", formula) for number, formula in enumerate(invariants)]
    checks = [check for check in checks if check.formula and _mentions_assert([check.formula], system)]
    return check_small_instances(system, [ASSERTIONS, *checks], limit, like_tlc, only_given=True)[0]


def note_sample(finding: Finding) -> Diagnostic:
    """Say how far ``sample_assertions`` has come without a failure."""
    if finding.status is Status.NOT_CHECKED:
        message = f"the calls of Assert are not checked: {finding.reason}"
        return Diagnostic(
            "weak-check", message, severity="warning", hints=("verify check does that for a model",)
        )
    message = f"the calls of Assert are not proved; none fails in {finding.coverage.extent} of one instance"
    return Diagnostic("weak-check", message, severity="note", hints=("verify check explores a whole model",))
