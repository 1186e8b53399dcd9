"""A verdict is a function of the text: not of the order, the number of workers, or how they fare."""

from pathlib import Path

import pytest

from tlaverify.kernel.sequent import Obligation
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.options import REFUTER, Options
from tlaverify.solvers.schedule.run import run

MODULE = r"""---- MODULE Turns ----
EXTENDS Integers
VARIABLES x, seen
Inv == x \in Nat /\ seen \in SUBSET Nat /\ x \notin seen
Next == x' = x + 1 /\ seen' = seen \cup {x}
Above == \A n \in seen : n < x
THEOREM Above /\ Inv /\ Next => Inv' BY DEF Above, Inv, Next
THEOREM Inv /\ Next => Inv' BY DEF Inv, Next
THEOREM Above /\ Next => Above' BY DEF Above, Next
THEOREM Above /\ Inv /\ Next => Above' BY DEF Above, Inv, Next
THEOREM \A a, b \in Int : a * a + b * b >= 2 * a * b OBVIOUS
====
"""


@pytest.fixture(scope="module")
def obligations(tmp_path_factory: pytest.TempPathFactory) -> list[Obligation]:
    path = tmp_path_factory.mktemp("turns") / "Turns.tla"
    path.write_text(MODULE, encoding="utf-8")
    program = load_module(path)
    return [o for theorem in obligations_of(program.main, program) for o in theorem.obligations]


def outcomes(obligations: list[Obligation], **settings: object) -> dict[str, tuple[object, ...]]:
    """Each verdict, its reason and the queries that were asked, by obligation."""
    options = Options(refuter=REFUTER, budget=0.05, **settings)  # type: ignore[arg-type]
    return {
        r.id: (type(r.verdict), getattr(r.verdict, "counterexample", None) is None, *sorted(
            {(a.name, a.part, a.digest, a.outcome.answer) for a in r.attempts if a.outcome and a.digest}
        ))
        for r in run(obligations, options).results
    }  # fmt: skip


@pytest.mark.slow
def test_whatever_the_order_the_workers_and_their_deaths(
    obligations: list[Obligation], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    alone = outcomes(obligations, jobs=1)
    assert len({verdict for verdict, *_ in alone.values()}) == 3
    assert outcomes(obligations[::-1], jobs=2) == alone
    monkeypatch.syspath_prepend(str(Path(__file__).parent / "support"))
    monkeypatch.setenv("MORTAL_ENCODER", str(tmp_path))
    assert outcomes(obligations[1::2] + obligations[::2], jobs=2, encoder="mortal_encoder:encode") == alone
    assert len([*tmp_path.iterdir()]) == 2
