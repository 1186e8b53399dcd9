"""ARCHITECTURE.md lists the trusted files with their lines."""

import trusted


def test_the_list_of_trusted_files_is_true() -> None:
    (listed,) = trusted.BLOCK.findall(trusted.DOCUMENT.read_text(encoding="utf-8"))
    assert listed == trusted.listing(), "run python tools/trusted.py, and read the difference"
