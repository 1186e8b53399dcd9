"""The evaluator, and the code that lists states, against hand-made expectations.

They stand in ``tests/data/evaluate/*.test``.

A line ``expression ==> value`` says what the expression is worth, written as
``show_value`` writes it, or ``undefined``.  ``#`` begins a comment.  Before the first
case, lines ``> text`` are put into the module, ``constant c = e``, ``state x = e`` and
``next x = e`` give values (a name that means nothing yet is a model value).
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path

import pytest

from tlaverify.kernel.term import Symbol, builtin
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.models.evaluate.evaluate import Interpretation, evaluate
from tlaverify.models.evaluate.show import explicit, show_value
from tlaverify.models.evaluate.values import Model, Undefined, Value
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.read import system_of

DATA = Path(__file__).parents[3] / "data" / "evaluate"
FILES = sorted(DATA.glob("*.test"))


@dataclass
class Suite:
    text: list[str] = field(default_factory=list)
    settings: list[tuple[str, str, str]] = field(default_factory=list)
    cases: list[tuple[str, str]] = field(default_factory=list)


@cache
def read(path: Path) -> Suite:
    suite = Suite()
    for line in path.read_text(encoding="utf-8").splitlines():
        if line.startswith("> "):
            suite.text.append(line[2:])
        elif line.startswith(("constant ", "state ", "next ")):
            kind, name, _, value = line.split(None, 3)
            suite.settings.append((kind, name, value))
        elif line and not line.startswith("#"):
            expression, value = line.rsplit(" ==> ", 1)
            suite.cases.append((expression, value.strip()))
    return suite


@cache
def loaded(path: Path, folder: Path) -> tuple[ModuleInfo, Interpretation]:
    """The module that defines ``case1``, ``case2``, ... and the interpretation for them."""
    suite = read(path)
    lines = ["---- MODULE Cases ----", "EXTENDS Integers, Sequences, FiniteSets, TLC", *suite.text]
    lines += [f"set{i} == {e}" for i, (_, name, e) in enumerate(suite.settings) if e != name]
    lines += [f"case{i} == {e}" for i, (e, _) in enumerate(suite.cases)]
    file = folder / "Cases.tla"
    file.write_text("\n".join([*lines, "===="]), encoding="utf-8")
    module = load_module(file).main
    symbols = {s.name: s for s in (*module.constants, *module.variables)}
    values: dict[str, dict[Symbol, Value]] = {"constant": {}, "state": {}, "next": {}}
    for i, (kind, name, e) in enumerate(suite.settings):
        values[kind][symbols[name]] = Model(name) if e == name else value_in(module, f"set{i}", values)
    return module, interpretation(module, values)


def interpretation(module: ModuleInfo, values: Mapping[str, dict[Symbol, Value]]) -> Interpretation:
    return Interpretation(values["constant"], values["state"], values["next"], module.definitions)


def value_in(module: ModuleInfo, name: str, values: Mapping[str, dict[Symbol, Value]]) -> Value:
    found = evaluate(body_of(module, name), interpretation(module, values))
    assert not isinstance(found, Undefined), found.reason
    return found


def body_of(module: ModuleInfo, name: str):  # type: ignore[no-untyped-def]
    return next(d.body for s, d in module.definitions.items() if s.name == name)


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("cases")


def test_there_are_enough_cases() -> None:
    assert sum(len(read(p).cases) for p in FILES) >= 400


@pytest.mark.parametrize(
    ("path", "index"),
    [pytest.param(p, i, id=f"{p.stem}: {e}") for p in FILES for i, (e, _) in enumerate(read(p).cases)],
)
def test_value(path: Path, index: int, folder: Path) -> None:
    module, meaning = loaded(path, folder)
    expected = read(path).cases[index][1]
    found = evaluate(body_of(module, f"case{index}"), meaning)
    assert ("undefined" if isinstance(found, Undefined) else show_value(found)) == expected


@cache
def instance(path: Path, folder: Path) -> Instance:
    module, meaning = loaded(path, folder)
    system = system_of(module, builtin("TRUE"), builtin("TRUE"))
    return Instance(system, {s: v for s, v in meaning.constants.items() if isinstance(v, Value)})


CANNOT = "ranges over all values"
"""Why the code has no value where the evaluator has one."""
STRINGS_AS_SEQUENCES = {'Len("abc") = 3': "TRUE", '"a" \\o "b" = "ab"': "TRUE"}
"""The code computes these as TLC does; the evaluator leaves them open."""


@pytest.mark.parametrize("path", FILES, ids=lambda p: p.stem)
def test_generated_code_gives_the_same_values(path: Path, folder: Path) -> None:
    """Where TLA+ leaves a value open, that is told."""
    module, meaning = loaded(path, folder)
    own = instance(path, folder)
    now, then = (
        tuple(explicit(v) if (v := state.get(s)) is not None else None for s in module.variables)
        for state in (meaning.state, meaning.next_state or {})
    )
    wrong = []
    for i, (text, evaluated) in enumerate(read(path).cases):
        expected = STRINGS_AS_SEQUENCES.get(text, evaluated)
        try:
            code = own.function(body_of(module, f"case{i}"))
            shown = show_value(own.call(code, *(now, then)[: code.__code__.co_argcount]))
        except NotExplored as refused:
            if expected != "undefined" and CANNOT not in str(refused):
                wrong.append((text, str(refused), expected))
            continue
        if shown != expected:
            wrong.append((text, shown, expected))
    assert wrong == []
