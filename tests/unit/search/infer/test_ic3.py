"""IC3 with quantified lemmas (``tests/data/ic3``).  The other engines are switched off."""

import json
import os
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
from commands import Finished

from tlaverify.search.invariance.search import SEARCHES

pytestmark = pytest.mark.slow

type Run = Callable[[str], Finished]

MODELS = Path(__file__).parents[3] / "data" / "ic3"
ALONE = " ".join(f"--without {name}" for name in SEARCHES if name != "ic3")
FLAGS = f"--jobs 1 --no-cache --without corner-cases {ALONE}"
GUARDS = {
    "Circle": r"/\ <<c, n>> \in Above",
    "Synod": r"/\ promise[a] = b",
    "Relay": r"/\ holds = {}" + "\n           ",
    "Counter": r"/\ ticket[c] = serving",
    "Stages": r"/\ ~locked",
}


def copy(name: str, folder: Path, old: str = "", new: str = "") -> None:
    text = (MODELS / f"{name}.tla").read_text(encoding="utf-8")
    assert old in text
    (folder / f"{name}.tla").write_text(text.replace(old, new), encoding="utf-8")


@pytest.mark.parametrize(
    ("name", "words"),
    [
        ("Circle", r"\in Between"),
        ("Synod", r"<<a, b, v>> \in votes => <<b, v>> \in offers"),
        ("Relay", r"=> r \in holds"),
        ("Counter", "issued"),
        ("Stages", r'pc[p] \in {"read", "add", "write", "leave"} => locked'),
    ],
)
def test_lemmas_are_found_in_the_users_words(name: str, words: str, run_verify: Run, tmp_path: Path) -> None:
    copy(name, tmp_path)
    done = run_verify(f"infer {name}.tla --property Safe --json --write Proof.tla {FLAGS}")
    assert (done.code, done.json["result"]) == (0, "proved"), done.text
    lemmas = [lemma["formula"] for lemma in done.json["lemmas"]]
    assert any(words in lemma for lemma in lemmas), lemmas
    assert run_verify("check Proof.tla --jobs 1 --no-cache").code == 0


@pytest.mark.parametrize("name", GUARDS)
def test_without_a_guard_there_is_a_trace(name: str, run_verify: Run, tmp_path: Path) -> None:
    copy(name, tmp_path, GUARDS[name])
    done = run_verify(f"infer {name}.tla --property Safe --json --trace log.jsonl {FLAGS}")
    assert (done.code, done.json["result"]) == (10, "false"), done.text
    log = map(json.loads, (tmp_path / "log.jsonl").read_text(encoding="utf-8").splitlines())
    assert any(entry["tactic"] == "ic3" and entry["result"] == "counterexample" for entry in log)


def test_a_step_out_of_a_stated_type_is_not_cut(run_verify: Run, tmp_path: Path) -> None:
    # Within this type, two clients never hold the same ticket.  The real fault lies beyond it.
    copy("Counter", tmp_path, "issued' = issued + 1", "issued' = (IF issued = 2 THEN 2 ELSE issued + 1)")
    module = tmp_path / "Counter.tla"
    module.write_text(
        module.read_text(encoding="utf-8").replace("issued \\in Nat", "issued \\in 0..1"), encoding="utf-8"
    )
    assert run_verify(f"infer Counter.tla --property Safe {FLAGS}").code == 10


def test_a_positive_number_may_exceed_the_lengths(run_verify: Run, tmp_path: Path) -> None:
    copy("Mailbox", tmp_path, "clock = 0", "clock = 5")
    module = tmp_path / "Mailbox.tla"
    text = module.read_text(encoding="utf-8").replace(r"clock \in Nat", r"clock \in Nat \ {0}")
    module.write_text(text.replace(".time < clock", ".time < 6"), encoding="utf-8")
    done = run_verify(f"infer Mailbox.tla --property Safe --trace log.jsonl {FLAGS}")
    log = map(json.loads, (tmp_path / "log.jsonl").read_text(encoding="utf-8").splitlines())
    assert done.code == 10
    assert any(entry["tactic"] == "ic3" and entry["result"] == "counterexample" for entry in log)


def test_the_same_seed_gives_the_same_lemmas(installed: str, tmp_path: Path) -> None:
    copy("Counter", tmp_path)
    command = [installed, "infer", "Counter.tla", "--property", "Safe", "--json", *FLAGS.split()]
    found = []
    for hashing in ("1", "2"):
        environment = {**os.environ, "PYTHONHASHSEED": hashing}
        done = subprocess.run(
            command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=True
        )
        found.append(json.loads(done.stdout)["lemmas"])
    assert found[0] and found[0] == found[1]


def _explore_stairway(run_verify: Run, folder: Path, old: str = "", new: str = "") -> Finished:
    copy("Stairway", folder, old, new)
    (folder / "Stairway.cfg").write_bytes((MODELS / "Stairway.cfg").read_bytes())
    return run_verify(f"infer Stairway.tla --max-states 3 --budget 0.2 --json {FLAGS}")


def test_a_model_that_is_too_large_gets_an_answer_for_its_constants(run_verify: Run, tmp_path: Path) -> None:
    done = _explore_stairway(run_verify, tmp_path)
    assert (done.code, done.json["result"]) == (11, "no invariant")
    assert done.json["holds_for"] == "Switch = {a, b, c, d} (Stairway.cfg)"
    lemmas = " ".join(f"--lemma '{lemma['formula']}'" for lemma in done.json["lemmas"])
    assert run_verify(f"inductive Stairway.tla --fixed-constants --jobs 1 {lemmas}").code == 0


