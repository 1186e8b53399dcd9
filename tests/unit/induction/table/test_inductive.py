"""``verify inductive`` and ``api.inductive``: the table, its false twins, its formats and its cache."""

import json
import re
import shlex
import shutil
from collections.abc import Iterator
from itertools import count
from pathlib import Path
from typing import Any

import jsonschema
import pytest
from interrupts import call_at
from lxml import html

from tlaverify import api
from tlaverify.api.documents.inductive import inductive_document
from tlaverify.check.proofs.draft import ByProof
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.frontends.cli.start import run
from tlaverify.induction.graph.cells import CellKey, CellPlan
from tlaverify.induction.question.subject import Question
from tlaverify.induction.table import loop
from tlaverify.induction.table.open_table import OpenTable
from tlaverify.induction.table.options import InductiveOptions
from tlaverify.induction.table.run import check_candidate
from tlaverify.induction.table.tactics.order import Tactic
from tlaverify.kernel.structs import replace
from tlaverify.report.schemas import read_schema

pytestmark = pytest.mark.mostly_slow(17)

ROOT = Path(__file__).parents[4]
PAGE = ROOT / "docs" / "inductive.md"
FENCED = re.compile(r"```(\w*)\n(.*?)```", re.DOTALL)
LOCK = FENCED.findall(PAGE.read_text(encoding="utf-8"))[0][1]
HELD = r'Held == \A p \in Proc : pc[p] = "cs" => locked'
SCHEMA = read_schema("inductive")

COUNTERS = r"""---- MODULE Counters ----
EXTENDS Naturals
CONSTANT N
VARIABLES x, y, z
Init == x = 0 /\ y = 0 /\ z = 0
Next == \/ x < N /\ x' = x + 1 /\ UNCHANGED <<y, z>>
        \/ y < x /\ y' = y + 1 /\ UNCHANGED <<x, z>>
        \/ z' = y /\ UNCHANGED <<x, y>>
Spec == Init /\ [][Next]_<<x, y, z>>
TypeOK == x \in Nat /\ y \in Nat /\ z \in Nat
Top == x <= N
Middle == y <= x
Bottom == z <= x
Inv == TypeOK /\ Top /\ Middle /\ Bottom
====
"""
POWERS = r"""---- MODULE Powers ----
EXTENDS Naturals
VARIABLE x
RECURSIVE Power(_)
Power(n) == IF n = 0 THEN 1 ELSE 2 * Power(n - 1)
Next == x' \in Nat
Spec == x = 0 /\ [][Next]_x
THEOREM Large == \A n \in Nat : Power(n) > n OMITTED
====
"""
EVEN = r"""---- MODULE Even ----
EXTENDS Naturals
VARIABLE x
Step == 2
One == 1
Few == 0..9
Init == x = 0
Next == x < 6 /\ x' = x + Step
Odd == x < 6 /\ x' = x + 1
Spec == Init /\ [][Next]_x
OddSpec == Init /\ [][Odd]_x
TypeOK == x \in Nat
Inv == TypeOK /\ x \in {0, 2, 4, 6}
Small == x < 3
Undefined == CHOOSE n \in Few : n > 9
Grows == [][x' > x]_x
====
"""
NATURAL = ("--assume", r"N \in Nat")

Capture = pytest.CaptureFixture[str]


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.delenv("TLAVERIFY_CACHE", raising=False)  # CI switches the cache off
    Path("Lock.tla").write_text(LOCK, encoding="utf-8")
    Path("Counters.tla").write_text(COUNTERS, encoding="utf-8")


def asked(capsys: Capture, *words: str) -> dict[str, Any]:
    capsys.readouterr()
    code = run(["inductive", *words, "--jobs", "1", "--json"])
    found: dict[str, Any] = json.loads(capsys.readouterr().out)
    jsonschema.Draft202012Validator(SCHEMA).validate(found)
    assert found["exit"] == code
    assert (code == 0) == (found["result"] == "inductive")
    return found


def cells(found: dict[str, Any]) -> dict[tuple[str, str], Any]:
    return {(row["name"], cell["column"]): cell for row in found["conjuncts"] for cell in row["cells"]}


def open_cells(found: dict[str, Any]) -> dict[tuple[str, str], str]:
    return {key: cell["status"] for key, cell in cells(found).items() if cell["status"] != "proved"}


