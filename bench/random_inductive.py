"""``python -m bench random_inductive [--count N] [--first SEED] [--faults]``: commands against listed states.

Each seed gives a specification.  ``verify inductive --fixed-constants`` and ``verify check --symbolic`` must
agree with the model checker, which lists all its states.  Some specifications nest actions that reuse a name,
and some have a second initial predicate.  Every fourth seed also gives a module whose ASSUME is weaker than
its model, which ``verify inductive`` must not prove if other constants break it.

``random_circuits.py`` also compares the circuits directly, cell by cell.  With ``--faults``, each of its
``FAULTS`` is planted in the encoder in turn, and some seed must expose it.
"""

import argparse
import io
import json
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from contextlib import redirect_stderr, redirect_stdout
from pathlib import Path
from random import Random
from typing import Any, Final

from random_circuits import DEPTH, FAULTS, KNOWN, ROWS, Comparison, RandomSpecification, check_seed, exposes

from tlaverify.frontends.cli.start import run
from tlaverify.kernel.deep import deeply
from tlaverify.kernel.term import ref
from tlaverify.language.semantics.load import load_module
from tlaverify.models.modelcheck.specifications import default_system
from tlaverify.models.states.instance import Instance
from tlaverify.models.traces.trace import search_instance

RANGES: Final = {"Nat": range(4), "Int": range(-2, 4), "Nat \\ {0}": range(1, 4)}
"""For each set of an ASSUME, the values of the constant for which states are listed."""


def write_question(seed: int) -> tuple[str, tuple[str, ...]]:
    """The text of a module, and its initial predicates."""
    drawn = RandomSpecification(seed)
    first, *others = drawn.variables
    lines, relation, starts = [], "Go \\/ Run", ("Init",)
    # ``write`` defines the partial operators only if its own formulas use them.
    text, drawn.is_total = drawn.write(), True
    if seed % 2:
        lines += [f"{name}(n) == {drawn.draw_action([first], ('n',))}" for name in ("Take", "Keep")]
        lines.append(r"Move == \E n \in 0..2 : Take(n) \/ Keep(n)")
        then = f"Move /\\ {drawn.draw('B', 1, ('n',) * 9)} /\\ {drawn.draw_action(others, ('n',) * 9)}"
        relation = (
            f"\\E n \\in {{{drawn.random.randrange(3)}}} : IF {drawn.draw('B', 1)} THEN {then} ELSE Run"
        )
    text = text.replace("Next == Go \\/ Run", "\n".join([*lines, f"Next == {relation}"]))
    if seed % 3 == 0:
        second = f"Init == Listed /\\ P\nSecond == Listed /\\ {drawn.draw_condition(2)}"
        text = text.replace("Init == Listed /\\ P /\\ Q", second)
        return text, (*starts, "Second")
    return text, starts


def verify(*words: object) -> Any:
    """The JSON document of a command."""
    with redirect_stdout(io.StringIO()) as output, redirect_stderr(io.StringIO()):
        run([*map(str, words), "--json", "--no-cache", "--jobs", "1"])
    return json.loads(output.getvalue())


def compare_table(comparison: Comparison, file: Path, starts: tuple[str, ...]) -> Iterator[str]:
    """The command splits Next in its own way, so all the steps of a row count together."""
    invariants = (word for row in ROWS for word in ("--inv", row))
    table = verify(
        "inductive", file, *invariants, "--init", starts[-1], "--fixed-constants", "--max-states", 20
    )
    yield f"inductive: exit {table['exit']}" if table["exit"] in (0, 10, 11) else "WRONG: the command fails"
    broken = deeply(lambda: [comparison.list_broken(one, starts) for one in comparison.meanings])
    for row in ROWS if table["conjuncts"] else ():
        parts = [part["cells"] for part in table["conjuncts"] if part["name"].partition("_")[0] == row]
        for where, columns in (("the initial states", slice(1)), ("the steps", slice(1, None))):
            statuses = {cell["status"] for cells in parts for cell in cells[columns]}
            is_initial = columns.start is None
            fails = any(name == row and (column == 0) == is_initial for own in broken for name, column in own)
            if statuses == {"holds"} and fails:
                yield f"WRONG: a row holds in {where}, but a listed state breaks it"
            elif "counterexample" in statuses and not fails:
                yield f"WRONG: a row has a counterexample in {where}, but no listed state breaks it"


