"""``python -m bench ablate [--without PART] LOG COMMAND...``: what each part of the search contributes.

It runs ``verify COMMAND...``, and appends a line to LOG for each call of a stage, and
for each source of atoms that a proof uses.  The fields are the part, the goal, the nominal seconds, and
whether the part succeeded.  Run a model once, and then again without each part that succeeded.

For ``verify inductive``, it records the tactics.

A PART is a name in ``STAGES``, ``atoms:`` and a key of ``SOURCES``, or ``tactic:`` and a name
in ``tactics.py``.  ``ablation.md`` has the results.
"""

import argparse
import sys
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from unittest.mock import patch

from tlaverify.frontends.cli import start
from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.graph.cells import CellKey
from tlaverify.induction.table.loop import CHEAP, COSTLY, FIRST, PATIENT, WITH_CORES, CellLoop, CellTactic
from tlaverify.models.traces.trace import Violated
from tlaverify.search.infer.grammar.grammar import SOURCES, Grammar
from tlaverify.search.infer.samples.atoms import Atom
from tlaverify.search.invariance import stages
from tlaverify.search.invariance.assumptions import AssumptionsMissing
from tlaverify.search.invariance.outcome import Synthesised
from tlaverify.search.invariance.stages.sources import LAST_STAGES, STAGES, Stage
from tlaverify.search.invariance.stages.state import InferenceRun

GROUPS = FIRST, CHEAP, WITH_CORES, PATIENT, COSTLY
TACTICS = [tactic for group in GROUPS for tactic in group]


@dataclass
class Recorder:
    """``origins`` has the source of each atom, apart from the relations between constants."""

    log: Path
    origins: dict[Atom, str] = field(default_factory=dict)

    def write(self, part: str, goal: str, seconds: float, succeeded: bool) -> None:
        with self.log.open("a", encoding="utf-8") as file:
            print(part, goal, f"{seconds:.2f}", succeeded, sep="\t", file=file)

    def run_stage(
        self, attempt: Callable[[InferenceRun, Stage], Synthesised | None], run: InferenceRun, stage: Stage
    ) -> Synthesised | None:
        began, succeeded = get_seconds_spent(), False
        try:
            result = attempt(run, stage)
            succeeded = result is not None
        except Violated, AssumptionsMissing:
            succeeded = True
            raise
        finally:
            self.write(stage.name, run.problem.name, get_seconds_spent() - began, succeeded)
        if result is not None:
            atoms = {literal.atom for lemma in result.lemmas for literal in lemma.literals}
            for source in sorted({self.origins[atom] for atom in atoms & self.origins.keys()}):
                self.write(f"atoms:{source}", run.problem.name, 0.0, True)
        return result

    def run_tactic(
        self,
        attempt: Callable[[CellLoop, CellTactic, Sequence[CellKey]], None],
        loop: CellLoop,
        tactic: CellTactic,
        keys: Sequence[CellKey],
    ) -> None:
        began = get_seconds_spent()
        attempt(loop, tactic, keys)
        if keys:
            succeeded = not all(map(loop._table.is_open, keys))
            self.write(f"tactic:{tactic.__name__}", keys[0].conjunct, get_seconds_spent() - began, succeeded)

    def watch_atoms(self, admit: Callable[[Grammar, str, int], int]) -> Callable[[Grammar, str, int], int]:
        def admit_and_record(grammar: Grammar, source: str, tier: int) -> int:
            known = len(grammar.table.atoms)
            added = admit(grammar, source, tier)
            self.origins.update(dict.fromkeys(grammar.table.atoms[known:], source))
            return added

        return admit_and_record


def main() -> None:
    parts = [
        *(stage.name for stage in (*STAGES, *LAST_STAGES)),
        *(f"tactic:{tactic.__name__}" for tactic in TACTICS),
    ]
    parts += (f"atoms:{name}" for name in SOURCES)
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--without", action="append", default=[], choices=parts, metavar="PART")
    parser.add_argument("log", type=Path)
    parser.add_argument("arguments", nargs=argparse.REMAINDER)
    flags = parser.parse_args()
    recorder = Recorder(flags.log)
    first, last = ([s for s in listed if s.name not in flags.without] for listed in (STAGES, LAST_STAGES))
    for group in GROUPS:
        group[:] = [tactic for tactic in group if f"tactic:{tactic.__name__}" not in flags.without]
    attempt = CellLoop._try_together

    def try_together(loop: CellLoop, tactic: CellTactic, keys: Sequence[CellKey]) -> None:
        recorder.run_tactic(attempt, loop, tactic, keys)

    with (
        patch.object(stages, "STAGES", first),
        patch.object(stages, "LAST_STAGES", last),
        patch.object(stages, "_run_stage", partial(recorder.run_stage, stages._run_stage)),
        patch.object(CellLoop, "_try_together", try_together),
        patch.object(Grammar, "_admit", recorder.watch_atoms(Grammar._admit)),
        patch.dict(SOURCES, {name: lambda _: () for name in SOURCES if f"atoms:{name}" in flags.without}),
        patch.object(sys, "argv", ["verify", *flags.arguments]),
    ):
        start.main()


if __name__ == "__main__":
    main()
