"""Hold this program's speed against that of another revision: ``python -m bench against REV``.

Both are built from git, each in a worktree with an environment of its own (kept for the next time, see
``--builds``); what is not committed yet counts as this program's.  Then whole commands are run, one build's
and the other's in turn, at least five times each.  Wall and CPU time are those of all processes that a
command starts; what counts is the ratio of the medians.

``--examples DIR`` adds rows for a checkout of github.com/tlaplus/Examples.
"""

import argparse
import json
import os
import platform
import shutil
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from pathlib import Path

from generated import module
from hint_rows import hint_rows
from processes import adopt_orphans, cost_of, peak_of
from rows import Build, Row, figures_of

ROOT = Path(__file__).resolve().parent.parent
LEAST = 5
TWO_PHASE = "specifications/TwoPhase/TwoPhase_proof.tla"


@dataclass
class Figures:
    """What was measured of one build: the runs, by row and measure."""

    runs: dict[tuple[str, str], list[float]] = field(default_factory=dict)

    def add(self, row: str, measure: str, value: float) -> None:
        self.runs.setdefault((row, measure), []).append(value)

    def median(self, key: tuple[str, str]) -> float:
        return statistics.median(self.runs[key])


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("revision", metavar="REV")
    parser.add_argument("--runs", type=int, default=LEAST, help=f"of each build, at least {LEAST}")
    parser.add_argument("--examples", type=Path, metavar="DIR", help="a checkout of tlaplus/Examples")
    parser.add_argument("--whole", action="store_true", help="with --examples: all of its proofs (hours)")
    parser.add_argument("--quick", action="store_true", help="leave out the rows that take many minutes")
    parser.add_argument("--only", metavar="WORDS", default="", help="only rows whose name has these words")
    parser.add_argument("--builds", type=Path, default=Path(tempfile.gettempdir()) / "tlaverify-builds")
    parser.add_argument("--hints", action="store_true", help="the rows about hints instead")
    parser.add_argument("--z3", type=Path, metavar="DIR", help="with --hints: has another package z3")
    flags = parser.parse_args()
    adopt_orphans()
    before, now = built(flags.revision, flags.builds), built(state_of_this(), flags.builds)
    with tempfile.TemporaryDirectory() as folder:
        given = before, Path(folder), flags.examples, flags.whole
        every = hint_rows(*given, flags.z3) if flags.hints else all_rows(*given)
        rows = [r for r in every if flags.only in r.name and not (flags.quick and r.long)]
        figures = measured(rows, before, now, max(LEAST, flags.runs))
    table = "\n".join(table_of(rows, *figures))
    print(f"{heading(before, now, max(LEAST, flags.runs))}\n\n{table}")
    return 0


# -- builds --------------------------------------------------------------------------------------------


def git(*words: str) -> str:
    return subprocess.run(
        ["git", *words], cwd=ROOT, check=True, capture_output=True, text=True
    ).stdout.strip()


def state_of_this() -> str:
    """A commit with what stands in the working tree."""
    return git("stash", "create") or "HEAD"


def built(revision: str, builds: Path) -> Build:
    """The revision in a worktree of its own, installed as users install it."""
    commit = git("rev-parse", "--verify", f"{revision}^{{commit}}")
    folder = builds / commit[:12]
    if not folder.exists():
        git("worktree", "prune")
        git("worktree", "add", "--detach", str(folder), commit)
    subprocess.run([sys.executable, "tools/bootstrap.py", "runtime"], cwd=folder, check=True)
    build = Build(commit, folder)
    sources = [folder / name for name in ("verifier", "encodings", "obligations")]
    subprocess.run([build.python, "-m", "compileall", "-q", *sources], check=True)
    return build


# -- what is measured ----------------------------------------------------------------------------------


