"""Take the proof of each theorem out, one at a time, and look for it again; print a row for each theorem.

    python -m bench find_again [--every N] [--first K] [--most N] [--budget SECONDS]
                               [--json FILE] [--keep FILE] [-I DIR] DIR

The theorems before it may be cited, whatever proofs they have.  A proof counts as found when all of it is
proved by the default portfolio.  Each theorem is a process of its own, so that its CPU time can be measured.

A whole collection takes many hours.  With ``--keep`` the theorems come in an order of chance, always the
same, and those in FILE are done: it holds a fair sample at any time, and the next run adds to it.
"""

import argparse
import json
import random
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from statistics import median
from typing import Any

from corpus import has_proofs


def main() -> int:
    arguments = parse_arguments()
    if arguments.one:
        print(json.dumps(look(Path(arguments.one[0]), arguments.one[1], arguments)))
        return 0
    every = [t for i, t in enumerate(theorems(arguments)) if i % arguments.every == arguments.first]
    if not every:
        print(f"no theorem with a proof below {arguments.folder}", file=sys.stderr)
        return 1
    rows = kept(arguments.keep)
    if arguments.keep is not None:
        random.Random(0).shuffle(every)
    done = {(r["module"], r["theorem"]) for r in rows}
    left = [(f, n) for f, n in every if (f.relative_to(arguments.folder).as_posix(), n) not in done]
    for file, name in left[: arguments.most]:
        rows.append(in_process(file, name, arguments))
        print(text(rows[-1]), flush=True)
        if arguments.keep is not None:
            with arguments.keep.open("a", encoding="utf-8") as kept_rows:
                kept_rows.write(json.dumps({k: v for k, v in rows[-1].items() if k != "proof"}) + "\n")
    found = [r for r in rows if r["found"]]
    share, usual = 100 * len(found) / len(rows), median(r["cpu_s"] for r in rows)
    print(f"{len(found)} of {len(rows)} proofs found again ({share:.0f} %), median {usual:.1f} s of CPU")
    if len(rows) < len(every):
        print(f"  a sample: there are {len(every)} theorems")
    for kind, many in sorted(Counter(r["kind"] for r in rows if not r["found"]).items()):
        print(f"  open: {many} of {sum(r['kind'] == kind for r in rows)} {kind}")
    if arguments.json is not None:
        arguments.json.write_text(json.dumps(rows, indent=1) + "\n", encoding="utf-8")
    return 0


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0] if __doc__ else None)
    parser.add_argument("folder", type=Path, nargs="?", metavar="DIR")
    parser.add_argument("--every", type=int, default=1, metavar="N", help="only each N-th theorem")
    parser.add_argument("--first", type=int, default=0, metavar="K", help="begin with the K-th, less than N")
    parser.add_argument("--most", type=int, metavar="N", help="so many theorems in this run")
    parser.add_argument("--budget", type=float, default=60.0, help="nominal seconds for one theorem")
    parser.add_argument("--jobs", type=int, default=2)
    parser.add_argument("--timeout", type=float, default=1800.0, help="seconds for one theorem")
    parser.add_argument("--json", type=Path, metavar="FILE", help="write the rows, with the proofs, as JSON")
    parser.add_argument("--keep", type=Path, metavar="FILE", help="add the rows to those in FILE, one a line")
    parser.add_argument("-I", dest="roots", type=Path, action="append", default=[], metavar="DIR")
    parser.add_argument("--one", nargs=2, help=argparse.SUPPRESS)
    arguments = parser.parse_args()
    if arguments.folder is None and not arguments.one:
        parser.error("a folder is needed")
    return arguments


def theorems(arguments: argparse.Namespace) -> Iterator[tuple[Path, str]]:
    """The theorems that somebody has proved, without a step that is left open."""
    from tlaverify.kernel.diagnostic import DiagnosticError
    from tlaverify.language.semantics.load import load_module
    from tlaverify.obligations.generate import obligations_of

    for file in sorted(arguments.folder.rglob("*.tla")):
        if has_proofs(file):
            try:
                program = load_module(file, [file.parent, *arguments.roots])
                found = obligations_of(program.main, program)
            except DiagnosticError:
                continue
            for theorem in found:
                proved = theorem.obligations and not any(o.omitted for o in theorem.obligations)
                if proved and theorem.keyword != "USE":
                    yield file, theorem.name


