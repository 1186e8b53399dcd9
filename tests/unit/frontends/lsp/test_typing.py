"""Somebody goes on typing while the server edits: no character is lost."""

import random
import re
from collections import Counter
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from code_actions import actions, at, edited
from hypothesis import given
from hypothesis import strategies as st
from sampling import sample
from wire import Editor

from tlaverify.frontends.lsp.merge import merge_changes
from tlaverify.frontends.lsp.text import TextLines

pytestmark = pytest.mark.mostly_slow(3)

MODULE = r"""---- MODULE Typed ----
EXTENDS Integers, TLAPS
CONSTANT a
ASSUME Big == a = 7
Low == a - 3
LEMMA Bare == a \in Nat
LEMMA Left == Low = 4 (* 𝔸 *) OMITTED \* and said so
LEMMA Steps == a # 8
<1>5. a # 9
  BY Big
<1>7. a # 8
  OBVIOUS
<1> QED
  BY <1>7
  ---- MODULE Inner ----
  LEMMA Within == a + 1 = 8
  ========
LEMMA Spare == a + 1 = 8
  BY Big, Steps DEF Low
LEMMA Conjuncts == a > 6 /\ a < 8
  PROOF OMITTED
====
"""
REPLACED = re.compile(r"PROOF|OMITTED|OBVIOUS|BY|DEF|Steps|Low|(Big|Left),?|<1>\d\.?")
"""Words that edits may take away: proofs that say nothing, spare citations and names of steps."""


class Typist(Editor):
    """Makes edits as VS Code does: of the very version for which they were made, or not at all."""

    text, version, uri, typed, edits, said = "", 1, "", 0, 0, 0

    def begin(self, path: Path, chance: random.Random) -> None:
        capabilities = {"workspace": {"applyEdit": True, "workspaceEdit": {"documentChanges": True}}}
        capabilities |= {"general": {"positionEncodings": ["utf-8", "utf-16"]}}  # as Helix has them
        self.request("initialize", {"processId": None, "rootUri": None, "capabilities": capabilities})
        self.notify("initialized", {})
        self.text, self.chance = MODULE, chance
        self.uri = self.open(path, MODULE)

    def type(self) -> None:
        """A word, a line or a lemma that nobody has typed before, somewhere."""
        self.typed += 1
        own = f"typed{self.typed}"
        lines = self.text.split("\n")
        line = self.chance.randrange(1, len(lines) - 1)
        if self.chance.random() < 0.5:
            lines[line] += f" (* 𝔸{own} *)"
        else:
            comments = [f"(* {own} *)", f"\\* {own}"]
            lines.insert(line, self.chance.choice([*comments, *comments, f"LEMMA {own} == a = a"]))
        self._now("\n".join(lines))

    def _now(self, text: str) -> None:
        self.text, self.version = text, self.version + 1
        self.change(self.uri, text, self.version)

    def until(self, wanted: Callable[[dict[str, Any]], bool]) -> dict[str, Any]:
        def counted(message: dict[str, Any]) -> bool:
            self.said += message.get("method") == "window/showMessage"
            return wanted(message)

        return super().until(counted)

    def grant(self, request: dict[str, Any]) -> Any:
        if request["method"] != "workspace/applyEdit":
            return None
        if self.chance.random() < 0.3:
            self.type()  # while the edit was on its way
        return {"applied": self.edit(request["params"]["edit"])}

    def edit(self, edit: dict[str, Any]) -> bool:
        """Make an edit, unless it is of another version; what it takes away is no more than it may."""
        (change,) = edit["documentChanges"]
        if change["textDocument"]["version"] != self.version:
            return False
        before, text = self.text, utf16_edited(self.text, change["edits"])
        gone = Counter(before.split()) - Counter(text.split())
        assert all(REPLACED.fullmatch(word) for word in gone), gone
        assert re.findall(r"typed\d+", text) == re.findall(r"typed\d+", before)
        self._now(text)
        self.edits += 1
        return True

    def offers(self) -> Iterator[dict[str, Any]]:
        """What the light bulb has at some line of a proof."""
        lines = self.text.count("\n")
        here = at(self.chance.randrange(6, lines))
        params = {"textDocument": {"uri": self.uri}, "range": here, "context": {"diagnostics": []}}
        for action in self.request("textDocument/codeAction", params):
            if not action["title"].startswith(("Check", "Stop", "Find an inductive")):
                yield action


