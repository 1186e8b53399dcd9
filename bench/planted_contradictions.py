"""Count the contradictory assumptions that are noticed: ``python -m bench planted_contradictions FILE...``.

A top-level step of a correct proof follows from the theorem's assumptions and the lemmas that it cites,
unless it rests on a local assumption.  So adding its negation plants a contradiction, which may be many steps
deep.  Only theorems that cite lemmas are used.  The exit code is 1 if the longer search, which is meant for
theorems without lemmas, finds a contradiction that the shorter one misses.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from tlaverify.check.session.consistency import ask_quickly
from tlaverify.check.session.workspace import Workspace
from tlaverify.explain.vacuity.contradiction import CONTRADICTION_OPTIONS, context_of_theorem, options_for
from tlaverify.kernel.sequent import Obligation
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run_or_raise


def plant(file: Path) -> Iterator[Obligation]:
    """The contexts of the module's theorems, with a step as the goal: the encoder asserts its negation."""
    snapshot = Workspace().snapshot(file)
    if snapshot.program is None:
        sys.exit(f"{file} cannot be loaded")
    module = snapshot.program.main
    for theorem in module.theorems:
        name = f"{module.name}!{theorem.id}"
        obligations = snapshot.obligations(name)
        context = context_of_theorem(theorem, name, obligations, set())
        if context is None or options_for(context) is CONTRADICTION_OPTIONS:
            continue
        for step in obligations:
            if step.step.count("!") <= 2 and step.declared == obligations[0].declared:
                yield replace(context, id=step.id, goal=step.goal)


def main() -> int:
    passed = True
    for file in map(Path, sys.argv[1:]):
        planted = list(plant(file))
        results = ask_quickly(planted, Options(), None)
        missed = [context for context in planted if not results[context.id].proved]
        lost = [result for result in run_or_raise(missed, CONTRADICTION_OPTIONS) if result.proved]
        print(f"{file.stem:36} {len(planted) - len(missed)} of {len(planted)} found", flush=True)
        for result in lost:
            last = result.attempts[-1]
            units = last.outcome.resources if last.outcome else 0
            print(f"    only the longer search finds {result.id} ({last.name}, {units} units)")
        passed &= not lost
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(main())
