"""The parts that all pages share: the skeleton, the table of checks, the verdicts and the footer.

A verdict has a sign and a word in addition to its colour.
"""

import base64
import hashlib
from collections.abc import Sequence
from importlib import resources
from typing import Final

from tlaverify.check.session.outcome.transcript import ActionRow, CheckRow, CheckTable, Transcript
from tlaverify.report.html.markup import Html, data_table, join, tag

_SIGNS: Final = {
    "proved": "✓", "refuted": "✗", "unknown": "?", "omitted": "○", "error": "!", "partial": "◐",
    "conditional": "◇",
}  # fmt: skip

_BADGES: Final = {
    "holds": ("proved", "passed"),
    "violated": ("refuted", "violated"),
    "open": ("unknown", "open"),
    "skipped": ("omitted", "skipped"),
}
"""For each effect, the verdict whose colour it has, and its word."""


def whole_page(title: str, *body: Html, script: Html | None = None) -> str:
    """Render a self-contained page. It loads nothing, and only ``script`` may run in it."""
    policy = "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'"
    if script is not None:
        mark = base64.b64encode(hashlib.sha256(script.encode()).digest()).decode()
        policy += f"; script-src 'sha256-{mark}'"
    head = tag(
        "head",
        tag("meta", charset="utf-8"),
        tag("meta", http_equiv="Content-Security-Policy", content=policy),
        tag("meta", name="viewport", content="width=device-width, initial-scale=1"),
        tag("meta", name="color-scheme", content="light dark"),
        tag("title", title),
        tag("style", resource("report.css")),
    )
    inside = tag("body", *body, None if script is None else tag("script", script))
    return f"<!DOCTYPE html>\n{tag('html', head, inside, lang='en')}\n"


def resource(name: str) -> Html:
    """A style sheet or script of this package."""
    return Html(resources.files("tlaverify.report.html").joinpath(name).read_text(encoding="utf-8"))


def footer(run: Transcript, again: str = "verify all") -> Html:
    """Render the details of the run. ``again`` is the command that checks the current files."""
    made = run.made
    facts = [
        ("Run of", made.began.replace("T", " ").replace("+00:00", " UTC")),
        ("Program", f"tlaverify {made.version}"),
        ("Exit code", str(made.exit)),
        ("Solvers", ", ".join(made.solvers)),
        ("Seed", str(made.seed)),
        ("Budget", f"{made.budget:g}"),
        ("Digest of the modules", run.digest if run.sources else ""),
    ]
    words = tag(
        "p",
        "This page shows the results of a run; it proves nothing. To check the modules as they are now, run ",
        tag("code", again),
        " again.",
    )
    return tag("footer", tag("dl", *(tag("div", tag("dt", w), tag("dd", v)) for w, v in facts if v)), words)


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


def checks_section(tables: Sequence[CheckTable]) -> Html | None:
    """A table for each model; None without models."""
    return tag("section", *map(_table, tables), id="checks") if tables else None


def _table(table: CheckTable) -> Html:
    parts = [tag("h2", table.title), data_table(("check", "result", "details"), map(_row, table.rows))]
    if table.coverage:
        counts = data_table(("action", "line", "taken", "new states"), map(_action_row, table.coverage))
        parts.append(tag("details", tag("summary", "coverage"), counts))
    return join(parts)


def _action_row(row: ActionRow) -> Html:
    numbers = (tag("td", str(number)) for number in (row.line, row.taken, row.new_states))
    return tag("tr", tag("th", row.action, scope="row"), *numbers)


def _row(row: CheckRow) -> Html:
    trace = tag("details", tag("summary", "trace"), tag("pre", row.trace)) if row.trace else None
    cells = tag("td", badge(*_BADGES[row.effect])), tag("td", row.summary, trace)
    return tag("tr", tag("th", row.name, scope="row"), *cells)
