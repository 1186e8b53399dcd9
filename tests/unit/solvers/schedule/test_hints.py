"""Hints make proofs faster, survive edits elsewhere, and change no verdict, whatever is in their files."""

import json
import random
from collections.abc import Sequence
from pathlib import Path

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from tlaverify.encodings.encode import encode
from tlaverify.encodings.stating import Hint
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Proved
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.hints import hint_line, parse_hints, render_hints, statement_key
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.run import run
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

pytestmark = pytest.mark.slow

MODULE = r"""---- MODULE Queue ----
EXTENDS Integers
CONSTANT Size
ASSUME SizeIsNat == Size \in Nat
VARIABLES length, sent, done
Types == length \in Nat /\ sent \in Nat /\ done \in BOOLEAN
Bounded == length <= Size
Counted == sent >= length
Inv == Types /\ Bounded /\ Counted
Put == length < Size /\ length' = length + 1 /\ sent' = sent + 1 /\ UNCHANGED done
Get == length > 0 /\ length' = length - 1 /\ UNCHANGED <<sent, done>>
End == length = 0 /\ done' = TRUE /\ UNCHANGED <<length, sent>>
Next == Put \/ Get \/ End
THEOREM Keep == Inv /\ Next => Inv'
  BY SizeIsNat DEF Inv, Types, Bounded, Counted, Next, Put, Get, End
THEOREM False == Types /\ Next => Bounded'
  BY SizeIsNat DEF Types, Bounded, Next, Put, Get, End
====
"""


def obligations(folder: Path, text: str = MODULE) -> list[Obligation]:
    path = folder / "Queue.tla"
    path.write_text(text, encoding="utf-8")
    program = load_module(path)
    return [o for theorem in obligations_of(program.main, program) for o in theorem.obligations]


def results(made: Sequence[Obligation], **settings: object) -> tuple[Result, ...]:
    options = Options(jobs=1, budget=0.05)
    return run(made, replace(options, **settings)).results  # type: ignore[arg-type]


def passes(result: Result) -> set[str]:
    return {a.name for a in result.attempts}


def outcomes(found: Sequence[Result]) -> list[object]:
    """What reports say of the results: of an unproved one, all attempts."""
    return [
        (r.id, type(r.verdict), r.parts) if r.proved
        else (r.id, type(r.verdict), r.parts, [(a.name, a.digest) for a in r.attempts])
        for r in found
    ]  # fmt: skip


def learned(made: Sequence[Obligation], folder: Path) -> list[str]:
    """Learn the hints, and write them to a file for the module."""
    lines = [r.hint for r in results(made, hints=True, learn=True)]
    (folder / "Queue.hints").write_text(render_hints(filter(None, lines)), encoding="utf-8")
    return lines


def test_a_proof_teaches_a_hint_that_is_used(tmp_path: Path) -> None:
    made = obligations(tmp_path)
    lines = learned(made, tmp_path)
    assert [bool(line) for line in lines] == [True, False]
    whole, (proved, *others) = results(made), results(made, hints=True, hint_files=(str(tmp_path),))
    assert passes(proved) == {"hint"}
    assert isinstance(proved.verdict, Proved)
    assert isinstance(whole[0].verdict, Proved)
    assert proved.verdict.digest == whole[0].verdict.digest
    assert proved.hint == lines[0]
    assert outcomes([proved, *others]) == outcomes(whole)
    (hint,) = parse_hints(lines[0]).values()
    few, all_ = encode(made[0], "typed-def", hint), encode(made[0], "typed-def")
    assert sum(q.text.count("(assert") for q in few) < 0.8 * sum(q.text.count("(assert") for q in all_)


