"""Cells that are decided for fixed constants: the three results, the exit codes, and their false twins."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from dask_cluster import running_scheduler

from tlaverify.frontends.cli.start import run

pytestmark = pytest.mark.mostly_slow(20)

Ask = Callable[[str], Any]


def edit(name: str, old: str, new: str) -> None:
    text = Path(name).read_text(encoding="utf-8")
    assert old in text
    Path(name).write_text(text.replace(old, new, 1), encoding="utf-8")


def write(text: str, configuration: str = "") -> str:
    head = "---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets\nVARIABLE x"
    Path("M.tla").write_text(f"{head}\n{text}\n====\n", encoding="utf-8")
    if configuration:
        Path("M.cfg").write_text(f"INIT Init NEXT Next CONSTANT {configuration}", encoding="utf-8")
    return "M.tla -p Inv"


@pytest.mark.parametrize(
    ("module", "file", "old", "new"),
    [
        ("PairOfTwo", "PairOfTwo.tla", "<- 2", "<- 3"),
        ("Turnstile", "Turnstile.cfg", "FALSE", "TRUE"),
        ("Spool", "Spool.tla", "jobs, issued + 1", "jobs, issued"),
        ("Inbox", "Inbox.tla", r"Weak /\ Past", "Weak"),
        ("SealSeven", "Seal.tla", "t)) >= Need\n     ", "t)) >= Need - 1\n     "),
        ("Bids", "Bids.tla", r"<<b, l>> \notin done", "TRUE"),
        ("Purses", "Purses.tla", "Total = minted", "Total <= 900"),
    ],
)
def test_an_inductive_invariant_and_its_false_twin(
    ask: Ask, module: str, file: str, old: str, new: str
) -> None:
    assert ask(f"{module}.tla -p IndInv")["exit"] == 0
    edit(file, old, new)
    twin = ask(f"{module}.tla -p IndInv --max-states 10")
    assert twin["exit"] == 10 and twin["false"]


@pytest.mark.slow
def test_the_verdict_names_what_is_fixed(ask: Ask) -> None:
    assert "Days = 0..2" in ask("StagesOfThree.tla -p IndInv --fixed-constants")["summary"]
    assert ask("Turnstile.tla -p IndInv")["judgement"]["switches"] == ["SkipPayment = FALSE"]
    general = ask("Pair.tla -p IndInv")
    assert general["false"] == {"IndInv/Enter"} and general["next"][0]["command"].endswith(
        "--cinit ConstInit"
    )


@pytest.mark.parametrize(
    ("assumption", "configuration", "flag", "code"),
    [
        (r"N \in 1..4", "", "", 0),
        (r"N \in 1..5", "", "", 10),
        (r"N \in 1..5", "N = 2", "", 10),
        (r"N \in 1..5", "N = 2", "--fixed-constants", 0),
        (r"N \in 1..5", "N = 5", "--fixed-constants", 10),
        (r"N \in 1..5", "N = 0", "--fixed-constants", 4),
        (r"N \in Nat", "", "--fixed-constants", 11),
        (r"N \in Nat", "N = 2", "", 10),
        (r"N = CHOOSE n \in {2, 5} : TRUE", "", "--fixed-constants", 11),
    ],
)
def test_the_exit_code_answers_the_question(
    ask: Ask, assumption: str, configuration: str, flag: str, code: int
) -> None:
    question = write(
        rf"CONSTANT N ASSUME {assumption} Init == x = 0 Next == x' = N Inv == x \in 0..4", configuration
    )
    assert ask(f"{question} {flag}")["exit"] == code


@pytest.mark.parametrize(
    ("init", "action", "invariant", "status"),
    [
        ("0", "x' = x + 2", r"x \in Nat /\ x % 2 = 0", "holds"),
        ("0", "x' = x + 1", r"x \in 0..32767", "counterexample"),
        ("0", "x' = {x}", r"x \in 0..3", "counterexample"),
        ("0", r"x' = CHOOSE n \in 0..1 : TRUE", r"x \in 0..1", "holds"),
        ("0", r"x' = CHOOSE n \in 0..1 : TRUE", r"x \in {0}", "bounded"),
        ("<<>>", "x' = Append(x, 1)", r"x \in Seq({1}) /\ Len(x) # 30", "bounded"),
        ("<<>>", "x' = Append(x, 1)", r"x \in Seq({1}) /\ Len(x) < 9", "counterexample"),
        ("<<>>", r"Len(x) < 8 /\ x' = Append(x, 1)", r"x \in Seq({1}) /\ Len(x) < 9", "holds"),
        ("{}", r"\E n \in Nat : x' = x \cup {n}", r"x \subseteq Nat /\ Cardinality(x) # 30", "bounded"),
    ],
)
def test_only_an_exact_result_passes(ask: Ask, init: str, action: str, invariant: str, status: str) -> None:
    found = ask(write(f"Init == x = {init} Next == {action} Inv == {invariant}") + " --fixed-constants")
    cell = found["conjuncts"][-1]["cells"][1]
    assert cell["status"] == status and bool(cell["bounds"]) == (status == "bounded")
    assert (found["exit"] == 0) == (status == "holds")


@pytest.mark.parametrize(
    "relation",
    [
        r"(Up \/ Jump) /\ x' > x",
        "IF x < 3 THEN Up ELSE Jump",
        "CASE x < 3 -> Up [] OTHER -> Jump",
        r"x >= 0 /\ CASE x < 3 -> Up [] x = 3 -> Jump",
    ],
)
def test_next_is_split_into_its_actions(ask: Ask, relation: str) -> None:
    question = write(
        rf"Init == x = 0 Up == x < 3 /\ x' = x + 1 Jump == x' = 9 Next == {relation} Inv == x \in 0..3"
    )
    assert ask(question)["false"] == {"Inv/Jump"}
    edit("M.tla", "x' = 9", "x' = 3")
    assert ask(f"{question} --write")["proof"]


@pytest.mark.parametrize("replaced", ["Next <- Jump", "Both <- Jump", "Inv <- Zero", "Small <- Zero"])
def test_a_replacement_counts_for_the_model(ask: Ask, replaced: str) -> None:
    actions = r"Up == x' = 1 Down == x' = 0 Both == Up \/ Down Jump == x' = 9 Next == Both \/ Down"
    text = rf"Init == x = 0 {actions} Zero == x \in {{0}} Small == x < 5 /\ x < 6 Inv == x \in 0..3 /\ Small"
    assert ask(f"{write(text, replaced)} --fixed-constants")["exit"] == 10


@pytest.mark.slow
def test_an_annotation_is_only_a_guess(ask: Ask) -> None:
    edit("Spool.tla", "@type: Int;\n  issued", "@type: Bool;\n  issued")
    found = ask("Spool.tla -p IndInv")
    assert found["exit"] == 0 and "BOOLEAN" not in found["conjuncts"][0]["formula"]
    assert ask("Spool.tla --lemma 'issued # 2'")["exit"] == 10


def test_aliases_records_and_variants_give_types(ask: Ask) -> None:
    question = write(r"""\* @typeAlias: item = { size: Int, tags: Seq(Bool) };
