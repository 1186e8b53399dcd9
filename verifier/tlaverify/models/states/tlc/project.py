"""Read what a project's settings say about its models and its PlusCal translations.

These settings are found from the file that they are about, and not from the working directory.  So every
command, the editor and the MCP server see the same model.  All functions may raise DiagnosticError.
"""

import os
import re
from collections.abc import Iterator, Mapping
from fnmatch import fnmatchcase
from functools import cache
from pathlib import Path
from typing import Any, Final

from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.text_files import read_text
from tlaverify.language.semantics.files import may_be_file, named_path, require_open, walk_files
from tlaverify.language.semantics.problems import did_you_mean
from tlaverify.models.states.tlc.record import InductiveRecord, ModelRecord
from tlaverify.models.states.tlc.settings_file import SETTINGS_FILES, parse_settings

FORMAT: Final = 1
"""The number of the settings' format.  A file without the key ``format`` has the first."""
KEYS: Final = ("format", "models", "inductive", "edited_translations")
MODEL_TYPES: Final[dict[str, type]] = {
    "config": str, "module": str, "include": list, "deadlock": bool, "set": dict, "properties": list,
    "env": dict, "data": list, "writable": list, "expect_violation": str,
}  # fmt: skip
INDUCTIVE_TYPES: Final[dict[str, type]] = {
    "module": str, "invariants": list, "name": str, "config": str, "set": dict, "init": str, "next": str,
    "cinit": str, "spec": str, "assume": list, "fixed_constants": bool,
}  # fmt: skip
_WORDS: Final = {str: "a string", list: "a list of strings", bool: "true or false", dict: "a table"}


