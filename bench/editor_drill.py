"""Hours of typing in a few minutes: does a language server end as it began?

    python -m bench editor_drill [--changes N] [--seed N]

Somebody types steps letter by letter, changes definitions and takes that back, checks and stops checks.
Ends with 0 if memory is then what it was, no process is left over, nothing is said to be under way, and all
verdicts are those of the beginning; else with 1 and what was wrong.
"""

import argparse
import os
import random
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT / "tests/unit/frontends/lsp"))

from wire import DATA, Editor  # type: ignore[import-not-found] # noqa: E402

_SHARE = 0.25
"""After so much of all changes memory is what it will be at the end."""
_MORE = 1.2
"""So much more memory than then may be in use at the end."""
_MAX_PROCESSES = 3 + (os.cpu_count() or 1)
"""Processes: the server, two helpers of multiprocessing, and a worker for each core.

How many workers there are at a given moment is chance: a cancelled check costs one, and the next that needs
it starts another.
"""


def typing_drill(folder: Path, changes: int, seed: int, say: Callable[[str], None] = print) -> Iterator[str]:
    """Make so many changes, and yield what is wrong afterwards.  Linux only."""
    text = (DATA / "Gauge.tla").read_text(encoding="utf-8")
    dice = random.Random(seed)
    editor = Editor([sys.executable, "-m", "tlaverify", "lsp"], folder)
    try:
        editor.request("initialize", {"processId": None, "rootUri": None, "capabilities": {}})
        editor.notify("initialized", {})
        uri = editor.open(folder / "Gauge.tla", text)
        right, _ = _at_rest(editor, uri)
        version = _type(editor, uri, text, dice, 1, int(changes * _SHARE))
        _, then = _at_rest(editor, uri)
        say(f"after {version} changes: {then[0]} MiB in {then[1]} processes")
        version = _type(editor, uri, text, dice, version, changes)
        found, now = _at_rest(editor, uri)
        say(f"after {version} changes: {now[0]} MiB in {now[1]} processes")
        if found != right:
            yield f"marks are {found}, not {right}"
        if now[0] > then[0] * _MORE:
            yield f"{now[0]} MiB are in use, not {then[0]}"
        if now[1] > _MAX_PROCESSES:
            yield f"there are {now[1]} processes, not {_MAX_PROCESSES} at most"
        if editor.leave() != 0:
            yield "the server did not end well"
    finally:
        editor.process.kill()
        editor.process.wait()


def _type(editor: Editor, uri: str, text: str, dice: random.Random, version: int, changes: int) -> int:
    """Go on until there were so many changes; the text is then as it was."""
    while version < changes:
        for new in _episode(text, dice):
            version += 1
            editor.change(uri, new, version)
            if dice.random() < 0.7:  # else the next change comes before this one has been read
                _wait_for(editor, uri, version)
            _look_around(editor, uri, len(new.splitlines()), dice)
    return version


def _at_rest(editor: Editor, uri: str) -> tuple[dict[int, str], tuple[int, int]]:
    """The marks after all has been checked, and what is in use when nothing is done any more."""
    editor.check(uri, 1)
    marks = editor.marks(uri, lambda m: not {"pending", "progress"} & set(m.values()))
    at = {"line": 0, "character": 0}
    asked = {"textDocument": {"uri": uri}, "range": {"start": at, "end": at}, "context": {"diagnostics": []}}
    while any("Stop" in a["title"] for a in editor.request("textDocument/codeAction", asked)):
        pass
    return marks, _in_use(editor.process.pid)


def _wait_for(editor: Editor, uri: str, version: int) -> None:
    """Until that version has been read."""
    editor.until(
        lambda m: (
            m.get("method") == "textDocument/publishDiagnostics"
            and m["params"]["uri"] == uri
            and m["params"].get("version") == version
        )
    )


def _episode(text: str, dice: random.Random) -> Iterator[str]:
    """What a text becomes, change by change; it ends as it began."""
    lines = text.split("\n")
    number = dice.randrange(10**9)
    match dice.randrange(5):
        case 0:  # a step is typed in the midst of a proof, and taken out again
            typed, line = f"  <2>8. Top + {number} >= Top BY Positive", dice.randrange(13, 24)
            for end in range(1, len(typed) + 1, dice.randrange(1, 6)):
                yield "\n".join([*lines[:line], typed[:end], *lines[line:]])
        case 1:  # a new lemma, which is left for a while
            yield text.replace("LEMMA Left", f"LEMMA New == Top + {number} >= 0\n  BY Positive\n\nLEMMA Left")
        case 2:  # a definition means something else
            yield text.replace("mark + 1", f"mark + {number}")
        case 3:  # a module that cannot be read
            yield text.replace("Next == Up", "Next == (Up")
        case 4:  # everything stands further down
            yield "\n" * dice.randrange(1, 5) + text
    yield text


def _look_around(editor: Editor, uri: str, lines: int, dice: random.Random) -> None:
    """Now and then something is checked, stopped or looked at."""
    line = dice.randrange(1, lines + 1)
    at = {"line": line - 1, "character": 4}
    here = {"textDocument": {"uri": uri}}
    match dice.randrange(12):
        case 0 | 1 | 2:
            editor.check(uri, line)
        case 3:
            editor.request("workspace/executeCommand", {"command": "tlaverify.stop", "arguments": []})
        case 4:
            editor.request("textDocument/hover", {**here, "position": at})
        case 5:
            context = {"range": {"start": at, "end": at}, "context": {"diagnostics": []}}
            editor.request("textDocument/codeAction", {**here, **context})
        case 6:
            editor.request("textDocument/completion", {**here, "position": at})


def _in_use(pid: int) -> tuple[int, int]:
    """MiB that the server has in memory, and how many processes there are with its workers.

    How much memory these may have is limited; one that a cancelled check has cost begins anew.
    """
    status = Path(f"/proc/{pid}/status").read_text(encoding="ascii")
    return int(status.partition("VmRSS:")[2].split()[0]) >> 10, _count(pid)


def _count(pid: int) -> int:
    """A process with all that it started, directly or not."""
    threads = Path(f"/proc/{pid}/task").iterdir()
    children = [int(child) for t in threads for child in (t / "children").read_text().split()]
    return 1 + sum(map(_count, children))


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--changes", type=int, default=4000)
    parser.add_argument("--seed", type=int, default=0)
    flags = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        wrong = list(typing_drill(Path(folder), flags.changes, flags.seed))
    print("\n".join(wrong) or "it ended as it began")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
