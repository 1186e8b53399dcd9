"""The gate and ``verify repair`` find every model of a repository, and follow only credible renamings."""

import json
from pathlib import Path

import pytest

from tlaverify import api
from tlaverify.frontends.cli.start import run
from tlaverify.induction.table.written.target import find_lost_property

pytestmark = pytest.mark.slow

SPEC = r"""---- MODULE C ----
EXTENDS Integers
CONSTANT N
VARIABLE x
Init == x = 0
Next == (x < N /\ x' = x + 1) \/ x' = 0
Spec == Init /\ [][Next]_x
TypeOK == x \in Nat
Bounded == x <= N
Small == x < 2
====
"""
PROOF = r"""---- MODULE P ----
EXTENDS C, TLAPS
ASSUME NPos == N \in Nat
Inv == x \in Nat /\ x <= N
THEOREM Safety == Spec => []Bounded
<1>1. Init => Inv BY NPos DEF Init, Inv
<1>2. Inv /\ [Next]_x => Inv' BY NPos DEF Inv, Next
<1>3. Inv => Bounded BY DEF Inv, Bounded
<1>4. QED BY <1>1, <1>2, <1>3, PTL DEF Spec
====
"""
MODEL = "SPECIFICATION Spec\nCONSTANT N = 3\nCHECK_DEADLOCK FALSE\nINVARIANT {}\n"


def write(name: str, text: str) -> None:
    Path(name).parent.mkdir(exist_ok=True)
    Path(name).write_text(text, encoding="utf-8")


def read(name: str) -> str:
    return Path(name).read_text(encoding="utf-8")


@pytest.fixture(autouse=True)
def repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    write("tlaverify.toml", 'paths = ["."]\nledgers = "ledgers"\njobs = 1\n')
    write("C.tla", SPEC)
    write("P.tla", PROOF)
    write("C.cfg", MODEL.format("Bounded"))


