"""``python -m bench passes DIR``: print the tables of ``docs/budgets.md`` for the proofs below DIR.

The tables show which pass of the default portfolio proves how many obligations, what a solver configuration
proves alone in a random sample, and how many resource units each solver counts in a second.
"""

import argparse
import random
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from statistics import quantiles
from typing import Final

from corpus import has_proofs

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.sequent import Obligation
from tlaverify.language.semantics.load import load_module
from tlaverify.obligations.generate import obligations_of
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.run import run

_WITHOUT_MBQI: Final = '"smt.auto_config" = false, "smt.mbqi" = false'
CONFIGURATIONS: Final = {
    "Z3, no model-based instantiation, `case_split=3`": ("z3", _WITHOUT_MBQI + ', "smt.case_split" = 3'),
    "Z3, no model-based instantiation": ("z3", _WITHOUT_MBQI),
    "cvc5": ("cvc5", ""),
    "Z3 with model-based instantiation": ("z3", '"smt.auto_config" = false'),
}
"""A solver and its options.  Each gets one nominal second for the typed encoding."""
_LONG_QUERY: Final = 0.1
"""In a query of fewer seconds, reading the text distorts the rate."""


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, metavar="DIR")
    parser.add_argument("--sample", type=int, default=240, help="obligations for the single configurations")
    flags = parser.parse_args()
    obligations = list(read_obligations(flags.folder))
    if not obligations:
        sys.exit(f"no obligation below {flags.folder}")
    results = run(obligations, Options(jobs=1, hints=False)).results
    print_passes(results)
    print_rates(results)
    # The others are temporal, or have a hypothesis as their goal.
    with_query = [o for o, result in zip(obligations, results, strict=True) if has_smt_query(result)]
    print_configurations(random.Random(0).sample(with_query, min(flags.sample, len(with_query))))


def read_obligations(folder: Path) -> Iterator[Obligation]:
    """The obligations that have a proof, in all modules that can be read."""
    for file in filter(has_proofs, sorted(folder.rglob("*.tla"))):
        try:
            program = load_module(file, [file.parent])
            theorems = list(obligations_of(program.main, program))
        except DiagnosticError:
            print(f"cannot read {file}", file=sys.stderr)
            continue
        yield from (o for theorem in theorems for o in theorem.obligations if not o.omitted)


def has_smt_query(result: Result) -> bool:
    return any(attempt.outcome and attempt.name != "ptl" for attempt in result.attempts)


def print_passes(results: tuple[Result, ...]) -> None:
    counts = Counter(name_last_pass(result) for result in results)
    print(f"| Pass | Of {len(results):,} obligations |\n|---|---:|")
    for name, count in counts.most_common():
        print(f"| {name} | {count:,} |")


def name_last_pass(result: Result) -> str:
    if not result.proved:
        return "not proved"
    return f"`{result.attempts[-1].name}`" if result.attempts else "no solver needed"


def print_rates(results: tuple[Result, ...]) -> None:
    outcomes = [a.outcome for result in results for a in result.attempts if a.outcome and not a.cached]
    print("\n| Solver | Queries | Units in a second: first decile | Median | Last decile |")
    print("|---|---:|---:|---:|---:|")
    for solver, version in sorted({(o.solver, o.version) for o in outcomes}):
        long = (o for o in outcomes if o.solver == solver and o.seconds >= _LONG_QUERY and o.resources)
        rates = [o.resources / o.seconds for o in long]
        if len(rates) > 1:
            deciles = " | ".join(f"{round(rate, -3):,.0f}" for rate in quantiles(rates, n=10)[::4])
            print(f"| {solver} {version} | {len(rates)} | {deciles} |")


def print_configurations(sample: list[Obligation]) -> None:
    print(f"\n| Configuration | Proved, of {len(sample)} | Seconds in the solver |\n|---|---:|---:|")
    with tempfile.TemporaryDirectory() as folder:
        for number, (name, (solver, options)) in enumerate(CONFIGURATIONS.items()):
            portfolio = Path(folder, f"{number}.toml")
            only = f'name = "only", encoding = "typed-def", solver = "{solver}", options = {{ {options} }}'
            portfolio.write_text(f"total = 1\npass = [{{ {only} }}]\n", encoding="utf-8")
            results = run(sample, Options(jobs=1, hints=False, portfolio=str(portfolio))).results
            proved, seconds = sum(r.proved for r in results), sum(r.solver_seconds for r in results)
            print(f"| {name} | {proved} | {seconds:.1f} |", flush=True)


if __name__ == "__main__":
    main()
