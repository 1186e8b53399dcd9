"""The settings.  The command line overrides the environment, which overrides the configuration file."""

import os
import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from tlaverify.api.settings import Settings
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.usage import UsageProblem
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import list_fields, replace
from tlaverify.kernel.text_files import read_text
from tlaverify.language.semantics.files import may_be_file, require_open
from tlaverify.models.states.tlc.project import KEYS, settings_above
from tlaverify.models.states.tlc.settings_file import SETTINGS_FILES, parse_settings

FORMATS = ("text", "json", "jsonl", "github", "junit", "sarif", "markdown")
"""The values of ``--output-format``."""
_FLAGS = {"timeout": "--query-timeout"}
"""The flags that are not named after their settings."""
_PATH_LISTS = ("paths", "roots", "skip_models")


def find_configuration(folder: Path, confined: bool = False) -> tuple[Path, Mapping[str, Any]] | None:
    """Find the nearest ``tlaverify.toml``, or ``pyproject.toml`` with ``[tool.tlaverify]``, from ``folder``
    upwards.

    confined  whether to read only a file in ``folder`` itself, and no link that leads out of it.

    Returns the file and its table; None if there is none.  Raises DiagnosticError if it cannot be read.
    """

    def counts(file: Path) -> bool:
        return may_be_file(file) and (not confined or file.resolve().is_relative_to(folder))

    require_open(folder, listed=False)
    for place in (folder,) if confined else (folder, *folder.parents):
        for file in filter(counts, map(place.joinpath, SETTINGS_FILES)):
            if (table := _read_table(file)) is not None:
                return file, table
    return None


def read_settings(
    given: Mapping[str, Any],
    environment: Mapping[str, str] | None = None,
    folder: Path | None = None,
    confined: bool = False,
) -> Settings:
    """The settings of one run.

    given        the values from the command line; None for flags that were not given.
    environment  the environment variables, such as ``TLAVERIFY_JOBS``; by default ``os.environ``.
    folder       where the search for a configuration file starts; by default the working directory.
    confined     as for ``find_configuration``.

    Raises UsageProblem for an invalid key, value or path.
    """
    environment = os.environ if environment is None else environment
    folder = (folder or Path.cwd()).resolve()
    settings = Settings(base=folder)
    found = find_configuration(folder, confined)
    if found is not None:
        file, table = found
        settings = _from_file(replace(settings, base=file.parent), file, table)
    settings = _from_environment(settings, environment)
    said = {key: value for key, value in given.items() if value is not None}
    return _apply(settings, said, lambda key: _FLAGS.get(key, f"--{key.replace('_', '-')}"))


def _read_table(file: Path) -> Any:
    try:
        with _as_usage_problem():
            return parse_settings(Path(shown_path(file)), read_text(file))
    except OSError as error:
        raise UsageProblem(f"cannot read {file}: {error}", code="configuration") from None


def _from_file(settings: Settings, file: Path, table: Mapping[str, Any]) -> Settings:
    if not isinstance(table, Mapping):
        raise UsageProblem(f"{file}: tool.tlaverify is not a table", code="configuration")
    values = {key.replace("-", "_"): value for key, value in table.items()}
    if any(key in values for key in KEYS):
        with _as_usage_problem():  # each model reads its settings, but mistakes are reported at once
            next(settings_above(file)).require_files()
        values = {key: value for key, value in values.items() if key not in KEYS}
    for key in _PATH_LISTS:
        if key in values:
            values[key] = _inside(file, key, values[key])
    for key in ("cache_dir", "ledgers"):
        if key in values:
            values[key] = _inside(file, key, [values[key]])[0]
    return _apply(settings, values, lambda key: f"{file.name}: {key}", "configuration")


@contextmanager
def _as_usage_problem() -> Iterator[None]:
    try:
        yield
    except DiagnosticError as error:
        problem = UsageProblem(str(error))
        problem.diagnostics = error.diagnostics
        raise problem from None


def _inside(file: Path, key: str, value: object) -> list[str]:
    """The paths in the configuration file.  They are relative to the file, and must be inside its folder."""
    if not isinstance(value, list) or not all(isinstance(v, str) for v in value):
        raise UsageProblem(f"{file.name}: {key}: expected a list of paths", code="configuration")
    base = file.parent.resolve()
    out = []
    for text in value:
        path = base / text
        if not path.resolve().is_relative_to(base):
            raise UsageProblem(
                f"{file.name}: {key}: {text} leaves the project",
                f"name it on the command line, or put the configuration above it (it is in {base})",
                code="configuration",
            )
        if key != "paths" and "*" in text and not path.exists():
            raise UsageProblem(
                f"{file.name}: {key}: {text} is a pattern", "give a path", code="configuration"
            )
        out.append(str(path))
    return out