@pytest.mark.parametrize("name", ["CSmall.cfg", "tiny.cfg", "models/C.cfg"])
def test_a_false_model_fails_the_gate_however_it_is_selected(
    name: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(["ledger", "update"]) == 0
    write(name, MODEL.format("Small"))
    for paths in ((), ("C.tla", "P.tla")):
        capsys.readouterr()
        assert run(["ledger", "check", *paths]) == 10
        assert "the property Small is false" in capsys.readouterr().out
    assert run(["repair", "P.tla"]) == 10


def test_a_deleted_model_is_noticed_with_its_module() -> None:
    assert run(["ledger", "update"]) == 0
    Path("C.cfg").unlink()
    assert run(["ledger", "check", "C.tla", "P.tla"]) == 13


def test_a_model_without_a_module_is_reported() -> None:
    assert run(["ledger", "update"]) == 0
    Path("far").mkdir()
    write("far/away/Other.cfg", MODEL.format("Small"))
    assert run(["ledger", "check"]) != 0


def test_a_covered_model_without_initial_state_does_not_pass() -> None:
    write("C.tla", SPEC.replace("x = 0\n", "x = 0 /\\ N > 5\n", 1))
    run(["ledger", "update"])
    assert run(["ledger", "check"]) == 11


@pytest.mark.parametrize(
    ("spec", "proof"),
    [
        (SPEC.replace("Bounded == x <= N\n", ""), PROOF),
        (
            SPEC.replace("CONSTANT N", "CONSTANT N, Workers"),
            PROOF.replace("Inv ==", "ASSUME Start > 9\nInv =="),
        ),
        (
            SPEC,
            PROOF.replace("THEOREM", "LEMMA L == Inv => Positive BY DEF Inv, Positive\nTHEOREM").replace(
                "BY DEF Inv, Bounded", "BY L DEF Inv, Bounded"
            ),
        ),
        (SPEC, PROOF.replace("THEOREM", "Later == x \\in Nat /\\ typo = 2\nTHEOREM")),
    ],
    ids=["property", "constant", "lemma", "unused definition"],
)
def test_a_name_that_is_gone_is_not_replaced_by_an_unrelated_one(spec: str, proof: str) -> None:
    write("C.tla", spec)
    write("P.tla", proof)
    write("C.cfg", MODEL.format("TypeOK").replace("N = 3", "N = 3 Workers = 2"))
    assert run(["repair", "--write"]) != 0
    assert read("P.tla") == proof


def test_an_invariant_that_a_model_in_another_folder_checks_is_not_weakened() -> None:
    Path("tlaverify.toml").unlink()
    write("P.tla", proof := PROOF.replace("x <= N\n", "x <= N /\\ x <= 2\n"))
    write("models/MC.tla", "---- MODULE MC ----\nEXTENDS P\n====\n")
    write("models/MC.cfg", MODEL.format("Inv"))
    assert run(["repair", "P.tla", "--write", "--jobs", "1"]) == 10
    assert read("P.tla") == proof


def test_writing_one_proof_keeps_the_others() -> None:
    write("C.cfg", MODEL.format("TypeOK Bounded"))
    assert run(["infer", "C.tla", "--write"]) == 0
    assert run(["infer", "C.tla", "--property", "TypeOK", "--write", "CProof.tla"]) == 0
    assert "THEOREM BoundedHolds" in read("CProof.tla")


def test_a_cited_lemma_that_a_person_adds_to_a_generated_module_is_not_auxiliary() -> None:
    Path("P.tla").unlink()
    assert run(["infer", "C.tla", "--write"]) == 0
    own = "LEMMA Mine == 1 + 1 = 2 OBVIOUS\nTHEOREM Other == 2 > 1 BY Mine\nTHEOREM BoundedHolds"
    write("CProof.tla", read("CProof.tla").replace("THEOREM BoundedHolds", own))
    assert run(["ledger", "update"]) == 0
    write("CProof.tla", read("CProof.tla").replace("1 + 1 = 2", "TRUE"))
    assert run(["ledger", "check"]) == 13


def read_roles() -> dict[str, str]:
    assert run(["ledger", "update"]) == 0
    (ledger,) = Path().rglob("CProof.json")
    return {
        line["theorem"].partition("!")[2]: line.get("role", "")
        for line in json.loads(read(str(ledger)))["theorems"]
    }


def test_only_the_digests_make_a_theorem_generated() -> None:
    Path("P.tla").unlink()
    assert run(["infer", "C.tla", "--write"]) == 0
    written = read("CProof.tla")
    assert read_roles() == {"Initially": "auxiliary", "Inductive": "auxiliary", "BoundedHolds": "generated"}
    edited = written.replace("Initially ==", "Initially == (* mine *)")
    write(
        "CProof.tla",
        edited.replace("\\* Generated by", "\\* Generated theorems: Initially\n\\* Generated by"),
    )
    assert read_roles() == {"Initially": "", "Inductive": "auxiliary", "BoundedHolds": "generated"}
    write("CProof.tla", written.partition("\\* verify rewrites")[0])
    assert set(read_roles().values()) == {""}


@pytest.mark.parametrize("command", ["infer", "inductive"])
def test_lemmas_stay_auxiliary_if_the_theorem_of_their_property_is_edited(command: str) -> None:
    Path("P.tla").unlink()
    lemma = ["--lemma", "Extra == TRUE"] if command == "inductive" else []
    words = [command, "C.tla", *lemma, "--write", "CProof.tla"]
    assert run(words) == 0
    before = read_roles()
    write("CProof.tla", read("CProof.tla").replace("[]Bounded\n", "[]Bounded \\* reviewed\n"))
    assert read_roles() == {**before, "BoundedHolds": ""}
    assert run(words) == 0
    assert "reviewed" in read("CProof.tla")


def test_a_check_does_not_become_a_lemma_if_an_edited_check_cites_it() -> None:
    Path("P.tla").unlink()
    write("C.cfg", MODEL.format("TypeOK Bounded"))
    assert run(["infer", "C.tla", "--write"]) == 0
    before, last = read("CProof.tla").rsplit("THEOREM", 1)
    (earlier,) = (name for name in ("TypeOKHolds", "BoundedHolds") if name in before)
    write("CProof.tla", f"{before}THEOREM{last.replace(', PTL', f', {earlier}, PTL', 1)}")
    roles = read_roles()
    assert roles[earlier] == "generated" and "" in roles.values()


def test_a_property_is_not_lost_after_its_proof_was_edited() -> None:
    write("C.cfg", MODEL.format("TypeOK Bounded"))
    assert run(["infer", "C.tla", "--write"]) == 0
    edited = read("CProof.tla").replace("[]Bounded\n", "[]Bounded\n\\* Reviewed.\n")
    assert "Reviewed" in edited
    assert find_lost_property(edited, edited.replace("[]Bounded", "[]TRUE"), None) == "Spec => []Bounded"


def test_a_skipped_model_and_the_file_of_another_tool_block_nothing() -> None:
    write("C_witness.cfg", MODEL.format("Small"))
    write("setup.cfg", "[metadata]\nname = counter\n")
    write("tlaverify.toml", read("tlaverify.toml") + 'skip_models = ["C_witness.cfg"]\n')
    assert run(["ledger", "update"]) == 0
    assert run(["repair"]) == 0


def test_a_proof_module_does_not_hide_the_only_specification() -> None:
    Path("P.tla").unlink()
    Path("C.cfg").rename("small.cfg")
    assert run(["infer", ".", "--write"]) == 0
    assert run(["ledger", "update"]) == 0
    assert run(["ledger", "check"]) == 0


def test_the_api_protects_an_invariant_that_a_distant_module_checks() -> None:
    write("P.tla", proof := PROOF.replace("x <= N\n", "x <= N /\\ x <= 2\n"))
    Path("far").mkdir()
    write("far/away/MC.tla", "---- MODULE MC ----\nEXTENDS P\n====\n")
    write("far/away/MC.cfg", MODEL.format("Inv"))
    result = api.repair(Path("P.tla"), others=[Path("far/away/MC.tla")])
    assert result.violations and result.after == proof
