"""Count the states that TLC and ``verify check`` find in each CPU second, on one core.

    python -m bench throughput CHECKOUTS CLASSPATH [--seconds 60] [--only TEXT] [--small]

``models/large.tsv`` lists the models.  The checkout of OWNER/NAME is CHECKOUTS/OWNER+NAME.
With ``--small``, both tools finish each model with smaller constants, and the exit
code is 1 unless they have the same verdicts and numbers of states.

``--cluster ADDRESS`` prints the CPU seconds of one job, and of the main process, the scheduler and the
workers for the same states.  Then follow the main process's share, and the gain that these allow on 32 cores.
"""

import argparse
import json
import re
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from operator import sub
from pathlib import Path
from statistics import geometric_mean
from typing import NamedTuple

from outcomes import VERIFY
from processes import cost_of
from public_models import ask_tlc, ask_verify, count_states, judge

from tlaverify.check.ledger.coverage import ConfiguredModel
from tlaverify.check.session.modules.find_model import resources_of
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.kernel.deep import more_recursion
from tlaverify.kernel.garbage import rarely_collected
from tlaverify.kernel.structs import replace
from tlaverify.models.modelcheck.exploration import Exploration
from tlaverify.models.states.tlc.record import ModelRecord

_WARM_UP_STATES = 8_000


class Progress(NamedTuple):
    states: int
    seconds: float
    mebibytes: int

    @property
    def rate(self) -> float:
        """States for each CPU second.  A tool may finish early, or take time to stop."""
        return self.states / self.seconds


def run_tlc(module: Path, config: Path, class_path: str, seconds: int) -> Progress:
    with tempfile.TemporaryDirectory() as scratch:
        java = ["java", "-XX:+UseParallelGC", "-XX:ActiveProcessorCount=1", "-Xmx4g", "-cp", class_path]
        java += [f"-Djava.io.tmpdir={scratch}", "-Dtlc2.TLC.progressInterval=1"]
        tlc = [
            "tlc2.TLC",
            "-deadlock",
            "-noGenerateSpecTE",
            "-metadir",
            scratch,
            "-config",
            str(config),
            module.name,
        ]
        cost = cost_of([*java, *tlc], module.parent, seconds)
    if not (counts := re.findall(r"([\d,]+) distinct states found", cost.output)):
        sys.exit(cost.output + cost.errors)
    return Progress(int(counts[-1].replace(",", "")), cost.cpu, cost.megabytes)


def run_verify(module: Path, config: Path, seconds: int) -> Progress:
    flags = ["--only", "models", "-j1", "--no-cache", "--no-deadlock", "--json"]
    cost = cost_of([VERIFY, "check", module.name, "--config", str(config), *flags], module.parent, seconds)
    if not (states := count_states(json.loads(cost.output))):
        sys.exit(cost.output)
    return Progress(states, cost.cpu, cost.megabytes)


def measure_share(module: Path, config: Path, address: str, seconds: int) -> None:
    """Let one job explore for so many seconds, and the cluster as many states.  Neither start counts."""
    from distributed import Client

    def start(cluster: str) -> Exploration:
        resources = replace(resources_of(1, 0, cluster), trial_seconds=0)
        model = ConfiguredModel(Workspace(), config, (), resources, overrides=ModelRecord(deadlock=False))
        model.exploration.explore(_WARM_UP_STATES, parallel=True)
        return model.exploration

    def read_clocks() -> list[float]:
        workers = sum(client.run(time.process_time).values())
        return [time.process_time(), client.run_on_scheduler(time.process_time), workers]

    alone, begin = start(""), time.process_time()
    while (one_job := time.process_time() - begin) < seconds:
        alone.explore(alone.coverage.states * 3 // 2, parallel=True)
    with Client(address) as client:
        shared, before = start(address), read_clocks()
        shared.explore(alone.coverage.states, parallel=True)
        main, scheduler, workers = map(sub, read_clocks(), before)
    if shared.coverage != alone.coverage or shared.warnings != alone.warnings:
        sys.exit(f"the cluster has another result: {shared.coverage} {shared.warnings}")
    share, gain = main / (main + scheduler + workers), one_job / max(main, scheduler, workers / 30)
    times = " | ".join(f"{spent:.1f}" for spent in (one_job, main, scheduler, workers))
    print(f"| {module.stem} | {times} | {share:.0%} | {gain:.1f} |", flush=True)


def compare_small(module: Path, config: Path, constants: str, class_path: str, seconds: int) -> bool:
    """Print the answers of both tools for the smaller constants.  Returns whether they agree."""
    text = config.read_text(encoding="utf-8")
    for assignment in constants.split("; "):
        text = re.sub(rf"\b{assignment.split()[0]}\s*=\s*(\{{[^}}]*\}}|\w+)", assignment, text)
    with tempfile.TemporaryDirectory() as scratch:
        small = Path(scratch, config.name)
        small.write_text(text, encoding="utf-8")
        tlc, ours = (
            ask_tlc(module, small, ["-deadlock"], class_path, seconds),
            ask_verify(module, small, ["-deadlock"], seconds),
        )
    print(f"{module.stem}: TLC {tlc.verdict} {tlc.states}, ours {ours.verdict} {ours.states}", flush=True)
    return judge(tlc, ours) == "agrees"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("checkouts", type=Path)
    parser.add_argument("class_path")
    parser.add_argument("--seconds", type=int, default=60)
    parser.add_argument("--only", default="")
    parser.add_argument("--small", action="store_true")
    parser.add_argument("--cluster", metavar="ADDRESS")
    given = parser.parse_args()
    ratios, agree = [], True
    for row in Path(__file__).with_name("models").joinpath("large.tsv").read_text("utf-8").splitlines():
        if row.startswith("#") or not re.search(given.only, row):
            continue
        repository, _, module, config, constants = row.split("\t")
        top = given.checkouts.resolve() / repository.replace("/", "+")
        model = top / module, top / config
        if given.cluster:
            measure_share(*model, given.cluster, given.seconds)
            continue
        if given.small:
            agree &= compare_small(*model, constants, given.class_path, given.seconds)
            continue
        # Both run at the same time, because the speed of a shared machine changes from minute to minute.
        with ThreadPoolExecutor() as pool:
            running = pool.submit(run_tlc, *model, given.class_path, given.seconds)
            ours, tlc = run_verify(*model, given.seconds), running.result()
        ratios.append(ours.rate / tlc.rate)
        states = " | ".join(f"{run.states:,} in {run.seconds:.0f} s" for run in (ours, tlc))
        memory = f"{ours.mebibytes:,} | {tlc.mebibytes:,}"
        print(f"| {Path(module).stem} | {states} | {ratios[-1]:.2f} | {memory} |", flush=True)
    if ratios:
        print(f"geometric mean {geometric_mean(ratios):.2f}, worst {min(ratios):.2f}")
    return not agree


if __name__ == "__main__":
    more_recursion()
    with rarely_collected():
        sys.exit(main())
