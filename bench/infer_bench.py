"""``make infer-bench DIR=benchmarks``: how many public protocols ``verify infer`` proves, and at what cost.

DIR holds the modules of github.com/will62794/endive (folder ``benchmarks``); nothing of them is in this
repository.
"""

import os
import subprocess
import sys
import tomllib
from pathlib import Path
from statistics import median

DATA = Path(__file__).with_suffix(".toml")
VERIFY = Path(sys.executable).with_name("verify")


def main(folder: Path, only: list[str]) -> int:
    """Print a line for each protocol, and the totals; 0 if all are proved."""
    wanted = tomllib.loads(DATA.read_text(encoding="utf-8"))
    times: list[float] = []
    proved = 0
    print(f"{'protocol':30} {'result':12} {'CPU s':>7}  last line")
    for name, about in wanted.items():
        if only and name not in only:
            continue
        words = [
            str(VERIFY),
            "infer",
            str(folder / f"{name}.tla"),
            "--property",
            about["property"],
            "--jobs",
            "1",
            "--no-cache",
        ]
        words += [w for formula in about.get("assume", []) for w in ("--assume", formula)]
        before = os.times()
        ran = subprocess.run(words, capture_output=True, text=True, check=False)
        after = os.times()
        seconds = after.children_user + after.children_system - before.children_user - before.children_system
        times.append(seconds)
        result = {10: "false", 11: "not proved"}.get(ran.returncode, f"exit {ran.returncode}")
        # The exit code is about the TLC model, which a proof does not cover if the model replaces Nat.
        if ran.returncode in (0, 11) and f"{about['property']} is proved for " in ran.stdout:
            result = "proved"
            proved += 1
        last = (ran.stdout.strip() or ran.stderr.strip() or "-").splitlines()[-1]
        print(f"{name:30} {result:12} {seconds:7.1f}  {last[:80]}", flush=True)
    print(f"{proved} of {len(times)} proved, median {median(times):.1f} s, {sum(times):.0f} s in all")
    return int(proved < len(times))


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]), sys.argv[2:]))
