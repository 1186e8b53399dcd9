"""Run public models as their projects do, with TLC and with ``verify check``, and compare the verdicts.

    python -m bench public_models LIST.tsv CHECKOUTS CLASSPATH [--seconds 30] [--answers FILE] [--only TEXT]

A row has a repository, a commit, a module, a configuration and TLC's flags.  The checkout of OWNER/NAME is
CHECKOUTS/OWNER+NAME.  Each tool gets the seconds as CPU time.  FILE keeps TLC's answers for the next run.
"""

import argparse
import json
import re
import sys
import tempfile
from collections import Counter
from pathlib import Path
from typing import Any, Final, NamedTuple

from outcomes import VERIFY
from processes import cost_of

_LIBRARY: Final = "-DTLA-Library="
_TLC_VIOLATIONS: Final = range(10, 15)


class Answer(NamedTuple):
    """``verdict`` is passed, violated, refused, or running if the time ended first."""

    verdict: str
    states: int
    remark: str


def ask_tlc(module: Path, config: Path, flags: list[str], class_path: str, seconds: int) -> Answer:
    with tempfile.TemporaryDirectory() as scratch:
        java = ["java", "-XX:+UseSerialGC", "-Xmx4g", f"-Djava.io.tmpdir={scratch}", "-cp", class_path]
        java += (flag for flag in flags if flag.startswith("-D"))
        tlc = ["tlc2.TLC", "-noGenerateSpecTE", "-metadir", scratch, "-config", str(config), module.name]
        cost = cost_of([*java, *tlc, *(f for f in flags if not f.startswith("-D"))], module.parent, seconds)
    text = " ".join((cost.errors + cost.output).split())
    counts = re.findall(r"(\d+) distinct states found", text)
    error = text.partition("Error: ")[2][:200]
    if cost.was_stopped:
        return Answer("running", 0, error)
    if cost.code == 0:
        return Answer("passed", int(counts[-1]) if counts else 0, "")
    return Answer("violated" if cost.code in _TLC_VIOLATIONS else "refused", 0, error)


def ask_verify(module: Path, config: Path, flags: list[str], seconds: int) -> Answer:
    command = [VERIFY, "check", module.name, "--config", str(config), "--json"]
    command += ["--only", "models", "-j1", "-x", "--no-cache", "--max-states", "1000000000"]
    for flag in flags:
        if flag.startswith(_LIBRARY):
            command += ["-I", flag.removeprefix(_LIBRARY)]
        else:
            command.append({"-deadlock": "--no-deadlock", "-simulate": "--simulate"}[flag])
    cost = cost_of(command, module.parent, seconds)
    document = json.loads(cost.output or "{}")
    checks = document.get("model_checks", ())
    remark = "; ".join(f"{d['code']}: {d['message']}" for d in document.get("diagnostics", ()))
    if any(check["effect"] == "violated" or check["trace"] for check in checks):
        return Answer("violated", 0, remark)
    if cost.was_stopped:
        return Answer("running", 0, remark)
    if cost.code != 0:
        return Answer("refused", 0, remark)
    return Answer("passed", count_states(document), remark)


def count_states(document: dict[str, Any]) -> int:
    """The distinct states that ``verify check --json`` has found in one model."""
    return max((check["states"] for check in document.get("model_checks", ())), default=0)


def judge(tlc: Answer, ours: Answer) -> str:
    if tlc.verdict == "refused":
        return "TLC refuses"
    if ours.verdict == "refused" or "TLC cannot" in ours.remark:
        return "DIFFERS"
    if "running" in (tlc.verdict, ours.verdict):
        return "agrees so far"
    return "agrees" if (tlc.verdict, tlc.states) == (ours.verdict, ours.states) else "DIFFERS"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("list", type=Path)
    parser.add_argument("checkouts", type=Path)
    parser.add_argument("class_path")
    parser.add_argument("--seconds", type=int, default=30)
    parser.add_argument("--answers", type=Path)
    parser.add_argument("--only", default="")
    given, counts = parser.parse_args(), Counter[str]()
    known = json.loads(given.answers.read_bytes()) if given.answers and given.answers.exists() else {}
    for row in given.list.read_text(encoding="utf-8").splitlines():
        if row.startswith("#") or not re.search(given.only, row):
            continue
        repository, _, module, config, flags = [*row.split("\t"), ""][:5]
        top = given.checkouts.resolve() / repository.replace("/", "+")
        model = top / module, top / config, flags.split()
        if (key := f"{given.seconds} {row}") not in known:
            known[key] = ask_tlc(*model, given.class_path, given.seconds)
            if given.answers:
                given.answers.write_text(json.dumps(known), encoding="utf-8")
        tlc, ours = Answer(*known[key]), ask_verify(*model, given.seconds)
        counts[outcome := judge(tlc, ours)] += 1
        verdicts = f"TLC {tlc.verdict} {tlc.states}, ours {ours.verdict} {ours.states}"
        print(f"{outcome}: {repository} {config}: {verdicts}", flush=True)
        if tlc.verdict != ours.verdict or outcome == "DIFFERS":
            print(f"    TLC: {tlc.remark}\n    ours: {ours.remark}")
    print(", ".join(f"{count} {outcome}" for outcome, count in counts.items()))
    return bool(counts["DIFFERS"])


if __name__ == "__main__":
    sys.exit(main())
