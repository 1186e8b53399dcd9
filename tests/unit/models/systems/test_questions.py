"""Inductive invariants, asked of the real solvers."""

from collections.abc import Callable

import pytest

from tlaverify.kernel.term import Term, ref
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.models.systems.read import read_system
from tlaverify.models.systems.verification_conditions import consecution, initiation, stuttering_consecution
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run_or_raise

LIFT = """EXTENDS Naturals
CONSTANT Floors
VARIABLES at, seen
Init == at \\in Floors /\\ seen = {}
Move(f) == at' = f /\\ seen' = seen \\cup {at}
Forget == \\E s \\in SUBSET seen : seen' = s /\\ UNCHANGED at
Next == (\\E f \\in Floors : Move(f)) \\/ Forget
Spec == Init /\\ [][Next]_STATE
Inside == at \\in Floors
Seen == seen \\subseteq Floors
New == at \\notin seen
"""


def _verdicts(module: ModuleInfo, name: str, *given: str) -> dict[str, bool]:
    def named(name: str) -> Term:
        return ref(next(s for s in module.definitions if s.name == name))

    system, invariant, known = read_system(module), named(name), [named(g) for g in given]
    obligations = [
        initiation(system, invariant),
        *(consecution(system, action, invariant, known) for action in system.actions),
        stuttering_consecution(system, invariant, known),
    ]
    results = run_or_raise(obligations, Options(jobs=1, budget=0.2))
    return {o.step.rpartition("!")[2]: r.proved for o, r in zip(obligations, results, strict=True)}


@pytest.mark.slow
def test_each_question_is_answered_by_itself(load: Callable[..., ModuleInfo]) -> None:
    module = load(LIFT.replace("STATE", "<<at, seen>>"))
    yes = {"Init": True, "Move": True, "Forget": True, "stuttering": True}
    assert _verdicts(module, "Inside") == yes
    assert _verdicts(module, "Seen") == {**yes, "Move": False}
    assert _verdicts(module, "Seen", "Inside") == yes
    assert _verdicts(module, "New") == {**yes, "Move": False}


def test_a_variable_outside_the_subscript_may_change_at_any_time(load: Callable[..., ModuleInfo]) -> None:
    module = load(LIFT.replace("STATE", "seen"))
    assert not _verdicts(module, "Inside")["stuttering"]