def edit(name: str, old: str, new: str) -> None:
    text = Path(name).read_text(encoding="utf-8")
    assert old in text
    Path(name).write_text(text.replace(old, new), encoding="utf-8")


def test_a_counterexample_satisfies_the_whole_candidate(capsys: Capture) -> None:
    alone = r'Alone == \A p \in Proc : pc[p] = "cs" => \E a, b, c \in Proc : a # b /\ b # c /\ a # c'
    found = asked(capsys, "Lock.tla", "--invariant", "Inv", "--lemma", alone)
    example = cells(found)["Mutex", "Enter"]["counterexample"]
    before, after = example["itf"]["states"]
    assert len(before["Proc"]["#set"]) == 3, "two processes suffice for Mutex, but not for Alone"
    (process,) = example["action"]["arguments"]
    assert [process, "idle"] in before["pc"]["#map"] and [process, "cs"] in after["pc"]["#map"]
    assert sorted(example["changed"]) == ["locked", "pc"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "broken"),
    [
        (r"~locked /\ ", "", ("Mutex", "Enter")),
        ("locked' = TRUE", "locked' = FALSE", ("Held", "Enter")),
        ('|-> "idle"]', '|-> "cs"]', ("Mutex", "Init")),
        ("_<<pc, locked>>", "_pc", ("Held", "stuttering")),
        (r"locked' = FALSE /\ ", "", ("TypeOK", "Exit")),
    ],
)
def test_false_twins_fail_although_the_cache_has_the_proof(
    capsys: Capture, old: str, new: str, broken: tuple[str, str]
) -> None:
    words = ("Lock.tla", "--invariant", "Inv", "--lemma", HELD, "--budget", "0.1")
    assert asked(capsys, *words)["exit"] == 0
    edit("Lock.tla", old, new)
    found = asked(capsys, *words, "--write")
    assert found["exit"] == 10 and open_cells(found)[broken] == "counterexample"
    assert found["proof"] is None and run(["check", found["written"], "--jobs", "1"]) in (10, 11)


def test_a_conjunct_that_rests_on_a_false_one_is_marked_too(capsys: Capture) -> None:
    found = asked(capsys, "Counters.tla", *NATURAL, "--invariant", "TypeOK", "--lemma", r"x = 0 /\ y = 0")
    assert open_cells(found) == {("Lemma1_1", "Next#1"): "counterexample"}
    traces = {row["name"]: row["trace"] for row in found["conjuncts"] if row["false"]}
    assert {name: len(trace["actions"]) for name, trace in traces.items()} == {"Lemma1_1": 1, "Lemma1_2": 2}
    assert traces["Lemma1_2"]["itf"]["states"][-1]["y"] == {"#bigint": "1"}


@pytest.mark.slow
def test_only_the_columns_that_depend_on_a_change_are_asked_again(capsys: Capture) -> None:
    words = ("Counters.tla", *NATURAL, "--invariant", "Inv")
    first = asked(capsys, *words)
    assert first["exit"] == 0 and asked(capsys, *words)["asked"] == 0
    edit("Counters.tla", "Middle == y <= x", "Middle == y < x + 1")
    assert asked(capsys, *words)["asked"] <= first["asked"]
    edit("Counters.tla", "x < N", "x + 1 <= N")
    assert 0 < asked(capsys, *words)["asked"] <= first["asked"] - 4  # Init, two actions and stuttering stay
    edit("Counters.tla", "Middle == y < x + 1", "Middle == y <= x + 1")
    assert open_cells(asked(capsys, *words)) == {("Bottom", "Next#3"): "counterexample"}


@pytest.mark.slow
def test_the_configuration_gives_the_invariants_and_the_assumptions(capsys: Capture) -> None:
    Path("Counters.cfg").write_text("SPECIFICATION Spec\nCONSTANT N = 2\nINVARIANTS TypeOK Top\n")
    found = asked(capsys, "Counters.tla", "--write")
    assert found["exit"] == 0 and found["invariants"] == ["TypeOK", "Top"]
    assert {a["name"] for a in found["assumptions"]} == {"Counters.cfg"}
    assert run([*shlex.split(found["next"][0]["command"])[1:], "--jobs", "1", "--no-cache"]) == 0
    assert asked(capsys, "Counters.tla", "--lemma", "x < 2")["conjuncts"][2]["false"]
    edit("Counters.cfg", "N = 2", "N = 1")
    assert "constants of Counters.cfg" in asked(capsys, "Counters.tla", "--lemma", "x < 2")["summary"]