@pytest.mark.parametrize(("before", "after", "used"), [
    # another theorem, another place, another name of a definition's variable: nothing that the proof used
    ("THEOREM Keep", "THEOREM \\A n \\in Nat : n + 1 > n OBVIOUS\nTHEOREM Kept", True),
    # one more conjunct that an action does not need
    ("Counted == sent >= length", "Counted == sent >= length /\\ (done => done)", True),
    # an action that says something else: the new formula is stated in place of the one that was used
    ("length < Size /\\ length' = length + 1", "length + 1 < Size /\\ length' = length + 1", True),
    # one more conjunct of the invariant, which is needed to prove that it holds again
    ("Counted == sent >= length", "Counted == sent >= length /\\ sent >= 2 * length - Size", True),
    # one more action: the obligation has other sequents
    ("Next == Put", "Next == UNCHANGED <<length, sent, done>> \\/ Put", True),
    # what the proof used is gone, and there is nothing new
    ("Counted == sent >= length", "Counted == TRUE", False),
])  # fmt: skip
def test_an_edited_obligation_is_proved_whether_or_not_its_hint_suffices(
    tmp_path: Path, before: str, after: str, used: bool
) -> None:
    learned(obligations(tmp_path), tmp_path)
    made = obligations(tmp_path, MODULE.replace(before, after, 1))
    made = [o for o in made if "Kep" in o.id or "Keep" in o.id]
    (found,) = results(made, hints=True, hint_files=(str(tmp_path),))
    assert found.proved
    assert (passes(found) == {"hint"}) == used


def test_the_cache_learns_what_is_proved_again_and_again(tmp_path: Path) -> None:
    """After two ordinary proofs, the third one tells what it needs, and later ones need only that.

    A definition that is again what it was has the answers of that time.
    """
    cache, ways = SqliteCache(tmp_path / "cache"), []
    for change in (0, 1, 2, 3, 0, 4):
        text = MODULE.replace("length <= Size", f"length <= Size + {change}", 1)
        keep = obligations(tmp_path, text)[0]
        (found,) = run([keep], Options(jobs=1, hints=True), cache=cache).results
        assert found.proved
        outcomes = "core" if any(a.outcome and a.outcome.core for a in found.attempts) else ""
        ways.append((*passes(found), outcomes or "cached" * all(a.cached for a in found.attempts)))
    assert ways == [
        ("typed", ""), ("typed", ""), ("hint", "core"), ("hint", ""), ("typed", "cached"), ("hint", ""),
    ]  # fmt: skip


def test_steps_with_the_same_statement_are_no_edits_of_each_other(tmp_path: Path) -> None:
    """A hint hides the cost of its proof, so the search for a contradiction would get its whole budget."""
    texts = (MODULE.replace("length <= Size", f"length <= Size + {n}", 1) for n in range(4))
    steps = [replace(obligations(tmp_path, text)[0], id=f"Queue!T{n}/goal") for n, text in enumerate(texts)]
    found = run(steps, Options(jobs=1, hints=True), cache=SqliteCache(tmp_path / "cache")).results
    assert [passes(result) for result in found] == 4 * [{"typed"}]


LATE = r"""---- MODULE Queue ----
EXTENDS Integers
Divides(a, b) == \E k \in Nat : b = a * k
THEOREM Chain == \A a, b, c \in Nat : Divides(a, b) /\ Divides(b, c) => Divides(a, c) BY DEF Divides
THEOREM Twin == \A a, b, c \in Nat : Divides(a, b) /\ Divides(a, c) => Divides(b, c) BY DEF Divides
====
"""


def test_a_pass_that_succeeds_after_others_is_remembered_and_run_first(tmp_path: Path) -> None:
    true, twin = obligations(tmp_path, LATE)
    (whole,) = results([true], budget=1.0, hints=True, learn=True)
    name = whole.attempts[-1].name
    assert whole.proved and len(passes(whole)) > 2 and whole.hint == f"{statement_key(true)} @{name}"
    forged = f"{statement_key(twin)} @{name}"
    (tmp_path / "Queue.hints").write_text(render_hints([whole.hint, forged]), encoding="utf-8")
    (again,) = results([true], budget=1.0, hints=True, hint_files=(str(tmp_path),))
    assert again.proved and passes(again) == {name} and again.hint == whole.hint
    hinted = results([twin], hints=True, hint_files=(str(tmp_path),))
    assert not hinted[0].proved and outcomes(hinted) == outcomes(results([twin]))


CHAIN = r"""---- MODULE Queue ----
CONSTANTS Node, Link(_, _), Start
Onwards == Start \in Node /\ \A a \in Node : \E b \in Node : Link(a, b)
THEOREM Onwards => \E b, c \in Node : Link(Start, b) /\ Link(b, c) BY DEF Onwards
THEOREM Onwards => \E b, c \in Node : Link(Start, b) /\ Link(c, Start) BY DEF Onwards
====
"""


