"""The files and environment variables that a specification reads and writes."""

import os
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Final

from msgspec import Struct, field

from tlaverify.kernel.sequent import Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.text_files import FOREIGN, decode_text, refuse_foreign
from tlaverify.language.semantics.files import DISK, may_be_file
from tlaverify.models.evaluate.values import Unlisted, Value, function

DATA_SUFFIXES: Final = (".json", ".ndjson", ".jsonl", ".csv", ".tsv", ".txt", ".log")
"""A specification may write only such files, so that it cannot replace a module or the settings."""


class DataError(Unlisted):
    """A file cannot be used.  ``place`` is in that file, if its content is at fault."""

    def __init__(self, reason: str, hint: str, place: Place | None = None) -> None:
        super().__init__(reason)
        self.hint, self.place = hint, place


class Output(Struct, frozen=True, eq=False):
    """What a specification has written to a file.  The parts are linked, so that a copy costs nothing.

    appends   whether the file's old text stays.
    is_known  False if a part has a value that only TLC knows.
    """

    appends: bool
    is_known: bool
    last: str
    earlier: Output | None = None

    @property
    def text(self) -> str:
        parts = [self]
        while parts[-1].earlier is not None:
            parts.append(parts[-1].earlier)
        return "".join(part.last for part in reversed(parts))


class DataFiles(Struct):
    """What a specification may see of the machine, and what it has seen.  The methods raise DataError.

    bases        the folders in which a relative name is looked up.  Output goes into the first.
    allowed      the folders whose files may be used.
    environment  the variables of ``IOEnv``; None if it has no value.
    states       the state of each path that was looked at (``Files.state``).
    written      the output for each file.  Only ``api/model_files.py`` saves it.
    parsed       for each file, the values that were read from it, by format.
    lines        for the ``id`` of each entry of a log, the entry and its place.
    """

    bases: Sequence[Path] = ()
    allowed: Sequence[Path] = ()
    environment: Mapping[str, str] | None = None
    reads_environment: bool = False
    states: dict[Path, str] = field(default_factory=dict)
    written: dict[Path, Output] = field(default_factory=dict)
    parsed: dict[Path, dict[object, Value]] = field(default_factory=dict)
    lines: dict[int, tuple[Value, Place]] = field(default_factory=dict)
    _beside: dict[str, Path] = field(default_factory=dict)
    _located: dict[str, Path] = field(default_factory=dict)

    def variables(self) -> Value:
        """``IOEnv``."""
        if self.environment is None:
            raise Unlisted("IOEnv has a value only in a TLC model")
        self.reads_environment = True
        return function(self.environment)

    def locate(self, name: str) -> Path:
        """The real path of the file with this name.  It may not exist."""
        if name not in self._located:
            self._located[name] = self._search(name)
        return self._located[name]

    def _beside_module(self, name: str) -> Path:
        """The file that TLC uses if it is started in the module's folder."""
        if not self.bases:
            raise Unlisted(f"the file {name} is read only in a TLC model")
        if name not in self._beside:
            file = Path(os.path.realpath(self.bases[0] / name))
            if self._inside_allowed(file) is None:  # another base must not stand in for it
                hint = "name its folder with --data, or with --writable for output"
                raise DataError(f"{name} is outside the project", hint)
            self._beside[name] = file
        return self._beside[name]

    def _search(self, name: str) -> Path:
        if (first := self._beside_module(name)) in self.written:
            return first
        candidates = {base / name: Path(os.path.realpath(base / name)) for base in self.bases}
        existing: dict[str, Path] = {}
        for path, file in candidates.items():
            if self._inside_allowed(file) is not None:
                self.states[path] = DISK.state(path)
                if os.path.lexists(file) or may_be_file(file):
                    digest = self.states[path].partition(" ")[0]
                    existing.setdefault(digest, file)
        if len(existing) > 1:  # which one TLC reads depends on where it is started
            files = " or ".join(map(str, existing.values()))
            raise DataError(f"{name} may be {files}, which differ", "give an absolute path, or rename one")
        return next(iter(existing.values()), first)

    def _inside_allowed(self, file: Path) -> Path | None:
        """The shortest path to the file from an allowed folder."""
        folders = map(os.path.realpath, self.allowed)
        paths = [file.relative_to(folder) for folder in folders if file.is_relative_to(folder)]
        return min(paths, key=lambda path: len(path.parts), default=None)

    def read(self, file: Path) -> str | None:
        """The text of a located file; None if it does not exist."""
        if (output := self.written.get(file)) is None:
            return self._read_disk(file)
        if not output.is_known:
            raise Unlisted(f"the text of {file.name} depends on the run of TLC")
        return (self._read_disk(file) or "") + output.text if output.appends else output.text

    def _read_disk(self, file: Path) -> str | None:
        if not may_be_file(file):  # reading a pipe would never end
            if not os.path.lexists(file):
                return None
            raise DataError(f"{file.name} is not a regular file", "check the name")
        try:
            text = decode_text(file.read_bytes())
        except OSError as error:
            raise DataError(f"cannot read {file.name}: {error.strerror}", "check its permissions") from None
        if foreign := FOREIGN.search(text):
            (problem,) = refuse_foreign(file.name, text, foreign.start()).diagnostics
            place = replace(problem.annotations[0].place, path=str(file))
            raise DataError(problem.message, problem.hints[0], place)
        return text

    def write(self, name: str, text: str | None, *, append: bool) -> None:
        """Change a file in memory.  ``text`` is None if only TLC knows it."""
        file = self._beside_module(name)
        # The exploration keeps results that rest on the old text.
        if file in self.parsed or self._located.get(name, file) != file:
            raise DataError(f"{name} is written after it was read", "write another file")
        if append and (before := self.written.get(file)) is not None:
            self.written[file] = Output(
                before.appends, before.is_known and text is not None, text or "", before
            )
        else:
            self.written[file] = Output(append, text is not None, text or "")

    def is_visible_data(self, file: Path) -> bool:
        is_hidden = any(part.startswith(".") for part in (self._inside_allowed(file) or file).parts)
        return file.suffix in DATA_SUFFIXES and not is_hidden
