"""What a proof assumes from the model depends on what the ASSUMEs say, and not on how they are written."""

from pathlib import Path

import pytest

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.frontends.cli.start import run
from tlaverify.induction.assumptions.model_assumptions import generalise_constants
from tlaverify.induction.assumptions.stated import StatedConstants
from tlaverify.induction.question.subject import Question, read_subject
from tlaverify.kernel.term import builtin
from tlaverify.language.semantics.printing import show

pytestmark = pytest.mark.mostly_slow(6)

SUM = r"""VARIABLE x
Init == x = 0
Next == \E s \in S, t \in T, q \in Q : x \in 0..4 /\ x' = x + s + W[t] * Cardinality(q)
Inv == x >= 0
Ones == [t \in T |-> 5]"""
OF_S, OF_W, OF_Q = r"S \subseteq Nat", r"W \in [T -> Nat]", r"Q \subseteq SUBSET T"


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def write(name: str, *lines: str) -> None:
    text = "\n".join([f"---- MODULE {name} ----", *lines, "====\n"])
    Path(f"{name}.tla").write_text(text, encoding="utf-8")


def write_sum(assumption: str) -> None:
    write("Named", "EXTENDS Integers", "CONSTANT S", r"ASSUME Typed == S \subseteq Int")
    write("Unnamed", "EXTENDS Integers", "CONSTANT S", r"ASSUME S \subseteq Int")
    write("M", "EXTENDS Integers, FiniteSets", "CONSTANTS S, U, T, W, Q", assumption, SUM)
    constants = "CONSTANTS S = {1, 2} U = {1, 2} T = {a, b} W <- Ones Q = {{a}, {a, b}}"
    configuration = f"INIT Init NEXT Next {constants} INVARIANT Inv CHECK_DEADLOCK FALSE"
    Path("M.cfg").write_text(configuration, encoding="utf-8")


def list_proposed(assumption: str) -> list[str]:
    write_sum(assumption)
    subject = read_subject(Question(Path("M.tla")), Workspace(), ())
    assert subject.model is not None
    system = subject.model.examples(subject.system)
    stated = StatedConstants(system)
    return [show(f) for f in generalise_constants(system, builtin("TRUE")) if not stated.speak_about(f)]


@pytest.mark.parametrize(
    ("assumption", "narrower"),
    [
        (r"ASSUME \A s \in S : s \in -3..3", OF_S),
        (r"ASSUME \A s \in S : s + 3 > 0", OF_S),
        (r"ASSUME U \subseteq Int /\ \A s \in S : s \in U", OF_S),
        (r"ASSUME U \subseteq Int /\ U = S", OF_S),
        (r"ASSUME U \subseteq Int /\ U \subseteq S", OF_S),
        (r"ASSUME U \subseteq Int /\ S \ {0} \subseteq U", OF_S),
        (r"ASSUME LET V == S IN V \subseteq -2..2", OF_S),
        ("Steps == S\nASSUME Steps \\subseteq -2..2", OF_S),
        (r"ASSUME \A t \in T : W[t] \in -1..1", OF_W),
        (r"ASSUME \A q \in Q : q \subseteq T \cup S", OF_Q),
        ("INSTANCE Named", OF_S),
        ("INSTANCE Unnamed", OF_S),
        ("I(n) == INSTANCE Unnamed", OF_S),
    ],
)
def test_a_stated_type_is_not_narrowed(assumption: str, narrower: str) -> None:
    assert narrower not in list_proposed(assumption)


@pytest.mark.parametrize(
    "assumption",
    [
        r"ASSUME S # {} /\ IsFiniteSet(S) /\ Cardinality(S) > 1",
        r"ASSUME 0 \notin S /\ S \cap {7} = {}",
        r"ASSUME U \subseteq S",
        r"ASSUME DOMAIN W = T",
        r"ASSUME \A q, r \in Q : q \cap r # {}",
    ],
)
def test_an_assume_that_states_no_type_leaves_it_to_the_model(assumption: str) -> None:
    assert {OF_S, OF_W, OF_Q} <= {*list_proposed(assumption)}


@pytest.mark.slow
def test_a_property_that_needs_a_narrower_type_is_not_proved() -> None:
    write_sum(r"ASSUME \A s \in S : s \in -3..3")
    assert run(["infer", "M.tla", "--jobs", "1", "--budget", "0.1"]) in (10, 11)


@pytest.mark.parametrize(
    ("instance", "assumption"),
    [
        ("INSTANCE Params", r"ASSUME Big == N \in Nat /\ N >= 2"),
        ("INSTANCE Params", r"ASSUME N \in Nat /\ N >= 2"),
        ("INSTANCE Outer", "LOCAL Big(n) == n \\in Nat /\\ n >= 2\nASSUME Big(N)"),
        ("LOCAL P == INSTANCE Params", "Big == LET n == N IN n \\in Nat /\\ n >= 2\nASSUME Big"),
    ],
)
def test_an_assume_of_an_instance_excludes_other_constants(instance: str, assumption: str) -> None:
    write("Params", "EXTENDS Naturals", "CONSTANT N", assumption)
    write("Outer", "CONSTANT N", "INSTANCE Params")
    steps = ("Init == x = 0", r"Next == (x < N \/ x = 1) /\ x' = x + 1", "Inv == x <= N")
    write("M", "EXTENDS Naturals", "CONSTANT N", instance, "VARIABLE x", *steps)
    configuration = "INIT Init NEXT Next CONSTANT N = 4 INVARIANT Inv CHECK_DEADLOCK FALSE"
    Path("M.cfg").write_text(configuration, encoding="utf-8")
    assert run(["infer", "M.tla", "--jobs", "1", "--write", "Proof.tla"]) == 0
    assert "ASSUME" in Path("Proof.tla").read_text(encoding="utf-8")


@pytest.mark.slow
def test_the_advice_names_each_assumption_once(capsys: pytest.CaptureFixture[str]) -> None:
    """A system with so many actions assumes the model's switches from the start."""
    idle = [rf"P{i} == pc = {i} /\ pc' = {i + 1} /\ UNCHANGED x" for i in range(40)]
    write(
        "M",
        "EXTENDS Integers",
        "CONSTANTS Lo, Hi, Safe",
        r"ASSUME Lo \in Nat /\ Hi \in Nat",
        "VARIABLES x, pc",
        r"Init == x = 0 /\ pc = 0",
        *idle,
        r"Up == (x < Lo \/ ~Safe) /\ x' = x + 1 /\ UNCHANGED pc",
        r"Next == Up \/ " + r" \/ ".join(f"P{i}" for i in range(len(idle))),
        "Inv == x <= Hi",
    )
    constants = "CONSTANTS Lo = 2 Hi = 3 Safe = TRUE"
    configuration = f"INIT Init NEXT Next {constants} INVARIANT Inv CHECK_DEADLOCK FALSE"
    Path("M.cfg").write_text(configuration, encoding="utf-8")
    assert run(["infer", "M.tla", "--jobs", "1"]) == 10
    advice = " ".join(capsys.readouterr().out.split()).rpartition("it is proved with ASSUME")[2]
    assert advice.count("Safe = TRUE") == 1
