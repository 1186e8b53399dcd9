"""Change a module in the current folder, as a user would between two runs."""

from pathlib import Path


def edit_module(name: str, old: str, new: str) -> None:
    """Replace the first occurrence of a text, which must be there."""
    text = Path(name).read_text(encoding="utf-8")
    assert old in text
    Path(name).write_text(text.replace(old, new, 1), encoding="utf-8")
