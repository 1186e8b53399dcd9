"""Systems that replicate sequences: which states are listed, and that an invariant is found and proved."""

from pathlib import Path

import pytest
from named_problems import read_problem

from tlaverify.frontends.cli.start import run
from tlaverify.induction.evidence.instances import make_instance
from tlaverify.induction.problem.families import guess_family_facts
from tlaverify.kernel.meter import METER, Operation
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import show
from tlaverify.models.evaluate.values import Value
from tlaverify.models.traces.walks import Walks
from tlaverify.search.infer.cti.steps import list_parts_of_step
from tlaverify.search.infer.learn.strategy import STRATEGIES
from tlaverify.search.infer.samples.instances import Instances

pytestmark = pytest.mark.mostly_slow(2)

MODULE = r"""---- MODULE Minutes ----
EXTENDS Naturals, Sequences, FiniteSets
CONSTANTS Server, MaxLength
VARIABLES minutes, agreed
Quorums(S) == {Q \in SUBSET S : 2 * Cardinality(Q) > Cardinality(S)}
Init == minutes = [s \in Server |-> <<>>] /\ agreed = {}
Write(s, v) == minutes' = [minutes EXCEPT ![s] = Append(minutes[s], v)] /\ agreed' = agreed
Agree(s, Q) ==
  LET n == Len(minutes[s]) IN
  /\ n > 0
  /\ \A r \in Q : Len(minutes[r]) >= n /\ minutes[r][n] = minutes[s][n]
  /\ agreed' = agreed \cup {<<n, minutes[s][n]>>} /\ minutes' = minutes
Agreement == TRUE /\ \E s \in Server : \E Q \in Quorums(Server) : Agree(s, Q)
Next == (\E s \in Server : \E v \in {0, 1} : Write(s, v)) \/ Agreement
Spec == Init /\ [][Next]_<<minutes, agreed>>
TypeOK == minutes \in [Server -> Seq(Nat)] /\ agreed \in SUBSET ((Nat \ {0}) \X Nat)
Short == \A s \in Server : Len(minutes[s]) <= MaxLength
OneLine == \A a, b \in agreed : a[1] = b[1] => a = b
====
"""
MODEL = """SPECIFICATION Spec
INVARIANT OneLine
CONSTRAINT Short
CONSTANTS Server = {s1, s2, s3}
          MaxLength = 1
"""


@pytest.fixture
def file(tmp_path: Path) -> Path:
    (tmp_path / "Minutes.tla").write_text(MODULE)
    (tmp_path / "Minutes.cfg").write_text(MODEL)
    return tmp_path / "Minutes.tla"


@pytest.mark.slow
def test_all_states_with_short_sequences_are_listed(file: Path) -> None:
    problem = read_problem(load_module(file).main, "OneLine")
    assert STRATEGIES["quorum-sequences"].applies(problem)
    (sample,) = Instances(problem, 12_000, sequences=True).sample_largest_complete()
    lengths = {len(log) for minutes, _ in sample.states for log in minutes.values()}
    assert sample.complete
    assert lengths == set(range(sample.longest + 1))
    assert any(agreed for _, agreed in sample.states)  # pairs are no long sequences
    facts = {
        show(fact) for found in guess_family_facts([sample.instance]).values() for fact in found.values()
    }
    assert r"\A Q, R \in Quorums(Server) : Q \cap R # {}" in facts


@pytest.mark.slow
def test_a_step_is_one_disjunct_with_the_values_of_its_quantifiers(file: Path) -> None:
    problem = read_problem(load_module(file).main, "OneLine")
    (sample,) = Instances(problem, 12_000, sequences=True).sample_largest_complete()
    system, instance = problem.system, sample.instance
    before = next(iter(instance.initial()))
    after = next(iter(instance.successors(before)))
    parts = list_parts_of_step(instance, before, after, system.next)
    assert [show(term) for term, _ in parts] == [
        "minutes' = [minutes EXCEPT ![s] = Append(minutes[s], v)]",
        "agreed' = agreed",
    ]
    (log,) = [log for log in after[0].values() if log]
    assert {value for _, values in parts for s, value in values.items() if s.name == "v"} == {log[0]}


@pytest.mark.slow
def test_what_a_quorum_has_agreed_on_stays(file: Path, capsys: pytest.CaptureFixture[str]) -> None:
    proof = file.with_name("Proof.tla")
    flags = ["--verbose", "--jobs", "1", "--without", "ic3"]  # the general engine finds other lemmas
    assert run(["infer", str(file), "-p", "OneLine", *flags, "--write", str(proof)]) == 0
    said = capsys.readouterr().out
    assert "OneLine is proved for every finite Server" in said
    assert "ASSUME IsFiniteSet(Server)\n\n" in said  # and nothing about MaxLength
    steps = [step for step in proof.read_text().split("<2>") if "BY QuorumsOverlap" in step]
    assert any(
        "Agreement" in step.partition("DEF")[2] for step in steps
    )  # its definition mentions the quorums


def test_two_minorities_can_disagree(file: Path, capsys: pytest.CaptureFixture[str]) -> None:
    file.write_text(MODULE.replace("2 * Cardinality(Q) >", "2 * Cardinality(Q) >="))
    assert run(["infer", str(file), "-p", "OneLine", "--jobs", "1"]) == 10
    assert "OneLine is false in a reachable state" in capsys.readouterr().out


def test_mining_pays_for_a_loop_over_many_quorums(file: Path) -> None:
    file.write_text(MODULE.replace("====", "Large == \\A Q \\in Quorums(DOMAIN minutes) : Q # {}\n===="))
    problem = read_problem(load_module(file).main, "Large")
    values: dict[str, Value] = {"Server": frozenset(range(12)), "MaxLength": 1}
    walks = Walks(make_instance(problem, {c: values[c.name] for c in problem.system.constants}))
    holds, state = walks.test(problem.goal), next(walks.instance.initial())
    before = METER.steps[Operation.EVALUATION]
    assert holds(state)
    assert METER.steps[Operation.EVALUATION] - before >= 2**11
