"""Count the states that TLC and ``verify check`` find in the same CPU time, on one core.

    python -m bench throughput CHECKOUTS CLASSPATH [--seconds 60] [--answers FILE] [--only TEXT] [--small]

``models/large.tsv`` lists the models.  The checkout of OWNER/NAME is CHECKOUTS/OWNER+NAME.  FILE keeps TLC's
figures for the next run.  With ``--small``, both tools finish each model with smaller constants, and the exit
code is 1 unless they have the same verdicts and numbers of states.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from statistics import geometric_mean
from typing import NamedTuple

import psutil
from public_models import ask_tlc, ask_verify, judge


class Progress(NamedTuple):
    states: int
    mebibytes: int


def _run_for(seconds: int, command: list[str], folder: Path, count: str) -> Progress:
    """Stop the command after so much CPU time.  The pattern ``count`` finds the states in its output."""
    with tempfile.TemporaryFile("w+") as output:
        process = psutil.Popen(command, cwd=folder, stdout=output, stderr=subprocess.STDOUT)
        while sum(process.cpu_times()[:2]) < seconds and process.status() != psutil.STATUS_ZOMBIE:
            time.sleep(0.1)
        process.terminate()
        usage = os.wait4(process.pid, 0)[2]
        output.seek(0)
        text = output.read()
    if not (counts := re.findall(count, text)):
        sys.exit(text)
    return Progress(int(counts[-1].replace(",", "")), usage.ru_maxrss >> 10)


def run_tlc(module: Path, config: Path, class_path: str, seconds: int) -> Progress:
    with tempfile.TemporaryDirectory() as scratch:
        java = ["java", "-XX:+UseParallelGC", "-XX:ActiveProcessorCount=1", "-Xmx4g", "-cp", class_path]
        java += [f"-Djava.io.tmpdir={scratch}", "-Dtlc2.TLC.progressInterval=1"]
        tlc = ["tlc2.TLC", "-noGenerateSpecTE", "-metadir", scratch, "-config", str(config), module.name]
        return _run_for(seconds, [*java, *tlc], module.parent, r"([\d,]+) distinct states found")


def run_verify(module: Path, config: Path, seconds: int) -> Progress:
    command = [str(Path(sys.executable).with_name("verify")), "check", module.name, "--config", str(config)]
    command += ["--only", "models", "-j1", "--no-cache"]
    return _run_for(seconds, command, module.parent, r"(?:first|all) (\d+) states")


def compare_small(module: Path, config: Path, constants: str, class_path: str, seconds: int) -> bool:
    """Print the answers of both tools for the smaller constants.  Returns whether they agree."""
    text = config.read_text(encoding="utf-8")
    for assignment in constants.split("; "):
        text = re.sub(rf"\b{assignment.split()[0]}\s*=\s*(\{{[^}}]*\}}|\w+)", assignment, text)
    with tempfile.TemporaryDirectory() as scratch:
        small = Path(scratch, config.name)
        small.write_text(text, encoding="utf-8")
        tlc, ours = ask_tlc(module, small, [], class_path, seconds), ask_verify(module, small, [], seconds)
    print(f"{module.stem}: TLC {tlc.verdict} {tlc.states}, ours {ours.verdict} {ours.states}", flush=True)
    return judge(tlc, ours) == "agrees"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("checkouts", type=Path)
    parser.add_argument("class_path")
    parser.add_argument("--seconds", type=int, default=60)
    parser.add_argument("--answers", type=Path)
    parser.add_argument("--only", default="")
    parser.add_argument("--small", action="store_true")
    given = parser.parse_args()
    known = json.loads(given.answers.read_bytes()) if given.answers and given.answers.exists() else {}
    ratios, agree = [], True
    for row in Path(__file__).with_name("models").joinpath("large.tsv").read_text("utf-8").splitlines():
        if row.startswith("#") or not re.search(given.only, row):
            continue
        repository, _, module, config, constants = row.split("\t")
        top = given.checkouts.resolve() / repository.replace("/", "+")
        model = top / module, top / config
        if given.small:
            agree &= compare_small(*model, constants, given.class_path, given.seconds)
            continue
        if (key := f"{given.seconds} {config}") not in known:
            known[key] = run_tlc(*model, given.class_path, given.seconds)
            if given.answers:
                given.answers.write_text(json.dumps(known), encoding="utf-8")
        tlc, ours = Progress(*known[key]), run_verify(*model, given.seconds)
        ratios.append(ours.states / tlc.states)
        states, memory = f"{ours.states:,} | {tlc.states:,}", f"{ours.mebibytes:,} | {tlc.mebibytes:,}"
        print(f"| {Path(module).stem} | {states} | {ratios[-1]:.2f} | {memory} |", flush=True)
    if ratios:
        print(f"geometric mean {geometric_mean(ratios):.2f}, worst {min(ratios):.2f}")
    return not agree


if __name__ == "__main__":
    sys.exit(main())