def even(configuration: str) -> str:
    Path("Even.tla").write_text(EVEN, encoding="utf-8")
    Path("Even.cfg").write_text(f"{configuration}\nCHECK_DEADLOCK FALSE\n", encoding="utf-8")
    return "Even.tla"


@pytest.mark.parametrize(
    ("replacement", "code"),
    [
        ("Step <- One", 10),
        ("Step = 1", 10),
        ("Next <- Odd", 10),
        ("Spec <- OddSpec", 10),
        ("Inv <- Small", 10),
        ("TypeOK <- Small", 10),
        ("Step <- Undefined", 10),
        ("Spec = 1", 11),
        ("Nat <- Few", 0),
    ],
)
def test_a_model_with_replacements_is_explored(capsys: Capture, replacement: str, code: int) -> None:
    found = asked(capsys, even(f"SPECIFICATION Spec INVARIANT Inv CONSTANT {replacement}"))
    assert found["exit"] == code and not open_cells(found)
    assert found["replaced"] == replacement.split()[:1] and "Even.cfg replaces" in found["notes"][0]
    false = ["no undefined value"] if "Undefined" in replacement else ["Inv"]
    assert [one["name"] for one in found["false_in_model"]] == (false if code == 10 else [])
    assert [one["id"] for one in found["not_checked"]] == ["the model"] * (code == 11)


@pytest.mark.parametrize(
    ("arms", "code"),
    [
        ('Fast -> 1 [] Mode = "slow" -> 2', 0),
        ("Fast -> 1 [] OTHER -> 2", 0),
        ('Fast -> 1 [] Mode = "slow" -> 7', 10),
        ('Fast -> 1 [] Mode # "fast" -> 7', 10),
        ('Mode = "odd" -> 7 [] OTHER -> (CASE Fast -> 1 [] Mode = "slow" -> 2)', 0),
        ('Fast -> Weight("fast") [] OTHER -> 7', 10),
    ],
)
def test_the_mode_of_a_case_is_a_switch(capsys: Capture, arms: str, code: int) -> None:
    module = rf"""---- MODULE Modes ----
EXTENDS Naturals
CONSTANT Mode
VARIABLE x
Fast == Mode = "fast"
Weight(m) == CASE m = "fast" -> 1 [] m = "slow" -> 2
Init == x = 0
Next == x' = CASE {arms}
Inv == x \in 0..2
====
"""
    Path("Modes.tla").write_text(module, encoding="utf-8")
    Path("Modes.cfg").write_text('INIT Init NEXT Next CONSTANT Mode = "fast" INVARIANT Inv', encoding="utf-8")
    found = asked(capsys, "Modes.tla")
    assert found["exit"] == 0
    assert not code or found["judgement"]["switches"] == ['Mode = "fast"']
    assert asked(capsys, "Modes.tla", "--assume", 'Mode \\in {"fast", "slow"}')["exit"] == code


def test_small_constants_are_found_for_a_high_threshold(capsys: Capture) -> None:
    module = r"""---- MODULE Faults ----
EXTENDS Integers, FiniteSets
CONSTANTS N, T, F, Correct, Faulty, Rounds
ASSUME N > 5 * T /\ Cardinality(Correct) = N - F /\ Cardinality(Faulty) = F
ASSUME Named == N > 5 * T /\ Cardinality(Correct) = N - F /\ Cardinality(Faulty) = F
ASSUME Resilient == N > 5 * T
ASSUME Correct \cap Faulty = {} /\ IsFiniteSet(Correct) /\ IsFiniteSet(Faulty)
ASSUME 0 <= F /\ F <= T /\ 0 <= T /\ N \in Nat /\ T \in Nat /\ F \in Nat
ASSUME 1 \in Rounds /\ Rounds = (0..3) \cap (Nat \ {0})
VARIABLE heard
Init == heard = {}
Next == \E p \in Correct : heard' = heard \cup {p}
Inv == heard \subseteq Correct
====
"""
    Path("Faults.tla").write_text(module, encoding="utf-8")
    found = asked(capsys, "Faults.tla", "-p", "Inv", "--fixed-constants")
    assert {cell["status"] for row in found["conjuncts"] for cell in row["cells"]} == {"holds"}


