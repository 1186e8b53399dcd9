"""Put any text into Markdown such that it is shown as it is.

Source: "CommonMark Spec", and for tables "GitHub Flavored Markdown Spec".
"""

import re

from tlaverify.kernel.escapes import as_inert, as_one_line


def fenced_block(text: str) -> str:
    fence = _outnumber_backticks(text, least=3)
    return f"{fence}text\n{as_inert(text)}\n{fence}"


def inline_code(text: str) -> str:
    text = as_inert(" ".join(text.split()))
    ticks = _outnumber_backticks(text, least=1)
    pad = " " if "`" in text else ""
    return f"{ticks}{pad}{text}{pad}{ticks}"


def code_in_cell(text: str) -> str:
    """Inline code for a table.  Only there, a backslash before a bar is not shown."""
    return inline_code(text).replace("|", "\\|")


def plain_text(text: str) -> str:
    """Text for a paragraph, a heading or a cell."""
    return re.sub(r"[\\`*_\[\]<>#|~&$]", r"\\\g<0>", as_one_line(text))


def _outnumber_backticks(text: str, least: int) -> str:
    return "`" * max([least, *(len(run) + 1 for run in re.findall("`+", text))])
