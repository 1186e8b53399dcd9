"""What ``verify inductive`` costs after a change of one conjunct, as a share of its first run.

    python -m bench inductive [raft] [paxos]

Each conjunct in turn is restated, with the cache of the first run. The new statement is equivalent, but has
another structure, so every obligation that mentions the conjunct is new. The figures are CPU seconds
of all processes. The last column subtracts the start of Python and its imports from both runs, as in an
editor. The exit code is 1 if a share exceeds the aim.
"""

from __future__ import annotations

import json
import shutil
import statistics
import sys
import tempfile
import tomllib
from collections.abc import Iterator
from pathlib import Path

from processes import adopt_orphans, cost_of

ROOT = Path(__file__).parents[1]
VERIFY = str(Path(sys.executable).with_name("verify"))
AIM = 0.2
SYSTEMS = tomllib.loads(Path(__file__).with_suffix(".toml").read_text(encoding="utf-8"))


def shares(name: str, scratch: Path) -> Iterator[float]:
    """Print a row for the first run and for each change, and yield the share of each change."""
    system, cache, first_cache = SYSTEMS[name], scratch / "cache", scratch / "first"
    files = [Path(shutil.copy(ROOT / file, scratch)) for file in system["files"]]
    texts = {file: file.read_text(encoding="utf-8") for file in files}
    flags = [word for invariant in system["invariants"] for word in ("--invariant", invariant)]
    command = [VERIFY, "inductive", files[0].name, *flags, "--json", "--jobs", "1", "--cache-dir", str(cache)]

    start = min(cost_of([VERIFY, "inductive"], scratch).cpu for _ in range(3))  # it ends with a usage error

    def run(label: str, first: float = 0.0) -> float:
        cost = cost_of(command, scratch)
        if cost.code:
            sys.exit(f"{name}, {label}: exit code {cost.code}")
        share = f"{cost.cpu / first:.2f} | {(cost.cpu - start) / (first - start):.2f}" if first else " | "
        asked = json.loads(cost.output)["asked"]
        print(f"| {name} | {label} | {asked} | {cost.cpu:.2f} | {share} |", flush=True)
        return cost.cpu

    first = run("first run")
    shutil.copytree(cache, first_cache)
    run("no change", first)
    for conjunct, (old, new) in system["changes"].items():
        file = next(file for file, text in texts.items() if old in text)
        file.write_text(texts[file].replace(old, new, 1), encoding="utf-8")
        shutil.rmtree(cache)
        shutil.copytree(first_cache, cache)
        yield run(conjunct, first) / first
        file.write_text(texts[file], encoding="utf-8")


def main() -> int:
    adopt_orphans()
    print("| system | changed | asked | CPU s | share | without start-up |\n|---|---|---:|---:|---:|---:|")
    found = {}
    for name in sys.argv[1:] or SYSTEMS:
        with tempfile.TemporaryDirectory() as scratch:
            found[name] = list(shares(name, Path(scratch)))
    for name, own in found.items():
        missed = f"{sum(share > AIM for share in own)} of {len(own)} changes exceed {AIM}"
        print(f"\n{name}: the median share is {statistics.median(own):.2f}; {missed}")
    return int(any(share > AIM for own in found.values() for share in own))


if __name__ == "__main__":
    sys.exit(main())
