"""The display of verdicts: a sign and a word in addition to the colour."""

from __future__ import annotations

from typing import Final

from tlaverify.report.html.markup import Html, tag

_SIGNS: Final = {
    "proved": "✓", "refuted": "✗", "unknown": "?", "omitted": "○", "error": "!", "partial": "◐",
    "conditional": "◇",
}  # fmt: skip


def sign(verdict: str) -> str:
    """One character for the verdict; a dot if nothing was checked."""
    return _SIGNS.get(verdict, "·")


def badge(verdict: str, word: str = "") -> Html:
    """The verdict as a coloured sign and a word, which is by default the verdict itself."""
    word = word or verdict or "nothing to check"
    return tag(
        "span",
        tag("span", sign(verdict), class_="sign", aria_hidden="true"),
        tag("span", word, class_="word"),
        class_=f"badge v-{verdict or 'none'}",
    )


def duration(seconds: float) -> str:
    """``1.25 s``, ``40 ms``; empty for less than a millisecond.

    >>> duration(1.254), duration(0.0404), duration(0.0001), duration(75)
    ('1.25 s', '40 ms', '', '75 s')
    """
    if seconds < 0.001:
        return ""
    if seconds < 0.9995:
        return f"{seconds * 1000:.0f} ms"
    return f"{seconds:.2f} s" if seconds < 10 else f"{seconds:.0f} s"