@pytest.mark.slow
def test_a_cell_with_assumptions_from_the_model_may_need_cvc5(capsys: Capture) -> None:
    module = r"""---- MODULE Halves ----
EXTENDS Integers
CONSTANT N
VARIABLE x
Init == x = 0
Next == x' = x + 1
Inv == x \in Int /\ \E k \in Int : x + N = 2 * k \/ x + N = 2 * k + 1
====
"""
    Path("Halves.tla").write_text(module, encoding="utf-8")
    Path("Halves.cfg").write_text("INIT Init NEXT Next CONSTANT N = 3 INVARIANT Inv", encoding="utf-8")
    found = asked(capsys, "Halves.tla")
    assert found["exit"] == 0 and not open_cells(found)


@pytest.mark.slow
def test_suggestions_keep_the_steps_of_the_configuration(capsys: Capture) -> None:
    file = even("INIT Init NEXT Odd INVARIANT TypeOK")
    assert asked(capsys, file)["next"][0]["command"] == "verify inductive Even.tla --write"
    edit(file, "Odd == x < 6", "Odd == x # 6")
    found = asked(capsys, file, "--lemma", "Far == x # 8")
    expected = "verify infer Even.tla --property TypeOK --config Even.cfg --hint 'x # 8'"
    assert found["next"][0]["command"] == expected
    assert "Odd" in asked(capsys, file, "--invariant", "TypeOK")["specification"]
    found = asked(capsys, file, "--invariant", "TypeOK", "--spec", "Spec")
    assert found["specification"] == "Spec"


def test_other_properties_and_theorems_are_listed(capsys: Capture) -> None:
    file = even("SPECIFICATION Spec INVARIANT TypeOK PROPERTY Grows")
    found = asked(capsys, file)
    assert [one["id"] for one in found["not_checked"]] == ["Grows"] and "Grows" in found["notes"][0]
    Path("Even.cfg").unlink()
    edit(file, "====", "THEOREM Spec => []TypeOK\nTHEOREM Spec => []Small\n====")
    (other,) = asked(capsys, file)["not_checked"]
    assert asked(capsys, file, "--invariant", other["id"])["result"] == "false"


@pytest.mark.slow
def test_a_written_lemma_is_not_lost(capsys: Capture) -> None:
    words = (even("SPECIFICATION Spec INVARIANT TypeOK"), "--write", "--lemma")
    assert asked(capsys, *words, "Low == x < 8")["exit"] == 0
    proof = Path("EvenInductive.tla").read_bytes()
    assert run(["inductive", *words, "Low == x < 9", "--jobs", "1"]) == 2
    assert "it proves x < 8" in capsys.readouterr().err
    assert Path("EvenInductive.tla").read_bytes() == proof
    assert asked(capsys, *words, "Low == x < 9", "--lemma", "x < 8")["written"]


def test_a_report_has_the_exit_code_of_the_process() -> None:
    reports = ("--report", "first.json", "--report", "Even.tla/second.json")
    assert run(["inductive", even("SPECIFICATION Spec INVARIANT TypeOK"), *reports, "--jobs", "1"]) == 2
    assert json.loads(Path("first.json").read_text(encoding="utf-8"))["exit"] == 2


def test_a_counterexample_keeps_model_values_apart(capsys: Capture) -> None:
    Path("Pool.tla").write_text(r"""---- MODULE Pool ----
CONSTANTS Workers, Jobs, None
VARIABLE job
Next == \E w \in Workers, j \in Jobs : job[w] = None /\ job' = [job EXCEPT ![w] = j]
Spec == job = [w \in Workers |-> None] /\ [][Next]_job
TypeOK == job \in [Workers -> Jobs \cup {None}]
Once == \A a, b \in Workers : a # b /\ job[a] # None => job[a] # job[b]
====""")
    constants = "Workers = {w1, w2} Jobs = {j1, j2} None = None"
    Path("Pool.cfg").write_text(f"SPECIFICATION Spec CONSTANTS {constants} INVARIANTS TypeOK Once")
    before, _ = cells(asked(capsys, "Pool.tla"))["Once", "Next"]["counterexample"]["itf"]["states"]
    assert before["None"] not in before["Workers"]["#set"] + before["Jobs"]["#set"]


