"""Check public modules that were written for tlapm: ``python -m bench public_proofs FOLDER [NAME...]``.

FOLDER has a checkout ``OWNER+NAME`` of each repository in ``public_proofs.tsv``, at the listed commit.  The
table also explains the steps that must stay open.  The exit code is 1 if another step with a proof does.

With ``--against VERIFY``, it compares the CPU time of a cold run and of edits with another installation.
"""

import argparse
import csv
import json
import shutil
import sys
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final, NamedTuple

from processes import Cost, adopt_orphans, cost_of

VERIFY: Final = (sys.executable, "-m", "tlaverify")


class Edits(NamedTuple):
    """The lines at which a citation is added and removed, and the modules that prove the cited theorems."""

    added: int
    fact: str
    removed: int
    citation: str
    cited: tuple[str, ...]


EDITS: Final = {
    "Lattices": Edits(2110, "<1>1,", 2110, ", MaxIsSubset", ("FiniteSetFacts", "Optimization", "MinCover")),
    "DDGraphTheorems_proofs": Edits(687, "<1>1", 685, "DG_SimplePathIsSeq", ("DiGraphTheorems",)),
}


def check(verify: Sequence[str], file: Path, cache: Path, *flags: str) -> Cost:
    command = [*verify, "check", file.name, "--only", "proofs", "-j", "1", "--cache-dir", str(cache), *flags]
    return cost_of(command, file.parent)


def survey(file: Path, explained: Sequence[str], cache: Path) -> bool:
    """Print the module's result.  Returns whether the run ended, and each open step is explained."""
    cost = check(VERIFY, file, cache, "--output-format", "jsonl")
    results = [line for line in map(json.loads, cost.output.splitlines()) if "verdict" in line]
    verdicts = [result["verdict"] for result in results]
    left = [r for r in results if r["verdict"] not in ("proved", "omitted")]
    counts = f"{verdicts.count('proved')}/{len(verdicts)} proved, {verdicts.count('omitted')} omitted"
    print(f"{file.stem:36} exit {cost.code:<3}{cost.cpu:6.1f} s  {counts}", flush=True)
    unexplained = [r for r in left if str(r["line"]) not in explained]
    for result in unexplained:
        print(f"    {result['verdict']} at line {result['line']}: {result['id']}", flush=True)
    return cost.code in (0, 10, 11) and not unexplained


def time_edits(verify: Sequence[str], file: Path, cache: Path) -> Iterator[tuple[str, Cost]]:
    """Check the file after each edit, and restore it."""
    edits, text = EDITS[file.stem], file.read_text(encoding="utf-8")
    for name, line, old, new in (
        ("cold", 1, "", ""),
        ("one more fact", edits.added, "BY ", f"BY {edits.fact} "),
        ("a step fails", edits.removed, edits.citation, ""),
        ("it still fails", edits.removed, edits.citation, ""),
    ):
        lines = text.split("\n")
        lines[line - 1] = lines[line - 1].replace(old, new, 1)
        file.write_text("\n".join(lines), encoding="utf-8")
        yield name, check(verify, file, cache)
    file.write_text(text, encoding="utf-8")


def compare(file: Path, other: str, cache: Path) -> None:
    """Measure the module's own theorems: older revisions do not prove the theorems that it cites."""
    for name in EDITS[file.stem].cited:
        check(VERIFY, file.with_stem(name), cache / "new")
    runs = zip(time_edits([other], file, cache / "old"), time_edits(VERIFY, file, cache / "new"), strict=True)
    for (name, old), (_, new) in runs:
        figures = f"{old.cpu:6.1f} s {new.cpu:6.1f} s {new.cpu / old.cpu:6.2f}  exit {old.code}, {new.code}"
        print(f"{file.stem:26}{name:16}{figures}", flush=True)


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("folder", type=Path)
    parser.add_argument("names", nargs="*", help="parts of the names of repositories or modules")
    parser.add_argument("--against", metavar="VERIFY")
    flags = parser.parse_args()
    adopt_orphans()
    table = Path(__file__).with_suffix(".tsv").read_text(encoding="utf-8").splitlines()
    passed = True
    for row in csv.DictReader(table, delimiter="\t"):
        source = flags.folder / row["repository"].replace("/", "+") / row["path"]
        if flags.names and not any(name in str(source) for name in flags.names):
            continue
        with tempfile.TemporaryDirectory() as name:  # a run writes its record beside the module
            for module in source.parent.glob("*.tla"):
                shutil.copy(module, name)
            file, cache = Path(name, source.name), Path(name, "cache")
            if not flags.against:
                passed &= survey(file, row["open lines"].split(), cache)
            elif file.stem in EDITS:
                compare(file, flags.against, cache)
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(main())
