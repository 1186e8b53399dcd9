"""A theorem is proved only if all that it rests on is: what the installed command says of any other."""

import json
import os
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

Verify = Callable[..., "subprocess.CompletedProcess[str]"]

BASE = """\
---- MODULE Base ----
LEMMA Bad == 1 = 2 OBVIOUS
====
"""

SHORT = "---- MODULE Main ----\nI == INSTANCE Base\nTHEOREM T == {}\n====\n"


@pytest.fixture
def verify(loaded: str, tmp_path: Path) -> Verify:
    """``verify`` in a folder with Base, and with a cache of its own."""
    (tmp_path / "Base.tla").write_text(BASE, encoding="utf-8")
    kept = {k: v for k, v in os.environ.items() if not k.startswith("TLAVERIFY_")}
    environment = {
        **kept, "XDG_CACHE_HOME": str(tmp_path / "cache"), "TLAVERIFY_JOBS": "1",
        "TLAVERIFY_BUDGET": "0.05",
    }  # fmt: skip

    def run(*arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [loaded, *arguments], cwd=tmp_path, env=environment, capture_output=True,
            text=True, timeout=120, check=False, stdin=subprocess.DEVNULL,
        )  # fmt: skip

    return run


def theorems(done: subprocess.CompletedProcess[str]) -> dict[str, dict[str, Any]]:
    return {t["name"]: t for m in json.loads(done.stdout)["modules"] for t in m["theorems"]}


def test_the_same_in_every_form(verify: Verify, tmp_path: Path) -> None:
    (tmp_path / "Main.tla").write_text(SHORT.format("3 = 4 BY I!Bad"), encoding="utf-8")
    reports = [f"report.{end}" for end in ("html", "xml", "sarif", "json", "jsonl", "md")]
    done = verify("all", "Main.tla", *(w for name in reports for w in ("--report", name)))
    assert done.returncode == 11, "nothing that was selected fails"
    said = "T is proved if I!Bad holds, which is refuted"
    assert "conditional THEOREM T" in done.stdout
    assert said in done.stdout and "0 of 1 theorem" in done.stdout
    for name in reports:
        text = (tmp_path / name).read_text(encoding="utf-8")
        assert "conditional" in text and "I!Bad" in text and "refuted" in text, name
    assert "<failure" in (tmp_path / "report.xml").read_text(encoding="utf-8")
    again = verify("all", "Main.tla", "--output-format", "github")
    assert any(
        line.startswith("::error file=Main.tla") and said in line for line in again.stdout.splitlines()
    )


@pytest.mark.slow
def test_a_check_proves_what_it_cites_whatever_the_cache_has(verify: Verify, tmp_path: Path) -> None:
    rest = "LEMMA Bad == 1 = 2 OBVIOUS\nTHEOREM T == {} BY L"
    text = f"---- MODULE M ----\nLEMMA L == {{}} OBVIOUS\n{rest}\n====\n"

    def write(lemma: str, theorem: str) -> None:
        (tmp_path / "M.tla").write_text(text.format(lemma, theorem), encoding="utf-8")

    def check(*flags: str) -> tuple[int, str, list[str]]:
        done = verify("check", "M!T", "--json", *flags)
        (theorem,) = theorems(done).values()
        return done.returncode, theorem["verdict"], [fact["state"] for fact in theorem["open"]]

    write("1 = 1", "1 = 1")
    assert check() == (0, "proved", [])
    assert verify("all", "M.tla").returncode == 10, "Bad fails, so that the module's result is not kept whole"
    assert check() == (0, "proved", [])
    assert check("--no-cache") == (0, "proved", [])
    write("1 = 1", "2 = 2")
    assert check() == (0, "proved", []), "the lemma is the same"
    write("1 = 3", "1 = 3")
    assert check() == (11, "conditional", ["refuted"]), "this lemma was never proved"
    assert verify("check", "M!L").returncode == 10
    assert check() == (11, "conditional", ["refuted"])


def test_a_cached_module_does_not_keep_the_state_of_another_ones_lemma(
    verify: Verify, tmp_path: Path
) -> None:
    lemma = "---- MODULE Lemma ----\nLEMMA L == 1 = 1 {}\n====\n"
    user = "---- MODULE User ----\nI == INSTANCE Lemma\nTHEOREM T == 1 = 1 BY I!L\n====\n"
    (tmp_path / "Lemma.tla").write_text(lemma.format("OBVIOUS"), encoding="utf-8")
    (tmp_path / "User.tla").write_text(user, encoding="utf-8")
    assert verify("all", "User.tla").returncode == 0
    assert verify("all", "User.tla").returncode == 0
    (tmp_path / "Lemma.tla").write_text(lemma.format("OMITTED"), encoding="utf-8")
    done = verify("all", "User.tla")
    assert done.returncode == 11 and "if I!L holds, which is omitted" in done.stdout


def test_the_failure_of_a_cited_lemma_is_shown_and_counted(verify: Verify, tmp_path: Path) -> None:
    (tmp_path / "Main.tla").write_text(SHORT.format("3 = 4 BY I!Bad"), encoding="utf-8")
    for _ in ("cold", "from the cache"):
        done = verify("check", "Main!T")
        assert "1 = 2 does not follow" in done.stdout and "Base.tla:2" in done.stdout
        assert "; cited: 0 of 1 theorem and 0 of 1 obligation proved (1 refuted)" in done.stdout


def test_modules_of_one_name_share_the_rounds_and_keep_their_results(verify: Verify, tmp_path: Path) -> None:
    for folder, claim in (("a", "1 = 2"), ("b", "1 # 2")):
        (tmp_path / folder).mkdir()
        (tmp_path / folder / "Base.tla").write_text(BASE.replace("1 = 2", claim), encoding="utf-8")
    done = verify("check", "a/Base.tla", "b/Base.tla", "--json")
    verdicts = {m["path"]: m["theorems"][0]["verdict"] for m in json.loads(done.stdout)["modules"]}
    assert verdicts == {"a/Base.tla": "refuted", "b/Base.tla": "proved"}
    shown = verify("check", "a/Base.tla", "b/Base.tla").stdout
    assert shown.index("refuted  LEMMA Bad") < shown.index("proved   LEMMA Bad")
