"""Compare the values of random expressions with TLC's.

    python -m bench compare_values FILE --tlc CLASSPATH [--count 20000] [--seed 1]
    python -m bench compare_values FILE [--show OUTCOME]

The first form asks TLC, which needs a JDK, a recent tla2tools.jar and the CommunityModules, and records its
answers in FILE.  Both forms then compare them with the values of generated code.  The exit code is 1 if a
value is wrong; read the unfounded ones by hand.
``tests/data/expressions.jsonl`` is such a file.
"""

import argparse
import json
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, Final

from expression_grammar import CONFIGURATION, HEAD, INNER, Expressions

from tlaverify.language.semantics.load import load_module
from tlaverify.models.evaluate.evaluate import Interpretation, evaluate
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import Model, Undefined, Value, boolean, function, to_text
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.read import read_system

OUTCOMES: Final = {
    "equal": "both have the same value",
    "errors": "neither has a value",
    "refused": "only TLC has a value",
    "defined": "only TLC has none, and the evaluator derives ours from the definitions",
    "unfounded": "only TLC has none, and the evaluator does not derive ours",
    "wrong": "the values differ",
}
FAULTS: Final = ("unfounded", "wrong")
_PER_MODULE: Final = 1000


def _write_cases(folder: Path, expressions: Sequence[str]) -> Path:
    definitions = "".join(f"E{i} == {text}\n" for i, text in enumerate(expressions))
    (folder / "Inner.tla").write_text(INNER, encoding="utf-8")
    (folder / "Cases.cfg").write_text(CONFIGURATION, encoding="utf-8")
    (folder / "Cases.tla").write_text(f"{HEAD}{definitions}====\n", encoding="utf-8")
    return folder / "Cases.tla"


def ask_tlc(class_path: str, folder: Path, expressions: Sequence[str]) -> list[Any]:
    """TLC's values as JSON; None for an error."""
    _write_cases(folder, expressions)
    program = Path(__file__).resolve().with_name("TlcValues.java")
    command = ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", class_path, str(program)]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    lines = (line.split(" ", 2) for line in done.stdout.splitlines() if line.startswith("value "))
    answers = {name: json.loads(value) for _, name, value in lines}
    if len(answers) != len(expressions):
        sys.exit(f"TLC did not evaluate the cases:\n{done.stdout[-2000:]}{done.stderr[:2000]}")
    return [answers[f"E{i}"] for i in range(len(expressions))]


def _decode(data: Any) -> Value:
    if isinstance(data, bool):
        return boolean(data)
    if isinstance(data, int | str):
        return data
    if "model" in data:
        return Model(data["model"])
    if "set" in data:
        return frozenset(map(_decode, data["set"]))
    parts = [*map(_decode, data["function"])]
    return function(zip(parts[::2], parts[1::2], strict=True))


def compare(folder: Path, cases: Sequence[tuple[str, Any]]) -> Iterator[tuple[str, str]]:
    """For each expression with TLC's answer, one of ``OUTCOMES`` and a description."""
    module = load_module(_write_cases(folder, [text for text, _ in cases])).main
    system, constants = read_system(module), dict.fromkeys(module.constants, Model("Nil"))
    bodies = {symbol.name: definition.body for symbol, definition in module.definitions.items()}
    instance = Instance(system, constants, in_order=True, like_tlc=True)
    before = next(instance.initial())
    after = next(instance.successors(before))
    now, then = (dict(zip(system.variables, state, strict=True)) for state in (before, after))
    by_definitions = Interpretation(constants, now, then, module.definitions, steps=50_000)
    for number, (text, answer) in enumerate(cases):
        term = bodies[f"E{number}"]
        expected = None if answer is None else _decode(answer)
        described = f"{text}\n  TLC: {'an error' if expected is None else to_text(expected)}"
        try:
            states = (before, after) if instance.reads(term).after else (before,)
            value = instance.call(instance.function(term), *states)
        except NotExplored as error:
            yield "errors" if expected is None else "refused", f"{described}\n  ours: {error.reason}"
            continue
        if expected is not None:
            outcome = "equal" if value == expected else "wrong"
        else:
            derived = evaluate(term, by_definitions)
            is_derived = not isinstance(derived, Undefined) and value in (derived, tabulate(derived))
            outcome = "defined" if is_derived else "unfounded"
        yield outcome, f"{described}\n  ours: {to_text(value)}"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("file", type=Path)
    parser.add_argument("--tlc", metavar="CLASSPATH")
    parser.add_argument("--count", type=int, default=20_000)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--show", nargs="*", choices=OUTCOMES, default=FAULTS)
    given, counts = parser.parse_args(), Counter[str]()
    with tempfile.TemporaryDirectory() as name:
        if given.tlc:
            _record(given.file, given.tlc, Path(name), Expressions(given.seed), given.count)
        cases = [*map(json.loads, given.file.read_text(encoding="utf-8").splitlines())]
        for start in range(0, len(cases), _PER_MODULE):
            for outcome, description in compare(Path(name), cases[start : start + _PER_MODULE]):
                counts[outcome] += 1
                if outcome in given.show:
                    print(f"{outcome}: {description}")
    for outcome, meaning in OUTCOMES.items():
        print(f"{counts[outcome]:6} {outcome:10} {meaning}")
    return bool(counts["wrong"])


def _record(file: Path, class_path: str, folder: Path, source: Expressions, count: int) -> None:
    distinct: dict[str, None] = {}
    while len(distinct) < count:
        distinct[source.draw()] = None
    with file.open("w", encoding="utf-8") as lines:
        for start in range(0, count, _PER_MODULE):
            part = [*distinct][start : start + _PER_MODULE]
            for case in zip(part, ask_tlc(class_path, folder, part), strict=True):
                print(json.dumps(case, separators=(",", ":")), file=lines)


if __name__ == "__main__":
    sys.exit(main())
