"""``verify all`` and ``check`` are read without typer where that is plain: then as typer reads them."""

import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
import typer
from hypothesis import given, settings
from hypothesis import strategies as st

from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.flags import RunFlags
from tlaverify.frontends.cli.main import build_app
from tlaverify.frontends.cli.quick import read_flags

pytestmark = pytest.mark.mostly_slow(6)

VALUES = st.sampled_from(["4", "0.5", "5%", "a and b", "DIR", "z3,cvc5", "json", "x.html", "-3", "", "a=b"])
PLAIN = st.sampled_from([
    "A.tla", "M!T!<1>2", "--json", "-q", "--quiet", "--no-color", "-x", "--fail-fast", "--no-cache",
    "--require-confirmed",
])  # fmt: skip
WITH_VALUE = st.sampled_from([
    "-k", "-I", "-j", "--jobs", "--budget", "--query-timeout", "--memory", "--seed", "--solver",
    "--encoding",
    "--cache-dir", "--recheck", "--cluster", "--output-format", "--report",
])  # fmt: skip
ODD = st.sampled_from(["--", "-qx", "-j4", "--job", "--help", "--nope", "-"])
WORDS = st.lists(st.one_of(
    PLAIN.map(lambda w: [w]), st.tuples(WITH_VALUE, VALUES).map(list),
    st.tuples(WITH_VALUE, VALUES).map(lambda pair: ["=".join(pair)]), ODD.map(lambda w: [w]),
), max_size=5).map(lambda parts: [word for part in parts for word in part])  # fmt: skip


def meaning(parsed: tuple[tuple[str, ...], RunFlags] | None) -> Any:
    """What a command makes of selectors and flags."""
    try:
        return parsed and (parsed[0], parsed[1].keywords, parsed[1].settings(), [*(parsed[1].reports or ())])
    except UsageProblem as problem:
        return [d.message for d in problem.diagnostics]


def by_typer(words: list[str]) -> tuple[tuple[str, ...], RunFlags] | None:
    """What typer makes of them; None for an error."""
    command: Any = typer.main.get_command(build_app("all"))
    usage_error: Any = typer.BadParameter.__bases__[0]
    try:
        parsed = command.commands["all"].make_context("all", list(words)).params
    except typer.Exit, usage_error:
        return None
    selectors = tuple(parsed.pop("selectors") or ())
    return selectors, RunFlags(**parsed)


@pytest.mark.slow
@given(WORDS)
@settings(max_examples=300, deadline=None)
def test_what_is_read_quickly_is_what_typer_reads(words: list[str]) -> None:
    quick = read_flags(words, RunFlags)
    assert quick is None or meaning(quick) == meaning(by_typer(words))


def test_what_is_typed_every_day_is_read_quickly() -> None:
    for words in ([], ["specs"], ["-q", "M!T"], ["A.tla", "--jobs", "2", "--no-cache", "--report", "x.html"]):
        assert read_flags(words, RunFlags) is not None


@pytest.mark.parametrize("command", ["all", "check", "infer", "prove", "ledger check"])
def test_everyday_commands_do_not_import_typer(command: str, tmp_path: Path) -> None:
    words = [*command.split(), "Missing.tla", "--jobs", "1"]
    code = "import sys; from tlaverify.frontends.cli.start import run; "
    code += f"run({words}); sys.exit('typer' in sys.modules)"
    subprocess.run([sys.executable, "-c", code], cwd=tmp_path, capture_output=True, check=True)
