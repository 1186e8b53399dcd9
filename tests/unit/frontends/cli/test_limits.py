"""The limits of docs/limits.md: input at a limit is checked, and input past it is refused by name."""

import os
import re
import subprocess
from pathlib import Path

import pytest

from tlaverify.language.semantics import depth
from tlaverify.language.syntax import chains, limits

pytestmark = pytest.mark.mostly_slow(3)


@pytest.fixture
def check(loaded, tmp_path):
    def run(body, constants="", extends="Naturals, Json"):
        head = f"---- MODULE M ----\nEXTENDS {extends}\nVARIABLE x\nInit == x = 0\nNext == x' = 1 - x"
        (tmp_path / "M.tla").write_text(f"{head}\n{body}\n====\n")
        (tmp_path / "M.cfg").write_text(f"INIT Init NEXT Next INVARIANT Inv\n{constants}")
        command = [loaded, "check", "M.tla", "--no-cache", "-j1"]
        kept = {k: v for k, v in os.environ.items() if not k.startswith("TLAVERIFY_")}
        done = subprocess.run(command, cwd=tmp_path, env=kept, capture_output=True, text=True, check=False)
        return done.returncode, done.stdout + done.stderr

    return run


def chain(length, first="0"):
    return "\n".join(
        [f"D0 == {first}", *(f"D{n + 1} == D{n} + 1" for n in range(length)), f"Inv == x < D{length}"]
    )


@pytest.mark.slow
@pytest.mark.parametrize("first", ["0", "x"])
def test_a_long_chain_of_definitions_is_explored(check, first):
    code, said = check(chain(1990, first))
    assert code == 0, said


PAST = {
    "chain": (chain(2100), "", "more than 4000 levels deep"),
    "LET": ("Inv == LET " + "\n".join(f"  a{n} == 1" for n in range(501)) + " IN TRUE", "", "more than 500"),
    "constant": ("CONSTANT N\nInv == x < N", "CONSTANT N = " + "9" * 5000, "more than 4000 digits"),
    "nested sets": ("CONSTANT N\nInv == N = N", "CONSTANT N = " + "{" * 50_000, "more than 300 levels"),
    "hexadecimal": ("Inv == x < \\h" + "F" * 3500, "", "more than 4000 digits"),
}


@pytest.mark.parametrize("name", PAST)
def test_past_a_limit_the_refusal_names_it(check, name):
    body, constants, words = PAST[name]
    code, said = check(body, constants)
    assert code == 4
    assert words in said and said.count("error[") == 1
    assert re.search(r"--> M\.(tla|cfg):\d+", said)


def test_a_configuration_at_the_limits_is_read(check):
    constants = f"CONSTANTS N = {'9' * 4000} S = {'{' * 300}{'}' * 300}"
    code, said = check("CONSTANTS N, S\nInv == x < N /\\ S # {}", constants)
    assert code == 0, said


def test_a_long_chain_of_modules_is_refused(check, tmp_path):
    for n in range(202):
        (tmp_path / f"E{n}.tla").write_text(
            f"---- MODULE E{n} ----\nEXTENDS {f'E{n - 1}' if n else 'Naturals'}\n====\n"
        )
    code, said = check("Inv == TRUE", extends="E201")
    assert code == 4 and "more than 200 modules" in said


@pytest.mark.parametrize(
    ("text", "words"),
    [("9" * 5000, "more than 4000 digits"), ("[" * 200_000, "too deeply")],
    ids=["long", "deep"],
)
def test_a_log_past_a_limit_is_named(check, tmp_path, text, words):
    (tmp_path / "a.json").write_text(text)
    code, said = check('Inv == JsonDeserialize("a.json") = 1')
    assert code == 11
    assert "line 1 of a.json" in said and words in said


def test_the_page_states_each_limit():
    page = (Path(__file__).parents[4] / "docs/limits.md").read_text(encoding="utf-8")
    stated = sorted(int(n.replace(",", "")) for n in re.findall(r"\| ([\d,]+) \|$", page, re.MULTILINE))
    values = {
        name: v for m in (limits, chains, depth) for name, v in vars(m).items() if name.startswith("MAX_")
    }
    assert stated == sorted(values.values())