def test_missing_types_are_added_as_a_row(capsys: Capture) -> None:
    found = asked(capsys, "Lock.tla", "--invariant", "Mutex", "--lemma", HELD, "--write")
    assert found["exit"] == 0 and found["added_types"] == found["conjuncts"][0]["name"] == "Types"
    assert not found["untyped"] and run(["check", found["written"], "--jobs", "1"]) == 0


@pytest.mark.slow
def test_a_fold_of_unchanged_values_is_unchanged(capsys: Capture) -> None:
    edit("Counters.tla", "Top ==", "RECURSIVE Sum(_)\nSum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)\nTop ==")
    found = asked(capsys, "Counters.tla", "--invariant", "TypeOK", "--lemma", "Sum(z) = 0", "--budget", "0.1")
    assert [*open_cells(found)] == [("Lemma1", "Next#3")]


def test_the_names_of_lemmas_avoid_those_of_bound_variables(capsys: Capture) -> None:
    lemmas = ("--lemma", HELD.replace("Held", "p"))
    assert asked(capsys, "Lock.tla", "--invariant", "Inv", *lemmas)["exit"] == 0


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fact", "open_", "objection"),
    [("Large", [], "Powers!Large (Powers.tla), which is omitted"), ("<1>Lemma2", ["Lemma2", "Lemma3"], "")],
)
def test_a_tactic_cannot_rest_on_something_open(
    fact: str, open_: list[str], objection: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    Path("Powers.tla").write_text(POWERS, encoding="utf-8")
    lemmas = (r"x \in Nat", "Power(x) > x", "x < Power(x) \\/ x < 0")

    def cite_fact(table: OpenTable, key: CellKey) -> Iterator[CellPlan]:
        names = ("Next", "Lemma1", "Lemma2", "Lemma3")
        yield replace(table.graph.plans[key], draft=ByProof((fact,), names))

    monkeypatch.setattr(loop, "ORDER", (*loop.ORDER, Tactic(cite_fact)))
    with Prover(api.Options(jobs=1, budget=0.02)) as prover:
        question = Question(Path("Powers.tla"), lemmas=lemmas)
        table = check_candidate(question, prover, InductiveOptions(), Workspace())
    assert [cell.conjunct for cell in table.cells if cell.is_open] == open_
    assert table.proof is None and objection in table.objection


def test_vacuous_proofs_are_not_green(capsys: Capture) -> None:
    assert asked(capsys, "Counters.tla", "--invariant", "Inv", *NATURAL, "--assume", "N < 0")["exit"] == 10
    edit("Counters.tla", "Init == x = 0", r"Init == x = 0 /\ x = 1")
    assert asked(capsys, "Counters.tla", "--invariant", "Inv", *NATURAL)["result"] == "vacuous"


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ((), "no property is named"),
        (("--invariant", "Spec"), "Spec is not a state predicate"),
        (("--invariant", "Mutx"), "no definition or theorem Mutx"),
        (("--lemma", "locked'"), "--lemma locked': this is not a state predicate"),
        (("--lemma", "lock"), "--lemma lock: "),
        (("--lemma", "TRUE\nASSUME Proc = {}"), "contains an ASSUME"),
        (("--lemma", "TRUE ==== FALSE"), "the end of a module"),
        (("--lemma", "TRUE\n====\nFALSE"), "the end of a module"),
        (("--lemma", 'pc = "\udcff"'), "not UTF-8"),
        (("--lemma", "locked == TRUE"), "locked already has a meaning"),
        (("--lemma", "Mutex == TRUE"), "Mutex already has a meaning"),
        (("--lemma", "BOOLEAN == TRUE"), "BOOLEAN "),
        (("--lemma", "THEOREM == TRUE"), "THEOREM is a keyword"),
        (("--lemma", "PTL == TRUE"), "PTL is defined in module TLAPS"),
        (("--lemma", "A == TRUE", "--lemma", "A == locked"), "an earlier lemma"),
        (("--invariant", "Inv", "--write", "Naturals.tla"), "a library module"),
        (("--invariant", "Inv", "--write", "elsewhere/Lock.tla"), "a module of the specification"),
    ],
)
def test_bad_questions(capsys: Capture, words: tuple[str, ...], message: str) -> None:
    found = asked(capsys, "Lock.tla", *words)
    assert found["exit"] == 2 and message in found["diagnostics"][0]["message"]


