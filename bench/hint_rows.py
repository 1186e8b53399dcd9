"""What hints save: the rows of ``python -m bench against --hints REV``, for a revision without them."""

import json
import re
import shutil
import sys
from collections.abc import Callable, Iterator
from functools import cache, partial
from pathlib import Path

from processes import cost_of, cpu_so_far, peak_of
from rows import Build, Row, figures_of

ROOT = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT / "tests/unit/frontends/lsp"))

from wire import Editor  # type: ignore[import-not-found] # noqa: E402

INVARIANT = (
    "specs/bakery/BakeryDeconstructed.tla",
    "PairInv(i, j)\n\nMutex",
    "PairInv(i, j) /\\ number[i] >= 0\n\nMutex",
)
"""A file, and the end of its invariant without and with one more conjunct."""
EDITED = ("specs/paxos/PaxosHistVar.tla", "Init == sent = {}", "Init == sent = {} /\\ %d > 0")
"""A file, and a definition that few of its steps use, before and after an edit."""
SAMPLE = 6
"""Of so many modules of tlaplus/Examples, one is taken, unless all are asked for."""

Run = Callable[[Build, int], dict[str, float]]


def hint_rows(
    before: Build, folder: Path, examples: Path | None, whole: bool, z3: Path | None
) -> Iterator[Row]:
    """The rows.  Both builds get the older one's ``specs``, with the ledgers and hints of this program."""
    gate = folder / "gate"
    shutil.copytree(before.folder / "specs", gate / "specs")
    shutil.copytree(ROOT / "obligations" / "ledgers", gate / "ledgers")
    _configure(gate, ["specs"])

    def check(build: Build, _: int, *, flag: str = "", prefix: tuple[str, ...] = ()) -> dict[str, float]:
        flags = [flag] if flag and build is not before else []
        return figures_of(cost_of([*prefix, *build.verify("ledger", "check", *flags)], gate))

    def extended(build: Build, round_: int) -> dict[str, float]:
        file = gate / INVARIANT[0]
        text = file.read_text(encoding="utf-8")
        assert INVARIANT[1] in text
        file.write_text(text.replace(INVARIANT[1], INVARIANT[2]), encoding="utf-8")
        try:
            return check(build, round_)
        finally:
            file.write_text(text, encoding="utf-8")

    def memory(build: Build, round_: int) -> dict[str, float]:
        return {} if round_ else {"MB": peak_of(build.verify("ledger", "check"), gate)}

    yield Row("`verify ledger check` over `specs/`", {"CPU s": 0.40}, check, long=True)
    if z3 is not None:
        other = partial(check, prefix=("env", f"PYTHONPATH={z3.resolve()}"))
        yield Row("with another version of Z3", {"CPU s": 0.50}, other, long=True)
    yield Row("after one more conjunct in an invariant", {"CPU s": 0.50}, extended, long=True)
    yield Row("with `--no-proof-hints`", {"CPU s": 1.00}, partial(check, flag="--no-proof-hints"), long=True)
    yield Row("memory of all processes", {"MB": 1.00}, memory, long=True)
    yield Row("an editor's marks after an edit that few steps use", {"CPU s": 0.35}, partial(_marks, gate))
    if examples is not None:
        found = examples.resolve() / "specifications"
        open_step = partial(_again, found / "ewd840/EWD840_proof.tla", folder)
        yield Row("EWD840_proof with its open step, nothing changed", {"CPU s": 0.30}, open_step)
        yield Row("TwoPhase, cold", {"CPU s": 0.60}, partial(_cold, found / "TwoPhase/TwoPhase_proof.tla"))
        name = f"`verify ledger check` over {'' if whole else 'a sample of '}tlaplus/Examples"
        yield Row(name, {"CPU s": 0.40}, _gate_of(found, folder / "examples", whole), long=True)


def _configure(folder: Path, paths: list[str]) -> None:
    settings = f'paths = {json.dumps(paths)}\nledgers = "ledgers"\n'
    (folder / "tlaverify.toml").write_text(settings, encoding="utf-8")


def _cold(file: Path, build: Build, _: int) -> dict[str, float]:
    return figures_of(cost_of(build.verify("all", "--no-cache", file), file.parent))


def _again(file: Path, folder: Path, build: Build, round_: int) -> dict[str, float]:
    command = build.verify("all", "--cache-dir", folder / f"cache-{build.commit}", file)
    if round_ == 0:
        cost_of(command, folder)
    return figures_of(cost_of(command, folder))


def _gate_of(examples: Path, folder: Path, whole: bool) -> Run:
    """The gate over modules with proofs; this program writes the ledgers before the first run."""

    @cache
    def prepared() -> Path:
        shutil.copytree(examples, folder)
        files = sorted(folder.rglob("*.tla"))
        proofs = {f.name: f for f in files if re.search(rb"^\s*<1>.*QED", f.read_bytes(), re.MULTILINE)}
        _configure(folder, [str(f.relative_to(folder)) for f in proofs.values()][:: 1 if whole else SAMPLE])
        cost_of([sys.executable, "-m", "tlaverify", "ledger", "update"], folder)
        return folder

    return lambda build, _: figures_of(cost_of(build.verify("ledger", "check"), prepared()))


def _marks(project: Path, build: Build, round_: int) -> dict[str, float]:
    """From an edit until all steps of the module have their marks again."""
    file = project / EDITED[0]
    text = file.read_text(encoding="utf-8")
    assert EDITED[1] in text
    editor = Editor(build.verify("lsp"), project, {"TLAVERIFY_CACHE_DIR": str(project / build.commit)})
    editor.request("initialize", {"processId": None, "rootUri": None, "capabilities": {}})
    editor.notify("initialized", {})
    uri = editor.open(file, text)

    def checked() -> float:
        editor.check(uri, 1)
        editor.marks(uri, lambda marks: set(marks.values()) == {"proved"})
        return cpu_so_far(editor.process.pid)

    start = checked()
    editor.change(uri, text.replace(EDITED[1], EDITED[2] % (round_ + 1)), 2)
    editor.marks(uri, lambda marks: set(marks.values()) != {"proved"})
    seconds = checked() - start
    editor.leave()
    return {"CPU s": seconds}