def test_its_false_twin_gets_no_such_answer(run_verify: Run, tmp_path: Path) -> None:
    done = _explore_stairway(
        run_verify, tmp_path, r"up \ {s} /\ lit' = ~lit", r"up \ {s} /\ lit' = (~lit \/ up = Switch)"
    )
    assert done.code == 10 and "holds_for" not in done.json


def _explore_logbook(run_verify: Run, folder: Path, limits: str, old: str = "", new: str = "") -> str:
    """For what the invariant holds; empty if there is no such answer."""
    copy("Logbook", folder, old, new)
    model = f"SPECIFICATION Spec INVARIANT Safe CONSTANT Switch = {{a, b, c}} {limits}"
    (folder / "Logbook.cfg").write_text(model, encoding="utf-8")
    done = run_verify(f"infer Logbook.tla --max-states 3 --budget 0.15 --json {FLAGS}")
    assert done.code == 11, done.text
    return str(done.json.get("holds_for", ""))


@pytest.mark.parametrize(
    ("limits", "within"),
    [
        ("CONSTRAINT Young", "Young"),
        ("ACTION_CONSTRAINT Honest", "Honest"),
        ("CONSTRAINT Old", None),
        ("", None),
    ],
)
def test_an_answer_names_its_constraints(
    limits: str, within: str | None, run_verify: Run, tmp_path: Path
) -> None:
    expected = f"Switch = {{a, b, c}} (Logbook.cfg) within {within}" if within else ""
    assert _explore_logbook(run_verify, tmp_path, limits) == expected


def test_the_goal_must_survive_a_forbidden_step(run_verify: Run, tmp_path: Path) -> None:
    assert not _explore_logbook(run_verify, tmp_path, "ACTION_CONSTRAINT Honest", r"/\ up # {} ")


def test_a_needless_constraint_is_not_named(run_verify: Run, tmp_path: Path) -> None:
    held = _explore_logbook(run_verify, tmp_path, "CONSTRAINT Young", r"\/ Flicker")
    assert held == "Switch = {a, b, c} (Logbook.cfg)"


def test_a_bounded_queue_of_any_numbers_gets_an_answer(run_verify: Run, tmp_path: Path) -> None:
    copy("Mailbox", tmp_path)
    (tmp_path / "Mailbox.cfg").write_bytes((MODELS / "Mailbox.cfg").read_bytes())
    done = run_verify(f"infer Mailbox.tla --budget 0.15 --json {FLAGS}")
    assert (done.code, done.json["holds_for"]) == (11, "Switch = {a, b, c} (Mailbox.cfg)")
    lemmas = " ".join(f"--lemma '{lemma['formula']}'" for lemma in done.json["lemmas"])
    assert "Len(box) <= 1" in lemmas
    assert run_verify(f"inductive Mailbox.tla --fixed-constants --jobs 1 {lemmas}").code == 0


def test_a_queue_that_grows_later_gets_none(run_verify: Run, tmp_path: Path) -> None:
    copy("Mailbox", tmp_path, "Post == box = <<>>", r"Post == (box = <<>> \/ clock > 1000)")
    (tmp_path / "Mailbox.cfg").write_bytes((MODELS / "Mailbox.cfg").read_bytes())
    done = run_verify(f"infer Mailbox.tla --budget 0.15 --json {FLAGS}")
    assert done.code == 11 and "holds_for" not in done.json


def test_a_constraint_may_bound_the_queue(run_verify: Run, tmp_path: Path) -> None:
    copy("Mailbox", tmp_path, r"box = <<>> /\ box'", "box'")
    model = (MODELS / "Mailbox.cfg").read_text(encoding="utf-8").replace("Early", "Short")
    (tmp_path / "Mailbox.cfg").write_text(model, encoding="utf-8")
    done = run_verify(f"infer Mailbox.tla --max-states 3 --budget 0.15 --json {FLAGS}")
    assert (done.code, done.json["holds_for"]) == (11, "Switch = {a, b, c} (Mailbox.cfg) within Short")


def test_an_open_search_hands_over_its_lemmas(run_verify: Run, tmp_path: Path) -> None:
    copy("Stairway", tmp_path)
    done = run_verify(f"infer Stairway.tla --property Safe --budget 0.02 --json {FLAGS}")
    assert done.code == 11 and any("lit" in lemma["formula"] for lemma in done.json["lemmas"])


@pytest.mark.parametrize("selection", ["", "--property Safe"])
def test_a_local_definition_does_not_hide_the_models_invariant(
    selection: str, run_verify: Run, tmp_path: Path
) -> None:
    """Only the LOCAL one is true."""
    base = r"""---- MODULE Base ----
EXTENDS Naturals
CONSTANT P
VARIABLES inside, locked, count
Enter(p) == ~locked /\ locked' = TRUE /\ inside' = inside \cup {p} /\ count' = count + 1
Leave(p) == p \in inside /\ locked' = FALSE /\ inside' = inside \ {p} /\ count' = count
Init == inside = {} /\ locked = FALSE /\ count = 0
Spec == Init /\ [][\E p \in P : Enter(p) \/ Leave(p)]_<<inside, locked, count>>
Mutex == \A p, q \in inside : p = q
LOCAL Safe == Mutex
====
"""
    files = {
        "Base.tla": base,
        "MC.tla": "---- MODULE MC ----\nEXTENDS Base\nSafe == Mutex /\\ count < 500000\n====\n",
        "MC.cfg": "SPECIFICATION Spec CONSTANT P = {p1, p2} INVARIANT Safe",
    }
    for name, text in files.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    done = run_verify(
        f"infer Base.tla --config MC.cfg {selection} --max-states 50 --budget 0.15 --json {FLAGS}"
    )
    assert done.code == 11 and "holds_for" not in done.json, done.text