class ProjectSettings:
    """The ``KEYS`` of one file of settings.  All paths are absolute.

    defaults  the tables whose ``config`` is a pattern, with that pattern.
    models    the other tables, by their configuration.
    inductive  the invariants that the gate checks.
    ledgers   the folder of the ledgers, in which no model may write.
    edited    the modules, or folders with them, whose translations may differ from their algorithms.
    """

    def __init__(self, file: Path, text: str, table: Any) -> None:
        self.file = file
        self._text = text
        self._links: dict[Path, str | None] = {}
        self.defaults: list[tuple[str, ModelRecord]] = []
        self.models: dict[Path, ModelRecord] = {}
        table = self._table("tlaverify", table)
        self._require_format(table.get("format", 1))
        if "model" in table:  # the other keys are checked only in the settings of the working directory
            raise self._refuse("there is no setting model", "model", "each model begins with [[models]]")
        edited, tables = table.get("edited_translations", []), table.get("models", [])
        self._require("edited_translations", edited, list)
        self.ledgers = file.parent / str(table.get("ledgers", "ledgers"))
        self.edited = tuple(map(self._path, edited))
        if not isinstance(tables, list):
            raise self._refuse("each model is a table that begins with [[models]]", "models")
        for model in tables:
            self._add(self._table("models", model))
        self.inductive: list[InductiveRecord] = []
        if not isinstance(questions := table.get("inductive", []), list):
            raise self._refuse("each invariant is a table that begins with [[inductive]]", "inductive")
        for question in questions:
            self._add_inductive(self._table("inductive", question))

    def records(self, config: Path) -> Iterator[ModelRecord]:
        """The tables about a configuration below the settings' folder; the one that names it comes last."""
        name = config.relative_to(self.file.parent).as_posix()
        yield from (record for pattern, record in self.defaults if _matches(name, pattern))
        if config in self.models:
            yield self.models[config]

    def require_files(self) -> None:
        """A misspelt name must not leave a model without its settings."""
        for config in self.models:
            if not may_be_file(config):
                raise self._refuse(f"there is no file {_shorten(config)}", config.name)
            if not _may_be_model(config):
                raise self._refuse(f"{config.name} is no configuration", config.name, "name the .cfg file")
        for pattern, _ in self.defaults:
            if pattern != "*" and not any(self.matching(pattern)):
                raise self._refuse(f"{pattern} matches no configuration", pattern, "correct or remove it")

    def matching(self, pattern: str) -> Iterator[Path]:
        """The configurations that match a pattern, in any order."""
        top = self.file.parent
        start = top / re.split(r"[*?[]", pattern)[0].rpartition("/")[0]
        for file in walk_files(start, (".cfg", ".tla"), hidden=True):
            if _matches(Path(os.path.relpath(file, top)).as_posix(), pattern) and _may_be_model(file):
                yield file

    def _add(self, table: Mapping[str, Any]) -> None:
        self._require_keys("a model", table, MODEL_TYPES)
        for key, value in table.items():
            if key in ("properties", "expect_violation") and not (value and all(value)):
                raise self._refuse(f"{key} names no check", key, "name one, or remove the setting")
        if not (name := table.get("config")):
            raise self._refuse('a model needs a setting such as config = "Spec.cfg"', "models")
        for key, value in table.get("env", {}).items():
            self._require(key, value, str)
        record = ModelRecord(
            module=self._path(table["module"]) if "module" in table else None,
            include=tuple(map(self._path, table.get("include", ()))),
            deadlock=table.get("deadlock"),
            constants=tuple(_constant(*entry) for entry in table.get("set", {}).items()),
            properties=tuple(table.get("properties", ())),
            environment=tuple(table.get("env", {}).items()),
            data=tuple(map(self._path, table.get("data", ()))),
            writable=tuple(map(self._path, table.get("writable", ()))),
            expect_violation=table.get("expect_violation", ""),
        )
        if "*" in name:
            self._path(name)  # refuses a pattern that leaves the project
            self.defaults.append((name.removeprefix("./"), record))
        elif self.models.setdefault(self._path(name), record) is not record:
            raise self._refuse(f"two models have the configuration {name}", name, "give each its own .cfg")

    def _add_inductive(self, table: Mapping[str, Any]) -> None:
        self._require_keys("[[inductive]]", table, INDUCTIVE_TYPES)
        if not (table.get("module") and table.get("invariants")):
            raise self._refuse(
                '[[inductive]] needs module = "Spec.tla" and invariants = ["Inv"]', "inductive"
            )
        model = ModelRecord(
            config=self._path(table["config"]) if "config" in table else None,
            constants=tuple(_constant(*entry) for entry in table.get("set", {}).items()),
            init=table.get("init", ""),
            next=table.get("next", ""),
            cinit=table.get("cinit", ""),
        )
        record = InductiveRecord(
            self._path(table["module"]),
            tuple(table["invariants"]),
            model,
            assumed=tuple(table.get("assume", ())),
            fixed_constants=table.get("fixed_constants", False),
            name=table.get("name", ""),
            specification=table.get("spec", ""),
        )
        if any((other.module, other.title) == (record.module, record.title) for other in self.inductive):
            raise self._refuse(f"two tables check {record.title}", table["module"], "give each its own name")
        self.inductive.append(record)

    def _require_format(self, number: object) -> None:
        if type(number) is not int or number < 1:
            hint = "the format of the output has the setting output_format"
            raise self._refuse(
                f"format: expected the number of the settings' format, {FORMAT}", "format", hint
            )
        if number > FORMAT:
            message = (
                f"these settings have format {number}; this version of verify reads formats up to {FORMAT}"
            )
            raise self._refuse(message, "format", "install a newer version")

    def _require_keys(self, owner: str, table: Mapping[str, Any], types: Mapping[str, type]) -> None:
        for key, value in table.items():
            if key not in types:
                hints = did_you_mean(key, types) or (f"the settings are: {', '.join(types)}",)
                raise self._refuse(f"{owner} has no setting {key}", key, *hints)
            self._require(key, value, types[key])

    def _table(self, key: str, value: Any) -> dict[str, Any]:
        self._require(key, value, dict)
        return {name.replace("-", "_"): part for name, part in value.items()}

    def _require(self, key: str, value: object, kind: type) -> None:
        items = value if isinstance(value, list) else ()
        if not isinstance(value, kind) or not all(isinstance(item, str) for item in items):
            raise self._refuse(f"{key}: expected {_WORDS[kind]}", key)

    def _path(self, text: str) -> Path:
        path = self.file.parent / text
        if "\0" in text or not Path(os.path.realpath(path)).is_relative_to(self.file.parent):
            raise self._refuse(f"{text} leaves the project", text, "name it on the command line")
        parts = Path(text).parts
        for count in range(1, len(parts) + 1):
            part = self.file.parent.joinpath(*parts[:count])
            self._links[part] = _follow_link(part)
        return named_path(path)

    @property
    def is_current(self) -> bool:
        """Whether its paths still lead where they did.  In a long session, a link may get a new target."""
        return all(_follow_link(path) == target for path, target in self._links.items())

    def _refuse(self, message: str, word: str, *hints: str) -> DiagnosticError:
        """An error at the first occurrence of the word, because tomllib keeps no positions."""
        at = max(self._text.find(word), 0)
        line, column = self._text.count("\n", 0, at) + 1, at - self._text.rfind("\n", 0, at)
        place = Place(str(_shorten(self.file)), line, column, line, column + len(word))
        return error_at("configuration", message, place, hints=hints)


