"""``python -m bench hint_times FOLDER VERIFY``: how soon ``verify check`` names a missing citation.

FOLDER is as for ``public_proofs``, and VERIFY is another installation.  Ten citations are drawn from the
modules without open steps.  One counts if its step is unknown without it; a refuted step gets a
counterexample instead.  Both installations then check that step, without a cache.  A run without a hint
counts with its whole time.
"""

from __future__ import annotations

import argparse
import csv
import random
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from itertools import islice
from pathlib import Path

from drill_missing import Deletion, deletions
from infer_models import VERIFY, cpu_seconds

from tlaverify.check.proofs.edit import ModuleEditor
from tlaverify.kernel.deep import more_recursion
from tlaverify.kernel.verdict import Unknown
from tlaverify.language.semantics.load import load_module
from tlaverify.language.syntax import ast
from tlaverify.solvers.schedule.options import REFUTER, Options
from tlaverify.solvers.schedule.run import run_or_raise

_HINT = re.compile(r"(?:cited too, add:|are not used: cite) (.*)")


def draw_needed(folder: Path, seed: int) -> Iterator[Deletion]:
    with Path(__file__).with_name("public_proofs.tsv").open(encoding="utf-8") as table:
        rows = [row for row in csv.DictReader(table, delimiter="\t") if row["open lines"] == "-"]
    files = (folder / row["repository"].replace("/", "+") / row["path"] for row in rows)
    every = [deletion for file in files for deletion in deletions(load_module(file))]
    random.Random(seed).shuffle(every)
    for deletion in every:
        results = run_or_raise(deletion.obligations(), Options(jobs=1, refuter=REFUTER))
        if any(isinstance(result.verdict, Unknown) for result in results):
            yield deletion


def write_without(deletion: Deletion, folder: Path) -> Path:
    """Copy the module's folder, and take the citation out of the copy."""
    module, proof = deletion.program.main, deletion.proof
    shutil.copytree(Path(module.path).parent, folder, dirs_exist_ok=True)
    editor, shorter = ModuleEditor(module.source.text), proof.proof()
    kept = (*shorter.facts, *shorter.defs) if isinstance(shorter, ast.By) else ()
    gone = set(map(id, (*proof.node.facts, *proof.node.defs))) - set(map(id, kept))
    edits = editor.uncite(proof.node, gone)
    file = folder / Path(module.path).name
    file.write_text(editor.apply(edits), encoding="utf-8")
    return file


def await_hint(verify: str, file: Path, step: str) -> tuple[float, str]:
    """The CPU seconds until the first hint, and its citations."""
    command = [verify, "check", step, "--jobs", "1", "--no-cache"]
    with subprocess.Popen(
        command, cwd=file.parent, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    ) as process:
        hint = next(filter(None, map(_HINT.search, process.stdout or ())), None)
        seconds = cpu_seconds(process.pid)
        process.terminate()
    return seconds, hint[1] if hint else "no hint"


def main() -> None:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("folder", type=Path)
    parser.add_argument("other", metavar="VERIFY")
    parser.add_argument("--seed", type=int, default=0)
    flags = parser.parse_args()
    more_recursion()
    totals = {flags.other: 0.0, str(VERIFY): 0.0}
    for deletion in islice(draw_needed(flags.folder, flags.seed), 10):
        print(f"{deletion.proof.step} without {deletion.word}")
        with tempfile.TemporaryDirectory() as scratch:
            file = write_without(deletion, Path(scratch))
            for verify in totals:
                seconds, hint = await_hint(verify, file, deletion.proof.step)
                totals[verify] += seconds
                print(f"  {seconds:6.1f} s  {hint}", flush=True)
    other, own = totals.values()
    print(f"{own:.1f} s against {other:.1f} s: {own / other:.2f}")


if __name__ == "__main__":
    main()
