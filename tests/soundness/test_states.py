"""The code that lists states against the evaluator, on random formulas (``random_theorems``).

Where the code gives a formula a truth value, it is the evaluator's: both choose the same values, and neither
decides what TLA+ leaves open.
"""

from collections import Counter
from pathlib import Path

import pytest
from differential import LIBRARY, interpretations
from hypothesis import HealthCheck, Phase, given, note, seed, settings
from random_theorems import Theorems, theorems

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import builtin
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.show import explicit
from tlaverify.models.evaluate.values import Undefined, Value
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.read import system_of
from tlaverify.obligations.generate import obligations_of

pytestmark = pytest.mark.slow

FOUND: Counter[str] = Counter()


def listed(module: ModuleInfo, obligation: Obligation, meaning: Interpretation) -> bool | None:
    """The goal's truth value in generated code, None where it has none there."""
    constants = {s: v for s, v in meaning.constants.items() if isinstance(v, Value)}
    try:
        system = system_of(module, builtin("TRUE"), builtin("TRUE"))
        instance = Instance(system, constants, names=("a", "b"))  # the evaluator's order, not the module's
        states = [
            tuple(explicit(state[v]) if v in state else None for v in module.variables)
            for state in (meaning.state, meaning.next_state or {})
        ]
    except ValueError:  # a function on an infinite set
        return None
    try:
        code = instance.predicate(obligation.goal)
        return bool(instance.call(code, *states[: code.__code__.co_argcount]))
    except NotExplored:
        return None


def test_random_formulas(tmp_path: Path) -> None:
    @seed(0)
    @settings(
        max_examples=120,
        deadline=None,
        database=None,
        phases=(Phase.generate, Phase.shrink),
        suppress_health_check=list(HealthCheck),
    )
    @given(theorems())
    def check(drawn: Theorems) -> None:
        path = tmp_path / "R.tla"
        path.write_text(drawn.text, encoding="utf-8")
        try:
            program = load_module(path, known=LIBRARY)
            made = [o for t in obligations_of(program.main, program) for o in t.obligations]
        except DiagnosticError:
            return
        for obligation in made:
            for drawn_meaning in interpretations(obligation, 3):
                meaning = replace(drawn_meaning, descending=False)
                known = truth(obligation.goal, meaning)
                if isinstance(known, Undefined) and known.reason == "the evaluation's step budget":
                    continue
                expected = known if isinstance(known, bool) else None
                found = listed(program.main, obligation, meaning)
                FOUND["known"] += expected is not None
                FOUND["listed"] += found is not None
                if found not in (None, expected):
                    note(drawn.text)
                    note(f"{obligation.id}: {meaning.constants} {meaning.state} {meaning.next_state}")
                assert found in (None, expected)

    check()
    assert FOUND["listed"] >= 500, FOUND
    assert FOUND["listed"] >= 0.5 * FOUND["known"], FOUND


@pytest.mark.parametrize(
    ("formula", "expected"),
    [('{"a"} \\in {{}, {1}}', None), ('<<"a">> \\in {<<1>>}', None), ("{2} \\in {{}, {1}}", False)],
)
def test_membership_compares_the_kinds_inside_a_value(
    tmp_path: Path, formula: str, expected: bool | None
) -> None:
    path = tmp_path / "R.tla"
    path.write_text(f"---- MODULE R ----\nVARIABLE v\nTHEOREM {formula} OBVIOUS\n====", encoding="utf-8")
    program = load_module(path, known=LIBRARY)
    (obligation,) = (o for t in obligations_of(program.main, program) for o in t.obligations)
    for meaning in interpretations(obligation, 1):
        assert listed(program.main, obligation, meaning) is expected


def test_python_does_not_warn_of_generated_code(tmp_path: Path, recwarn: pytest.WarningsRecorder) -> None:
    path = tmp_path / "R.tla"
    path.write_text("---- MODULE R ----\nVARIABLE v\nTHEOREM <<v, 2>>.a = 1 OBVIOUS\n====", encoding="utf-8")
    program = load_module(path, known=LIBRARY)
    (obligation,) = (o for t in obligations_of(program.main, program) for o in t.obligations)
    for meaning in interpretations(obligation, 1):
        assert listed(program.main, obligation, meaning) is None
    assert not [warning for warning in recwarn if warning.category is SyntaxWarning]
