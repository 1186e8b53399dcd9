"""A guess never narrows an ASSUME, a verdict names every other guess, and the gate makes none (ADR 089)."""

import shlex
import shutil
from collections.abc import Callable
from pathlib import Path

import pytest

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(9)

DATA = Path(__file__).parent.parent / "data" / "assumed"
INTERSECTION = r"\A Q, R \in Quorum : Q \cap R # {}"

Verify = Callable[[str], tuple[int, str]]


@pytest.fixture
def verify(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Verify:
    """Runs a command in a copy of the data, and returns its exit code and its output as one line."""
    shutil.copytree(DATA, tmp_path, dirs_exist_ok=True)
    monkeypatch.chdir(tmp_path)

    def call(command: str) -> tuple[int, str]:
        code = run([*shlex.split(command), "-j", "1"])
        return code, " ".join("".join(capsys.readouterr()).split())

    return call


def edit(file: str, old: str, new: str) -> None:
    text = Path(file).read_text("utf-8")
    assert old in text
    Path(file).write_text(text.replace(old, new), "utf-8")


@pytest.mark.parametrize(
    ("module", "constants", "offer", "budget"),
    [
        ("Retry", "Retries = 0", "0 < Retries", 1),
        ("Drift", "Delta = -1", r"Delta \in Nat", 1),
        # A failing guess of IC3 takes the few seconds that the proof with the ASSUME gets by default.
        ("Ballot", "Node = {a, b}", INTERSECTION, 5),
        ("Slots", "Live = b Backup = b", "Live # Backup", 1),
        ("Owner", "Pid = {0, ", r"0 \notin Pid", 1),
    ],
)
def test_infer_refutes_with_constants_that_the_assumes_allow(
    module: str, constants: str, offer: str, budget: int, verify: Verify
) -> None:
    code, output = verify(f"infer {module}.tla --budget {budget}")
    assert code == 10
    assert constants in output and f"it is proved with ASSUME {offer}" in output


@pytest.mark.parametrize(
    ("module", "offer"), [("Retry", "0 < Retries"), ("Drift", r"Delta \in Nat"), ("Slots", "Live # Backup")]
)
def test_inductive_offers_the_assume(module: str, offer: str, verify: Verify) -> None:
    code, output = verify(f"inductive {module}.tla")
    assert code == 10
    assert f"add ASSUME {offer} if you intend it" in output


@pytest.mark.parametrize(
    "stated",
    [
        "Counts(n) == n \\in Nat\nASSUME Counts(Retries)",
        r"ASSUME Retries + 1 > 0",
        r"ASSUME Retries # 1",
        r"ASSUME \E k \in Nat : Retries = 3 * k",
        "INSTANCE Limits",
    ],
)
def test_the_wording_of_the_assume_does_not_matter(stated: str, verify: Verify) -> None:
    edit("Retry.tla", r"ASSUME Retries \in Nat", stated)
    code, output = verify("inductive Retry.tla")
    assert code != 0 and "add ASSUME 0 < Retries" in output


def test_an_order_passes_on_the_negative_numbers_of_a_type(tmp_path: Path) -> None:
    lines = ["EXTENDS Integers", "CONSTANTS Low, High", r"ASSUME Low \in Int /\ Low <= High", "VARIABLE x"]
    lines += [r"Spec == x = 0 /\ [][x' = x]_x", "Inv == x <= High"]
    (tmp_path / "M.tla").write_text("\n".join(["---- MODULE M ----", *lines, "===="]))
    (tmp_path / "M.cfg").write_text("SPECIFICATION Spec CONSTANTS Low = 1 High = 2 INVARIANT Inv")
    assert run(["inductive", str(tmp_path / "M.tla"), "--no-cache"]) == 10


@pytest.mark.slow
def test_a_type_with_a_label_is_not_narrowed_to_numbers(verify: Verify) -> None:
    edit("Retry.tla", r"Retries \in Nat", r'Retries \in Nat \cup {"unlimited"}')
    edit("Retry.tla", "tries <= Retries", r"Retries \in Nat")
    assert verify("inductive Retry.tla")[0] != 0


def test_a_switch_has_both_values_only_on_request(verify: Verify) -> None:
    edit("Drift.tla", r"Delta \in Int", r"Delta \in BOOLEAN")
    edit("Drift.tla", "bal + Delta", "IF Delta THEN bal + 1 ELSE bal - 1")
    edit("Drift.cfg", "Delta = 2", "Delta = TRUE")
    code, output = verify("infer Drift.tla")
    assert code == 0 and "with Delta = TRUE" in output
    code, output = verify(r"infer Drift.tla --assume 'Delta \in BOOLEAN'")
    assert code == 10 and "Delta = FALSE" in output


def test_a_set_with_an_assume_may_be_empty(verify: Verify) -> None:
    edit(
        "Mirrors.tla", "Naturals\nCONSTANT Mirror", "FiniteSets\nCONSTANT Mirror\nASSUME IsFiniteSet(Mirror)"
    )
    code, output = verify("infer Mirrors.tla")
    assert code == 10 and "ASSUME Mirror # {}" in output


@pytest.mark.parametrize("flags", ["", "--quiet", "--verbose", "--json"])
def test_the_verdict_names_a_guess(flags: str, verify: Verify) -> None:
    code, output = verify(f"infer Mirrors.tla {flags}")
    assert code == 0
    assert "proved for every nonempty Mirror" in output and "every size" not in output


@pytest.mark.parametrize("flags", ["--quiet", "--json"])
def test_the_verdict_of_a_table_names_a_guess(flags: str, verify: Verify) -> None:
    edit("Slots.tla", r"ASSUME Live \in Slot /\ Backup \in Slot", "")
    code, output = verify(f"inductive Slots.tla {flags}")
    assert code == 0
    assert "inductive for all constants with Live # Backup" in output and "every size" not in output


def test_what_follows_from_the_assumes_is_no_guess(verify: Verify) -> None:
    edit("Retry.tla", r"Retries \in Nat", r"Retries \in Nat \ {0}")
    code, output = verify("infer Retry.tla --quiet")
    assert code == 0 and "proved for every size" in output


def test_majorities_intersect(verify: Verify) -> None:
    edit("Ballot.tla", ">=", ">")
    assert verify("infer Ballot.tla")[0] == 0


def test_a_null_value_stays_outside_a_set_without_a_type(verify: Verify) -> None:
    edit("Owner.tla", r"Pid \subseteq Nat", "Pid # {}")
    edit("Owner.cfg", "{1, 2}", '{"p", "q"}')
    edit("Owner.tla", "= 0", '= "none"')
    edit("Owner.tla", "{0}", '{"none"}')
    code, output = verify("infer Owner.tla --quiet")
    assert code == 0 and r'with "none" \notin Pid' in output


@pytest.mark.slow
def test_the_gate_guesses_no_deleted_assume(verify: Verify, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir("gate")
    assert verify("ledger update")[0] == 0
    edit("Retry.tla", "ASSUME Retries > 0\n", "")
    assert verify("ledger check")[0] in (10, 13)
    edit("Retry.tla", "ASSUME Retries \\in Nat\n", "")
    assert verify("inductive Retry.tla --invariant Inv --set Retries=3")[0] == 0
    code, output = verify("ledger check")
    assert code != 0 and "the gate guesses nothing" in output


def test_a_violation_with_the_constants_of_the_model_is_shown_once(verify: Verify) -> None:
    code, output = verify("infer Counters.tla")
    assert code == 10
    assert output.count("initial state") == 1 and "other constants" not in output


COUNTER = ["CONSTANT N", "VARIABLE v", "ASSUME N > 0", "Init == v = 0", "Next == v' = v + N"]


@pytest.mark.parametrize(
    "lines",
    [
        ["Used == INSTANCE Counter WITH N <- 1, v <- x", "Unused == INSTANCE Counter WITH N <- J, v <- x"],
        ["---- MODULE Inner ----", "CONSTANT N", "ASSUME N > 0", "====", "INSTANCE Inner WITH N <- J"],
    ],
    ids=["second-instance", "nested-module"],
)
def test_an_instance_that_the_steps_do_not_use_narrows_nothing(lines: list[str], tmp_path: Path) -> None:
    init, step = ("Used!Init", "Used!Next") if lines[0].startswith("Used") else ("x = 0", "x' = x")
    own = ["CONSTANT J", "VARIABLE x", r"ASSUME J \in Nat", *lines, f"Init == {init}"]
    own += [rf"Next == {step} \/ x' = J - 1", r"Inv == x \in Nat"]
    for name, body in (("Counter", COUNTER), ("M", own)):
        text = "\n".join([f"---- MODULE {name} ----", "EXTENDS Integers", *body, "===="])
        (tmp_path / f"{name}.tla").write_text(text)
    (tmp_path / "M.cfg").write_text("INIT Init NEXT Next CONSTANT J = 2 INVARIANT Inv")
    assert run(["inductive", str(tmp_path / "M.tla"), "--no-cache"]) == 10


USE_COUNTER = "INSTANCE Counter WITH N <- J, v <- x"
ONE = "INSTANCE Counter WITH N <- 1, v <- x"
NESTED = ["---- MODULE Inner ----", "CONSTANT N", "ASSUME N > 0", "====", "INSTANCE Inner WITH N <- J"]


@pytest.mark.parametrize(
    ("helper", "lines", "code"),
    [
        ([], [f"C == {USE_COUNTER}", "Init == C!Init", "Next == C!Next"], 0),
        ([], [f"C == {USE_COUNTER}", r"Init == x = 0 \/ C!Init", r"Next == x' = x \/ C!Next"], 10),
        ([], [f"C == {USE_COUNTER}", "Init == C!Init", r"Next == C!Next /\ x' >= x"], 10),
        ([f"LOCAL {USE_COUNTER}"], ["INSTANCE Helper", ONE], 10),
        ([f"LOCAL {USE_COUNTER}"], ["INSTANCE Helper", ONE, f"Q == {ONE}"], 10),
        (
            [f"LOCAL {USE_COUNTER}"],
            ["INSTANCE Helper", f"C == {ONE}", "Init == C!Init", "Next == C!Next"],
            10,
        ),
        (
            [*NESTED, "Init == x = 0", "Next == x' = x"],
            ["H == INSTANCE Helper", "Init == H!Init", "Next == H!Next"],
            10,
        ),
    ],
    ids=[
        "the-specification",
        "only-mentioned",
        "only-a-conjunct",
        "two-unnamed",
        "merged-copy",
        "named-and-local",
        "nested-in-named",
    ],
)
def test_only_the_instance_that_is_the_specification_may_narrow(
    helper: list[str], lines: list[str], code: int, tmp_path: Path
) -> None:
    declared = ["CONSTANT J", "VARIABLE x"]
    own = [*declared, r"ASSUME J \in Nat", *lines, r"Inv == x \in Nat /\ J > 0"]
    for name, body in (("Counter", COUNTER), ("Helper", declared + helper), ("M", own)):
        text = "\n".join([f"---- MODULE {name} ----", "EXTENDS Integers", *body, "===="])
        (tmp_path / f"{name}.tla").write_text(text)
    (tmp_path / "M.cfg").write_text("INIT Init NEXT Next CONSTANT J = 2 INVARIANT Inv")
    assert run(["inductive", str(tmp_path / "M.tla"), "--no-cache"]) == code


def test_an_extended_module_is_not_taken_for_its_instance(tmp_path: Path) -> None:
    helper = ["EXTENDS Integers", "CONSTANT J", "VARIABLE v", "LOCAL INSTANCE Counter WITH N <- J"]
    own = ["EXTENDS Counter", "CONSTANT J", r"ASSUME J \in Nat", "INSTANCE Helper", "Inv == J > 0"]
    for name, body in (("Counter", ["EXTENDS Integers", *COUNTER]), ("Helper", helper), ("M", own)):
        (tmp_path / f"{name}.tla").write_text("\n".join([f"---- MODULE {name} ----", *body, "===="]))
    (tmp_path / "M.cfg").write_text("INIT Init NEXT Next CONSTANT J = 2 N = 1 INVARIANT Inv")
    assert run(["inductive", str(tmp_path / "M.tla"), "--no-cache"]) == 10


def test_a_type_from_an_unused_instance_narrows_no_order(tmp_path: Path) -> None:
    own = ["CONSTANTS J, H", "VARIABLE x", "ASSUME J <= H", "C == INSTANCE Typed WITH K <- J"]
    own += ["Init == x = 0", "Next == x' = x", r"Inv == x = 0 /\ J >= 0"]
    for name, body in (("Typed", ["CONSTANT K", r"ASSUME K \in Nat"]), ("M", own)):
        text = "\n".join([f"---- MODULE {name} ----", "EXTENDS Integers", *body, "===="])
        (tmp_path / f"{name}.tla").write_text(text)
    (tmp_path / "M.cfg").write_text("INIT Init NEXT Next CONSTANT J = 2 H = 3 INVARIANT Inv")
    assert run(["inductive", str(tmp_path / "M.tla"), "--no-cache"]) == 10