@pytest.mark.parametrize(
    "words",
    ["", "Lock.tla Counters.tla", "No.tla", "Lock.tla --report a.xml", "Lock.tla --write Counters.tla"],
)
def test_usage_errors(words: str) -> None:
    assert run(["inductive", *words.split()]) == 2


def test_a_cancelled_call_returns_the_cells_so_far_and_writes_no_file(tmp_path: Path) -> None:
    before = sorted(tmp_path.rglob("*"))
    for number in count(1):  # until the run has decided a cell
        token = api.Cancellation()
        job = api.Job(api.Options(jobs=1), on_progress=call_at(number, token.cancel), token=token)
        result = api.inductive(api.ModuleText("Lock.tla", LOCK), ["Inv"], [HELD], job=job)
        found = inductive_document(result, []).as_object()
        jsonschema.Draft202012Validator(SCHEMA).validate(found)
        assert not result.holds and found["exit"] == 130
        if result.table is not None and len(cells(found)) > len(open_cells(found)):
            break
    assert {cells(found)[key]["reason"] for key in open_cells(found)} == {"not reached"}
    assert len(found["not_checked"]) == len(open_cells(found))
    assert sorted(tmp_path.rglob("*")) == before


def test_an_interrupt_while_the_types_change_keeps_the_table() -> None:
    """The columns are announced first with the narrow types, and then with their shapes."""
    calls = count(1)

    def interrupt(_: object) -> None:
        if next(calls) == 2:
            raise KeyboardInterrupt

    module = Path(__file__).parents[3] / "cases" / "narrow-types" / "Phase.tla"
    result = api.inductive(module, ["Inv"], on_columns=interrupt, job=api.Job(api.Options(jobs=1)))
    found = inductive_document(result, []).as_object()
    assert found["exit"] == 130
    assert cells(found)


def test_the_page_has_the_same_table(capsys: Capture) -> None:
    found = asked(
        capsys, "Lock.tla", "--invariant", "Inv", "--lemma", '"<b>" = "<b>"', "--report", "page.html"
    )
    page = html.parse("page.html").getroot()
    assert [th.text_content() for th in page.xpath("//thead//th")] == [c["name"] for c in found["columns"]]
    assert [a.text for a in page.xpath("//tbody/tr/th/a")] == [row["name"] for row in found["conjuncts"]]
    (link,) = page.xpath("//td/a/@href")
    assert re.match(r"Enter\(p\d\) breaks Mutex", page.get_element_by_id(link[1:]).text_content())
    assert '"<b>" = "<b>"' in page.text_content()


@pytest.mark.slow
def test_a_wide_table_fits_the_terminal(capsys: Capture) -> None:
    names = [f"AnActionWithALongName{n}" for n in range(30)]
    actions = "".join(f"{name} == x = {n} /\\ x' = {n + 1}\n" for n, name in enumerate(names))
    next_ = " \\/ ".join(names)
    Path("Wide.tla").write_text(
        f"---- MODULE Wide ----\nEXTENDS Naturals\nVARIABLE x\n{actions}"
        f"Spec == x = 0 /\\ [][{next_}]_x\n====\n"
    )
    assert run(["inductive", "Wide.tla", "--lemma", r"x \in Nat", "--jobs", "1"]) == 0
    lines = capsys.readouterr().out.splitlines()
    assert max(map(len, lines)) <= 96 and sum(line.split().count("ok") for line in lines) == 32
    assert all(any(f"{n}={name}" in line.split() for line in lines) for n, name in enumerate(names, 1))


PROTOCOLS = [
    (
        ("bench/RaftLogLemmas.tla", "specs/protocols/RaftLog.tla"),
        ("Inv",),
        ("log[s][n2] <= log[s][n1]", "log[s][n2] < log[s][n1] + 1"),
        ("  /\\ TermInv\n", ""),
    ),
    (
        ("specs/paxos/PaxosHistVar.tla",),
        ("Inv", "Consistency"),
        ("=> (v1 = v2)\n---", "=> v1 \\in {v2}\n---"),
        ("m.bal >= m2.bal\n     /\\ Send", "TRUE\n     /\\ Send"),
    ),
]


