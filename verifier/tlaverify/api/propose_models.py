"""Propose the ``[[models]]`` of a repository, from its scripts and the names of its files.

What a script says about a model becomes a setting.  A guess becomes a comment, which the user confirms.
"""

import json
import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.text_files import read_text
from tlaverify.language.semantics.load import library_modules
from tlaverify.models.states.tlc.find import (
    files_below,
    fitting_modules,
    imported_names,
    is_guessed,
    load_configuration,
    module_for,
)
from tlaverify.models.states.tlc.project import record_of
from tlaverify.models.states.tlc.record import DEADLOCK_NAME, ModelRecord

_SCRIPTS: Final = (".sh", ".bash", ".bat", ".ps1", ".mk", ".yml", ".yaml", "akefile", "ustfile", "README.md")
_RUNS_TLC: Final = re.compile(r"tlc|tla2tools", re.IGNORECASE)
_MUST_FAIL: Final = re.compile(
    r"(?<!de)bug|broken|bad|fail|unsafe|violat|wrong|mutant|witness", re.IGNORECASE
)


def propose_models(top: Path, configurations: Iterable[Path]) -> str:
    """The tables for the configurations that need settings and have none, as TOML; paths start at ``top``."""
    commands, modules = list(_tlc_commands(top)), list(files_below(top, (".tla",)))
    new = [config for config in configurations if record_of(config) == ModelRecord(config)]
    tables = []
    general = (words for words in commands if not any(_runs(words, config) for config in new))
    if new and any("-deadlock" in words for words in general):
        tables.append(['config = "*"', "# deadlock = false  # a script runs TLC with -deadlock"])
    for config in new:
        own = [words for words in commands if _runs(words, config)]
        if lines := [*_settings(config, own, modules, top), *_expectation(config)]:
            tables.append([f"config = {_quote(config, top)}", *lines])
    return "".join("\n".join(["", "[[models]]", *lines, ""]) for lines in tables)


def _tlc_commands(top: Path) -> Iterator[list[str]]:
    """The words of each line of a script that may run TLC."""
    for file in (*files_below(top, _SCRIPTS), *files_below(top / ".github", _SCRIPTS)):
        with suppress(OSError):
            for line in read_text(file).replace("\\\n", " ").splitlines():
                if _RUNS_TLC.search(line) and not line.lstrip().startswith("#"):
                    yield re.findall(r"[^\s\"'`;()]+", line)


def _names(word: str, file: Path) -> bool:
    """Whether the word may be a path to the file.  TLC needs no extension."""
    tail = word.lstrip("./").removesuffix(file.suffix)
    return file.as_posix().endswith(f"/{tail}{file.suffix}")


def _runs(words: Sequence[str], config: Path) -> bool:
    if "-config" in words[:-1]:
        return _names(words[words.index("-config") + 1], config)
    return any(_names(word, config.with_suffix(".tla")) for word in words)


def _settings(
    config: Path, commands: Sequence[Sequence[str]], modules: Sequence[Path], top: Path
) -> Iterator[str]:
    module = module_for(config)
    named = [m for m in modules if any(_names(word, m) for words in commands for word in words)]
    if len(named) == 1 and named[0] != config.with_suffix(".tla"):
        module = named[0]
        yield f"module = {_quote(module, top)}"
    elif not module.is_file():
        yield '# module = ""  # none was found'
    elif is_guessed(config):
        yield f"# module = {_quote(module, top)}  # a guess"
    else:  # the namesake may lack the definitions that a module such as MC adds
        fitting = fitting_modules(config, [m for m in modules if m.parent == config.parent])
        if len(fitting) == 1 and not fitting_modules(config, [module]):
            yield f"# module = {_quote(fitting[0], top)}  # a guess"
    if folders := _include_folders(module, modules):
        yield f"include = [{', '.join(_quote(folder, top) for folder in folders)}]"
    if commands and all("-deadlock" in words for words in commands):
        yield "deadlock = false  # a script runs TLC with -deadlock"


def _include_folders(module: Path, modules: Sequence[Path]) -> list[Path]:
    """The other folders with modules that this one needs, as far as their names are unique."""
    needed = [module]
    for file in needed:  # grows during the iteration
        for name in imported_names(file):
            found = [m for m in modules if m.stem == name]
            beside = [m for m in found if m.parent == module.parent]
            if beside or (len(found) == 1 and name not in library_modules()):
                needed += [m for m in beside or found if m not in needed]
    return list(dict.fromkeys(file.parent for file in needed))[1:]


def _expectation(config: Path) -> Iterator[str]:
    if _MUST_FAIL.search(config.stem):
        with suppress(DiagnosticError):
            read = load_configuration(config)[0]
            *_, name = DEADLOCK_NAME, *read.named("properties"), *read.named("invariants")
            yield f'# expect_violation = "{name}"  # if it must fail, as its name suggests'


def _quote(path: Path, top: Path) -> str:
    return json.dumps(
        (path.relative_to(top) if path.is_relative_to(top) else path).as_posix(), ensure_ascii=False
    )
