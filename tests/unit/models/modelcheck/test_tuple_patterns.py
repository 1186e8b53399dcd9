"""Quantifiers with tuple patterns around temporal formulas."""

from pathlib import Path

import pytest

from tlaverify import api

CASES = Path(__file__).parents[3] / "data/stress/patterns"
MOVES = "\\A <<from, to>> \\in {<<0, 1>>, <<2, 1>>} : price = from ~> price = to"


def check_edited(folder, name, old, new):
    (folder / f"{name}.cfg").write_text((CASES / f"{name}.cfg").read_text())
    text = (CASES / f"{name}.tla").read_text()
    assert old in text
    (folder / f"{name}.tla").write_text(text.replace(old, new))
    return api.check(folder / f"{name}.tla")


@pytest.mark.parametrize(("fair", "code"), [("Link", 0), ("Link \\ {l \\in Link : l[1] = l[2]}", 10)])
def test_fairness_for_each_pair(tmp_path, fair, code):
    result = check_edited(tmp_path, "Links", "Link : WF", f"{fair} : WF")
    assert result.exit_code == code
    assert [d.message for d in result.diagnostics if d.severity == "warning"] == []


@pytest.mark.parametrize(
    ("formula", "code"),
    [
        (MOVES, 10),
        (MOVES.replace("<<2, 1>>", "<<1, 2>>"), 0),
        (MOVES.replace("\\A", "\\E"), 0),
        ("\\E <<a, b>> \\in {<<3, 4>>} : <>(price \\in {a, b})", 10),
        ("\\A k \\in {0, 1}, <<a, b>> \\in {<<0, 1>>}, <<c>> \\in {<<0>>} : <>(price = a + b + c + k)", 0),
        ("\\A <<a, b>> \\in {<<0, 2>>} : \\E <<c, d>> \\in {<<b, a>>} : <>[](price = c + d)", 0),
        ("\\A <<a, b>> \\in {<<0, 2>>, <<0, 1>>} : [](price \\in a..b)", 10),
        ("\\A <<a, b>> \\in {<<0, 2>>} : [][price' \\in a..b]_price", 0),
        ("~\\E <<a, b>> \\in {<<1, 2>>} : <>(price = a + b)", 0),
    ],
)
def test_a_property_for_each_or_some_pair(tmp_path, formula, code):
    assert check_edited(tmp_path, "Trade", MOVES, formula).exit_code == code
