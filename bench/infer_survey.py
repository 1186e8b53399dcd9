"""``python -m bench infer_survey LIST``: count the invariants that ``verify infer`` settles in whole models.

LIST has one line for each model: the folder of its repository beside LIST, the module and the configuration,
separated by tabs.  A hash of the folder's name assigns each repository to
the half "work" or to the half "unseen".  For the unseen half, only the totals are printed.

An invariant is settled if it is proved for every size, or violated in the configuration's own model.  A proof
"for these constants" does not count.  Invariants with "type" in their names are counted apart.
"""

from __future__ import annotations

import argparse
import hashlib
import json
import re
import sys
from collections import Counter
from pathlib import Path
from typing import Any

from infer_models import VERIFY, run_limited

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.models.states.tlc.configuration import read_configuration


def half_of(repository: str) -> str:
    return "unseen" if hashlib.sha256(repository.encode()).digest()[0] % 2 else "work"


def invariants(configuration: Path) -> list[str]:
    """The names of the configuration's invariants, also if the program cannot read the model."""
    text = configuration.read_text(encoding="utf-8", errors="replace")
    try:
        return list(read_configuration(text, str(configuration)).named("invariants"))
    except DiagnosticError:
        return re.findall(r"^\s*INVARIANTS?\s+(\w+)", text, re.MULTILINE)


def is_settled(check: dict[str, Any]) -> bool:
    if check["status"] == "violated":
        return "of the model" in check["summary"] or bool(check["model"] and check["model"]["name"])
    return check["status"] == "proved" and "these constants" not in check["summary"]


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("list", type=Path, metavar="LIST")
    parser.add_argument("--half", choices=("work", "unseen"), help="only the repositories of this half")
    parser.add_argument("--only", default="", metavar="REGEX", help="only modules whose path matches")
    parser.add_argument("--cpu", type=int, default=120, help="seconds that each model may take")
    parser.add_argument("--verify", default=str(VERIFY), help="another build of the command")
    flags = parser.parse_args()
    totals: Counter[str] = Counter()
    for line in flags.list.read_text(encoding="utf-8").splitlines():
        repository, module, configuration, *_ = line.split("\t")
        if flags.half not in (None, half_of(repository)) or not re.search(flags.only, module):
            continue
        folder = flags.list.parent / repository
        command = [flags.verify, "infer", str(folder / module), "--config", str(folder / configuration)]
        document, _, used = run_limited([*command, "--json", "--jobs", "1", "--no-cache"], flags.cpu)
        settled = {c["name"] for c in json.loads(document or "{}").get("checks", ()) if is_settled(c)}
        names = invariants(folder / configuration)
        totals.update(models=1, seconds=round(used), whole=settled.issuperset(names))
        for name in names:
            kind = "types" if re.search("type", name, re.IGNORECASE) else "safety"
            totals.update({kind: 1, f"{kind} settled": name in settled})
        if flags.half != "unseen":
            left = [name for name in names if name not in settled]
            count = f"{len(names) - len(left)} of {len(names)}"
            print(f"{Path(module).stem:32} {count:9} {used:6.1f} s  {' '.join(left)}", flush=True)
    print(
        f"{totals['safety settled']} of {totals['safety']} safety properties, "
        f"{totals['types settled']} of {totals['types']} type invariants, "
        f"{totals['whole']} of {totals['models']} whole models, {totals['seconds']} s"
    )
    return 0


if __name__ == "__main__":
    sys.exit(main())
