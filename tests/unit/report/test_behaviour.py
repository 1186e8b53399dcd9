"""A behaviour that violates a property, as a picture: columns, changes, messages, in a real browser."""

import subprocess
from importlib import resources
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from named_problems import read_goal

from tlaverify.explain.render.picture import picture_of
from tlaverify.kernel.picture import Message, Picture
from tlaverify.language.semantics.load import load_module
from tlaverify.models.states.constants import small_instances
from tlaverify.models.systems.read import read_system
from tlaverify.models.traces.trace import search_instance
from tlaverify.report.html.behaviour import behaviour_picture

pytestmark = pytest.mark.mostly_slow(5)

VOTES = r"""---- MODULE Votes ----
CONSTANT Node
VARIABLES net, state, box, seen
Init == net = {} /\ state = [n \in Node |-> "idle"] /\ box = [n \in Node |-> {}] /\ seen = {}
Ask(n, m) == /\ state[n] = "idle" /\ n # m /\ state' = [state EXCEPT ![n] = "asking"]
             /\ net' = net \cup {[type |-> "ask", from |-> n, to |-> m]} /\ UNCHANGED <<box, seen>>
Grant(m) == \E q \in net : /\ q.to = m /\ box' = [box EXCEPT ![q.from] = @ \cup {m}] /\ net' = net \ {q}
                           /\ seen' = seen \cup {m} /\ UNCHANGED state
Win(n) == box[n] # {} /\ state' = [state EXCEPT ![n] = "leader"] /\ UNCHANGED <<net, box, seen>>
Next == (\E n, m \in Node : Ask(n, m)) \/ \E n \in Node : Grant(n) \/ Win(n)
Spec == Init /\ [][Next]_<<net, state, box, seen>>
NoLeader == \A n \in Node : state[n] # "leader"
====
"""
COUNTER = r"""---- MODULE Counter ----
EXTENDS Integers
VARIABLES x
Init == x = 0
Up == x' = x + 1
Spec == Init /\ [][Up]_x
Low == x < 2
====
"""


def picture(folder: Path, name: str, text: str, predicate: str) -> Picture:
    (folder / f"{name}.tla").write_text(text, encoding="utf-8")
    module = load_module(folder / f"{name}.tla").main
    found = search_instance(read_goal(module, predicate).term, small_instances(read_system(module), 2)[0])
    assert found.trace is not None
    return picture_of(found.trace)


def test_a_column_for_each_process(tmp_path: Path) -> None:
    found = picture(tmp_path, "Votes", VOTES, "NoLeader")
    assert found.columns == ("", "n1", "n2")
    first, ask, grant, win = found.rows
    assert first.cells == (("net = {}", "seen = {}"), *(('state = "idle"', "box = {}"),) * 2)
    assert ask.title == "1. Ask(n1, n2)" and ask.actor == 1
    assert ask.cells == ((), ('state = "asking"',), ()), "what is sent is an arrow and no change"
    assert ask.messages == (Message(1, 2, '[type |-> "ask", from |-> n1, to |-> n2]', "ask"),)
    assert grant.messages == (Message(2, 1, "n2", "n2"),), "into the box of another process"
    assert grant.cells == (("net = {}", "seen = {n2}"), (), ())
    assert win.cells == ((), ('state = "leader"',), ()) and not win.messages


def test_the_picture_of_the_tutorial_is_the_one_that_is_drawn(request: pytest.FixtureRequest) -> None:
    """``--write-golden`` draws it anew."""
    starter = (
        resources.files("tlaverify.frontends.cli.starters")
        .joinpath("Tickets.tla")
        .read_text(encoding="utf-8")
    )
    with TemporaryDirectory() as folder:
        drawn = behaviour_picture(picture(Path(folder), "Tickets", starter, "SoldOnce")) + "\n"
    file = Path(__file__).parents[3] / "docs/pictures/sold-once.svg"
    if request.config.getoption("--write-golden"):
        file.write_text(drawn, encoding="utf-8")
    assert drawn == file.read_text(encoding="utf-8")


def test_without_processes_there_is_one_column(tmp_path: Path) -> None:
    found = picture(tmp_path, "Counter", COUNTER, "Low")
    assert found.columns == ("",)
    assert [row.cells for row in found.rows] == [(("x = 0",),), (("x = 1",),), (("x = 2",),)]


@pytest.mark.parametrize("ending", ["html", "svg", "md", "json", "xml", "sarif"])
def test_a_false_property_has_a_report(ending: str, loaded: str, tmp_path: Path) -> None:
    (tmp_path / "Votes.tla").write_text(VOTES, encoding="utf-8")
    done = subprocess.run(
        [loaded, "infer", "Votes.tla", "--property", "NoLeader", "--report", f"page.{ending}"],
        cwd=tmp_path, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert done.returncode == 10, done.stderr
    text = (tmp_path / f"page.{ending}").read_text(encoding="utf-8")
    assert "NoLeader is false after 3 steps of Spec" in text
    assert ("<svg" in text) is (ending in ("html", "svg"))


def test_what_is_proved_has_no_behaviour(loaded: str, tmp_path: Path) -> None:
    text = COUNTER.replace("x < 2", "x >= 0")
    (tmp_path / "Counter.tla").write_text(text, encoding="utf-8")
    done = subprocess.run(
        [loaded, "infer", "Counter.tla", "--property", "Low", "--report", "page.svg"],
        cwd=tmp_path, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert "there is no behaviour to draw" in done.stdout and not (tmp_path / "page.svg").exists()


def test_a_log_that_the_property_reads_is_shown_and_is_no_message(tmp_path: Path) -> None:
    text = r"""---- MODULE Store ----
EXTENDS Naturals, Sequences
CONSTANT Client
VARIABLES token, log
Init == token = [c \in Client |-> 1] /\ log = <<>>
Write(c) == log' = Append(log, [writer |-> c, token |-> token[c], note |-> "a long remark"]) /\ token' = token
Spec == Init /\ [][\E c \in Client : Write(c)]_<<token, log>>
Short == Len(log) < 3
====
"""
    found = picture(tmp_path, "Store", text, "Short")
    assert not any(row.messages for row in found.rows)
    assert found.final is not None and found.final.cells[0][0].count("writer") == 3
    assert "…" not in behaviour_picture(found)