VARIABLE (* @type: <<$item, Some(Int) | None(Bool)>>; *) y
Init == x = 0 /\ y = <<[size |-> 0, tags |-> <<>>], [None |-> TRUE]>>
Next == UNCHANGED <<x, y>>
Inv == x \in Nat""")
    types = r"y \in [size : Int, tags : Seq(BOOLEAN)] \X ([Some : Int] \cup [None : BOOLEAN])"
    assert ask(f"{question} --fixed-constants")["conjuncts"][0]["formula"] == types


def test_no_initial_state_is_no_success(ask: Ask) -> None:
    question = write(r"Init == x \in {} Next == x' = x Inv == x \in 0..1")
    assert {ask(question + flag)["result"] for flag in ("", " --fixed-constants")} == {"vacuous"}


def test_a_formula_that_is_too_large_is_named(ask: Ask) -> None:
    found = ask(
        write(r"Init == x = 0 Next == x' = x Inv == x \in [1..10^9 -> BOOLEAN]")
        + " --fixed-constants --only Next"
    )
    assert found["exit"] != 0 and "-> BOOLEAN]" in found["cells"]["Inv/Next"]["reason"]


@pytest.mark.slow
def test_workers_and_a_cluster_give_equal_results(ask: Ask, tmp_path: Path) -> None:
    question = "Order.tla -p Inv --fixed-constants --no-cache --max-states 1"
    alone = ask(question)["cells"]
    assert ask(f"{question} --jobs 2")["cells"] == alone
    with running_scheduler(tmp_path) as cluster:
        cluster.worker("--no-nanny")
        assert ask(f"{question} --jobs 2 --cluster {cluster.address}")["cells"] == alone


@pytest.mark.parametrize(
    ("text", "replaced", "code"),
    [
        (r"R == 0..2 Next == x' = x + 1 Inv == x \in Nat", "Nat <- R", 10),
        (r"R == 0..2 Next == x' \in Nat Inv == x \in 0..2", "Nat <- R", 0),
        (r"R(S) == 7 Next == x' = Cardinality({x}) Inv == x \in 0..2", "Cardinality <- R", 10),
        (r"R(S) == {<<0>>} Next == x' = 1 Inv == x \in 0..1 /\ <<x>> \in Seq(0..1)", "Seq <- R", 10),
    ],
)
def test_the_model_may_replace_a_standard_operator(ask: Ask, text: str, replaced: str, code: int) -> None:
    assert ask(write(f"Init == x = 0 {text}", replaced) + " --fixed-constants")["exit"] == code
    assert run(["check", "M.tla", "--inv", "Inv", "--symbolic", "--depth", "4", "--jobs", "1"]) == code


@pytest.mark.parametrize(
    "text",
    [
        r"""Init == x = [k |-> 0] Next == x' \in [k : Nat] \cup <<>>[1] Inv == x \in [k : Int]""",
        r"INSTANCE TLC Init == x = 0 Next == x' = RandomElement(1..2) - RandomElement(1..2) Inv == x \in {0}",
        r"""Init == x \in Nat /\ \A n \in Nat : n < x Next == x' = x Inv == x \in Nat""",
        r"""ASSUME 1 = 2 Init == x = 0 Next == x' = x Inv == x \in Nat""",
        r"""VARIABLE y
Init == x = <<0>> /\ y = [a |-> <<>>, b |-> << <<>> >>]
Grow == IF Len(y.b[1]) < 2 THEN [y EXCEPT !.b[1] = Append(@, 0)] ELSE [y EXCEPT !.a = <<0, 0>>]
Next == x' = x /\ Len(x) = 1 /\ y' = Grow
Inv == /\ x \in Seq({0}) /\ Len(x) <= 1 /\ Len(y.a) <= 1
       /\ y \in [a : Seq({0}), b : [IF Len(x) = 0 THEN {} ELSE DOMAIN x -> Seq({0})]]
       /\ y \in [a : Seq({0}), b : Seq(Seq({0}))]""",
    ],
    ids=["undefined part", "random", "no initial state", "false assumption", "length of another sequence"],
)
def test_what_the_circuit_cannot_know_does_not_pass(ask: Ask, text: str) -> None:
    assert ask(f"{write(text)} --fixed-constants")["exit"] in (10, 11)