def _follow_link(path: Path) -> str | None:
    return os.path.realpath(path) if path.is_symlink() else None


def read_project(file: Path, text: str) -> ProjectSettings | None:
    """The settings in a file with this text; None if it has none for tlaverify."""
    if (settings := _parse_project(file, text)) is None or settings.is_current:
        return settings
    _parse_project.cache_clear()
    return _parse_project(file, text)


@cache
def _parse_project(file: Path, text: str) -> ProjectSettings | None:
    table = parse_settings(_shorten(file), text)
    return None if table is None else ProjectSettings(file, text, table)


def settings_above(file: Path) -> Iterator[ProjectSettings]:
    """The settings in the file's folder and above it, up to the root of its repository; the nearest first."""
    has_settings = False
    file = named_path(file)
    require_open(file.parent, listed=False)  # then the folders above it are open, too
    for folder in file.parents:
        names = (
            name for name in SETTINGS_FILES if os.path.lexists(f"{folder}/{name}")
        )  # quicker than with a Path
        own = next(filter(may_be_file, map(folder.joinpath, names)), None)
        try:
            text = read_text(own) if own else ""
        except PermissionError as error:
            may_be_foreign = has_settings and not folder.is_relative_to(Path.cwd())
            if own and (own.name == "tlaverify.toml" or not may_be_foreign) and not os.access(own, os.R_OK):
                raise error_at("unreadable-file", f"cannot read {own}: {error.strerror}") from None
            return  # it belongs to another project, or is above the folders of the MCP server
        if own and (settings := read_project(own, text)):
            has_settings = True
            yield settings
        if os.path.isdir(f"{folder}/.git"):  # noqa: PTH112
            return


def record_of(config: Path) -> ModelRecord:
    """What the settings say about the model of a configuration."""
    record = ModelRecord(config)
    for settings in reversed([*settings_above(config)]):
        for table in settings.records(named_path(config)):
            record = record.overridden_by(table)
    module = record.module and _shorten(record.module)
    return replace(record, module=module, include=tuple(map(_shorten, record.include)))


def declared_configurations(near: Path, with_part: str) -> list[Path]:
    """The configurations to which the settings above a file give a ``module``, or ``include`` folders."""
    found: list[Path] = []
    for settings in settings_above(near):
        found += (config for config, record in settings.models.items() if getattr(record, with_part))
        for pattern, record in settings.defaults:
            if getattr(record, with_part):
                found += sorted(c for c in settings.matching(pattern) if c.suffix == ".cfg")
    return [*map(_shorten, dict.fromkeys(found))]


def include_folders(module: Path) -> tuple[Path, ...]:
    """The include folders of the models in the module's folder.  Their proofs need them, too."""
    found: list[Path] = []
    for config in declared_configurations(module, "include"):
        record = record_of(config)
        if named_path(record.module or config).parent == named_path(module).parent:
            found += record.include
    return tuple(dict.fromkeys(found))


def is_edited_translation(module: Path) -> bool:
    """Whether the settings allow the module's translation to differ from its algorithm."""
    return any(named_path(module).is_relative_to(p) for s in settings_above(module) for p in s.edited)


def _matches(name: str, pattern: str) -> bool:
    """``*`` also matches a slash, and ``**/`` also matches no folder."""
    before, stars, after = pattern.partition("**/")
    if stars:
        return _matches(name, before + after) or _matches(name, f"{before}*/{after}")
    return fnmatchcase(name, pattern)


def _may_be_model(file: Path) -> bool:
    """A module stands for its model only if it has no .cfg file."""
    return file.suffix != ".tla" or not file.with_suffix(".cfg").exists()


def _constant(name: str, value: object) -> str:
    text = str(value).upper() if isinstance(value, bool) else str(value)
    return f"{name} {text}" if text.startswith("<-") else f"{name}={text}"


def _shorten(path: Path) -> Path:
    return path.relative_to(Path.cwd()) if path.is_relative_to(Path.cwd()) else path