def test_a_hint_keeps_the_instances_of_a_search(tmp_path: Path) -> None:
    true, twin = obligations(tmp_path, CHAIN)
    portfolio = tmp_path / "two.toml"
    text = 'total = 4.0\n[[pass]]\nname = "typed"\nencoding = "typed-def"\nsolver = "z3"\nbudget = 1e-6\n'
    text += '[[pass]]\nname = "search"\nencoding = "instantiated"\nsolver = "z3"\nbudget = 2.0\n'
    portfolio.write_text(text, encoding="utf-8")
    options = {"portfolio": str(portfolio), "budget": 1.0, "hints": True}
    (found,) = results([true], **options, learn=True)
    key, _, record = found.hint.partition(" ")
    assert found.proved and key == statement_key(true) and record.startswith("@search[")
    # No search would list each instance twice, so this line survives only if it is replayed.
    terms, cases = json.loads(record.removeprefix("@search"))
    record = "@search" + json.dumps([terms, [2 * case for case in cases]], separators=(",", ":"))
    lines = [f"{statement_key(obligation)} {record}" for obligation in (true, twin)]
    (tmp_path / "Queue.hints").write_text(render_hints(lines), encoding="utf-8")
    again, false = results([true, twin], **options, hint_files=(str(tmp_path),))
    assert again.proved and passes(again) == {"search"} and again.hint == lines[0]
    assert not false.proved


def test_wrong_and_malicious_hints_change_no_verdict(tmp_path: Path) -> None:
    made = obligations(tmp_path)
    expected = outcomes(results(made))
    keys = [statement_key(o) for o in made]
    (right,) = (line.partition(" ")[2] for line in learned(made, tmp_path) if line)
    chance = random.Random(28)
    drills = [
        [right] * 2,  # the hint of one obligation for all
        [right[::-1]] * 2,
        [",".join(right.split(",")[::-1])] * 2,
        [".,.,."] * 2,  # use nothing
        ["." + ",." * 5000, "AAAA" * 5000],
        ["".join(chance.choice("abcdXYZ019-_.,") for _ in range(60)) for _ in made],
        ["(assert false)", "\0"],
        ["@no such pass", "@untyped long"],
        ["@counterexample", "@ptl"],
    ]
    for drill in drills:
        lines = (f"{key} {rest}" for key, rest in zip(keys, drill, strict=True))
        (tmp_path / "Queue.hints").write_text("\n".join(lines), encoding="utf-8")
        assert outcomes(results(made, hints=True, hint_files=(str(tmp_path),))) == expected, drill[0][:60]
    (tmp_path / "Queue.hints").write_bytes(b"\xff\xfe\0" * 1000)
    assert outcomes(results(made, hints=True, hint_files=(str(tmp_path),))) == expected


DIGESTS = st.frozensets(st.sampled_from(["AbC0", "--__", "x-1_", "0000"]))
LINES = st.dictionaries(
    st.sampled_from(["AAAA0000", "________", "--------", "zyxw-v_u"]),
    st.builds(Hint, st.lists(DIGESTS, min_size=1, max_size=3).map(tuple), DIGESTS),
    min_size=1,
)


@settings(deadline=None, suppress_health_check=[HealthCheck.too_slow])  # both depend on the machine's load
@given(LINES, LINES)
def test_files_of_two_branches_merge_line_by_line(one: dict[str, Hint], two: dict[str, Hint]) -> None:
    texts = [render_hints(hint_line(k, h) for k, h in hints.items()) for hints in (one, two)]
    known = [frozenset[str]().union(*(h.known or () for h in hints.values())) for hints in (one, two)]
    assert parse_hints(texts[0]) == {k: Hint(h.used, known[0] or None) for k, h in one.items()}
    marks = f"<<<<<<< ours\n{texts[0]}=======\n{texts[1]}>>>>>>> theirs\n"
    assert parse_hints(marks) == {
        k: Hint(h.used, known[0] | known[1] or None) for k, h in (one | two).items()
    }  # fmt: skip
