"""An assumption from a TLC model hides no behaviour, and a verdict names the fixed sizes (ADR 089)."""

from pathlib import Path

import pytest

from tlaverify import api
from tlaverify.frontends.cli.start import run
from tlaverify.language.semantics.load import load_module
from tlaverify.models.modelcheck.specifications import default_system
from tlaverify.models.states.constants.sizes import list_fixed_sizes

pytestmark = pytest.mark.mostly_slow(5)

DATA = Path(__file__).parent.parent / "data"
ROLES = 'Roles == [u \\in User |-> IF u = 1 THEN "reader" ELSE "writer"]'


def write(folder: Path, declarations: str, step: str = "UNCHANGED ok", constants: str = "") -> Path:
    body = f"{declarations}\nVARIABLE ok\nInit == ok = TRUE\nNext == {step}\nInv == ok = TRUE"
    (folder / "M.tla").write_text(
        f"---- MODULE M ----\nEXTENDS Naturals, FiniteSets\n{body}\n====\n", "utf-8"
    )
    (folder / "M.cfg").write_text(f"INIT Init NEXT Next INVARIANT Inv CONSTANTS {constants}", "utf-8")
    return folder / "M.tla"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("module", "offer"),
    [
        ("Batch", "Jobs \\in SUBSET (1..8)"),
        ("Door", "Users \\subseteq Admins"),
        ("Audit", 'Role \\in [User -> {"reader", "writer"}]'),
        ("Cast", "Leader \\notin Faulty"),
    ],
)
def test_infer_only_offers_it(module: str, offer: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["infer", str(next(DATA.glob(f"unsound/*/{module}.tla"))), "-j", "1"]) == 10
    assert f"ASSUME {offer}" in "".join(capsys.readouterr())


@pytest.mark.parametrize(
    ("declarations", "step", "constants", "offer"),
    [
        ("CONSTANT Wait", "ok' = IF Wait = 0 THEN FALSE ELSE ok", "Wait = 2", "0 < Wait"),
        ("CONSTANTS S, A, B", "A \\in S /\\ A = B /\\ ok' = FALSE", "S = {a, b} A = a B = b", "A # B"),
        ("CONSTANTS R, W", "\\E r \\in R : r \\in W /\\ ok' = FALSE", "R = {a} W = {b}", "R \\cap W = {}"),
        ("CONSTANTS L, F\nIsBad(n) == n \\in F", "IsBad(L) /\\ ok' = FALSE", "L = a F = {b}", "L \\notin F"),
        (
            f"CONSTANTS User, Role\n{ROLES}",
            '\\E u \\in User : ok\' = IF Role[u] = "reader" THEN ok '
            'ELSE IF Role[u] = "writer" THEN ok ELSE FALSE',
            "User = {1, 2} Role <- Roles",
            "Role \\in",
        ),
    ],
)
def test_no_guard_becomes_constant(
    declarations: str, step: str, constants: str, offer: str, tmp_path: Path
) -> None:
    result = api.inductive(write(tmp_path, declarations, step, constants))
    assert not result.holds
    assert any(f"ASSUME {offer}" in diagnostic.message for diagnostic in result.diagnostics)


def test_a_null_value_stays_outside_its_set(tmp_path: Path) -> None:
    step = "\\E v \\in Value : ok' = IF v = Null THEN FALSE ELSE ok"
    assert api.inductive(write(tmp_path, "CONSTANTS Value, Null", step, "Value = {a} Null = Null")).holds


@pytest.mark.parametrize(
    ("assumption", "is_fixed"),
    [
        *(
            (a, True)
            for a in ("N \\in 1..4", "5 > N + 1", "N = 2 \\/ N = 3", "~(N > 4)", "Cardinality(S) = 3")
        ),
        *((a, True) for a in ('S = {"a", "b"}', "S \\subseteq 0..9", "\\A s \\in S : s < 9", "S = {N, K}")),
        *((a, False) for a in ("N > 3 * K", "N \\in Nat \\ {0}", "S # {}", 'K \\in {"x", "y"}', "N % 2 = 1")),
        *((a, False) for a in ("S \\subseteq 1..N", "K \\in BOOLEAN", "S \\cap K = {}", "N = 0 \\/ N > 5")),
    ],
)
def test_fixed_sizes(assumption: str, is_fixed: bool, tmp_path: Path) -> None:
    system = default_system(load_module(write(tmp_path, f"CONSTANTS N, K, S\nASSUME {assumption}")).main)
    assert bool(list_fixed_sizes(system, system.assumed)) == is_fixed


@pytest.mark.parametrize(
    ("command", "code", "words"),
    [
        ("inductive start/Tank.tla -p IndInv", 10, "level = 12"),
        ("inductive words/PairOfTwo.tla -p IndInv", 0, "inductive for N = 2"),
        ("inductive words/Pair.tla -p IndInv --assume ConstInit", 0, "inductive for N = 2"),
        ("check sum/Stake.tla", 0, "proved"),
        pytest.param("inductive sum/Bank.tla -p Inv", 0, "the fixed Account", marks=pytest.mark.slow),
    ],
)
def test_written_for_apalache(
    command: str, code: int, words: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(DATA / "apalache")
    assert run([*command.split(), "-j", "1"]) == code
    output = capsys.readouterr().out
    assert words in output and "every size" not in output


@pytest.mark.parametrize(("init", "code"), [("Init == level = 2", 0), ("Start == level = 2", 11)])
def test_the_candidate_is_no_initial_predicate(init: str, code: int, tmp_path: Path) -> None:
    for file in (DATA / "apalache/start").iterdir():
        (tmp_path / file.name).write_text(
            file.read_text("utf-8").replace("Init == level = 12", init), "utf-8"
        )
    assert api.inductive(tmp_path / "Tank.tla").exit_code == code
