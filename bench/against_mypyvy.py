"""Compare ``verify inductive`` with mypyvy: ``python -m bench against_mypyvy CHECKOUTS PYTHON``.

Both tools run at the same time: mypyvy on its own examples, and we on their translations, which must be in
the subfolder ``tla`` of its checkout.  PYTHON has mypyvy's requirements.
"""

import argparse
import compileall
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import geometric_mean

from inputs import list_inputs
from outcomes import VERIFY, measure
from processes import Cost, cost_of


def run_mypyvy(python: str, home: Path, name: str, limit: float) -> Cost:
    example = min(home.glob(f"examples/**/{name}"), key=lambda path: len(path.parts))
    with tempfile.TemporaryDirectory() as scratch:
        return cost_of([python, f"{home}/src/mypyvy.py", "verify", str(example)], Path(scratch), limit)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checkouts", type=Path)
    parser.add_argument("python")
    parser.add_argument("--limit", type=float, default=30.0, help="CPU seconds for each input")
    flags = parser.parse_args()
    home = flags.checkouts.resolve() / "wilcoxjay+mypyvy"
    compileall.compile_dir(home / "src", quiet=2)  # or each start may take twice as long
    print(f"| protocol | exit | cells | CPU s | MB | mypyvy proves | CPU s |\n|---|{'---:|' * 6}")
    times: list[tuple[float, float]] = []
    with ThreadPoolExecutor(1) as thread:
        for row in list_inputs("inductive", ["mypyvy"]):
            running = thread.submit(run_mypyvy, flags.python, home, row.name, flags.limit)
            outcome = measure([VERIFY], "inductive", row, flags.checkouts, flags.limit)
            peer = running.result()
            print(f"| {row.name:50} | {outcome} | {peer.code == 0!s:5} | {peer.cpu:5.1f} |", flush=True)
            if peer.code == 0:
                times.append((outcome.cost.cpu, peer.cpu))
    own = sum(seconds for seconds, _ in times)
    other = sum(seconds for _, seconds in times)
    print(f"\nmypyvy proves {len(times)}: {own:.1f} s against {other:.1f} s")
    if times:
        print(f"geometric mean of the ratios: {geometric_mean(ours / its for ours, its in times):.2f}")


if __name__ == "__main__":
    main()
