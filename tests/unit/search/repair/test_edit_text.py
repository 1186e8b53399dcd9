"""Edits of a module's text keep its comments and its meaning."""

from itertools import combinations, product

import pytest

from tlaverify.check.proofs.edit import ModuleEditor
from tlaverify.language.syntax import ast
from tlaverify.search.repair.statements import collect_names, rename_symbols


def module(body: str) -> ModuleEditor:
    return ModuleEditor(f"---- MODULE M ----\n{body}\n====\n")


@pytest.mark.parametrize(
    "proof",
    [
        "BY A, B DEF C, D",
        "BY A, \\* a\n   B (* b *) DEF (* c *) C, \\* d\n D \\* e",
        "BY ONLY A,\n B\n DEFS C,\n D",
    ],
)
def test_any_citations_can_be_removed(proof: str) -> None:
    editor = module(f"THEOREM TRUE\n  {proof}")
    (theorem,) = editor.tree.units
    assert isinstance(theorem, ast.Theorem) and isinstance(theorem.proof, ast.By)
    items = (*theorem.proof.facts, *theorem.proof.defs)
    for gone in (chosen for n in range(1, 5) for chosen in combinations(items, n)):
        after = ModuleEditor(editor.apply(editor.uncite(theorem.proof, set(map(id, gone)))))
        assert not after.tree.problems and after.comments == editor.comments
        assert collect_names(after.tree) == {"TRUE"} | collect_names(*items) - collect_names(*gone)


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("BY A \\* why\n  DEF Gone", "BY A \\* why"),
        ("BY A, \\* why\n  Gone", "BY A \\* why"),
        ("BY A,{Gone}DEF B", "BY A DEF B"),
        ("BY{Gone} DEF B", "BY DEF B"),
        ("BY Gone, A,\n Gone, /\\ B\n       /\\ C", "BY A, /\\ B\n" + " " * 19 + "/\\ C"),
        (
            f"BY Gone, /\\ A\n{'':22}/\\ B, \\/ C\n{'':28}\\/ D",
            f"BY /\\ A\n{'':16}/\\ B, \\/ C\n{'':22}\\/ D",
        ),
        ("BY A, (* one *) (* two *) Gone, B", "BY A (* one *) (* two *) , B"),
    ],
)
def test_comments_and_layout_survive_when_a_citation_is_removed(before: str, after: str) -> None:
    editor = module(f"THEOREM TRUE {before}")
    (theorem,) = editor.tree.units
    assert isinstance(theorem, ast.Theorem) and isinstance(theorem.proof, ast.By)
    gone = {id(x) for x in (*theorem.proof.facts, *theorem.proof.defs) if "Gone" in editor.source(x)}
    assert editor.apply(editor.uncite(theorem.proof, gone)) == module(f"THEOREM TRUE {after}").text


@pytest.mark.parametrize("new", ["x", "a_much_longer_name"])
def test_a_renaming_keeps_the_structure_of_lists_and_spares_fields_and_comments(new: str) -> None:
    body = (
        'D == old => /\\ old.old = "old" \\* old\n'
        "            /\\ old \\/ \\/ A\n"
        "                      \\/ [old |-> old]\n"
        "            /\\ WF_old(B)"
    )
    editor = module(body)
    after = ModuleEditor(editor.apply(rename_symbols(editor, {"old": new})))
    assert after.comments == editor.comments
    assert repr(after.tree) == repr(editor.tree).replace("Name(name='old'", f"Name(name='{new}'")


@pytest.mark.parametrize("comment", ["", " \\* why", "\n  \\* why", " (* why *)"])
def test_removing_a_unit_keeps_its_neighbours_and_its_comments(comment: str) -> None:
    for above, below in product([" ", "\n", "\n\n"], repeat=2):
        editor = module(f"THEOREM A{above}LEMMA B{comment}\n  OBVIOUS{below}THEOREM C")
        first, lemma, last = editor.tree.units
        after = ModuleEditor(editor.apply([editor.remove(lemma)]))
        assert after.tree.units == (first, last) and after.comments == editor.comments