def compare_search(comparison: Comparison, file: Path) -> str:
    code = verify("check", file, "--symbolic", "--inv", "Safe", "--depth", DEPTH)["exit"]
    if code == 11:
        return "symbolic: exit 11"
    expected = 10 if deeply(comparison.find_depth) <= DEPTH or deeply(comparison.ends_early) else 0
    if (code, expected) == (10, 0) and deeply(comparison.meets_error):
        return "symbolic: exit 10, for an expression without a value"
    return f"symbolic: exit {code}" if code == expected else f"WRONG: --symbolic exits with {code}"


def compare_constants(seed: int, folder: Path) -> str:
    """A counter whose model has a larger constant than its ASSUME demands."""
    pick = Random(seed).choice
    allowed, file = pick(sorted(RANGES)), folder / "Counter.tla"
    guard = pick(("x < K", "x = 0 \\/ x < K", "x < 3", "x + 1 < K", "x # K /\\ x < 4"))
    lines = (
        f"---- MODULE Counter ----\nEXTENDS Integers\nCONSTANT K\nASSUME K \\in {allowed}\nVARIABLE x",
        f"Init == x = {pick(('0', '1', 'K - 1'))}",
        f"Next == ({guard}) /\\ x' = {pick(('x + 1', 'x + K', 'K'))}",
        f"Inv == x \\in Int /\\ {pick(('x <= K', 'x >= 0', 'x < 2 * K', 'x + K > 0'))}\n====\n",
    )
    file.write_text("\n".join(lines), encoding="utf-8")
    file.with_suffix(".cfg").write_text("INIT Init NEXT Next CONSTANT K = 2 INVARIANT Inv", encoding="utf-8")
    if (code := verify("inductive", file, "--max-states", 20)["exit"]) == 0:
        system = default_system(load_module(file, known=KNOWN).main)
        (goal,) = (ref(symbol) for symbol in system.own if symbol.name == "Inv")
        for value in RANGES[allowed]:
            if search_instance(goal, Instance(system, {system.constants[0]: value}), 20).trace:
                return "WRONG: it is proved, but false for a constant that the ASSUME allows"
    return f"constants: exit {code}"


def ask_commands(seed: int, folder: Path) -> list[str]:
    """The outcomes in words.  One that begins with WRONG shows a fault."""
    text, starts = write_question(seed)
    comparison, file = Comparison(text, folder), folder / "Drawn.tla"
    outcomes = [*compare_table(comparison, file, starts), compare_search(comparison, file)]
    return outcomes if seed % 4 else [*outcomes, compare_constants(seed, folder)]


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--count", type=int, default=1_000)
    parser.add_argument("--first", type=int, default=0)
    parser.add_argument("--faults", action="store_true")
    flags = parser.parse_args()
    seeds, outcomes = range(flags.first, flags.first + flags.count), Counter[str]()
    with tempfile.TemporaryDirectory() as name:
        for fault in FAULTS if flags.faults else ():
            found = next((seed for seed in seeds if exposes(seed, fault, Path(name))), None)
            outcomes[f"WRONG: not found: {fault}" if found is None else f"seed {found} shows: {fault}"] += 1
        for seed in () if flags.faults else seeds:
            for outcome in (*check_seed(seed, Path(name)), *ask_commands(seed, Path(name))):
                outcomes[outcome] += 1
                if outcome.startswith("WRONG") or outcome.endswith(("outside", "unknown")):
                    print(f"seed {seed}: {outcome}", flush=True)
    print("\n".join(f"{count:6} {outcome}" for outcome, count in sorted(outcomes.items())))
    return int(any(outcome.startswith("WRONG") for outcome in outcomes))


if __name__ == "__main__":
    sys.exit(main())