def _from_environment(settings: Settings, environment: Mapping[str, str]) -> Settings:
    values: dict[str, Any] = {}
    for name in list_fields(Settings):
        text = environment.get(f"TLAVERIFY_{name.upper()}", "")
        if text and name != "base":
            values[name] = text.split(os.pathsep) if name in _PATH_LISTS else text
    return _apply(settings, values, lambda key: f"TLAVERIFY_{key.upper()}")


def _apply(
    settings: Settings, values: Mapping[str, Any], named: Callable[[str], str], code: str = "usage"
) -> Settings:
    for key, value in values.items():
        convert = _CONVERT.get(key)
        if convert is None:
            raise UsageProblem(
                f"{named(key)}: there is no such setting",
                f"settings: {', '.join(sorted([*_CONVERT, *KEYS]))}",
                code=code,
            )
        try:
            changes: dict[str, Any] = {key: convert(value)}
        except (ValueError, TypeError) as error:
            raise UsageProblem(f"{named(key)}: {error}", code=code) from None
        settings = replace(settings, **changes)
    return settings


def _integer(least: int) -> Callable[[object], int]:
    def convert(value: object) -> int:
        try:
            number = int(str(value))
        except ValueError:
            raise ValueError(f"expected a whole number, not {value!r}") from None
        if number < least:
            raise ValueError(f"must be at least {least}, not {number}")
        return number

    return convert


def _positive(value: object) -> float:
    try:
        number = float(str(value))
    except ValueError:
        raise ValueError(f"expected a number, not {value!r}") from None
    if not 0 < number < float("inf"):
        raise ValueError(f"must be positive, not {value}")
    return number


def _share(value: object) -> float:
    """A share, given as ``5%`` or 0.05."""
    text = str(value).strip()
    try:
        share = float(text.removesuffix("%")) / (100 if text.endswith("%") else 1)
    except ValueError:
        raise ValueError(f"expected a percentage such as 5%, not {value!r}") from None
    if not 0 <= share <= 1:
        raise ValueError(f"expected a value from 0% to 100%, not {value}")
    return share


def _path(value: object) -> Path:
    if not isinstance(value, str | Path) or not str(value):
        raise ValueError(f"expected a path, not {value!r}")
    return Path(value)


def _flag(value: object) -> bool:
    if isinstance(value, bool):
        return value
    if isinstance(value, str) and value.lower() in ("1", "true", "yes", "on"):
        return True
    if isinstance(value, str) and value.lower() in ("0", "false", "no", "off"):
        return False
    raise ValueError(f"expected true or false, not {value!r}")


def _names(value: object) -> tuple[str, ...]:
    parts = value.split(",") if isinstance(value, str) else value
    if not isinstance(parts, list | tuple) or not all(isinstance(p, str) for p in parts):
        raise ValueError(f"expected comma-separated names, not {value!r}")
    names = tuple(dict.fromkeys(p.strip() for p in parts if p.strip()))
    if not names:
        raise ValueError("at least one name is needed")
    return names


def _format(value: object) -> str:
    if value not in FORMATS:
        raise ValueError(f"there is no format {value!r}; there are {', '.join(FORMATS)}")
    return str(value)


def _text(value: object) -> str:
    if not isinstance(value, str) or not value:
        raise ValueError(f"expected a name, not {value!r}")
    return value


def _address(value: object) -> str:
    if not isinstance(value, str) or not re.fullmatch(r"(tcp|tls)://[^\s/]+:\d+", value):
        raise ValueError(f"expected a Dask scheduler address (tcp://HOST:PORT), not {value!r}")
    return value


def _paths(value: object) -> tuple[Path, ...]:
    if not isinstance(value, list | tuple):
        raise ValueError("expected a list of paths")
    return tuple(Path(v) for v in value)


_CONVERT: dict[str, Callable[[Any], object]] = {
    "paths": _paths,
    "roots": _paths,
    "jobs": _integer(1),
    "budget": _positive,
    "timeout": _positive,
    "memory": _integer(64),
    "seed": _integer(0),
    "solver": _names,
    "encoding": _names,
    "portfolio": _text,
    "cache": _flag,
    "cache_dir": _path,
    "hints": _flag,
    "recheck": _share,
    "cluster": _address,
    "ledgers": _path,
    "max_states": _integer(1),
    "skip_models": _paths,
    "fail_fast": _flag,
    "strict": _flag,
    "confirm": _flag,
    "output_format": _format,
    "quiet": _flag,
    "color": _flag,
}
