"""Suggest a valid command line for one that is incomplete or has the flags of tlapm or TLC.

Before and after::

    verify --threads 4 Paxos.tla              verify all Paxos.tla --jobs 4
    verify Paxos.tla --threads 4 --line 120   verify check Paxos.tla:120 --jobs 4
"""

from collections.abc import Sequence
from typing import Final

from msgspec import Struct, field

from tlaverify.kernel.escapes import join_words

_WITH_VALUE: Final = {
    "--threads": "--jobs", "-j": "--jobs", "--stretch": "--budget", "-I": "-I",
    "-config": "--config", "--config": "--config", "-workers": "--jobs",
}  # fmt: skip
"""Flags of tlapm and TLC that take a value, and the corresponding flags of this program."""

_ALONE: Final = {
    "--cleanfp": "--no-cache", "--nofp": "--no-cache", "-C": "--no-cache", "-deadlock": "--no-deadlock",
}  # fmt: skip

_NEEDLESS: Final = {
    "--method": 1, "--solver": 1, "--usefp": 1, "--safefp": 0, "--fpp": 0, "--nofl": 0, "--printallobs": 0,
    "--prefer-stdlib": 0, "--verbose": 0, "-v": 0, "--timing": 0, "--debug": 1,
}  # fmt: skip
"""Flags of tlapm that are not needed here, with the number of their values."""

_LISTS: Final = frozenset(["--summary", "--noproving", "-N"])


class _Line(Struct):
    """A command line that is being translated."""

    command: str = "all"
    files: list[str] = field(default_factory=list)
    lines: list[str] = field(default_factory=list)
    flags: list[str] = field(default_factory=list)
    translated: bool = False

    def text(self) -> str:
        chosen = [f"{f}:{n}" for f in self.files for n in self.lines] or self.files
        command = "check" if self.lines else self.command
        return join_words(["verify", *command.split(), *chosen, *self.flags])


def instead(arguments: Sequence[str], commands: Sequence[str]) -> str | None:
    """The command line that the user probably meant; None if this is unclear.

    arguments  the words after ``verify``, which are not a valid command line.
    commands   the names of all commands.
    """
    line = _Line()
    words = list(arguments)
    if not words:
        return None
    if words[0] in commands:
        line.command = words.pop(0)
    elif not words[0].startswith("-"):  # an unknown command, perhaps the flag of a mode without its dashes
        modes = (command.split() for command in commands if command.endswith(f"--{words[0]}"))
        return next((join_words(["verify", *mode, *words[1:]]) for mode in modes), None)
    elif any(w.endswith(".tla") for w in words):
        line.translated = True  # the command is missing
    while words:
        _take(line, words)
    return line.text() if line.translated and line.files else None


def _take(line: _Line, words: list[str]) -> None:
    if not words[0].startswith("-"):
        is_value = "=" in words[0] and bool(line.flags)
        (line.flags if is_value else line.files).append(words.pop(0))
        return
    word, given, value = words.pop(0).partition("=")
    if given:
        words.insert(0, value)
    if word in _WITH_VALUE and words:
        name = _WITH_VALUE[word]
        line.flags += [name, words.pop(0)]
        line.translated |= name != word
    elif word == "--line" and words:
        line.lines.append(words.pop(0))
        line.translated = True
    elif word == "--toolbox" and len(words) > 1:  # the first and the last line to check
        line.lines.append(words.pop(0))
        del words[0]
        line.translated = True
    elif word in _ALONE:
        if _ALONE[word] not in line.flags:
            line.flags.append(_ALONE[word])
        line.translated |= _ALONE[word] != word
    elif word in _LISTS:
        line.command = "check --list"
        line.translated = True
    elif word in _NEEDLESS:
        del words[: _NEEDLESS[word]]
        line.translated = True
    else:
        line.flags.append(word if not given else f"{word}={words.pop(0)}")