@pytest.mark.slow
@pytest.mark.parametrize(("files", "invariants", "twin"), [(f, i, twin) for f, i, _, twin in PROTOCOLS])
def test_the_false_twin_of_a_protocol_has_a_counterexample(
    capsys: Capture, files: tuple[str, ...], invariants: tuple[str, ...], twin: tuple[str, str]
) -> None:
    """The next test repeats this with the original's proofs in the cache."""
    module, *_ = (shutil.copy(ROOT / file, ".") for file in files)
    words = (module, *(word for name in invariants for word in ("--invariant", name)))
    edit(module, *twin)
    assert "counterexample" in open_cells(asked(capsys, *words)).values()


@pytest.mark.slow
@pytest.mark.parametrize(("files", "invariants", "change", "twin"), PROTOCOLS)
def test_protocols(
    capsys: Capture,
    files: tuple[str, ...],
    invariants: tuple[str, ...],
    change: tuple[str, str],
    twin: tuple[str, str],
) -> None:
    module, *_ = (shutil.copy(ROOT / file, ".") for file in files)
    words = (module, *(word for name in invariants for word in ("--invariant", name)))
    first = asked(capsys, *words, "--write")
    assert first["exit"] == 0 and run(["all", first["written"], "--jobs", "1", "--no-cache"]) == 0
    edit(module, *change)
    again = asked(capsys, *words)
    whole = len(again["columns"]) + 4  # a step for each column, and the theorems about the whole candidate
    assert again["exit"] == 0 and 0 < again["asked"] <= whole + first["asked"] // 3
    edit(module, *twin)
    assert "counterexample" in open_cells(asked(capsys, *words)).values()


def stages(last_guard: str) -> tuple[str, ...]:
    """A table of 45 cells.  Sizes under a quantifier are hard, so ``Few`` splits the columns."""
    moves = "".join(f"Move{n}(p) == Go(p, {n}, {n + 1}) /\\ UNCHANGED owner\n" for n in range(5))
    Path("Stages.tla").write_text(rf"""---- MODULE Stages ----
EXTENDS Naturals, FiniteSets
CONSTANT Proc
VARIABLES pc, owner
Go(p, a, b) == pc[p] = a /\ pc' = [pc EXCEPT ![p] = b]
{moves}Enter(p) == Go(p, 5, 6) /\ {last_guard} /\ owner' = {{p}}
Leave(p) == Go(p, 6, 0) /\ owner' = {{}}
Next == \E p \in Proc : Move0(p) \/ Move1(p) \/ Move2(p) \/ Move3(p) \/ Move4(p) \/ Enter(p) \/ Leave(p)
Spec == pc = [p \in Proc |-> 0] /\ owner = {{}} /\ [][Next]_<<pc, owner>>
TypeOK == pc \in [Proc -> 0..6] /\ owner \subseteq Proc
Owns == \A p \in Proc : pc[p] = 6 => owner = {{p}}
Inside == \A p \in owner : pc[p] = 6
One == \A p, q \in Proc : pc[p] = 6 /\ pc[q] = 6 => p = q
Few == \A n \in 6..9 : Cardinality({{p \in Proc : pc[p] = n}}) <= 1
Inv == TypeOK /\ Owns /\ Inside /\ One /\ Few
====""")
    return "Stages.tla", "--invariant", "Inv", "--budget", "0.3"


@pytest.mark.slow
def test_a_large_table_has_one_step_for_each_easy_action(capsys: Capture) -> None:
    found = asked(capsys, *stages("owner = {}"), "--write")
    assert found["exit"] == 0 and len(cells(found)) == 45
    assert r"=> IndInv'" + "\n  BY " in found["proof"] and r"<1>Move0. IndInv /\ (" in found["proof"]
    assert run(["check", found["written"], "--jobs", "1", "--no-cache"]) == 0


@pytest.mark.slow
def test_a_large_table_shows_the_cells_of_a_false_column(capsys: Capture) -> None:
    found = asked(capsys, *stages("TRUE"))
    refuted = {key for key, status in open_cells(found).items() if status == "counterexample"}
    assert found["exit"] == 10 and refuted == {("Owns", "Enter"), ("One", "Enter"), ("Few", "Enter")}
