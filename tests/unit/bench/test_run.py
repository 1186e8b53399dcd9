"""``python -m bench run`` counts what each command has settled."""

import sys
from pathlib import Path

import pytest
from inputs import LISTS, ROOT, Input, list_inputs
from outcomes import VERIFY, Tally, measure
from processes import cost_of

LOCK = r"""---- MODULE Lock ----
CONSTANT Proc
VARIABLE holders
Enter(p) == holders = {} /\ holders' = {p}
Spec == holders = {} /\ [][holders' = {} \/ \E p \in Proc : Enter(p)]_holders
TypeOK == holders \subseteq Proc
Mutex == \A p, q \in holders : p = q
Empty == holders = {}
THEOREM Right == Empty => Mutex BY DEF Empty, Mutex
THEOREM Wrong == Mutex => Empty BY DEF Empty, Mutex
====
"""


@pytest.mark.parametrize("command", LISTS)
def test_each_row_has_its_own_name_and_a_place(command: str) -> None:
    rows = list_inputs(command)
    assert len({row.name for row in rows}) == len(rows) > 20
    assert all(row.locate(ROOT).exists() for row in rows if row.repository == ".")
    assert all(row.arguments or not row.options for row in rows)


@pytest.mark.mostly_slow(5)
@pytest.mark.parametrize(
    ("command", "options", "excused", "expected"),
    [
        ("check", "", "", Tally(1, 2, ["Lock!Wrong/goal"])),
        ("check", "", "10", Tally(1, 2, [])),
        ("infer", "", "", Tally(3, 3, [])),
        ("infer", "", "types", Tally(2, 2, [])),
        ("inductive", "-p TypeOK -p Mutex", "", Tally(8, 8)),
    ],
)
def test_the_counts(tmp_path: Path, command: str, options: str, excused: str, expected: Tally) -> None:
    (folder := tmp_path / "some+one").mkdir()
    (folder / "Lock.tla").write_text(LOCK)
    (folder / "Lock.cfg").write_text("SPECIFICATION Spec CONSTANT Proc = {a} INVARIANT TypeOK Mutex Empty")
    row = Input("Lock", "", "some/one", "", "Lock.tla", options, excused=excused)
    assert measure([VERIFY], command, row, tmp_path, 60).tally == expected


def test_a_command_is_stopped_at_its_limit(tmp_path: Path) -> None:
    cost = cost_of([sys.executable, "-c", "print('began', flush=True)\nwhile True: pass"], tmp_path, 0.3)
    assert cost.was_stopped and cost.cpu > 0.3 and cost.output == "began\n"
