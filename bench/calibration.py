"""Compare the units of the budget with CPU time, for each part of ``verify infer``.

Usage: ``python -m bench calibration [MODULE[:PROPERTY] ...]``; by default, specifications of this repository.

A profiler attributes the CPU time of the main process to the parts; the workers' time belongs to the solvers.
The script prints the CPU seconds for each nominal second.  It fails if two parts differ by more than a factor
of three.  The weights that it tests are in ``kernel/meter.py``.
"""

import os
import signal
import sys
import time
from collections import Counter
from pathlib import Path
from types import FrameType

from tlaverify import api
from tlaverify.kernel.meter import METER, SECOND, Operation

SPECS = Path(__file__).resolve().parent.parent / "specs"
MODELS = (
    f"{SPECS}/paxos/MCPaxosHistVar.tla",
    f"{SPECS}/bakery/MCBakeryDeconstructed.tla",
    f"{SPECS}/protocols/Paxos.tla:Agreement",
    f"{SPECS}/protocols/RaftLog.tla:OneLog",
    f"{SPECS}/protocols/Lease.tla:OneUser",
    f"{SPECS}/protocols/TerminationLiveness.tla",
    f"{SPECS}/protocols/TicketLockLiveness.tla",
)
PARTS = {
    "states": (Operation.COMPILED_NODE, Operation.TRANSITION, Operation.EVALUATION, Operation.CODE_CHARACTER),
    "gates": (Operation.GROUND_FORMULA, Operation.GATE),
    "SAT": (Operation.SAT_PROPAGATION,),
    "learner": (Operation.LEARNER_NODE,),
    "samples": (Operation.SIMULATED_GATE, Operation.WORD),
    "proof text": (Operation.PROOF_CHARACTER,),
    "solvers": (Operation.SOLVER_MICROSECOND,),
}
FILES = {
    "<states": "states",
    "models/states/": "states",
    "models/modelcheck/": "states",
    "evaluate/evaluate.py": "states",
    "encodings/finite/": "gates",
    "solvers/sat.py": "SAT",
    "search/infer/": "learner",
    "search/properties/ranking/": "learner",
    "search/invariance/": "proof text",
    "check/proofs/": "proof text",
    "tlaverify/solvers/": "solvers",
    "importlib": "other",
}
"""The innermost frame whose file matches one of these decides the part."""
MAX_SPREAD = 3.0
_INTERVAL = 0.01


def part_of(frame: FrameType | None) -> str:
    while frame is not None:
        for pattern, part in FILES.items():
            if pattern in frame.f_code.co_filename:
                return part
        frame = frame.f_back
    return "other"


def measure(model: str) -> tuple[Counter[str], Counter[str]]:
    """Run ``infer``.  Returns the CPU seconds and the nominal seconds of each part."""
    seconds: dict[str, float] = dict.fromkeys([*PARTS, "other"], 0.0)
    last = time.process_time()

    def sample(_: int, frame: FrameType | None) -> None:
        nonlocal last
        now = time.process_time()  # a long call of the SAT solver delays the signal
        seconds[part_of(frame)] += now - last
        last = now

    path, _, name = model.partition(":")
    steps, children = dict(METER.steps), sum(os.times()[2:4])
    signal.signal(signal.SIGPROF, sample)
    signal.setitimer(signal.ITIMER_PROF, _INTERVAL, _INTERVAL)
    api.infer(Path(path), *filter(None, [name]), job=api.Job(options=api.Options(jobs=1)))
    signal.setitimer(signal.ITIMER_PROF, 0)
    seconds["solvers"] += sum(os.times()[2:4]) - children
    nominal = {
        part: sum((METER.steps[step] - steps[step]) * step for step in own) / SECOND
        for part, own in PARTS.items()
    }
    return Counter(seconds), Counter(nominal)


def print_row(title: str, seconds: Counter[str], nominal: Counter[str]) -> None:
    cells = [f"{seconds[part]:.1f} / {nominal[part]:.1f}" for part in PARTS]
    print(f"| {title} | {' | '.join(cells)} | {seconds['other']:.1f} |", flush=True)


def main(models: list[str]) -> int:
    print(f"| CPU s / nominal s | {' | '.join(PARTS)} | other |\n|---|{'---:|' * (len(PARTS) + 1)}")
    seconds, nominal = Counter[str](), Counter[str]()
    for model in models or MODELS:
        own_seconds, own_nominal = measure(model)
        print_row(Path(model.partition(":")[0]).stem, own_seconds, own_nominal)
        seconds += own_seconds
        nominal += own_nominal
    ratios = [seconds[part] / nominal[part] for part in PARTS if nominal[part]]
    print(f"| ratio of the sums | {' | '.join(f'{ratio:.2f}' for ratio in ratios)} | |")
    return int(max(ratios) > MAX_SPREAD * min(ratios))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