@pytest.mark.parametrize(("top", "code"), [(999, 0), (1000, 10)])
def test_an_initialiser_may_allow_many_constants(ask: Ask, top: int, code: int) -> None:
    constants = rf"CONSTANTS N, F CInit == N \in Nat /\ N <= {top} /\ F \in [1..9 -> 0..N]"
    question = write(rf"{constants} Init == x = 0 Next == x' = F[7] Inv == x \in 0..999")
    assert ask(f"{question} --cinit CInit --fixed-constants")["exit"] == code


def test_a_replaced_start_is_checked(ask: Ask) -> None:
    write(
        r"Init == x = 0 Next == x' = x Inv == x \in 0..1 Start == Inv Bad == x = 7",
        "Start <- Bad INVARIANT Inv",
    )
    edit("M.cfg", "INIT Init", "INIT Start")
    assert ask("M.tla --fixed-constants")["exit"] == ask("M.tla")["exit"] == 10


def test_a_module_of_lemmas_inherits_the_specification(ask: Ask) -> None:
    write(r"Spec == x = 0 /\ [][x' = x]_x Faulty == x = 0 /\ [][x' = 7]_x Inv == x \in 0..1")
    Path("M.cfg").write_text("SPECIFICATION Faulty", encoding="utf-8")
    Path("L.tla").write_text("---- MODULE L ----\nEXTENDS M\n====\n", encoding="utf-8")
    assert ask("L.tla -p Inv --fixed-constants")["exit"] == 10


