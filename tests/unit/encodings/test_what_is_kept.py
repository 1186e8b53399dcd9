"""What the encoder and the wire keep from one obligation to the next does not grow with their number."""

import pickle
import subprocess
import sys
from itertools import pairwise
from pathlib import Path

import pytest

from tlaverify.encodings import encode as encoding
from tlaverify.encodings import smt
from tlaverify.encodings.encode import encode
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.statement import obligation_digest
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import generate
from tlaverify.obligations.prepare import prepare
from tlaverify.solvers.schedule import wire
from tlaverify.solvers.schedule.wire import Receiver, Sender

THEOREMS = 40

GARBAGE = """
import gc, pathlib, sys
from tlaverify.encodings import encode as encoding
from tlaverify.obligations.generate import generate
from tlaverify.language.semantics.load import load_module

program = load_module(pathlib.Path(sys.argv[1]))
found = [o for group in generate(program.main, program)[0] for o in group.obligations]
print(len(found))
for obligation in found[::-1]:  # what is made once for all is made now
    encoding.encode(obligation, "typed-def")
gc.collect()
gc.disable()
for most in (encoding._MAX_EXPRESSIONS, 100):
    encoding._MAX_EXPRESSIONS = most
    assert all(encoding.encode(obligation, "typed-def") for obligation in found)
    print(gc.collect())
"""
"""Prints a module's number of obligations, and the garbage from encoding them without and with forgetting.

It runs in a process of its own.  The collector also counts what other tests and their threads leave behind.
"""


@pytest.fixture
def obligations(tmp_path: Path) -> list[Obligation]:
    """One for each theorem, no two of them alike; each theorem's name makes a scope of its own."""
    theorems = (
        f"THEOREM T{n} == \\A x \\in Nat : P(x, {n}) => x + {n + 1} > {n}\nBY DEF P" for n in range(THEOREMS)
    )
    text = "\n".join(["EXTENDS Integers", "P(a, b) == a # b", *theorems])
    path = tmp_path / "Many.tla"
    path.write_text(f"---- MODULE Many ----\n{text}\n====\n", encoding="utf-8")
    program = load_module(path)
    return [o for group in generate(program.main, program)[0] for o in group.obligations]


def test_expressions_are_forgotten_and_texts_do_not_depend_on_that(
    obligations: list[Obligation], monkeypatch: pytest.MonkeyPatch
) -> None:
    texts = [[q.text for q in encode(o, "typed-def")] for o in obligations]
    monkeypatch.setattr(encoding, "_MAX_EXPRESSIONS", 100)
    counts, again = [], []
    for obligation in reversed(obligations):
        again.append([q.text for q in encode(obligation, "typed-def")])
        counts.append(smt.table_size())
    assert again[::-1] == texts
    assert max(counts[1:]) <= 100 + max(b - a for a, b in pairwise(counts))


def test_encoding_leaves_no_garbage_in_cycles(tmp_path: Path) -> None:
    """So that a worker's memory is given back at once, though it seldom looks for such garbage."""
    domains = [
        "1..n", "(IF n > 3 THEN 1 ELSE m)..n", "Nat", "Real", "(1..n) \\X BOOLEAN", "[1..n -> Nat]",
        "[a: Nat, b: 1..n]", "Seq(1..n)", "SUBSET (1..n)", "{n, m}", "{<<n, m>>[i] : i \\in 1..2}",
    ]  # fmt: skip
    theorems = (
        f"THEOREM \\A x : \\A n, m \\in Nat : (IF m = n THEN x ELSE n) \\in {domain}\n"
        "    => <<x, n, m>>[n] = [a |-> n, b |-> x][m]\nOBVIOUS"
        for domain in domains
    )
    path = tmp_path / "Sets.tla"
    text = "\n".join(["EXTENDS Reals, Sequences", *theorems])
    path.write_text(f"---- MODULE Sets ----\n{text}\n====\n", encoding="utf-8")
    counted = subprocess.check_output([sys.executable, "-c", GARBAGE, path], text=True)
    assert counted.split() == [str(len(domains)), "0", "0"]


def test_a_symbol_that_comes_again_is_one_object(obligations: list[Obligation]) -> None:
    first, second = (pickle.loads(pickle.dumps(sorted(obligations[n].visible, key=str))) for n in (0, 1))
    assert [*map(id, first)] == [*map(id, second)] and {*first} == obligations[0].visible != set()


def test_a_worker_gets_shared_parts_as_the_same_objects(obligations: list[Obligation]) -> None:
    sender, receiver = Sender(), Receiver()
    received = [receiver.unpack(sender.pack(obligation, 1)) for obligation in obligations]
    for got, sent in zip(received, obligations, strict=True):
        assert got.definitions == dict(sent.definitions) and got.visible == sent.visible
        assert [q.text for q in encode(got, "typed-def")] == [q.text for q in encode(sent, "typed-def")]
    (symbol,) = received[0].visible
    assert received[0].definitions[symbol] is received[-1].definitions[symbol]


def test_a_message_does_not_grow_with_the_definitions_in_scope(obligations: list[Obligation]) -> None:
    sender = Sender()
    first, *later = (len(sender.pack(obligation, 1).data) for obligation in obligations)
    alone = len(sender.pack(obligations[-1], 0).data)
    assert alone > first and sum(later) / len(later) < alone / 5


def test_both_sides_forget_a_long_stream(
    obligations: list[Obligation], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(wire, "MAX_STREAM_BYTES", 0)
    sender, receiver = Sender(), Receiver()
    messages = [sender.pack(obligation, 1) for obligation in 3 * obligations]
    assert 1 < sum(message.first for message in messages) < THEOREMS
    digests = [obligation_digest(receiver.unpack(message)) for message in messages]
    assert digests == [obligation_digest(obligation) for obligation in 3 * obligations]


def test_a_cached_expansion_is_not_used_for_another_definition(tmp_path: Path) -> None:
    """The twins differ only in a definition that the goal reaches indirectly."""
    goals = []
    for limit in ("1", "0", "1"):
        path = tmp_path / "Twin.tla"
        body = f"Limit == {limit}\nBelow(n) == n < Limit\nTHEOREM Below(0) BY DEF Below, Limit"
        path.write_text(f"---- MODULE Twin ----\nEXTENDS Integers\n{body}\n====\n", encoding="utf-8")
        program = load_module(path)
        (theorem,), _ = generate(program.main, program)
        goals.append(repr(prepare(theorem.obligations[0]).goal))
    assert goals == ["<(0, 1)", "<(0, 0)", "<(0, 1)"]