def utf16_edited(text: str, edits: list[dict[str, Any]]) -> str:
    """The text after edits, whose columns count units of UTF-16, as all editors know them."""
    units = text.encode("utf-16-le")
    starts = [0]
    for line in text.split("\n"):
        starts.append(starts[-1] + len(line.encode("utf-16-le")) + 2)

    def offset(place: dict[str, int]) -> int:
        return starts[place["line"]] + 2 * place["character"]

    for edit in sorted(edits, key=lambda e: -offset(e["range"]["start"])):
        start, end = offset(edit["range"]["start"]), offset(edit["range"]["end"])
        units = units[:start] + edit["newText"].encode("utf-16-le") + units[end:]
    return units.decode("utf-16-le")


@pytest.mark.slow
@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(n, marks=pytest.mark.slow) for n in sample(range(1, 6), every=5))]
)
def test_nothing_that_is_typed_is_lost(loaded: str, tmp_path: Path, seed: int) -> None:
    typist, chance = Typist([loaded, "lsp"], tmp_path), random.Random(seed)
    typist.begin(tmp_path / "Typed.tla", chance)
    for _ in range(12):
        for _ in range(chance.randrange(3)):
            typist.type()
        offered = [*typist.offers()]
        action = chance.choice(offered) if offered else {}
        if "edit" in action:
            if chance.random() < 0.3:
                typist.type()
            typist.edit(action["edit"])
        elif action:
            before = typist.edits + typist.said
            # The protocol allows a Command, or a CodeAction that contains one.
            command = action if isinstance(action["command"], str) else action["command"]
            typist.request("workspace/executeCommand", {k: command[k] for k in ("command", "arguments")})
            for _ in range(chance.randrange(4)):
                typist.type()
            while typist.edits + typist.said == before:
                typist.until(lambda m: True)
    assert typist.edits > 1
    assert len(re.findall(r"typed\d+", typist.text)) == typist.typed
    typist.leave()


TINY = """---- MODULE Tiny ----
EXTENDS Integers
A == 1
LEMMA One == A = 1
  OBVIOUS
LEMMA Two == 2 + 2 = 4
  ---- MODULE Inner ----
  LEMMA Inside == 3 + 3 = 6
  ====
LEMMA Last == A = 1
  BY DEF A
====
"""


TYPED = (("  OBVIOUS", "  BY DEF A"), ("A == 1", "A == 1 \\* one"), ("BY DEF A\n=", "BY DEF A\nB == 2\n="))


@pytest.mark.parametrize(
    ("title", "line", "theorem"),
    [
        ("Find a proof of this theorem", 6, "LEMMA Two == 2 + 2 = 4"),
        ("Split this theorem into steps", 8, "LEMMA Inside == 3 + 3 = 6"),
    ],
)
def test_a_proof_is_put_in_the_newest_text(
    edit: Callable[[], Editor], tmp_path: Path, title: str, line: int, theorem: str
) -> None:
    """Also where the change does not reach the theorem, so that what is known of it comes from before."""
    editor, text = edit(), TINY
    for typed in TYPED:
        text = text.replace(*typed)
    uri = editor.open(tmp_path / "Tiny.tla", TINY)
    editor.marks(uri, lambda m: True)
    editor.change(uri, text, 2)
    command = actions(editor, uri, line)[title]
    editor.request("workspace/executeCommand", {k: command[k] for k in ("command", "arguments")})
    asked = editor.until(lambda m: m.get("method") in ("workspace/applyEdit", "window/showMessage"))
    new = edited(text, asked["params"]["edit"]["changes"][uri])
    assert re.sub(rf"({re.escape(theorem)}\n) *OBVIOUS\n", r"\1", new) == text


LINES = st.lists(st.sampled_from(["", "a", "b", "c", "d"]), max_size=8)


@given(LINES, LINES, LINES)
def test_a_change_is_made_in_a_newer_text_or_not_at_all(
    read: list[str], wanted: list[str], now: list[str]
) -> None:
    """Words that are new on either side are all in the text that comes of both."""
    mine = [f"{word}1" if n % 2 else word for n, word in enumerate(wanted)]
    yours = [f"{word}2" if n % 2 else word for n, word in enumerate(now)]
    both = merge_changes(TextLines("\n".join(read)), "\n".join(mine), TextLines("\n".join(yours)), range(0))
    if both is not None:
        lines = both.split("\n")
        assert [w for w in lines if w.endswith("2")] == [w for w in yours if w.endswith("2")]
        assert [w for w in lines if w.endswith("1")] == [w for w in mine if w.endswith("1")]
