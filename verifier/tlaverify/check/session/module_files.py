"""Write module files atomically, and never overwrite somebody else's changes."""

import re
from collections.abc import Iterator
from difflib import SequenceMatcher, unified_diff
from pathlib import Path
from typing import Final

from tlaverify.check.session.files import shown_path
from tlaverify.check.session.usage import UsageProblem, writing
from tlaverify.kernel.text_files import decode_text, encode_text, with_line_feeds
from tlaverify.kernel.verdict import text_digest
from tlaverify.kernel.writing import write_atomically

_MODULE_NAME: Final = re.compile(r"[A-Za-z0-9_]*[A-Za-z][A-Za-z0-9_]*\Z")
_BOM: Final = b"\xef\xbb\xbf"
_LINE: Final = re.compile(r"[^\r\n]*(\r\n|\r|\n|\Z)")
_MARK: Final = "\\* Written by verify, which replaces this file only while nobody has changed it: "
"""The last line of a generated file: a comment in TLA+ and in a TLC configuration.  A digest follows it."""


def edited(before: bytes, text: str) -> bytes:
    """The content of a module file with a new text; unchanged lines keep their bytes.

    text  has plain line feeds; new lines get the line ending that most lines of the file have.
    """
    mark = _BOM if before.startswith(_BOM) else b""
    old = [*_lines(decode_text(before))]
    new = [*_lines(text)]
    ends = [end for _, end in old if end]
    usual = max(dict.fromkeys(ends), key=ends.count, default="\n")
    out: list[str] = []
    matcher = SequenceMatcher(None, [line for line, _ in old], [line for line, _ in new], False)
    for kind, first, last, start, stop in matcher.get_opcodes():
        if kind == "equal":
            out += (
                line + ((end or usual) if following else "")
                for (line, end), (_, following) in zip(old[first:last], new[start:stop], strict=True)
            )
        else:
            out += (line + (usual if end else "") for line, end in new[start:stop])
    return mark + encode_text("".join(out))


def replace_file(path: Path, before: bytes, after: bytes) -> None:
    """Replace the content of a file, and keep its permissions.

    before  the expected content.

    Raises UsageProblem if the file has another content, or cannot be written.
    """
    real = path.resolve()
    with writing(path, "make it writable"):
        if real.read_bytes() != before:
            raise UsageProblem(f"{path} was changed in the meantime: nothing was written", "run it again")
        write_atomically(real, after)


def create_file(path: Path, data: bytes) -> None:
    """Raises UsageProblem if the file exists, or cannot be written."""
    if path.exists():
        raise UsageProblem(f"{path} was created in the meantime: nothing was written", "run it again")
    with writing(path, "name another file"):
        write_atomically(path.resolve(), data)


def require_generated(path: Path) -> None:
    """Raise UsageProblem if the file exists and was written or changed by somebody else."""
    try:
        data = path.read_bytes()
    except FileNotFoundError:
        return
    except OSError as problem:
        raise UsageProblem(f"cannot write {path}: {problem.strerror}", "name another file") from None
    text = with_line_feeds(decode_text(data))
    if not is_sealed(text):
        what = "has changed since verify wrote it" if _MARK in text else "was not written by verify"
        raise UsageProblem(f"{path} {what}: it is not replaced", "name another file, or move that one")


def is_sealed(text: str) -> bool:
    """Whether the text is as ``write_generated`` wrote it."""
    head, mark, digest = text.rpartition(_MARK)
    return bool(mark) and digest.strip() == _digest(head)


def remove_seal(text: str) -> str:
    """The text without the line that ``write_generated`` adds."""
    return re.sub(rf"^{re.escape(_MARK)}[0-9a-f]+ *$\n?", "", text, flags=re.MULTILINE)


def write_generated(path: Path, text: str) -> None:
    """Write a generated module or configuration.  A later call may replace it.

    Raises UsageProblem.
    """
    require_generated(path)
    with writing(path, "name another file"):
        write_atomically(path.resolve(), encode_text(f"{text}{_MARK}{_digest(text)}\n"))


def _lines(text: str) -> Iterator[tuple[str, str]]:
    """Each line with its line ending, which is empty for the last line."""
    for match in _LINE.finditer(text):
        line, end = match.group(), match.group(1)
        yield line.removesuffix(end) if end else line, end
        if not end:
            return


def _digest(text: str) -> str:
    return text_digest(text)[:16]


def check_module_name(path: Path | None, flag: str) -> None:
    """Raise UsageProblem unless a module can have the name of this file."""
    if path is not None and (path.suffix != ".tla" or not _MODULE_NAME.match(path.stem)):
        raise UsageProblem(
            f"{flag} {path}: this is not a valid name for a .tla file", "name it Counterexample.tla"
        )


def diff_lines(path: Path, before: str, after: str) -> Iterator[str]:
    """The unified diff between two texts of a module."""
    name, old, new = shown_path(path), before.split("\n"), after.split("\n")
    return unified_diff(old, new, f"a/{name}", f"b/{name}", n=2, lineterm="")
