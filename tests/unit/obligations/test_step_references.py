"""What ``<1>1!1`` and the like name, for each kind of step and from each place, as SANY reads it."""

from collections.abc import Iterator
from itertools import product
from pathlib import Path

import pytest
from sany import exported, statements

from tlaverify.kernel.term import Term
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import generate

HEAD = "EXTENDS Integers\nCONSTANTS P(_), S, U, a, b, c, d, e\n"

STEPS = {
    "formula": ("c = 1", "a = 1 /\\ b = 2"),
    "exists": ("c = 1", "\\E x \\in S : x = 1 /\\ x = a"),
    "groups": ("c = 1", "\\A x, y \\in S, z \\in U : x = y"),
    "label": ("c = 1", "a = 1 /\\ (lab :: b = 2)"),
    "label of a bound variable": ("c = 1", "\\E x \\in S : lab(x) :: x = 2"),
    "ASSUME": ("c = 1", "ASSUME a = 1, b = 2 => d = 3 PROVE d = 3 /\\ e = 4"),
    "ASSUME NEW": ("c = 1", "ASSUME a = 1, NEW x, x = 2 PROVE x = 3 /\\ e = 4"),
    "SUFFICES": ("c = 1", "SUFFICES a = 1 /\\ b = 2"),
    "SUFFICES exists": ("c = 1", "SUFFICES \\E x \\in S : x = 1 /\\ x = a"),
    "SUFFICES label": ("c = 1", "SUFFICES a = 1 /\\ (lab :: b = 2)"),
    "SUFFICES ASSUME": ("c = 1", "SUFFICES ASSUME a = 1, b = 2 => d = 3 PROVE d = 3 /\\ e = 4"),
    "SUFFICES ASSUME NEW": ("c = 1", "SUFFICES ASSUME a = 1, NEW x, x = 2 PROVE x = 3 /\\ e = 4"),
    "CASE": ("c = 1", "CASE a = 1 /\\ b = 2"),
    "CASE exists": ("c = 1", "CASE \\E x \\in S : x = 1 /\\ x = a"),
    "PICK": ("c = 1", "PICK x \\in S : x = 1 /\\ x = a"),
    "PICK two": ("c = 1", "PICK x \\in S, y \\in U : x = 1 /\\ (lab(x, y) :: y = a)"),
    "HAVE": ("a = 1 /\\ b = 2 => c = 1", "HAVE a = 1 /\\ b = 2"),
    "WITNESS": ("\\E x \\in S, y \\in U : x = y", "WITNESS a \\in S, b \\in U"),
    "DEFINE": ("c = 1", "DEFINE F(x) == x = 1 /\\ x = a"),
    "USE": ("c = 1", "USE a = 1 /\\ b = 2"),
}
"""By kind, the goal of a proof, and its first step."""

STATEMENTS = ("formula", "exists", "groups", "label", "label of a bound variable", "ASSUME", "ASSUME NEW")
WITHOUT_PROOF = ("HAVE", "WITNESS", "DEFINE", "USE")
PARTS = ("!1", "!2", "!3", "!<<", "!>>", "!(a)", "!(a, b)", "!@", "!lab", "!lab(a)")
PAIRS = ("".join(two) for two in product(PARTS, repeat=2))
PATHS = ("", *PARTS, *PAIRS, "!1!1!1", "!1!1!2", "!1!(a)!2", "!1!2!1")


def theorems(goal: str, step: str, reference: str, after: bool) -> tuple[str, str]:
    """A proof that has ``reference`` in a step after <1>1, or in a step of its proof; the id of that step."""
    if after:
        return f"{goal}\n<1>1. {step}\n<1>2. P({reference}) OBVIOUS\n<1> QED OMITTED\n", "<1>2"
    inside = f"  <2>1. P({reference}) OBVIOUS\n  <2> QED OMITTED\n"
    return f"{goal}\n<1>1. {step}\n{inside}<1> QED OMITTED\n", "<1>1!<2>1"


def meanings(folder: Path, proofs: dict[str, tuple[str, str]]) -> dict[str, Term | None]:
    """What the references in the proofs mean, by the theorem's name; None where one is refused."""
    text = "".join(f"THEOREM {name} == {proof}" for name, (proof, _) in proofs.items())
    (folder / "M.tla").write_text(f"---- MODULE M ----\n{HEAD}{text}====\n", encoding="utf-8")
    program = load_module(folder / "M.tla", [folder])
    made, _ = generate(program.main, program)
    found = {o.id: None if o.refused else o.goal for t in made for o in t.obligations}
    return {name: found[f"M!{name}!{step}/goal"] for name, (_, step) in proofs.items()}


