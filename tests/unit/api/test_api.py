"""The Python interface: paths and texts, frozen results, progress, cancellation, and no output."""

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from tlaverify import api

pytestmark = pytest.mark.mostly_slow(2)

TEXT = r"""---- MODULE Sums ----
EXTENDS Naturals
Double(n) == n + n
THEOREM Even == \A n \in Nat : Double(n) = 2 * n
THEOREM Small == 1 + 1 = 2 OBVIOUS
THEOREM Wrong == \A n \in Nat : n + n = n OBVIOUS
THEOREM Borrowed == 3 + 3 = 3 BY Wrong
VARIABLES sent, got
Spec == sent = 0 /\ got = 0 /\ [][sent' = sent + 1 /\ got' = sent]_<<sent, got>>
Behind == got <= sent
Level == got = sent
====
"""
SUMS = api.ModuleText("Sums.tla", TEXT)
ONE = api.Options(jobs=1)


@pytest.fixture(autouse=True)
def silent(
    capfd: pytest.CaptureFixture[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[None]:
    monkeypatch.chdir(tmp_path)
    yield
    assert tuple(capfd.readouterr()) == ("", "")
    assert {p.name for p in tmp_path.iterdir()} <= {"Sums.tla"}


def test_check_takes_a_path_or_a_text() -> None:
    lines: list[str] = []
    of_text = api.check(SUMS, job=api.Job(ONE, on_progress=lines.append))
    Path("Sums.tla").write_text(TEXT, encoding="utf-8")
    assert (
        api.check("Sums.tla", job=api.Job(ONE)).verdicts
        == of_text.verdicts
        == {
            "Sums!Even": "omitted",
            "Sums!Small": "proved",
            "Sums!Wrong": "refuted",
            "Sums!Borrowed": "conditional",
        }
    )
    assert "Sums!Wrong/goal: refuted" in lines
    with pytest.raises(AttributeError, match="cannot assign"):
        of_text.run = of_text.run  # type: ignore[misc]


@pytest.mark.parametrize(
    ("selector", "proved"),
    [("Small", True), ("", False), ("Borrowed", False), ("Even", False), ("Absent", False)],
)
def test_proved_means_all_that_is_selected_and_all_under_it(selector: str, proved: bool) -> None:
    assert api.check(SUMS, selector, job=api.Job(ONE)).proved == proved


def test_other_modules_may_be_texts() -> None:
    user = api.ModuleText("User.tla", "---- MODULE User ----\nEXTENDS Sums\nTHEOREM 2 = 1 + 1 BY Small\n====")
    assert api.check(user, job=api.Job(ONE, texts=[SUMS])).proved


def test_prove_returns_a_proof_that_check_accepts() -> None:
    found = api.prove(SUMS, "Even", job=api.Job(ONE))
    assert found.proved
    text = TEXT.replace("2 * n\n", f"2 * n\n{found.proofs[0].text}\n")
    assert api.check(api.ModuleText("Sums.tla", text), "Even", job=api.Job(ONE)).proved
    assert not api.prove(SUMS, "Wrong", depth=0, job=api.Job(ONE)).proved


def test_explain_returns_a_counterexample() -> None:
    (explanation,) = api.explain(SUMS, "Wrong", job=api.Job(ONE)).explanations
    assert explanation.obligation.id == "Sums!Wrong/goal" and explanation.counterexample is not None


def test_infer_returns_a_proof_or_a_violation() -> None:
    found = api.infer(SUMS, "Behind", job=api.Job(ONE))
    attempt = found.answers["Behind"].attempt
    assert found.holds and attempt is not None and attempt.proof is not None
    assert api.check(
        api.ModuleText("SumsInductive.tla", attempt.proof), job=api.Job(ONE, texts=[SUMS])
    ).proved
    false = api.infer(SUMS, "Level", job=api.Job(ONE))
    assert not false.holds and false.answers["Level"].violation is not None


def claims_success(result: object) -> bool:
    return bool(getattr(result, "proved", False) or getattr(result, "holds", False))


CALLS: dict[str, Callable[[Any, api.Job], Any]] = {
    "check": lambda module, job: api.check(module, "Small", job=job),
    "infer": lambda module, job: api.infer(module, "Behind", job=job),
    "prove": lambda module, job: api.prove(module, "Even", job=job),
    "explain": lambda module, job: api.explain(module, "Wrong", job=job),
}


@pytest.mark.parametrize("call", CALLS)
def test_a_cancelled_call_proves_nothing(call: str) -> None:
    token = api.Cancellation()
    result = CALLS[call](SUMS, api.Job(ONE, on_progress=lambda _: token.cancel(), token=token))
    assert result.interrupted and not claims_success(result)


@pytest.mark.parametrize("call", CALLS)
@pytest.mark.parametrize("module", ["Absent.tla", api.ModuleText("Sums.tla", TEXT.replace("n + n\n", "m\n"))])
def test_an_unreadable_module_gives_diagnostics(call: str, module: str | api.ModuleText) -> None:
    result = CALLS[call](module, api.Job(ONE))
    assert any(d.severity == "error" for d in result.diagnostics) and not claims_success(result)