def all_rows(before: Build, folder: Path, examples: Path | None, whole: bool) -> Iterator[Row]:
    """The rows; both builds get the same texts, the specs those of the older one."""
    os.environ["TLAVERIFY_SKIP_MODELS"] = os.sep  # only proofs are compared, and older builds have no --only
    specs = folder / "specs"
    shutil.copytree(before.folder / "specs", specs)
    modules = [str(f) for f in sorted(specs.glob("*/*.tla"))]

    def command(*arguments: object) -> Callable[[Build, int], dict[str, float]]:
        return lambda build, _: figures_of(cost_of(build.verify(*arguments), folder))

    def again(name: str, *files: Path) -> Callable[[Build, int], dict[str, float]]:
        """The same once more, with a cache that the build has filled before."""

        def run(build: Build, round_: int) -> dict[str, float]:
            cache = folder / f"cache-{name}-{build.commit[:12]}"
            arguments = build.verify("all", "--cache-dir", cache, *files)
            if round_ == 0:
                cost_of(arguments, folder)
            return figures_of(cost_of(arguments, folder))

        return run

    def changed(build: Build, round_: int) -> dict[str, float]:
        """One step of the module speaks of another number in each round."""
        own = folder / f"edited-{build.commit[:12]}"
        own.mkdir(exist_ok=True)
        file, text = own / "Generated.tla", module(250)
        arguments = build.verify("all", "--cache-dir", own / "cache", file)
        if round_ == 0:
            file.write_text(text, encoding="utf-8")
            cost_of(arguments, folder)
        edited = text.replace("x + 30 = 30 + x", f"x + {900 + round_} = {900 + round_} + x")
        file.write_text(edited, encoding="utf-8")
        return figures_of(cost_of(arguments, folder))

    def inside(build: Build, _: int) -> dict[str, float]:
        done = cost_of([build.python, str(ROOT / "bench" / "inside.py"), *modules], folder)
        found: dict[str, float] = json.loads(done.output)
        return {"solvers, s": found["solvers_s"], "Python, ms an obligation": found["encoding_ms"]}

    def memory(build: Build, round_: int) -> dict[str, float]:
        """Once: it hardly differs from run to run."""
        return {} if round_ else {"MB": peak_of(build.verify("all", "--no-cache", specs), folder)}

    failing = folder / "Failing.tla"
    failing.write_text(with_failures(), encoding="utf-8")
    small = folder / "Small.tla"
    small.write_text(module(10, "Small"), encoding="utf-8")
    times = {"CPU s": 0.40, "wall s": 0.40}
    yield Row("`verify all specs --no-cache`", times, command("all", "--no-cache", specs), long=True)
    yield Row("in it", {"solvers, s": 0.35, "Python, ms an obligation": 0.45}, inside, long=True)
    yield Row("its memory, all processes together", {"MB": 1.0}, memory, long=True)
    yield Row("a module with two failing steps again", {"CPU s": 0.30}, again("failing", failing))
    yield Row("250 obligations, one character changed", {"CPU s": 0.25}, changed)
    yield Row("a small module, cold", {"CPU s": 0.35, "wall s": 0.35}, command("all", "--no-cache", small))
    yield Row("specs again, nothing changed", {"CPU s": 0.45, "wall s": 0.45}, again("specs", specs))
    if examples is not None:
        two_phase = examples.resolve() / TWO_PHASE
        yield Row(
            "TwoPhase of tlaplus/Examples, cold",
            {"CPU s": 0.35, "wall s": 0.35},
            command("all", "--no-cache", two_phase),
        )
        yield Row("TwoPhase again", {"CPU s": 0.45, "wall s": 0.45}, again("two-phase", two_phase))
        if whole:
            yield Row(
                "all of tlaplus/Examples",
                {"CPU s": 0.60},
                command("all", "--no-cache", "-q", examples.resolve() / "specifications"),
            )


def with_failures() -> str:
    """A module with a step that is false and one that lacks a fact, among some that are proved."""
    text = module(20, "Failing")
    for true, other in (("BY Positive DEF Inv, Up", "BY DEF Inv, Up"), ("x + 2 = 2 + x", "x + 2 = 3 + x")):
        assert true in text
        text = text.replace(true, other, 1)
    return text


def measured(rows: list[Row], before: Build, now: Build, runs: int) -> tuple[Figures, Figures]:
    """All rows of both builds, in turn: what else the machine does meets both alike."""
    found = Figures(), Figures()
    for row in rows:
        for round_ in range(runs):
            for build, figures in zip((before, now), found, strict=True):
                for measure, value in row.run(build, round_).items():
                    figures.add(row.name, measure, value)
        print(f"measured: {row.name}", file=sys.stderr, flush=True)
    return found


# -- the table -----------------------------------------------------------------------------------------


def table_of(rows: list[Row], before: Figures, now: Figures) -> Iterator[str]:
    yield "| run | measure | before | now | ratio | at most |"
    yield "|---|---|---:|---:|---:|---:|"
    for row in rows:
        for measure, aim in row.aims.items():
            key = row.name, measure
            old, new = before.median(key), now.median(key)
            ratio = new / old if old else 0.0
            shown = f"{ratio:.2f}" if ratio <= aim else f"**{ratio:.2f}**"
            yield f"| {row.name} | {measure} | {old:.2f} | {new:.2f} | {shown} | {aim:.2f} |"


def heading(before: Build, now: Build, runs: int) -> str:
    return (
        f"`{now.commit[:7]}` against `{before.commit[:7]}`: medians of {runs} runs of each, in turn. "
        f"{os.cpu_count()} cores, {platform.system()}, Python {platform.python_version()}."
    )


if __name__ == "__main__":
    sys.exit(main())