def kept(file: Path | None) -> list[dict[str, Any]]:
    """The rows of earlier runs."""
    if file is None or not file.exists():
        return []
    return [json.loads(line) for line in file.read_text(encoding="utf-8").splitlines()]


def in_process(file: Path, name: str, arguments: argparse.Namespace) -> dict[str, Any]:
    command = [sys.executable, __file__, "--one", str(file), name, "--jobs", str(arguments.jobs)]
    command += ["--budget", str(arguments.budget)]
    command += [word for root in arguments.roots for word in ("-I", str(root))]
    module = file.relative_to(arguments.folder).as_posix()
    row = {"module": module, "theorem": name, "found": False, "kind": "", "cpu_s": 0.0, "proof": ""}
    try:
        done = subprocess.run(
            command,
            capture_output=True,
            text=True,
            timeout=arguments.timeout,
            check=False,
            stdin=subprocess.DEVNULL,
        )
    except subprocess.TimeoutExpired:
        return row | {"kind": f"more than {arguments.timeout:.0f} s"}
    try:
        found: dict[str, Any] = json.loads(done.stdout.strip().splitlines()[-1])
        return row | found
    except IndexError, ValueError:
        return row | {"kind": f"no answer: {done.stderr.strip().splitlines()[-1:] or done.returncode}"}


def look(file: Path, name: str, arguments: argparse.Namespace) -> dict[str, Any]:
    """Look for the proof of one theorem."""
    import resource

    from tlaverify.check.proofs.draft import lines
    from tlaverify.check.proofs.elaborate import obligations_of_draft
    from tlaverify.kernel.deep import more_recursion
    from tlaverify.language.semantics.load import load_module
    from tlaverify.obligations.generate import proof_contexts
    from tlaverify.search.proof_search.find import find_proof
    from tlaverify.search.proof_search.prover import BudgetedProver
    from tlaverify.solvers.schedule.options import Options
    from tlaverify.solvers.schedule.run import run_or_raise
    from tlaverify.solvers.schedule.worker_pool import WorkerPool

    more_recursion()
    module = load_module(file, [file.parent, *arguments.roots]).main
    theorem = next(t for t in proof_contexts(module) if t.id == f"{module.name}!{name}")
    options = Options(jobs=arguments.jobs)
    with WorkerPool(options) as pool:
        attempt = find_proof(theorem, BudgetedProver(options, pool, arguments.budget))
        made = obligations_of_draft(theorem, attempt.draft)
        found = not attempt.open(theorem.id) and all(r.proved for r in run_or_raise(made, options, pool=pool))
    used = [resource.getrusage(who) for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN)]
    return {
        "found": found,
        "kind": kind(theorem.context.goal, theorem.context.definitions),
        "cpu_s": sum(u.ru_utime + u.ru_stime for u in used),
        "proof": "\n".join(lines(attempt.draft)),
    }


def kind(goal: Any, definitions: Any) -> str:
    """What sort of statement it is."""
    from tlaverify.kernel.term import Level
    from tlaverify.language.semantics.levels import level_of
    from tlaverify.search.proof_search.shapes import claim_of

    level = level_of(goal, definitions)
    if level is not Level.TEMPORAL:
        return {Level.CONSTANT: "constant formulas", Level.STATE: "state formulas"}.get(level, "actions")
    claim = claim_of(goal, (), definitions)
    if claim.always and not claim.other:
        return "invariants"
    return "refinements" if claim.always else "liveness"


def text(row: dict[str, Any]) -> str:
    shown = f"{row['module']} {row['theorem']}"
    shown = shown if len(shown) <= 80 else "…" + shown[-79:]
    return f"{'found' if row['found'] else 'open':<6}{shown:<81}{row['cpu_s']:8.1f} s  {row['kind']}"


if __name__ == "__main__":
    sys.exit(main())