@pytest.mark.parametrize(("size", "code"), [(1, 11), (2, 0)])
def test_the_users_bound_must_leave_a_state(ask: Ask, size: int, code: int) -> None:
    text = r"Init == x = {1, 2} Next == x' = x Inv == x \subseteq Nat /\ Cardinality(x) >= 2"
    question = write(rf"{text} Start == x = Gen({size}) /\ Inv")
    edit("M.tla", "FiniteSets", "FiniteSets, Apalache")
    assert ask(f"{question} --init Start --fixed-constants")["exit"] == code


def test_the_gate_notices_a_narrower_initialiser(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    write(r"CONSTANT N CInit == N \in 1..100 Init == x = 0 Next == x' = N Inv == x \in Nat")
    Path("tlaverify.toml").write_text(
        '[[inductive]]\nmodule="M.tla"\ninvariants=["Inv"]\nfixed-constants=true\ncinit="CInit"\n',
        encoding="utf-8",
    )
    assert run(["ledger", "update", "--jobs", "1"]) == 0
    edit("M.tla", "1..100", "1..20")
    assert run(["ledger", "check", "--jobs", "1"]) == 13


@pytest.mark.parametrize(("value", "inner", "code"), [("1 + a - b", "1..2", 10), ("b", "7..8", 0)])
def test_splitting_an_action_captures_no_parameter(ask: Ask, value: str, inner: str, code: int) -> None:
    text = rf"""Init == x = 1
Send(a, b) == x' = {value}
Drop(a, b) == x' = 1
Talk(q) == \E p \in {inner} : Send(p, q) \/ Drop(p, q)
Next == \E p \in 1..2 : x = 1 /\ Talk(p)
Inv == x \in {{1, 2}}"""
    assert ask(f"{write(text)} --fixed-constants")["exit"] == code


STEPS = r"""Init == x = 0
Stay == x' = 0
Idle == x' = x
Good == Stay \/ Idle
Bad == x' = 1
First(a, b) == a
Either(a, b) == a \/ b
Inv == x \in {0}
Next == """


@pytest.mark.parametrize(
    ("relation", "replacement"),
    [("First(Good, Bad)", "First <- Either"), (r"Good \/ (x = 5 /\ Good)", "Good <- Bad")],
)
def test_a_replacement_above_the_actions_counts(ask: Ask, relation: str, replacement: str) -> None:
    assert ask(f"{write(STEPS + relation, replacement + ' INVARIANT Inv')} --fixed-constants")["exit"] == 10
    assert run(["check", "M.tla", "--jobs", "1"]) == 10


def test_an_operator_that_combines_actions_is_expanded(ask: Ask) -> None:
    assert ask(write(STEPS + "Either(Stay, Idle)\nCONSTANT N"))["exit"] == 0


def test_a_function_that_compares_itself_may_have_no_value(ask: Ask) -> None:
    text = r"""f[i \in {1}] == IF f = <<0>> THEN 1 ELSE 0
Init == x = 1
Next == x' = f[1]
Inv == x \in {0, 1}"""
    assert ask(f"{write(text)} --fixed-constants")["exit"] == 11


def test_a_huge_set_of_records_is_not_sampled(ask: Ask) -> None:
    text = r"""Init == x = 0
Next == x' = IF 200 \in {m.a + m.b + x : m \in [a : 0..100, b : 0..100]} THEN 1 ELSE 0
Inv == x \in {0}"""
    assert ask(f"{write(text)} --fixed-constants")["exit"] in (10, 11)


def test_an_untouched_conjunct_holds_even_if_it_cannot_be_grounded(ask: Ask) -> None:
    text = r"""VARIABLE y
Init == x = 0 /\ y = 0
Next == y' = 1 - y /\ x' = x
Inv == x \in 0..3 /\ y \in 0..1 /\ (x = 1 => ENABLED (x' # x))"""
    Path("M.cfg").write_text("INIT Init NEXT Next", encoding="utf-8")
    assert ask(f"{write(text)} --fixed-constants")["exit"] == 0


@pytest.mark.parametrize(
    ("constants", "init"),
    [(r"N \in Nat /\ \A k \in Nat : k < N", "TRUE"), (r"N \in 1..40", r"\A k \in Nat : k # N + 50")],
)
def test_a_wrong_witness_does_not_hide_that_nothing_starts(ask: Ask, constants: str, init: str) -> None:
    text = (
        f"CONSTANT N\nCInit == {constants}\nInit == x = 0 /\\ {init}\nNext == x' = 1 - x\nInv == x \\in 0..1"
    )
    assert ask(f"{write(text)} --fixed-constants --cinit CInit")["exit"] in (10, 11)


def test_a_counterexample_may_have_a_constant_that_cannot_be_listed(ask: Ask) -> None:
    text = r"""CONSTANT B
ASSUME B = {n \in Nat : n > 0}
Init == x = 1
Next == x' = x - 1
Inv == x \in Int /\ x \in B"""
    assert ask(write(text))["exit"] == 10


def test_an_initial_state_for_other_constants_settles_no_doubt(ask: Ask) -> None:
    text = r"""CONSTANT N
Init == x \in 50..60 /\ (N > 5 \/ \A k \in Nat : k # 2 * x)
Next == x' = x
Inv == x \in Nat"""
    found = ask(f"{write(text, 'N = 3')} --fixed-constants")
    assert found["exit"] == 11 or "vacuity is not ruled out" in found["summary"]


@pytest.mark.parametrize(("guard", "code"), [("Size < N", 0), ("Size <= N", 10)])
def test_a_definition_may_hide_the_length_that_is_bounded(ask: Ask, guard: str, code: int) -> None:
    text = rf"""CONSTANT N
Size == Len(x)
Init == x = <<>>
Next == {guard} /\ x' = Append(x, 0)
Inv == x \in Seq({{0}}) /\ Size <= N"""
    assert ask(f"{write(text, 'N = 5')} --fixed-constants")["exit"] == code


@pytest.mark.parametrize(("other", "code"), [(0, 0), (7, 10)])
def test_the_model_may_have_a_mode_that_no_case_lists(ask: Ask, other: int, code: int) -> None:
    text = rf"""CONSTANT Mode
Init == x = 0
Next == x' = IF Mode \in {{"a", "b"}} THEN CASE Mode = "a" -> 1 [] Mode = "b" -> 2 ELSE {other}
Inv == x \in 0..2"""
    question = write(text, 'Mode = "z"')
    assert ask(f"{question} --fixed-constants")["exit"] == code
    general = ask(question)
    assert general["exit"] == code
    assert {one["formula"] for one in general["assumptions"]} <= {'Mode = "z"'}