NAMED = [
    ("SUFFICES", "!1", "a = 1 /\\ b = 2"),
    ("SUFFICES", "!<<", "a = 1 /\\ b = 2"),
    ("SUFFICES", "!1!1", "a = 1"),
    ("SUFFICES", "!1!2!1", "b"),
    ("SUFFICES", "!2", None),
    ("SUFFICES", "!>>", None),
    ("SUFFICES", "!:", None),
    ("SUFFICES", "", None),
    ("SUFFICES exists", "!1!(b)", "b = 1 /\\ b = a"),
    ("SUFFICES exists", "!1!1", "S"),
    ("SUFFICES exists", "!(b)", None),
    ("SUFFICES label", "!lab", "b = 2"),
    ("SUFFICES ASSUME", "!1!1", "a = 1"),
    ("SUFFICES ASSUME", "!1!3!2", "e = 4"),
    ("SUFFICES ASSUME", "!2", None),
    ("formula", "!1", "a = 1"),
    ("ASSUME", "!2!1", "b = 2"),
    ("ASSUME", "!3", "d = 3 /\\ e = 4"),
    ("CASE", "!1", "a = 1 /\\ b = 2"),
    ("CASE", "!1!2", "b = 2"),
    ("CASE", "!2", None),
    ("PICK", "!1", "S"),
    ("PICK", "!(b)!1", "b = 1"),
    ("HAVE", "!1!2", "b = 2"),
    ("HAVE", "!2", None),
    ("WITNESS", "!2", "b \\in U"),
    ("WITNESS", "!1!1", "a"),
    ("TAKE", "!2", "U"),
    ("TAKE", "!3", None),
    ("DEFINE", "!1", None),
    ("USE", "!1", None),
]
"""The kind of the step, a reference to a part of it, and what that is; None where there is no such part."""


@pytest.mark.parametrize("after", [True, False])
def test_part_of_a_step(after: bool, tmp_path: Path) -> None:
    steps = {**STEPS, "TAKE": ("\\A x \\in S, y \\in U : x = y", "TAKE x \\in S, y \\in U")}
    cases = [n for n in NAMED if after or n[0] not in (*WITHOUT_PROOF, "TAKE")]
    references = {f"T{i}": theorems(*steps[k], f"<1>1{path}", after) for i, (k, path, _) in enumerate(cases)}
    written = {f"T{i}": theorems(*steps[k], text or "0", after) for i, (k, _, text) in enumerate(cases)}
    found, expected = meanings(tmp_path, references), meanings(tmp_path, written)
    wrong = [
        (*case, found[name])
        for name, case in zip(references, cases, strict=True)
        if found[name] != (None if case[2] is None else expected[name])
    ]
    assert wrong == []


def every_reference() -> Iterator[tuple[str, str, str]]:
    """Kind, path and place: after the step, in its proof, or in the proof of a theorem that says the same."""
    for kind, path in product(STEPS, PATHS):
        yield kind, path, "after"
        if kind not in WITHOUT_PROOF:
            yield kind, path, "inside"
        if kind in STATEMENTS and path:
            yield kind, path, "theorem"


def placed(kind: str, reference: str, place: str) -> tuple[str, str]:
    """A proof with the reference at that place, and the id of the step where it stands."""
    if place == "theorem":
        return f"{STEPS[kind][1]}\n<1>1. P({reference}) OBVIOUS\n<1> QED OMITTED\n", "<1>1"
    return theorems(*STEPS[kind], reference, place == "after")


@pytest.mark.slow
def test_all_parts_of_all_steps_as_sany_reads_them(tmp_path: Path) -> None:
    cases = {f"T{i}": case for i, case in enumerate(every_reference())}
    references = {
        n: placed(kind, f"{n if place == 'theorem' else '<1>1'}{path}", place)
        for n, (kind, path, place) in cases.items()
    }
    named = as_sany_reads(tmp_path, references)
    written = {n: placed(kind, named[n], place) for n, (kind, _, place) in cases.items() if n in named}
    (tmp_path / "ours").mkdir()
    found, expected = meanings(tmp_path / "ours", references), meanings(tmp_path / "ours", written)
    assert len(expected) > 500
    assert [(*cases[n], named.get(n), found[n]) for n in cases if found[n] != expected.get(n)] == []


def as_sany_reads(folder: Path, proofs: dict[str, tuple[str, str]]) -> dict[str, str]:
    """What the references name, written out, by the theorem's name; those that SANY refuses are left out."""
    left = dict(proofs)
    while True:
        lines = f"---- MODULE Refs ----\n{HEAD}".splitlines()
        at: dict[int, str] = {}
        for name, (proof, _) in left.items():
            text = f"THEOREM {name} == {proof}".splitlines()
            at.update((len(lines) + i, name) for i, line in enumerate(text, 1) if " P(" in line)
            lines += text
        (folder / "Refs.tla").write_text("\n".join([*lines, "====", ""]), encoding="utf-8")
        tree, refused = exported(folder / "Refs.tla")
        if tree is not None:
            said = statements(tree)
            return {name: said[line].removeprefix("P(").removesuffix(")") for line, name in at.items()}
        for line in refused:
            del left[at[line]]
